//! Tests of diagnostics in files with a schema: messages, positions and fixes, in native syntax and
//! in JSON.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const META: &str = "__schema = \"https://hcl-schema.example/draft/2026-09/schema\"\n";

/// Creates a directory with a file and a schema whose root body is `body`.
fn dir(body: &str, name: &str, text: &str) -> TestDir {
    let schema = formatdoc! {"
        {META}body {{
        {body}
        }}
    "};
    let dir = TestDir::new(&[("s.schema.hcl", &schema), (name, text)]);
    dir.rf(&["schema", "check", "s.schema.hcl"]).status(0).out("");
    dir
}

/// Returns one line for each diagnostic, without the file name.
fn found(body: &str, name: &str, text: &str) -> Vec<String> {
    let args = [
        "lint",
        "-A",
        "style",
        "-A",
        "constant-conditional",
        "--format",
        "concise",
        "--schema",
        "s.schema.hcl",
        name,
    ];
    let run = dir(body, name, text).rf(&args);
    run.out.lines().map(|line| line.split_once(':').expect("a position").1.to_owned()).collect()
}

/// Returns only the positions and lints.
fn lints(body: &str, name: &str, text: &str) -> Vec<String> {
    let short = |line: String| {
        let (position, rest) = line.split_once(": ").expect("a position");
        format!("{position} {}", rest.split(['[', ']']).nth(1).expect("a lint"))
    };
    found(body, name, text).into_iter().map(short).collect()
}

const BLOCK: &str = indoc! {r#"
    attribute "a" {}
    block_header "k" {
    body {
    attribute "a" {
    type = number
    }
    }
    }"#};

#[test]
fn duplicate_attributes_are_reported_in_json() {
    let twice = "duplicate-attribute";
    for (name, text, at) in [
        (
            "a.hcl",
            indoc! {"
                k {
                  a = 1
                  a = 2
                }
            "},
            "3:3",
        ),
        ("a.hcl.json", "{\"k\": {\"a\": 1,\n\"a\": 2}}", "2:1"),
        ("a.hcl.json", "{\"k\": [{\"a\": 1,\n\"a\": 2}]}", "2:1"),
        ("a.hcl.json", "[{\"a\": 1},\n{\"a\": 2}]", "2:2"),
        ("a.hcl.json", "{\"a\": 1,\n\"a\": 2}", "2:1"),
        ("a.hcl.json", "{\"a\": 1,\n\"a\": {}}", "2:1"),
    ] {
        let found = found(BLOCK, name, text);
        assert_eq!(found.len(), 1, "{text}: {found:#?}");
        assert!(found[0].starts_with(&format!("{at}: error[{twice}]")), "{text}: {found:#?}");
    }
    // The keys of an object that is not a block are not attributes.
    assert_eq!(
        lints(BLOCK, "a.hcl.json", "{\"a\": {\"b\": 1,\n\"b\": 2}}"),
        ["2:1 duplicate-object-key"]
    );
    let json = indoc! {r#"
        {"body": {"attribute": {"a": {"type": "string",
        "type": "bool"}}}}"#};
    let dir = TestDir::new(&[("s.schema.hcl.json", json), ("a.hcl", "a = 1\n")]);
    let run = dir.rf(&["lint", "--format", "concise", "s.schema.hcl.json"]).status(1);
    assert!(run.out.contains(":2:1: error[duplicate-attribute]"), "{}", run.out);
    assert_eq!(run.out.lines().count(), 1, "{}", run.out);
    dir.rf(&["lint", "--schema", "s.schema.hcl.json", "a.hcl"]).status(1);
}

#[test]
fn json_files_can_set_their_schema_anywhere_in_the_body() {
    let dir = dir(
        indoc! {r#"
            attribute "a" {
            type = number
            }"#},
        "a.hcl.json",
        "",
    );
    for (name, text) in [
        (
            "a.hcl.json",
            indoc! {r#"
                {"a": [],
                  "__schema": "s.schema.hcl"}
            "#},
        ),
        ("b.hcl.json", "{\"//\": \"rf-lint: schema(s.schema.hcl)\", \"a\": []}\n"),
        ("c.hcl.json", "[{\"a\": []}, {\"__schema\": \"s.schema.hcl\"}]\n"),
    ] {
        dir.write(name, text);
    }
    let run = dir.rf(&["lint", "--format", "concise"]).status(1);
    let at = |line: &str| line.split(": ").next().expect("a position").to_owned();
    let places: Vec<_> = run.out.lines().map(at).collect();
    assert_eq!(places, ["a.hcl.json:1:7", "b.hcl.json:1:46", "c.hcl.json:1:8"], "{}", run.out);
}

#[test]
fn schema_that_applies_twice_is_reported_once() {
    let dir = dir(
        indoc! {r#"
            attribute "a" {
            type = number
            }"#},
        "a.hcl",
        "a = []\n",
    );
    let entry = indoc! {r#"
        [[schema]]
        files = ["*.hcl"]
        path = "s.schema.hcl"
    "#};
    dir.write("rf-lint.toml", format!("{entry}{}", entry.replace("\"s.", "\"./s.")));
    let run = dir.rf(&["lint", "--format", "concise", "a.hcl"]).status(1);
    assert_eq!(run.out.lines().count(), 1, "{}", run.out);
}

#[test]
fn wrong_type_is_underlined_at_the_element() {
    let of = indoc! {r#"
        attribute "a" {
        type = list(object({ n = number, s = optional(bool) }))
        }"#};
    for (name, text, at) in [
        ("a.hcl", "a = [{ n = [] }, { s = \"x\" }, 1]\n", vec!["1:12", "1:18", "1:24", "1:31"]),
        (
            "a.hcl.json",
            "{\"a\": [{\"n\": []}, {\"s\": \"x\"}, 1]}",
            vec!["1:14", "1:19", "1:25", "1:31"],
        ),
        ("a.hcl", "a = [true ? { n = [] } : { n = [] }]\n", vec!["1:6"]),
    ] {
        let found = lints(of, name, text);
        let expected: Vec<_> = at.iter().map(|at| format!("{at} wrong-type")).collect();
        assert_eq!(found, expected, "{text}");
    }
    let many = format!("a = [{}]\n", "1, ".repeat(100));
    assert_eq!(lints(of, "a.hcl", &many).len(), 20, "a screen of them is enough");
}

/// Returns the complete output for a file.
fn said(body: &str, name: &str, text: &str) -> String {
    dir(body, name, text).rf(&["lint", "-A", "style", "--schema", "s.schema.hcl", name]).out
}

#[test]
fn help_uses_the_syntax_of_the_file() {
    let labels = indoc! {r#"
        block_header "k" {
        label_names = ["method", "path"]
        min_items = 1
        }"#};
    let must = indoc! {r#"
        attribute "a" {
        required = true
        }"#};
    let size = indoc! {r#"
        attribute "a" {
        type = list(number)
        min = 2
        max = 3
        }"#};
    for (body, name, text, help) in [
        (labels, "a.hcl", "k = {}\n", "write `k \"METHOD\" \"PATH\" { … }`"),
        (labels, "a.hcl", "k \"a\" {}\n", "write `k \"a\" \"PATH\" { … }`"),
        (labels, "a.hcl", "k \"a\" \"b\" \"c\" \"d\" {}\n", "remove the last 2 labels"),
        (labels, "a.hcl", "", "add `k \"METHOD\" \"PATH\" { … }`"),
        (labels, "a.hcl.json", "{}", "add `\"k\": { \"METHOD\": { \"PATH\": { … } } }`"),
        (labels, "a.hcl.json", "{\"k\": 1}", "write `\"k\": { \"METHOD\": { \"PATH\": { … } } }`"),
        (must, "a.hcl", "", "add `a = …`"),
        (must, "a.hcl.json", "{}", "add `\"a\": …`"),
        (size, "a.hcl", "a = [1]\n", "at least 2 elements, found 1"),
        (size, "a.hcl", "a = [1, 2, 3, 4]\n", "at most 3 elements, found 4"),
        (size, "a.hcl", "a = [1, true]\n", "expected a number, found a boolean"),
        (size, "a.hcl.json", "{\"a\": {}}", "expected a list, found an object"),
    ] {
        let said = said(body, name, text);
        assert!(said.contains(help), "{text}: {said}");
    }
    // A mistake must be reported only once.
    let found = lints(labels, "a.hcl.json", "{\"k\": {\"GET\": 1}}");
    assert_eq!(found, ["1:8 unknown-attribute"]);
}

#[test]
fn schema_map_applies_to_every_schema_reference() {
    let url = "https://example.com/s/s.schema.hcl";
    let dir = dir(
        indoc! {r#"
            attribute "a" {
            type = number
            }"#},
        "a.hcl",
        "a = []\n",
    );
    dir.write(
        "rf-lint.toml",
        indoc! {r#"
            [schema-map]
            "https://example.com/s/" = "."
        "#},
    );
    let wrong = |out: String| assert!(out.contains("error[wrong-type]"), "{out}");
    wrong(dir.rf(&["lint", "--schema", url, "a.hcl"]).status(1).out);
    dir.write("map.toml", dir.read("rf-lint.toml"));
    let entry = formatdoc! {r#"
        [[schema]]
        files = ["*.hcl"]
        path = "{url}"
    "#};
    dir.write("rf-lint.toml", format!("{entry}{}", dir.read("map.toml")));
    wrong(dir.rf(&["lint", "a.hcl"]).status(1).out);
    dir.write("rf-lint.toml", entry);
    let run = dir.rf(&["lint", "a.hcl"]).status(0);
    assert!(run.out.starts_with("warning[unresolved-schema]"), "{}", run.out);
    let run = dir.rf(&["lint", "--no-config", "--schema", url, "a.hcl"]).status(0);
    assert!(run.out.starts_with("warning[unresolved-schema]"), "{}", run.out);
}
