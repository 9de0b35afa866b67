//! `invalid-lock`: a `rootform.lock` that is broken, or that no longer fits its sources.
//!
//! ```json
//! { "owner": "cloud", "version": "0.9.0", "source": { "local": { "path": "cloud" } } }
//! ```
//!
//! This file compares such an entry with the manifest at its path, and `structure` checks the fields.

mod structure;

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::analyzer::{LocalSource, LockContext, LockPass, Selection};
use crate::languages::rootform::root::RootKind;
use crate::languages::rootform::value::{identifier_fault, version_fault};
use crate::lint::declare_lint;
use crate::syntax::json;

declare_lint! {
    name: "invalid-lock",
    group: Correctness,
    summary: "broken or outdated `rootform.lock`",
    languages: [Rootform],
    passes: [LockPass(check)],
}

fn check(context: &LockContext<'_>, out: &mut Vec<Diagnostic>) {
    match json::parse(context.text) {
        Ok(document) => structure::check(&document.value, context.text, out),
        Err(errors) => out.extend(errors.into_iter().map(invalid_json)),
    }
    out.extend(context.lock.selections.iter().filter_map(|it| check_source(it, context)));
}

/// Reports a syntax error without its fix, since only Rootform writes the file.
fn invalid_json(error: Diagnostic) -> Diagnostic {
    Diagnostic::new(NAME, error.span, error.message)
        .label(error.label)
        .help("restore a valid version of the file, then repeat your changes with `rootform add`")
}

/// Reports a selection whose path has no such dialect or pack, or one with another version.
fn check_source(selection: &Selection, context: &LockContext<'_>) -> Option<Diagnostic> {
    let Selection { kind, name, version, path } = selection;
    let (name, path) = (&name.text, path.as_ref()?);

    // `structure` reports an invalid name or version.
    if identifier_fault(name).is_some() {
        return None;
    }
    let version = version.as_ref().filter(|version| version_fault(&version.text).is_none());

    let (noun, family) = match kind {
        RootKind::Dialect => ("dialect", "dialect"),
        RootKind::Pack => ("policy pack", "policy-pack"),
    };
    let update = format!("rootform update {family} {name}");

    let diagnostic = match context.local_source(selection)? {
        LocalSource::Found { version: declared } => {
            let (locked, (found, location)) = (version?, declared?);
            if locked.text == found || version_fault(&found).is_some() {
                return None;
            }
            let message =
                format!("the {noun} `{name}` has version {found}, but {} is locked", locked.text);
            Diagnostic::new(NAME, locked.span, message)
                .related_at(location, "its current version")
                .help(format!("run `{update}` in the directory of the lock"))
        }
        LocalSource::Missing => {
            let message = format!("there is no {noun} `{name}` in `{}`", path.text);
            let remove = format!("rootform remove {family}s {name}");
            Diagnostic::new(NAME, path.span, message)
                .help(format!("if it was moved, run `{update} PATH`; otherwise, run `{remove}`"))
        }
    };
    Some(diagnostic.warning())
}
