//! Integration tests of Rootform sources: the canonical form, the diagnostics in a single file, and
//! the samples, which must have none.

use crate::helpers::program::{Run, TestDir, run_in};
use indoc::indoc;
use std::path::Path;

const UNTIDY: &str = r#"rule subnet {
  as = "${concept.subnet}"
  # Only those that are up.
  match {
    where = "${source.count == 1.0 && source.state == "up"}"
    type  = true ? "acme_subnet" : "unused" # the type
  }
  context "network" {
    on_null = "absent"
    via = source.network_id
    on_empty = "absent"
    to = rf.concept.virtual-network
  }
}
"#;

const CANONICAL: &str = r#"rule "subnet" {
  # Only those that are up.
  match {
    type  = "acme_subnet" # the type
    where = source.count == 1 && source.state == "up"
  }

  as = concept.subnet

  context "network" {
    to       = rf.concept.virtual-network
    via      = source.network_id
    on_null  = "absent"
    on_empty = "absent"
  }
}
"#;

/// Formatted source without the canonical order of items.
const UNORDERED: &str = r#"rule "subnet" {
  as = concept.subnet

  # Only those that are up.
  match {
    where = source.count == 1 && source.state == "up"
    type  = "acme_subnet" # the type
  }

  context "network" {
    on_null  = "absent"
    via      = source.network_id
    on_empty = "absent"
    to       = rf.concept.virtual-network
  }
}
"#;

/// Returns the source with an unevaluated constant as its type.
fn with_constant(canonical: &str) -> String {
    canonical
        .replace("\"acme_subnet\"", "true ? \"acme_subnet\" : \"unused\"")
        .replace("source.count == 1", "source.count == 1.0")
}

#[test]
fn fmt_writes_a_stable_canonical_form() {
    let dir = TestDir::new(&[("d/a.rf.hcl", UNTIDY), ("d/b.rf", UNTIDY)]);
    dir.rf(&["fmt", "--check"]).status(1).out("d/a.rf.hcl\nd/b.rf\n").err("");
    dir.rf(&["fmt"]).status(0).out("d/a.rf.hcl\nd/b.rf\n").err("");
    assert_eq!(dir.read("d/a.rf.hcl"), CANONICAL);
    assert_eq!(dir.read("d/b.rf"), CANONICAL);
    dir.rf(&["fmt"]).status(0).out("").err("");
    dir.pipe(&["fmt", "-"], UNTIDY).status(0).out(CANONICAL).err("");
    // Plain HCL has no form of its own, so only the layout is left without the canonical form.
    dir.write("d/c.hcl", UNTIDY);
    dir.rf(&["fmt", "--config", "fmt.canonical=false", "d/c.hcl"])
        .status(0)
        .out("d/c.hcl\n")
        .err("");
    let laid_out = UNTIDY
        .replace("on_null =", "on_null  =")
        .replace("via =", "via      =")
        .replace("to =", "to       =");
    assert_eq!(dir.read("d/c.hcl"), laid_out);
}

#[test]
fn diff_shows_moved_items() {
    let dir = TestDir::new(&[("a.rf.hcl", UNTIDY)]);
    let shown = r#"--- a.rf.hcl
+++ a.rf.hcl
@@ -1,14 +1,16 @@
-rule subnet {
-  as = "${concept.subnet}"
+rule "subnet" {
   # Only those that are up.
   match {
-    where = "${source.count == 1.0 && source.state == "up"}"
-    type  = true ? "acme_subnet" : "unused" # the type
+    type  = "acme_subnet" # the type
+    where = source.count == 1 && source.state == "up"
   }
+
+  as = concept.subnet
+
   context "network" {
-    on_null = "absent"
-    via = source.network_id
+    to       = rf.concept.virtual-network
+    via      = source.network_id
+    on_null  = "absent"
     on_empty = "absent"
-    to = rf.concept.virtual-network
   }
 }
"#;
    dir.rf(&["fmt", "--diff"]).status(1).out(shown).err("");
    assert_eq!(dir.read("a.rf.hcl"), UNTIDY);
}

#[test]
fn configuration_disables_order_and_literals() {
    for (settings, expected) in [
        ("", CANONICAL.to_owned()),
        ("order = true\nliterals = true\n", CANONICAL.to_owned()),
        (
            indoc! {"
                order = false
                blank-lines = true
            "},
            UNORDERED.to_owned(),
        ),
        ("literals = false\n", with_constant(CANONICAL)),
        (
            indoc! {"
                order = false
                literals = false
                blank-lines = true
            "},
            with_constant(UNORDERED),
        ),
    ] {
        let config = format!("[fmt]\n{settings}");
        let dir = TestDir::new(&[("d/rf-lint.toml", &config), ("d/a.rf.hcl", UNTIDY)]);
        dir.rf(&["fmt"]).status(0).out("d/a.rf.hcl\n").err("");
        assert_eq!(dir.read("d/a.rf.hcl"), expected, "{settings:?}");
        dir.rf(&["fmt"]).status(0).out("").err("");
        let named = ["fmt", "--stdin-filename", "d/x.rf.hcl", "-"];
        dir.pipe(&named, UNTIDY).status(0).out(&expected).err("");
        dir.pipe(&["fmt", "-"], UNTIDY).status(0).out(CANONICAL).err("");
        let dir = TestDir::new(&[("rf-lint.toml", &config), ("a.rf.hcl", CANONICAL)]);
        dir.rf(&["fmt", "--check"]).status(0).out("").err("");
        dir.write("a.rf.hcl", UNTIDY);
        dir.rf(&["fmt", "--no-config"]).status(0).out("a.rf.hcl\n").err("");
        assert_eq!(dir.read("a.rf.hcl"), CANONICAL);
    }
}

/// Source with mistakes in most lines. Below each such line, marks show the columns of the
/// diagnostics.
const FAULTS: &str = r#"
rule "Subnet" {
     ^^^^^^^^ invalid-label INVALID_LABEL
  match {
    type  = "acme_subnet"
    where = source.name == "é" && source.count + 1 == 2
                                  ^^^^^^^^^^^^^^^^ invalid-expression INVALID_EXPRESSION
  }

  as = subnet
       ^^^^^^ invalid-reference INVALID_REFERENCE

  context "network" {
  ^^^^^^^^^^^^^^^^^ missing-null-policy EMISSION_ON_NULL_REQUIRED
    to       = rf.concept.virtual-network
    via      = target.id
               ^^^^^^ invalid-reference INVALID_REFERENCE
    on_empty = "maybe"
               ^^^^^^^ invalid-value INVALID_VALUE
    colour   = "blue"
    ^^^^^^ unknown-attribute UNKNOWN_ATTRIBUTE
  }
}
"#;

/// The same source in JSON. Some characters in expressions are escaped.
const JSON_FAULTS: &str = r#"
{
  "rule": {
    "Subnet": {
    ^^^^^^^^ invalid-label INVALID_LABEL
      "match": {
        "type": "acme_subnet",
        "where": "${source.name == \"é\" && source.count + 1 == 2}"
                                            ^^^^^^^^^^^^^^^^ invalid-expression INVALID_EXPRESSION
      },
      "as": "concept.subnet",
            ^^^^^^^^^^^^^^^^ invalid-reference INVALID_REFERENCE
      "context": {
        "network": {
        ^^^^^^^^^ missing-null-policy EMISSION_ON_NULL_REQUIRED
          "to": "${rf.concept.virtual-network}",
          "via": "${target.id}",
                    ^^^^^^ invalid-reference INVALID_REFERENCE
          "on_empty": "maybe",
                      ^^^^^^^ invalid-value INVALID_VALUE
          "colour": "blue"
          ^^^^^^^^ unknown-attribute UNKNOWN_ATTRIBUTE
        }
      }
    }
  }
}
"#;

/// Returns the text of a marked source, and the expected JSON output for each mark.
fn marked(source: &str) -> (String, Vec<String>) {
    let mut text: Vec<&str> = Vec::new();
    let mut marks = Vec::new();
    for line in source.trim_start().lines() {
        let Some(mark) = line.trim_start().strip_prefix('^') else {
            text.push(line);
            continue;
        };
        let start = line.len() - mark.len();
        let (more, name) = mark.split_once(' ').expect("a name follows the mark");
        marks.push(format!("{}:{start}-{} {name}", text.len(), start + more.len() + 1));
    }
    (text.join("\n") + "\n", marks)
}

/// Converts the diagnostics in JSON output to the form of [`marked`].
fn found(json: &str) -> Vec<String> {
    let value: serde_json::Value = serde_json::from_str(json).expect("it is one JSON value");
    let diagnostics = value["diagnostics"].as_array().expect("diagnostics are an array");
    let shown = diagnostics.iter().map(|diagnostic| {
        let (start, end) = (&diagnostic["span"]["start"], &diagnostic["span"]["end"]);
        assert_eq!(start["line"], end["line"], "{diagnostic}");
        assert_eq!(diagnostic["level"], "error", "{diagnostic}");
        let word = |field: &str| diagnostic[field].as_str().expect("it is a string").to_owned();
        let (line, from, to) = (&start["line"], &start["column"], &end["column"]);
        format!("{line}:{from}-{to} {} {}", word("lint"), word("code"))
    });
    shown.collect()
}

#[test]
fn lint_reports_every_error_of_a_file_with_its_position() {
    for (name, source) in [("a.rf.hcl", FAULTS), ("a.rf.json", JSON_FAULTS)] {
        let (text, marks) = marked(source);
        assert_eq!(marks.len(), 7);
        let dir = TestDir::new(&[(name, &text)]);
        let run = dir.rf(&["lint", "--format", "json", name]).status(1);
        assert_eq!(found(&run.out), marks, "{name}");
        assert!(run.err.starts_with("7 errors; "), "{}", run.err);
        let piped = ["lint", "--format", "json", "--stdin-filename", name, "-"];
        assert_eq!(dir.pipe(&piped, &text).status(1), run, "standard input is a file by itself");
        assert_eq!(dir.read(name), text, "nothing is written");
        // Semantic errors do not affect formatting.
        dir.rf(&["fmt", "--check", name]).status(0).out("").err("");
    }
}

#[test]
fn syntax_error_does_not_hide_other_errors() {
    let dir = TestDir::new(&[(
        "a.rf.hcl",
        indoc! {r#"
            concept "a" {
              description = [1 2]
            }

            concept "B" {}

            concept "c" {
              colour = 1
            }
        "#},
    )]);
    let run = dir.rf(&["lint", "--format", "json", "a.rf.hcl"]).status(1);
    assert_eq!(
        found(&run.out),
        [
            "2:20-21 syntax-error HCL_PARSE",
            "5:9-12 invalid-label INVALID_LABEL",
            "8:3-9 unknown-attribute UNKNOWN_ATTRIBUTE",
        ]
    );
}

/// Runs `rf` in the root directory of the project.
fn at_the_top(args: &[&str]) -> Run {
    run_in(Path::new(env!("CARGO_MANIFEST_DIR")), args, b"")
}

#[test]
fn samples_are_formatted_and_have_no_diagnostics() {
    for args in [
        &["fmt", "--check", "samples"][..],
        &["lint", "samples"],
        &["lint", "samples/rootform"],
        &["lint", "samples/rootform/aws"],
        &["lint", "--warn", "pedantic", "samples"],
    ] {
        at_the_top(args).status(0).out("").err("");
    }
    // These samples are unformatted on purpose.
    let untidy = "samples/untidy/checkout.hcl";
    at_the_top(&["fmt", "--check", untidy]).status(1).out(&format!("{untidy}\n"));
    at_the_top(&["lint", "samples/untidy/gateway.hcl"]).status(1);
}
