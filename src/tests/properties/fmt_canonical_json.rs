//! With `canonical-json`, a Rootform source gets the same form in both syntaxes.

use super::rootform_documents::Maker;
use crate::project::{FormatMode, FormatOutcome, Overrides};
use crate::properties::config;
use crate::tests::helpers::memory::lay_out_json;
use crate::tests::helpers::memory::project;
use crate::tests::helpers::to_json::to_json;
use indoc::formatdoc;
use proptest::prelude::*;

/// Returns the file `name` after `rf fmt`.
fn formatted(name: &str, text: &str) -> String {
    let project = project([(name, text)], "[fmt]\ncanonical-json = true\n", Overrides::default());
    match project.format(FormatMode::Diff).pop() {
        None => text.to_owned(),
        Some(FormatOutcome::Diff(change)) => change.after.text,
        Some(other) => panic!("{other:?}"),
    }
}

/// Returns the lines of a JSON text, in the layout of the formatter.
fn lines(json: &str) -> Vec<String> {
    let laid_out = lay_out_json(json).unwrap();
    laid_out.as_deref().unwrap_or(json).lines().map(str::to_owned).collect()
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn both_syntaxes_get_the_same_order_and_expressions(choices in prop::collection::vec(any::<u32>(), 0..300)) {
        let native = Maker::sound(choices, false);
        let json = formatted("a.rf.json", &to_json(&native));
        prop_assert_eq!(&formatted("a.rf.json", &json), &json);

        let expected = to_json(&formatted("a.rf.hcl", &native))
            .replace("\"${true}\"", "true")
            .replace("\"${false}\"", "false");
        let (expected, found) = (lines(&expected), lines(&json));
        prop_assert_eq!(expected.len(), found.len());

        // The syntaxes treat line breaks and comments in an expression differently.
        let is_plain = |line: &str| !line.contains("\\n") && !line.contains("/*");
        for (expected, found) in expected.iter().zip(&found) {
            if is_plain(expected) && is_plain(found) {
                prop_assert_eq!(expected, found, "{}", native);
            } else if let Some((name, _)) = expected.split_once("\": ") {
                prop_assert!(found.starts_with(name), "{expected}\n{found}");
            }
        }
    }
}

#[test]
fn no_expression_grows_past_its_limit() {
    let condition =
        vec!["source.a==1"; crate::languages::rootform::typing::MAX_BYTES / 14].join("||");
    let source = to_json(&formatdoc! {r#"
        rule "r" {{
        match {{
        where = {condition}
        }}
        }}
    "#});
    assert!(formatted("a.rf.json", &source).contains(&condition));
}
