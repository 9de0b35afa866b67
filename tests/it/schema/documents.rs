//! Tests of the diagnostics in schema documents: contradictions, limits, references and bundles.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const META: &str = "__schema = \"https://hcl-schema.example/draft/2026-09/schema\"\n";

/// Returns the diagnostics of `rf schema check` for a document, one per line.
fn faults(document: &str) -> String {
    let dir = TestDir::new(&[("s.schema.hcl", &format!("{META}{document}"))]);
    dir.rf(&["schema", "check", "--format", "concise", "s.schema.hcl"]).out
}

#[test]
fn contradictory_types_and_rules_are_schema_errors() {
    let validation = |of: &str, condition: &str| {
        formatdoc! {r#"
            type = {of}
            validation {{
            condition = {condition}
            error_message = "no"
            }}"#}
    };
    for (inside, said) in [
        ("type = list(string...)".to_owned(), "one type argument for `list`"),
        (
            "type = object({ a = string, \"a\" = number })".to_owned(),
            "attribute `a` is already declared",
        ),
        (
            "type = map(object({ b = any, b = any }))".to_owned(),
            "attribute `b` is already declared",
        ),
        ("type = string\nmax = -1".to_owned(), "`max` excludes every value"),
        ("type = tuple([string])\nmin = 2".to_owned(), "`min` excludes every value"),
        (validation("number", "self > \"a\""), "expected a number, found `\"a\"`"),
        (validation("list(number)", "self > 1"), "`self` is a list"),
        (validation("number", "!self"), "`self` is a number"),
        (validation("number", "(self + true) > 1"), "expected a number, found a boolean"),
        (validation("number", "null"), "expected a boolean"),
    ] {
        let found = faults(&formatdoc! {r#"
            body {{
            attribute "a" {{
            {inside}
            }}
            }}
        "#});
        assert_eq!(found.lines().count(), 1, "{inside}: {found}");
        assert!(found.contains("error[invalid-schema]") && found.contains(said), "{found}");
    }
    let import = indoc! {r#"
        import "c" {
        source = null
        }
        body {}
    "#};
    assert!(faults(import).contains("`source` must not be null"), "{}", faults(import));
    for inside in [
        "type = string\nmax = 0".to_owned(),
        "type = any\nmax = -1".to_owned(),
        validation("string", "self > 1"),
        validation("any", "self ? true : false"),
        validation("number", "self > 1 && self < \"10\""),
        validation("list(number)", "[for x in self : x > 1] != []"),
    ] {
        let found = faults(&formatdoc! {r#"
            body {{
            attribute "a" {{
            {inside}
            }}
            }}
        "#});
        assert_eq!(found, "", "{inside}");
    }
}

#[test]
fn limits_are_reported_with_their_value() {
    let forms = indoc! {r#"
        one_of {
        variant "a" {}
        variant "b" {}
        }
    "#}
    .repeat(14);
    let found = faults(&format!("body {{\n{forms}}}\n"));
    assert!(found.contains("at most 4,096 combinations"), "{found}");
    let chain = |at: usize| {
        let import = formatdoc!(
            r#"
                import "next" {{
                source = "{}.schema.hcl"
                }}
            "#,
            at + 1
        );
        format!("{META}{}body {{}}\n", if at < 17 { import } else { String::new() })
    };
    let dir = TestDir::new(&[]);
    for at in 0..=17 {
        dir.write(&format!("{at}.schema.hcl"), chain(at));
    }
    let run = dir.rf(&["schema", "check", "--format", "concise", "0.schema.hcl"]).status(1);
    assert!(run.out.starts_with("0.schema.hcl:3:10: "), "{}", run.out);
    assert!(run.out.contains("imports are nested more than 16 levels deep"), "{}", run.out);
}
