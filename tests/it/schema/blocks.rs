//! Tests of all rules for blocks in the specification of the schema language, in both drafts.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const EARLY: &str = "https://hcl-schema.example/draft/2025-10/schema";
const LATE: &str = "https://hcl-schema.example/draft/2026-09/schema";

/// Returns the positions and lints that `rf lint` reports for `instance`. `body` is the root body
/// of its schema.
fn under(draft: &str, body: &str, instance: &str) -> Vec<String> {
    let schema = formatdoc! {r#"
        __schema = "{draft}"

        body {{
        {body}
        }}
    "#};
    let dir = TestDir::new(&[("s.schema.hcl", &schema), ("a.hcl", instance)]);
    let checked = dir.rf(&["schema", "check", "--format", "concise", "s.schema.hcl"]);
    assert_eq!(checked.out, "", "the schema is valid");
    diagnostics(&dir, "a.hcl")
}

fn diagnostics(dir: &TestDir, file: &str) -> Vec<String> {
    let run = dir.rf(&["lint", "--format", "concise", "--schema", "s.schema.hcl", file]);
    let short = |line: &str| {
        let (position, rest) = line.split_once(": ").expect("a position");
        let lint = rest.split(['[', ']']).nth(1).expect("a lint");
        format!("{} {lint}", position.split_once(':').expect("a line").1)
    };
    run.out.lines().map(short).collect()
}

/// Returns the levels and messages of the diagnostics in a schema with the root body `body`.
fn faults(draft: &str, body: &str) -> Vec<String> {
    let schema = formatdoc! {r#"
        __schema = "{draft}"

        body {{
        {body}
        }}
    "#};
    let dir = TestDir::new(&[("s.schema.hcl", &schema)]);
    let run = dir.rf(&["schema", "check", "--format", "concise", "s.schema.hcl"]);
    run.out.lines().map(|line| line.split_once(": ").expect("a position").1.to_owned()).collect()
}

fn both(body: &str, instance: &str, expected: &[&str]) {
    for draft in [EARLY, LATE] {
        assert_eq!(under(draft, body, instance), expected, "{draft}\n{body}\n{instance}");
    }
}

#[test]
fn bodies_can_be_nested() {
    let nest = |inner: &str| {
        let mut out = inner.to_owned();
        for _ in 0..12 {
            out = formatdoc! {r#"
                block_header "b" {{
                body {{
                {out}
                }}
                }}"#};
        }
        out
    };
    let instance = |value: &str| {
        let mut out = format!("a = {value}\n");
        for _ in 0..12 {
            out = format!("b {{\n{out}}}\n");
        }
        out
    };
    let schema = nest(indoc! {r#"
        attribute "a" {
        type = number
        }"#});
    both(&schema, &instance("1"), &[]);
    both(&schema, &instance("[]"), &["13:5 wrong-type"]);
}

#[test]
fn schema_without_a_draft_uses_the_early_one() {
    let schema = indoc! {r#"
        body {
          block_header "a" {}
        }
    "#};
    let dir = TestDir::new(&[
        ("s.schema.hcl", schema),
        (
            "a.hcl",
            indoc! {"
                a {
                  b = 1
                }
            "},
        ),
    ]);
    assert_eq!(diagnostics(&dir, "a.hcl"), [""; 0]);
    let strict = ["lint", "--strict-schemas", "--schema", "s.schema.hcl", "a.hcl"];
    let run = dir.rf(&strict).status(1);
    assert!(run.out.contains("error[unknown-attribute]"), "{}", run.out);
}

#[test]
fn numbers_of_blocks_are_limited() {
    let schema = |rest: &str| {
        formatdoc! {r#"
            block_header "l" {{
              label_names = ["name"]
              open = true
            {rest}
            }}"#}
    };
    let some = |count: usize| "l \"x\" {}\n".repeat(count);
    both(&schema("min_items = 1\nmax_items = 4"), &some(4), &[]);
    both(&schema("min_items = 1\nmax_items = 4"), &some(6), &["5:1 too-many-blocks"]);
    both(&schema("min_items = 2"), &some(1), &["1:1 too-few-blocks"]);
    both(&schema("required = true"), "", &["1:1 too-few-blocks"]);
    both(&schema("required = true"), &some(3), &[]);
    both(&schema("max_items = 0"), &some(50), &[]);
}

const ROUTE: &str = indoc! {r#"
    label "method" {
      enum = ["GET", "POST", "PUT", "DELETE"]
      description = "The HTTP method."
    }
    label "path" {
      pattern = "^/"
    }"#};

#[test]
fn each_label_has_its_own_rules() {
    let named = formatdoc! {r#"
        block_header "route" {{
        label_names = ["method", "path"]
        {ROUTE}
        }}"#};
    let unnamed = formatdoc! {r#"
        block_header "route" {{
        {ROUTE}
        }}"#};
    for schema in [&named, &unnamed] {
        both(schema, "route \"GET\" \"/\" {}\n", &[]);
        both(schema, "route \"get\" \"/\" {}\n", &["1:7 invalid-label"]);
        both(schema, "route \"GET\" \"x\" {}\n", &["1:13 invalid-label"]);
        both(schema, "route \"GET\" {}\n", &["1:1 invalid-label"]);
    }
    let differ = formatdoc! {r#"
        block_header "route" {{
        label_names = ["method"]
        {ROUTE}
        }}"#};
    for draft in [EARLY, LATE] {
        assert_eq!(
            faults(draft, &differ),
            ["error[invalid-schema] expected 2 names, one for each `label` block, found 1"]
        );
    }
}

#[test]
fn deprecated_block_is_a_warning() {
    let schema = indoc! {r#"
        block_header "legacy_listener" {
          label_names = ["name"]
          deprecated = "use listener instead"
        }"#};
    both(schema, "legacy_listener \"a\" {}\n", &["1:1 deprecated-block"]);
    let dir = TestDir::new(&[
        (
            "s.schema.hcl",
            &formatdoc! {"
                body {{
                {schema}
                }}
            "},
        ),
        ("a.hcl", "legacy_listener \"a\" {}\n"),
    ]);
    dir.rf(&["lint", "--schema", "s.schema.hcl", "a.hcl"]).status(0);
}

#[test]
fn duplicate_block_type_is_reported() {
    let twice = indoc! {r#"
        block_header "l" {
          label_names = ["a"]
        }
        block_header "l" {}"#};
    let message = "block type `l` is already declared";
    assert_eq!(faults(EARLY, twice), [format!("warning[invalid-schema] {message}")]);
    assert_eq!(faults(LATE, twice), [format!("error[invalid-schema] {message}")]);
    // The early draft uses the first declaration.
    let schema = formatdoc! {r#"
        __schema = "{EARLY}"
        body {{
        {twice}
        }}
    "#};
    let dir = TestDir::new(&[("s.schema.hcl", &schema), ("a.hcl", "l \"x\" {}\nl {}\n")]);
    assert_eq!(diagnostics(&dir, "a.hcl"), ["2:1 invalid-label"]);
    let run = dir.rf(&["lint", "--strict-schemas", "--schema", "s.schema.hcl", "a.hcl"]);
    assert!(run.out.contains("error[invalid-schema]"), "{}", run.out);
}
