//! Runs the examples in the manual of the schema language and in the pages of deprecations.

use crate::helpers::catalog::lint_named;
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use regex::Regex;

const MANUAL: &str = include_str!("../../../docs/schemas.md");

fn examples(page: &str) -> Vec<&str> {
    page.split("```hcl\n").skip(1).map(|rest| rest.split("```").next().unwrap()).collect()
}

fn lint(schema: &str, text: &str, format: &str) -> String {
    let dir = TestDir::new(&[("app.schema.hcl", schema), ("app.hcl", text)]);
    dir.rf(&["schema", "check", "app.schema.hcl"]).status(0).out("");
    dir.rf(&["lint", "--format", format, "--schema", "app.schema.hcl", "app.hcl"]).out
}

fn lints(schema: &str, text: &str) -> Vec<String> {
    let name = |line: &str| line.split(['[', ']']).nth(1).unwrap().to_owned();
    lint(schema, text, "concise").lines().map(name).collect()
}

#[test]
fn examples_have_the_diagnostics_in_their_comments() {
    assert!(examples(MANUAL).len() > 2);
    for pair in examples(MANUAL).chunks(2) {
        let expected: Vec<_> = pair[1].lines().filter_map(|line| line.split("# ").nth(1)).collect();
        assert_eq!(lints(pair[0], pair[1]), expected);
    }
}

#[test]
fn every_key_is_documented() {
    let key = Regex::new(r#"(?:optional|required|count|block)\("(\w+)""#).unwrap();
    let keys: Vec<_> =
        key.captures_iter(include_str!("../../../src/schema/meta_schema.rs")).collect();
    assert!(keys.len() > 30);

    // Some keys are only for the built-in schemas.
    let pages = [MANUAL, include_str!("../../../docs/dev/maintenance.md")].concat();
    for key in keys {
        assert!(pages.contains(&format!("`{}`", &key[1])), "{}", &key[1]);
    }
}

#[test]
fn pages_of_deprecations_work_as_written() {
    for name in ["deprecated-block", "deprecated-attribute"] {
        let page = lint_named(name).unwrap().page();
        let parts = examples(&page);
        let [_in_terraform, schema, example, _, replacement, ..] = parts[..] else {
            panic!("{name}")
        };
        assert_eq!(lints(schema, example), [name]);
        assert_eq!(lints(schema, replacement), [""; 0]);
    }
}

#[test]
fn deprecated_is_a_flag_or_lines_of_text() {
    for (kind, text) in [("attribute", "a = 1\n"), ("block_header", "a {}\n")] {
        let run = |value, format| {
            lint(
                &formatdoc! {r#"
                    body {{
                    {kind} "a" {{
                    deprecated = {value}
                    }}
                    }}
                "#},
                text,
                format,
            )
        };
        assert_eq!(run("false", "concise"), "");
        assert!(run("true", "concise").ends_with("`a` is deprecated\n"));
        let lines = indoc! {"
            <<E
            It is slow.
            Remove it.
            E"};
        assert!(run(lines, "concise").ends_with(": It is slow. Remove it.\n"));
        let out = run(lines, "text");
        assert!(out.contains(": It is slow.\n") && out.contains("= Remove it.\n"), "{out}");
    }
}
