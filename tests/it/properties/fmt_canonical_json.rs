//! With `canonical-json`, a Rootform source gets the same form in both syntaxes.

use super::rootform_documents::Maker;
use crate::helpers::program::TestDir;
use crate::helpers::properties::config;
use crate::helpers::to_json::to_json;
use indoc::formatdoc;
use proptest::prelude::*;

const SETTINGS: (&str, &str) = ("rf-lint.toml", "[fmt]\ncanonical-json = true\n");

/// Returns the lines of a JSON text, in the layout of the formatter.
fn lines(json: &str) -> Vec<String> {
    let laid_out = rf_lint::fmt::json::format(json).unwrap();
    laid_out.as_deref().unwrap_or(json).lines().map(str::to_owned).collect()
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn both_syntaxes_get_the_same_order_and_expressions(choices in prop::collection::vec(any::<u32>(), 0..300)) {
        let native = Maker::sound(choices, false);
        let dir = TestDir::new(&[SETTINGS, ("a.rf.hcl", &native), ("a.rf.json", &to_json(&native))]);
        dir.rf(&["fmt", "a.rf.hcl", "a.rf.json"]).status(0);
        dir.rf(&["fmt", "--check", "a.rf.json"]).status(0);

        let expected = to_json(&dir.read("a.rf.hcl"))
            .replace("\"${true}\"", "true")
            .replace("\"${false}\"", "false");
        let (expected, found) = (lines(&expected), lines(&dir.read("a.rf.json")));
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
    let condition = vec!["source.a==1"; rf_lint::rootform::typing::MAX_BYTES / 14].join("||");
    let source = to_json(&formatdoc! {r#"
        rule "r" {{
        match {{
        where = {condition}
        }}
        }}
    "#});
    let dir = TestDir::new(&[SETTINGS, ("a.rf.json", &source)]);
    dir.rf(&["fmt", "a.rf.json"]).status(0);
    assert!(dir.read("a.rf.json").contains(&condition));
}
