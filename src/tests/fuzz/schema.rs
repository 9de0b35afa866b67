//! Schema documents: any document is either loaded or reported as invalid. A loaded schema can
//! check any instance. Its bundle is equivalent, and the bundle of a bundle is the same text.

use super::FILE_SEPARATOR;
use super::sound::diagnostics_are_sound;
use crate::schema::bundle::bundle;
use crate::schema::docs::markdown;
use crate::schema::load::{Loaded, Options, load};
use crate::schema::validate::check_document;
use crate::source::Documents;
use crate::syntax::document::Document;
use crate::syntax::native::Reader;
use std::path::Path;

/// Checks all of these properties for `text`.
pub(crate) fn assert_schemas_load(text: &str) {
    let (schema, instance) = text.split_once(FILE_SEPARATOR).unwrap_or((text, ""));
    let json = schema.trim_start().starts_with('{');
    let loaded = loaded(if json { "a.schema.json" } else { "a.schema.hcl" }, schema);
    for (file, fault) in &loaded.faults {
        let file = loaded.schema.files.get(*file).expect("a fault is in a file that was read");
        diagnostics_are_sound(&file.text, std::slice::from_ref(fault));
    }
    let Some(root) = loaded.root else { return };
    let _ = markdown(&loaded.schema, root, "a");
    let found = found(&loaded, instance);
    // A bundle does not contain the invalid parts of a schema.
    if loaded.faults.is_empty() {
        let text = bundle(&loaded.schema, root, loaded.id.as_deref());
        let bundled = self::loaded("bundle.schema.hcl", &text);
        assert!(bundled.faults.is_empty(), "{:?}\n{text}", bundled.faults);
        assert_eq!(self::found(&bundled, instance), found, "{text}");
        let again = bundle(&bundled.schema, bundled.root.expect("a body"), bundled.id.as_deref());
        assert_eq!(again, text, "a bundle of a bundle is itself");
    }
}

fn loaded(path: &str, text: &str) -> Loaded {
    load(
        Path::new(path),
        text,
        Options { strict: false, local: &|_| None, documents: &Documents::default() },
    )
}

/// Returns the diagnostics in `instance`: positions, lints, messages and fixes, without locations
/// in the schema.
fn found(loaded: &Loaded, instance: &str) -> Vec<String> {
    let mut reader = Reader::default();
    let (Some(root), []) = (loaded.root, reader.read(instance).as_slice()) else {
        return Vec::new();
    };
    let Reader { tokens, outline } = &reader;
    let document = Document::Native { text: instance, tokens, outline };
    let checked =
        check_document(document, &loaded.schema, root, <_>::default(), &mut <_>::default());
    diagnostics_are_sound(instance, &checked.diagnostics);
    assert!(checked.sensitive.is_sorted());
    assert!(checked.sensitive.iter().all(|span| instance.get(span.range()).is_some()));
    let diagnostics = checked.diagnostics.iter();
    let mut found: Vec<String> = diagnostics
        .map(|f| format!("{:?} {} {} {:?}", f.span, f.lint, f.message, f.fix))
        .chain(checked.sensitive.iter().map(|span| format!("{span:?}")))
        .collect();
    found.sort();
    found
}
