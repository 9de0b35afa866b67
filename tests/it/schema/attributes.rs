//! Tests of schema rules for attributes with native and JSON values, and of invalid schema
//! documents.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

/// Returns the positions and lints that `rf lint` reports for a file. `body` is the root body of
/// its schema.
fn found(body: &str, name: &str, text: &str) -> Vec<String> {
    let schema = formatdoc! {"
        body {{
        {body}
        }}
    "};
    let dir = TestDir::new(&[("s.schema.hcl", &schema), (name, text)]);
    let checked = dir.rf(&["schema", "check", "--format", "concise", "s.schema.hcl"]);
    assert_eq!(checked.out, "", "the schema is valid: {body}");
    let args = ["lint", "-A", "style", "-A", "suspicious", "--format", "concise", "--schema"];
    let run = dir.rf(&[&args[..], &["s.schema.hcl", name]].concat());
    let short = |line: &str| {
        let (position, rest) = line.split_once(": ").expect("a position");
        let lint = rest.split(['[', ']']).nth(1).expect("a lint");
        format!("{} {lint}", position.split_once(':').expect("a line").1)
    };
    run.out.lines().map(short).collect()
}

/// Checks that `lint` is reported at the value of an attribute with these rules, in both syntaxes.
/// Nothing must be reported if `lint` is empty.
fn value(rules: &str, native: &str, json: &str, lint: &str) {
    let body = formatdoc! {r#"
        attribute "a" {{
        {rules}
        }}"#};
    let expected = |position: &str| match lint {
        "" => Vec::new(),
        lint => vec![format!("{position} {lint}")],
    };
    let text = format!("a = {native}\n");
    assert_eq!(found(&body, "a.hcl", &text), expected("1:5"), "{rules}: {native}");
    let text = format!("{{\"a\": {json}}}\n");
    assert_eq!(found(&body, "a.hcl.json", &text), expected("1:7"), "{rules}: {json}");
}

/// Checks that `wrong-type` is reported at the first occurrence of `part` in a value.
fn misfit(rules: &str, (native, json): (&str, &str), part: &str) {
    let body = formatdoc! {r#"
        attribute "a" {{
        {rules}
        }}"#};
    for (name, text, value) in [
        ("a.hcl", format!("a = {native}\n"), native),
        ("a.hcl.json", format!("{{\"a\": {json}}}\n"), json),
    ] {
        let at = text.find(value).expect("the value") + value.find(part).expect("the part") + 1;
        assert_eq!(found(&body, name, &text), [format!("1:{at} wrong-type")], "{rules}: {text}");
    }
}

/// Checks a value that is written in the same way in both syntaxes.
fn alike(rules: &str, spelled: &str, lint: &str) {
    value(rules, spelled, spelled, lint);
}

#[test]
fn elements_of_collections_are_checked() {
    alike("type = list(number)", "[\"1\", 2]", "");
    misfit("type = list(number)", ("[\"x\"]", "[\"x\"]"), "\"x\"");
    alike("type = list(number)", "\"x\"", "wrong-type");
    value("type = list(number)", "{}", "{}", "wrong-type");
    alike("type = list(any)", "[1, \"x\"]", "");
    alike("type = list(any)", "[1, []]", "wrong-type");
    alike("type = set(string)", "[1, \"1\", true]", "");
    alike("type = tuple([string, number])", "[\"a\", \"1\"]", "");
    alike("type = tuple([string, number])", "[\"a\"]", "wrong-type");
    alike("type = tuple([string, number])", "[\"a\", 1, 2]", "wrong-type");
    value("type = map(number)", "{ a = 1, \"b\" = \"2\" }", "{\"a\": 1, \"b\": \"2\"}", "");
    misfit("type = map(number)", ("{ a = \"x\" }", "{\"a\": \"x\"}"), "\"x\"");
    let object = "type = object({ k = string, o = optional(number) })";
    value(object, "{ k = 1 }", "{\"k\": 1}", "");
    value(object, "{ k = 1, more = true }", "{\"k\": 1, \"more\": true}", "");
    value(object, "{ o = 1 }", "{\"o\": 1}", "wrong-type");
    misfit(object, ("{ k = \"x\", o = \"y\" }", "{\"k\": \"x\", \"o\": \"y\"}"), "\"y\"");
    alike("type = any", "[1, \"x\", []]", "");
}

#[test]
fn values_that_are_not_constant_are_skipped() {
    for (native, json) in [("x", "\"${x}\""), ("f(1)", "\"${f(1)}\""), ("[x]", "[\"${x}\"]")] {
        value("type = list(number)\nmin = 9", native, json, "");
        value("enum = [1]", native, json, "");
    }
}

#[test]
fn values_are_checked_against_enum_pattern_and_limits() {
    alike("type = string\nenum = [\"a\", 1]", "1", "");
    alike("type = string\nenum = [\"a\", 1]", "\"b\"", "value-not-permitted");
    alike(
        indoc! {r#"
            type = number
            enum = [80, "443"]"#},
        "\"80\"",
        "",
    );
    alike(
        indoc! {r#"
            type = number
            enum = [80, "443"]"#},
        "81",
        "value-not-permitted",
    );
    alike("enum = [[1, 2]]", "[1, 2]", "");
    alike("type = string\npattern = \"^a+$\"", "\"aa\"", "");
    alike("type = string\npattern = \"^a+$\"", "\"ba\"", "pattern-mismatch");
    alike("type = string\npattern = \"a\"", "\"bab\"", "");
    alike(
        indoc! {r#"
            type = string
            pattern = "^[0-9]$""#},
        "1",
        "",
    );
    alike(
        indoc! {"
            type = number
            min = 1
            max = 1.5"},
        "1.5",
        "",
    );
    alike(
        indoc! {"
            type = number
            min = 1
            max = 1.5"},
        "\"1.51\"",
        "out-of-bounds",
    );
    alike("type = number\nmin = 1", "0", "out-of-bounds");
    alike("type = string\nmax = 3", "\"\u{e9}\u{e9}\u{e9}\"", "");
    alike("type = string\nmax = 3", "\"abcd\"", "out-of-bounds");
    alike("type = list(any)\nmin = 2", "[1]", "out-of-bounds");
    alike("type = set(string)\nmax = 1", "[1, \"1\"]", "");
    value("type = map(any)\nmax = 1", "{ a = 1, b = 2 }", "{\"a\": 1, \"b\": 2}", "out-of-bounds");
    let even = indoc! {r#"
        type = number
        validation {
        condition = self % 2 == 0
        error_message = "even"
        }"#};
    alike(even, "\"4\"", "");
    alike(even, "3", "failed-validation");
    alike(even, "null", "");
}

/// Returns the positions and levels of the `invalid-schema` diagnostics in a schema document.
fn faults(name: &str, text: &str) -> Vec<String> {
    let dir = TestDir::new(&[(name, text)]);
    let run = dir.rf(&["schema", "check", "--format", "concise", name]);
    let short = |line: &str| {
        let (position, rest) = line.split_once(": ").expect("a position");
        let level = rest.split_once("[invalid-schema]").expect(line).0;
        format!("{} {level}", position.split_once(':').expect("a line").1)
    };
    run.out.lines().map(short).collect()
}

#[test]
fn contradictory_attribute_rules_are_reported() {
    for (inside, places) in [
        ("required = true\ndefault = 1", &["4:1 error"][..]),
        ("type = number\ndefault = \"x\"", &["4:11 error"]),
        ("type = number\ndefault = \"1\"", &[]),
        ("type = strin", &["3:8 error"]),
        ("type = map(strin)", &["3:12 error"]),
        ("type = \"string\"", &["3:8 error"]),
        ("type = list", &["3:8 error"]),
        ("type = object({ a = optional(string, 1) })", &["3:21 error"]),
        ("pattern = \"(\"", &["3:11 error"]),
        ("pattern = \"a**\"", &["3:11 error"]),
        ("pattern = \"^{{x}}$\"", &[]),
        ("type = number\nenum = [\"x\"]", &["4:9 error"]),
        ("enum = []", &["3:8 error"]),
        ("min = 2\nmax = 1", &["3:7 error"]),
        ("conflicts_with = [\"b\"]", &["3:18 error"]),
        ("requird = true", &["3:1 error"]),
        ("required = x", &["3:12 error"]),
        ("required = \"maybe\"", &["3:12 error"]),
        ("description = [x]", &["3:15 error"]),
        ("validation {}", &["3:1 error", "3:1 error"]),
        (
            indoc! {r#"
                validation {
                condition = other > 1
                error_message = "x"
                }"#},
            &["4:13 error"],
        ),
        (
            indoc! {r#"
                validation {
                condition = base64gzip(self) != 1
                error_message = "x"
                }"#},
            &["4:13 warning"],
        ),
        ("default = x", &["3:11 error"]),
    ] {
        let text = formatdoc! {r#"
            body {{
            attribute "a" {{
            {inside}
            }}
            }}
        "#};
        assert_eq!(faults("s.schema.hcl", &text), places, "{inside}");
    }
}

#[test]
fn contradictory_block_rules_are_reported() {
    for (inside, places) in [
        ("ref = block_header.nowhere", &["3:7 error"][..]),
        (
            indoc! {r#"
                ref = block_header . /* x */ b
                id = "b""#},
            &["3:7 error"],
        ),
        ("ref = other.block_header.x", &["3:7 error"]),
        ("ref = \"block_header.b\"", &["3:7 error"]),
        (
            indoc! {"
                open = true
                ref = block_header.c"},
            &["3:8 error"],
        ),
        ("body {}\nref = block_header.c", &["3:1 error"]),
        ("body {}\nbody {}", &["4:1 error"]),
        ("min_items = 2\nmax_items = 1", &["3:13 error"]),
        ("min_items = 2\nmax_items = 0", &[]),
        ("min_items = -1", &["3:13 error"]),
        (
            indoc! {r#"
                label "a" {
                enum = []
                }"#},
            &["4:8 error"],
        ),
        ("label \"a\" {}\nlabel \"a\" {}", &["4:1 error"]),
        (
            indoc! {r#"
                label_names = ["a"]
                label "a" {}
                label "b" {}"#},
            &["3:15 error"],
        ),
    ] {
        let text = formatdoc! {r#"
            body {{
            block_header "b" {{
            {inside}
            }}
            block_header "c" {{
            id = "c"
            }}
            }}
        "#};
        assert_eq!(faults("s.schema.hcl", &text), places, "{inside}");
    }
}
