//! Tests of all rules for blocks in the specification of the schema language, in both drafts.

use crate::helpers::program::TestDir;

const EARLY: &str = "https://hcl-schema.example/draft/2025-10/schema";
const LATE: &str = "https://hcl-schema.example/draft/2026-09/schema";

/// Returns the positions and lints that `rf lint` reports for `instance`. `body` is the root body
/// of its schema.
fn under(draft: &str, body: &str, instance: &str) -> Vec<String> {
    let schema = format!("__schema = \"{draft}\"\n\nbody {{\n{body}\n}}\n");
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
    let schema = format!("__schema = \"{draft}\"\n\nbody {{\n{body}\n}}\n");
    let dir = TestDir::new(&[("s.schema.hcl", &schema)]);
    let run = dir.rf(&["schema", "check", "--format", "concise", "s.schema.hcl"]);
    run.out.lines().map(|line| line.split_once(": ").expect("a position").1.to_owned()).collect()
}

fn both(body: &str, instance: &str, expected: &[&str]) {
    for draft in [EARLY, LATE] {
        assert_eq!(under(draft, body, instance), expected, "{draft}\n{body}\n{instance}");
    }
}

const LISTENER: &str = "block_header \"listener\" {\n  label_names = [\"name\"]\n  body {\n    \
                        attribute \"port\" {\n      type = number\n      required = true\n    \
                        }\n  }\n}";

#[test]
fn block_header_defines_type_labels_and_body() {
    both(LISTENER, "listener \"https\" {\n  port = 443\n}\n", &[]);
    both(LISTENER, "listener \"https\" {}\n", &["1:1 missing-attribute"]);
    both(LISTENER, "listener {\n  port = 443\n}\n", &["1:1 invalid-label"]);
    both(LISTENER, "listener \"a\" \"b\" {\n  port = 443\n}\n", &["1:14 invalid-label"]);
    both(LISTENER, "lsitener \"https\" {\n  port = 443\n}\n", &["1:1 unknown-block"]);
    both(LISTENER, "listener \"https\" {\n  prt = 443\n}\n", &["2:3 unknown-attribute"]);
}

#[test]
fn bodies_can_be_nested() {
    let nest = |inner: &str| {
        let mut out = inner.to_owned();
        for _ in 0..12 {
            out = format!("block_header \"b\" {{\nbody {{\n{out}\n}}\n}}");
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
    let schema = nest("attribute \"a\" {\ntype = number\n}");
    both(&schema, &instance("1"), &[]);
    both(&schema, &instance("[]"), &["13:5 wrong-type"]);
}

#[test]
fn block_without_a_body_depends_on_the_draft() {
    let schema = "block_header \"opaque\" {\n  label_names = [\"n\"]\n}";
    let instance = "opaque \"z\" {\n  anything = true\n  nested \"deep\" {}\n}\n";
    assert_eq!(under(EARLY, schema, instance), [""; 0]);
    assert_eq!(under(LATE, schema, instance), ["2:3 unknown-attribute", "3:3 unknown-block"]);
    both(schema, "opaque \"z\" {}\n", &[]);
    let open = "block_header \"opaque\" {\n  label_names = [\"n\"]\n  open = true\n}";
    both(open, instance, &[]);
}

#[test]
fn schema_without_a_draft_uses_the_early_one() {
    let schema = "body {\n  block_header \"a\" {}\n}\n";
    let dir = TestDir::new(&[("s.schema.hcl", schema), ("a.hcl", "a {\n  b = 1\n}\n")]);
    assert_eq!(diagnostics(&dir, "a.hcl"), [""; 0]);
    let strict = ["lint", "--strict-schemas", "--schema", "s.schema.hcl", "a.hcl"];
    let run = dir.rf(&strict).status(1);
    assert!(run.out.contains("error[unknown-attribute]"), "{}", run.out);
}

#[test]
fn numbers_of_blocks_are_limited() {
    let schema = |rest: &str| {
        format!("block_header \"l\" {{\n  label_names = [\"name\"]\n  open = true\n{rest}\n}}")
    };
    let some = |count: usize| "l \"x\" {}\n".repeat(count);
    both(&schema("min_items = 1\nmax_items = 4"), &some(4), &[]);
    both(&schema("min_items = 1\nmax_items = 4"), &some(6), &["5:1 too-many-blocks"]);
    both(&schema("min_items = 2"), &some(1), &["1:1 too-few-blocks"]);
    both(&schema("required = true"), "", &["1:1 too-few-blocks"]);
    both(&schema("required = true"), &some(3), &[]);
    both(&schema("max_items = 0"), &some(50), &[]);
}

#[test]
fn labels_are_unique_if_required() {
    let schema = "block_header \"l\" {\n  label_names = [\"a\", \"b\"]\n  unique_labels = \
                  true\n}";
    both(schema, "l \"x\" \"y\" {}\nl \"y\" \"x\" {}\n", &[]);
    both(schema, "l \"x\" \"y\" {}\nl x \"y\" {}\n", &["2:1 duplicate-labels"]);
    let free = "block_header \"l\" {\n  label_names = [\"a\", \"b\"]\n}";
    both(free, "l \"x\" \"y\" {}\nl \"x\" \"y\" {}\n", &[]);
}

const ROUTE: &str = "label \"method\" {\n  enum = [\"GET\", \"POST\", \"PUT\", \"DELETE\"]\n  \
                     description = \"The HTTP method.\"\n}\nlabel \"path\" {\n  pattern = \
                     \"^/\"\n}";

#[test]
fn each_label_has_its_own_rules() {
    let named =
        format!("block_header \"route\" {{\nlabel_names = [\"method\", \"path\"]\n{ROUTE}\n}}");
    let unnamed = format!("block_header \"route\" {{\n{ROUTE}\n}}");
    for schema in [&named, &unnamed] {
        both(schema, "route \"GET\" \"/\" {}\n", &[]);
        both(schema, "route \"get\" \"/\" {}\n", &["1:7 invalid-label"]);
        both(schema, "route \"GET\" \"x\" {}\n", &["1:13 invalid-label"]);
        both(schema, "route \"GET\" {}\n", &["1:1 invalid-label"]);
    }
    let differ = format!("block_header \"route\" {{\nlabel_names = [\"method\"]\n{ROUTE}\n}}");
    for draft in [EARLY, LATE] {
        assert_eq!(
            faults(draft, &differ),
            ["error[invalid-schema] expected 2 names, one for each `label` block, found 1"]
        );
    }
}

#[test]
fn open_body_accepts_unknown_items_and_checks_known_ones() {
    let schema = "block_header \"annotations\" {\n  open = true\n  body {\n    attribute \
                  \"managed_by\" {\n      type = string\n    }\n  }\n}";
    let instance = "annotations {\n  managed_by = \"platform\"\n  anything = \"else\"\n  b {}\n}\n";
    both(schema, instance, &[]);
    both(schema, "annotations {\n  managed_by = []\n}\n", &["2:16 wrong-type"]);
    both(schema, "other {}\n", &["1:1 unknown-block"]);
    let root = "open = true\nattribute \"name\" {\n  type = string\n}";
    both(root, "name = \"a\"\nother = 1\nblock \"b\" {}\n", &[]);
    both(root, "name = []\n", &["1:8 wrong-type"]);
}

#[test]
fn open_and_ref_cannot_be_combined() {
    let schema = "block_header \"a\" {\n  id = \"a\"\n  open = true\n}\nblock_header \"b\" {\n  \
                  ref = block_header.a\n  open = true\n}";
    for draft in [EARLY, LATE] {
        assert_eq!(
            faults(draft, schema),
            ["error[invalid-schema] `open` and `ref` cannot be used together"]
        );
    }
    let inside = "block_header \"a\" {\n  id = \"a\"\n  open = true\n}\nblock_header \"b\" {\n  \
                  ref = block_header.a\n}";
    both(inside, "b {\n  x = 1\n}\n", &[]);
}

#[test]
fn deprecated_block_is_a_warning() {
    let schema = "block_header \"legacy_listener\" {\n  label_names = [\"name\"]\n  deprecated \
                  = \"use listener instead\"\n}";
    both(schema, "legacy_listener \"a\" {}\n", &["1:1 deprecated-block"]);
    let dir = TestDir::new(&[
        ("s.schema.hcl", &format!("body {{\n{schema}\n}}\n")),
        ("a.hcl", "legacy_listener \"a\" {}\n"),
    ]);
    dir.rf(&["lint", "--schema", "s.schema.hcl", "a.hcl"]).status(0);
}

#[test]
fn duplicate_block_type_is_reported() {
    let twice = "block_header \"l\" {\n  label_names = [\"a\"]\n}\nblock_header \"l\" {}";
    let message = "block type `l` is already declared";
    assert_eq!(faults(EARLY, twice), [format!("warning[invalid-schema] {message}")]);
    assert_eq!(faults(LATE, twice), [format!("error[invalid-schema] {message}")]);
    // The early draft uses the first declaration.
    let schema = format!("__schema = \"{EARLY}\"\nbody {{\n{twice}\n}}\n");
    let dir = TestDir::new(&[("s.schema.hcl", &schema), ("a.hcl", "l \"x\" {}\nl {}\n")]);
    assert_eq!(diagnostics(&dir, "a.hcl"), ["2:1 invalid-label"]);
    let run = dir.rf(&["lint", "--strict-schemas", "--schema", "s.schema.hcl", "a.hcl"]);
    assert!(run.out.contains("error[invalid-schema]"), "{}", run.out);
}

#[test]
fn limits_must_be_finite_constants() {
    for (bound, message) in [
        ("max = 1 / 0", "`max` is out of range"),
        ("min = -1 / 0", "`min` is out of range"),
        ("max = 1e30000", "`max` is out of range"),
        ("min = x", "expected a constant value for `min`"),
        ("max = 1e30000 * 2", "`max` is out of range"),
    ] {
        let schema = format!("attribute \"a\" {{\n  type = number\n  {bound}\n}}");
        assert_eq!(faults(LATE, &schema), [format!("error[invalid-schema] {message}")], "{bound}");
    }
}
