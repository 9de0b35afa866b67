//! Tests that the JSON Schema of `rf-lint.toml` in the repository is up to date, and that it
//! accepts the same configurations as `rf`.

use crate::helpers::program::TestDir;
use crate::helpers::snapshot::UPDATE;
use indoc::indoc;
use serde_json::Value;
use std::collections::BTreeSet;

const EXAMPLE: &str = include_str!("../../../rf-lint.toml.example");
const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/schemas/rf-lint.schema.json");

/// Returns a function that checks whether a TOML configuration is valid according to the schema.
fn validator() -> impl Fn(&str) -> bool {
    let mut schemas = boon::Schemas::new();
    let schema = boon::Compiler::new().compile(FILE, &mut schemas).expect("it is a schema");
    move |toml| {
        let value: Value = toml::from_str(toml).expect("it is TOML");
        schemas.validate(&value, schema).is_ok()
    }
}

#[test]
fn schema_file_matches_the_printed_schema() {
    let dir = TestDir::new(&[]);
    let printed = dir.rf(&["init", "--schema"]).status(0).err("").out;
    assert!(!dir.path("rf-lint.toml").exists());
    let file = std::fs::read_to_string(FILE).expect("the schema is there");
    assert!(printed == file, "`schemas/rf-lint.schema.json` is stale; {UPDATE}");
}

#[test]
fn json_schema_agrees_with_the_configuration_parser() {
    let takes = validator();
    let dir = TestDir::new(&[("a.hcl", "a = 1\n")]);
    dir.write(
        "a",
        indoc! {"
            body {
              open = true
            }
        "},
    );
    dir.write(
        "own.lint.hcl",
        indoc! {r#"
            lint own {
            blocks = ["a"]
            condition = true
            message = "a"
            }
        "#},
    );
    for (toml, valid) in [
        (EXAMPLE, true),
        ("", true),
        (
            indoc! {r#"
                [files]
                include = ["a/**"]
                exclude = []"#},
            true,
        ),
        ("[files]\nincldue = []", false),
        ("[files]\ninclude = \"a\"", false),
        ("[files]\ninclude = [1]", false),
        (
            indoc! {"
                [fmt]
                order = false
                literals = true"},
            true,
        ),
        ("[fmt]\norder = 1", false),
        (
            indoc! {r#"
                [fmt]
                style = "full"
                line-width = 10"#},
            true,
        ),
        (
            indoc! {r#"
                [fmt]
                sort-blocks = ["variable", "output"]"#},
            true,
        ),
        ("[fmt]\nsort-blocks = [\"run\"]", false),
        ("[fmt]\nstyle = \"wide\"", false),
        ("[fmt]\nline-width = 9", false),
        (
            indoc! {r#"
                [[overrides]]
                files = ["a"]
                fmt = { style = "full" }"#},
            true,
        ),
        (
            indoc! {r#"
                [[overrides]]
                files = ["a"]
                fmt = { width = 80 }"#},
            false,
        ),
        (
            indoc! {r#"
                [lints]
                style = "deny"
                all = "allow"
                warnings = { level = "warn" }"#},
            true,
        ),
        ("[lints]\nsyntax-error = \"deny\"", true),
        ("[lints]\nsyntax-error = \"warn\"", false),
        (
            indoc! {r#"
                [lints]
                syntax-error = { level = "allow" }"#},
            false,
        ),
        ("[lints]\nstyle = \"forbid\"", true),
        ("[lints]\nstyle = \"error\"", false),
        ("[lints]\nno-such-lint = \"deny\"", false),
        (
            indoc! {r#"
                custom-lints = ["own.lint.hcl"]
                [lints]
                own = "deny""#},
            true,
        ),
        ("[lints]\nstyle = 1", false),
        (
            indoc! {r#"
                [link]
                dialects = ["a"]
                complete = true"#},
            true,
        ),
        ("[link]\ndialects = \"a\"", false),
        (
            indoc! {r#"
                [[schema]]
                files = ["*.hcl"]
                path = "a""#},
            true,
        ),
        ("[[schema]]\nfiles = [\"*.hcl\"]", false),
        (
            indoc! {r#"
                [schema]
                files = ["*.hcl"]
                path = "a""#},
            false,
        ),
        (
            indoc! {r#"
                [schema-map]
                "https://example.com/" = "a""#},
            true,
        ),
        (
            indoc! {r#"
                [schema-map]
                "https://example.com/" = 1"#},
            false,
        ),
        (
            indoc! {r#"
                [[overrides]]
                files = ["a"]
                lints = { style = "allow" }"#},
            true,
        ),
        ("[[overrides]]\nfiles = [\"a\"]", false),
        (
            indoc! {r#"
                [[overrides]]
                files = ["a"]
                lints = { styl = "allow" }"#},
            false,
        ),
        (
            indoc! {"
                [terraform]
                provider-schemas = []
                builtin-providers = false"},
            true,
        ),
        (
            indoc! {"
                [terraform]
                provider-schemas = 1"},
            false,
        ),
        ("[linst]\nstyle = \"allow\"", false),
    ] {
        assert_eq!(takes(toml), valid, "the schema: {toml}");
        dir.write("rf-lint.toml", toml);
        dir.rf(&["lint", "a.hcl"]).status(if valid { 0 } else { 2 });
    }
}

#[test]
fn json_schema_contains_every_key() {
    let schema: Value =
        serde_json::from_str(&std::fs::read_to_string(FILE).expect("it is there")).unwrap();
    let top = &schema["properties"];
    for (toml, properties) in [
        ("[no-such-key]", top),
        ("[files]\nno-such-key = 1", &top["files"]["properties"]),
        ("[fmt]\nno-such-key = 1", &top["fmt"]["properties"]),
        ("[link]\nno-such-key = 1", &top["link"]["properties"]),
        ("[[schema]]\nno-such-key = 1", &top["schema"]["items"]["properties"]),
        ("[[overrides]]\nno-such-key = 1", &top["overrides"]["items"]["properties"]),
    ] {
        let err =
            TestDir::new(&[("rf-lint.toml", toml), ("a.hcl", "")]).rf(&["lint"]).status(2).err;
        // The help lists the keys, as in "the keys are `a`, `b`".
        let help = err.split("help: ").nth(1).unwrap().split("\n\n").next().unwrap();
        let known: BTreeSet<&str> = help.split('`').skip(1).step_by(2).collect();
        let keys = properties.as_object().expect("they are an object").keys();
        assert_eq!(keys.map(String::as_str).collect::<BTreeSet<_>>(), known, "{toml}: {help}");
    }
}
