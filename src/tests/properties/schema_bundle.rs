//! Bundles of schemas: for random schemas and files, a bundle has the same diagnostics as the
//! documents from which it was created.

use super::schema_documents::{document, instance, loaded};
use super::schema_instances::{self, Random};
use crate::properties::config;
use crate::schema::bundle::bundle;
use crate::schema::load::Loaded;
use crate::schema::validate::check_document;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::native::Reader;
use proptest::prelude::*;
use proptest::test_runner::FileFailurePersistence;
use std::path::Path;

/// Returns the diagnostics in `instance`: positions, lints, messages and fixes, without locations
/// in the schema. The order of names in a help text can depend on the documents.
fn found(loaded: &Loaded, instance: &str) -> Vec<String> {
    let mut reader = Reader::default();
    if !reader.read(instance).is_empty() {
        return Vec::new();
    }
    let Reader { tokens, outline } = &reader;
    found_in(loaded, Document::Native { text: instance, tokens, outline })
}

fn found_in_json(loaded: &Loaded, instance: &str) -> Vec<String> {
    let tree = json::parse(instance).expect(instance);
    found_in(loaded, Document::Json { text: instance, value: &tree.value })
}

fn found_in(loaded: &Loaded, document: Document<'_>) -> Vec<String> {
    let root = loaded.root.expect("a body");
    let checked =
        check_document(document, &loaded.schema, root, <_>::default(), &mut <_>::default());
    let mut found: Vec<String> = checked
        .diagnostics
        .iter()
        .map(|f| format!("{:?} {} {} {:?}", f.span, f.lint, f.message, f.fix))
        .chain(checked.sensitive.iter().map(|span| format!("{span:?}")))
        .collect();
    found.sort();
    found
}

/// The seeds that once made a test fail.
const SEEDS: &str = "tests/proptest-regressions/properties/schema_bundle.txt";

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: Some(Box::new(FileFailurePersistence::Direct(SEEDS))), ..config() })]

    #[test]
    fn bundle_is_equivalent_to_the_schema(
        main in document(true),
        other in document(false),
        instances in prop::collection::vec(instance(), 4..12),
        seed in any::<u64>(),
    ) {
        let dir = tempfile::tempdir().unwrap();
        std::fs::write(dir.path().join("other.schema.hcl"), &other).unwrap();
        let original = loaded(&dir.path().join("main.schema.hcl"), &main);
        // Random rules can contradict each other. Files are not checked with such a schema.
        prop_assume!(original.errors().next().is_none());
        let root = original.root.unwrap();
        let text = bundle(&original.schema, root, original.id.as_deref());
        let bundled = loaded(Path::new("bundle.schema.hcl"), &text);
        // A random schema can contradict itself.
        prop_assert!(bundled.faults.iter().all(|(_, fault)| fault.lint == "contradictory-schema"), "{:#?}\n{text}", bundled.faults);
        for instance in &instances {
            prop_assert_eq!(found(&original, instance), found(&bundled, instance), "{}\n{}\n{}", main, text, instance);
        }
        // Files that are generated from the schema cover more of it.
        let mut random = Random::new(seed);
        for at in 0..4 {
            let items = schema_instances::items(&original, root, &mut random, 0);
            let native = schema_instances::native(&items).text;
            prop_assert_eq!(found(&original, &native), found(&bundled, &native), "{}\n{}\n{}", main, text, native);
            let json = schema_instances::json(&items, at % 2 == 0).text;
            prop_assert_eq!(found_in_json(&original, &json), found_in_json(&bundled, &json), "{}\n{}\n{}", main, text, json);
        }
        let again = bundle(&bundled.schema, bundled.root.unwrap(), bundled.id.as_deref());
        prop_assert_eq!(&again, &text, "a bundle of a bundle is itself");
    }
}
