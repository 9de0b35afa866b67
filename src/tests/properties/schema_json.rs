//! Tests that a native file and its JSON form have the same diagnostics at corresponding positions,
//! for random schemas and all schema lints. `PROPTEST_CASES` sets the number of schemas; each one
//! is tested with twelve JSON files.

use super::schema_documents::{document, loaded};
use super::schema_instances::{self, Random, Written};
use crate::diagnostic::Diagnostic;
use crate::messages::quoted_literal;
use crate::properties::config;
use crate::schema::load::Loaded;
use crate::schema::validate::{Checked, check_document};
use crate::schema::{Block, Item};
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::native::Reader;
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use std::collections::{BTreeMap, HashMap, HashSet};
use std::path::Path;

/// Lints that check a file with a schema.
const LINTS: [&str; 18] = [
    "attribute-group",
    "conflicting-attributes",
    "deprecated-attribute",
    "deprecated-block",
    "duplicate-labels",
    "failed-validation",
    "invalid-label",
    "missing-attribute",
    "missing-companion",
    "no-matching-variant",
    "out-of-bounds",
    "pattern-mismatch",
    "too-few-blocks",
    "too-many-blocks",
    "unknown-attribute",
    "unknown-block",
    "value-not-permitted",
    "wrong-type",
];

fn in_native(schema: &Loaded, file: &Written) -> Checked {
    let mut reader = Reader::default();
    assert_eq!(reader.read(&file.text), [], "{}", file.text);
    let Reader { tokens, outline } = &reader;
    let document = Document::Native { text: &file.text, tokens, outline };
    check_document(
        document,
        &schema.schema,
        schema.root.expect("a body"),
        <_>::default(),
        &mut <_>::default(),
    )
}

fn in_json(schema: &Loaded, file: &Written) -> Checked {
    let tree = json::parse(&file.text).expect(&file.text);
    let document = Document::Json { text: &file.text, value: &tree.value };
    check_document(
        document,
        &schema.schema,
        schema.root.expect("a body"),
        <_>::default(),
        &mut <_>::default(),
    )
}

/// Returns the message of a diagnostic and the parts of the file to which it refers. An unknown
/// object in JSON can be an attribute or a block, so the messages for unknown names are ignored.
fn said(file: &Written, diagnostic: &Diagnostic) -> (String, Vec<String>) {
    let said = match diagnostic.lint {
        "unknown-attribute" | "unknown-block" => "unknown".to_owned(),
        lint => format!("{lint}: {}", diagnostic.message),
    };
    let here = diagnostic.related.iter().filter(|related| related.file.is_none());
    let spans = std::iter::once(diagnostic.span).chain(here.map(|related| related.span));
    let parts = spans.map(|span| {
        let mut parts: Vec<String> =
            file.parts(span).iter().map(|part| format!("{part:?}")).collect();
        if parts.is_empty() && diagnostic.lint == "wrong-type" {
            // Part of a value. Ignore the characters that differ between the syntaxes.
            let text = &file.text[span.range()];
            let kept = |c: &char| c.is_alphanumeric() || matches!(c, '[' | ']');
            parts.push(text.chars().filter(kept).collect());
            assert!(file.text.len() > span.range().len(), "{span:?} is all of {}", file.text);
        }
        assert!(!parts.is_empty(), "{span:?} is no part: {diagnostic:#?}\n{}", file.text);
        parts.sort();
        parts.join(" ")
    });
    (said, parts.collect())
}

/// Checks whether two lists of parts correspond. A span can represent several parts, such as a name
/// and a header.
fn correspond(one: &[String], other: &[String]) -> bool {
    let meet = |(one, other): (&String, &String)| {
        one.split(") ").any(|part| {
            let part = part.trim_end_matches(')');
            other.split(") ").any(|other| other.trim_end_matches(')') == part)
        })
    };
    one.len() == other.len() && one.iter().zip(other).all(meet)
}

/// Checks that both files have the same diagnostics, and counts them by lint.
fn compare(
    native: (&Written, &Checked),
    json: (&Written, &Checked),
    seen: &mut BTreeMap<&'static str, usize>,
) {
    let all = |(file, checked): (&Written, &Checked)| {
        // Only native syntax is checked for needless quotes.
        let shared = checked.diagnostics.iter().filter(|it| it.lint != quoted_literal::NAME);
        let mut all: Vec<_> = shared.map(|diagnostic| said(file, diagnostic)).collect();
        all.sort();
        all
    };
    let mut left = all(json);
    let shown = format!("{}\n{}", native.0.text, json.0.text);
    for (said, parts) in all(native) {
        let same = left.iter().position(|(other, at)| *other == said && correspond(&parts, at));
        let Some(at) = same else {
            panic!("{said} at {parts:?} is not among {left:#?}\n{shown}");
        };
        left.remove(at);
    }
    assert!(left.is_empty(), "in JSON alone: {left:#?}\n{shown}");
    for diagnostic in &native.1.diagnostics {
        *seen.entry(diagnostic.lint).or_default() += 1;
    }
}

/// Checks whether all variants of each body declare the same blocks, with the same number of
/// labels. Otherwise, it is ambiguous which JSON objects are labels, and the closest variant can
/// differ. If there is a deprecated block, the blocks next to it are treated as variants too, since
/// each of them can be its replacement.
fn forms_agree(loaded: &Loaded) -> bool {
    let mut left = vec![vec![loaded.root.expect("a body")]];
    let mut seen = HashSet::new();
    while let Some(mut forms) = left.pop() {
        let mut blocks_of = HashMap::new();
        while let Some(form) = forms.pop() {
            let body = loaded.schema.body(form);
            forms.extend(body.variants.iter().map(|variant| variant.body));
            let blocks = || {
                body.items.iter().filter_map(|item| match item {
                    Item::Block(block) => Some(block),
                    Item::Attribute(_) => None,
                })
            };
            for block in blocks() {
                let this = (block.labels, block.body);
                if *blocks_of.entry(&block.block_type).or_insert(this) != this {
                    return false;
                }
            }
            let bodies = || blocks().map(|block| block.body);
            let old = |block: &Block| block.rules.as_ref().is_some_and(|r| r.deprecated.is_some());
            let forms = blocks().any(old).then(|| bodies().collect());
            let next = bodies().map(|body| vec![body]).chain(forms);
            left.extend(next.filter(|forms| seen.insert(forms.clone())));
        }
    }
    true
}

/// Checks that the same values are sensitive in both files.
fn compare_secrets(native: (&Written, &Checked), json: (&Written, &Checked)) {
    let secrets = |(file, checked): (&Written, &Checked)| {
        let hidden = |span: Span| {
            checked.sensitive.iter().any(|s| s.start <= span.start && span.end <= s.end)
        };
        let values = file.values().into_iter().filter(|(span, _)| hidden(*span));
        values.map(|(span, item)| (item, span)).collect::<BTreeMap<usize, Span>>()
    };
    let (native_secrets, json_secrets) = (secrets(native), secrets(json));
    let only = |one: &BTreeMap<usize, Span>, other: &BTreeMap<usize, Span>, file: &Written| {
        let alone = one.iter().filter(|(item, _)| !other.contains_key(item));
        let places = alone.map(|(_, span)| file.text[..span.end as usize].to_owned());
        assert_eq!(places.collect::<Vec<_>>(), Vec::<String>::new(), "hidden in one only");
    };
    only(&native_secrets, &json_secrets, native.0);
    only(&json_secrets, &native_secrets, json.0);
}

/// Minimum number of schemas that covers each lint several times.
const SCHEMAS: u32 = 100;

#[test]
fn native_files_and_their_json_forms_have_the_same_diagnostics() {
    let mut runner = TestRunner::deterministic();
    let mut seen = BTreeMap::new();
    let schemas = (document(false), any::<u64>());
    let mut valid = 0;
    for _ in 0..config().cases.max(SCHEMAS) {
        let (text, number) = schemas.new_tree(&mut runner).expect("a schema").current();
        let schema = loaded(Path::new("any.schema.hcl"), &text);
        // Random rules can contradict each other.
        if schema.errors().next().is_some() || !forms_agree(&schema) {
            continue;
        }
        valid += 1;
        let mut random = Random::new(number);
        for _ in 0..6 {
            let items =
                schema_instances::items(&schema, schema.root.expect("a body"), &mut random, 0);
            let native = schema_instances::native(&items);
            let found = in_native(&schema, &native);
            for arrays in [false, true] {
                let json = schema_instances::json(&items, arrays);
                let found_in_json = in_json(&schema, &json);
                compare((&native, &found), (&json, &found_in_json), &mut seen);
                compare_secrets((&native, &found), (&json, &found_in_json));
            }
        }
    }
    assert!(valid > SCHEMAS / 3, "{valid}");
    for lint in LINTS {
        assert!(seen.get(lint).is_some_and(|count| *count > 3), "{lint}: {seen:#?}");
    }
}
