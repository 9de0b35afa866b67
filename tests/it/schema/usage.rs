//! Integration tests of schemas: selection, sensitive values, imports, recursion, JSON, and the
//! output of `rf schema`.

use crate::helpers::program::{TestDir, command, finish};
use indoc::{formatdoc, indoc};
use std::fmt::Write as _;

const META: &str = "__schema = \"https://hcl-schema.example/draft/2026-09/schema\"\n";

fn schema(body: &str) -> String {
    formatdoc! {"
        {META}
        body {{
        {body}
        }}
    "}
}

const NUMBER: &str = indoc! {r#"
    attribute "a" {
      type = number
    }"#};
const STRING: &str = indoc! {r#"
    attribute "a" {
      type = string
    }"#};

/// Returns the positions and lints that `rf lint` reports.
fn lints(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let run = dir.rf(&[&["lint", "--format", "concise"], args].concat());
    let short = |line: &str| {
        let (position, rest) = line.split_once(": ").expect("a position");
        format!("{position} {}", rest.split(['[', ']']).nth(1).expect("a lint"))
    };
    run.out.lines().map(short).collect()
}

#[test]
fn schema_option_overrides_configuration_and_file() {
    let dir = TestDir::new(&[
        ("number.schema.hcl", &schema(NUMBER)),
        ("closed.schema.hcl", &schema("")),
        ("string.schema.hcl", &schema(STRING)),
        (
            "d/a.hcl",
            indoc! {r#"
                __schema = "../string.schema.hcl"
                a = []
            "#},
        ),
        (
            "rf-lint.toml",
            indoc! {r#"
                [[schema]]
                files = ["d/*.hcl"]
                path = "closed.schema.hcl"
            "#},
        ),
    ]);
    assert_eq!(lints(&dir, &["d"]), ["d/a.hcl:2:1 unknown-attribute"]);
    assert_eq!(lints(&dir, &["--no-config", "d"]), ["d/a.hcl:2:5 wrong-type"]);
    let flag = ["--schema", "number.schema.hcl", "d"];
    let run = dir.rf(&[&["lint"], &flag[..]].concat()).status(1);
    assert!(run.out.contains("number.schema.hcl:5:"), "{}", run.out);
}

#[test]
fn urls_are_only_resolved_with_the_schema_map() {
    let dir = TestDir::new(&[
        (
            "a.hcl",
            indoc! {r#"
                __schema = "https://example.com/s/number.schema.hcl"
                a = []
            "#},
        ),
        (
            "b.hcl",
            indoc! {r#"
                __schema = "https://example.com/s/nowhere.schema.hcl"
                a = []
            "#},
        ),
        ("vendor/number.schema.hcl", &schema(NUMBER)),
        (
            "rf-lint.toml",
            indoc! {r#"
                [schema-map]
                "https://example.com/s/" = "vendor/"
            "#},
        ),
    ]);
    assert_eq!(lints(&dir, &["a.hcl"]), ["a.hcl:2:5 wrong-type"]);
    let run = dir.rf(&["lint", "b.hcl"]).status(0);
    assert!(run.out.starts_with("warning[unresolved-schema]"), "{}", run.out);
    dir.rf(&["lint", "-D", "warnings", "b.hcl"]).status(1);
    dir.rf(&["lint", "-D", "unresolved-schema", "b.hcl"]).status(1);
}

#[test]
fn imports_are_limited_to_sixteen_levels() {
    for (depth, fits) in [(16, true), (17, false)] {
        let dir = TestDir::new(&[(
            "a.hcl",
            indoc! {r#"
                __schema = "0.schema.hcl"
                b {
                  a = []
                }
            "#},
        )]);
        for at in 0..=depth {
            let import = if at < depth {
                let name = format!("{}.schema.hcl", at + 1);
                formatdoc! {r#"
                    import "next" {{
                      source = "{name}"
                    }}
                "#}
            } else {
                String::new()
            };
            let inside = if at < depth {
                "ref = next.block_header.b".to_owned()
            } else {
                formatdoc! {"
                    body {{
                    {NUMBER}
                    }}"}
            };
            let body = formatdoc! {r#"
                body {{
                block_header "b" {{
                id = "b"
                {inside}
                }}
                }}
            "#};
            dir.write(&format!("{at}.schema.hcl"), format!("{META}{import}{body}"));
        }
        let found = lints(&dir, &["a.hcl"]);
        if fits {
            assert_eq!(found, ["a.hcl:3:7 wrong-type"]);
        } else {
            assert_eq!(found, ["a.hcl:1:12 invalid-schema"]);
            let deep = lints(&dir, &["16.schema.hcl"]);
            assert_eq!(deep, [""; 0], "by itself it is valid");
        }
    }
}

const TREE: &str = indoc! {r#"
    block_header "node" {
      id = "node"
      label_names = ["name"]
      body {
        attribute "size" {
          type = number
        }
        block_header "node" {
          label_names = ["name"]
          ref = block_header.node
        }
        block_header "leaf" {
          ref = block_header.leaf
        }
        one_of {
          variant "a" {
            body {
              attribute "a" {
                required = true
              }
            }
          }
          variant "b" {
            body {
              attribute "b" {
                required = true
              }
            }
          }
        }
      }
    }
    block_header "leaf" {
      id = "leaf"
      body {
        attribute "leaf" {
          type = bool
        }
      }
    }"#};

#[test]
fn recursive_schemas_are_supported() {
    let mut instance = String::from("__schema = \"s.schema.hcl\"\n");
    for at in 0..60 {
        let _ = writeln!(instance, "node \"n{at}\" {{\n  a = 1");
    }
    instance.push_str("  size = \"x\"\n");
    instance.push_str(&"}\n".repeat(60));
    let dir = TestDir::new(&[("s.schema.hcl", &schema(TREE)), ("a.hcl", &instance)]);
    assert!(dir.rf(&["lint", "a.hcl"]).status(1).out.contains("wrong-type"));
    let docs = dir.rf(&["schema", "docs", "s.schema.hcl"]).status(0).out;
    assert_eq!(docs.matches("](#node)").count(), 4, "{docs}");
    let bundle = dir.rf(&["schema", "bundle", "s.schema.hcl"]).status(0).out;
    dir.write("bundle.schema.hcl", &bundle);
    dir.rf(&["schema", "check", "--strict-schemas", "bundle.schema.hcl"]).status(0).out("");
}

#[test]
fn native_files_and_their_json_forms_have_the_same_diagnostics() {
    let body = formatdoc! {r#"
        {TREE}
        attribute "mode" {{
          enum = ["a", "b"]
          conflicts_with = ["other"]
        }}
        attribute "other" {{
          pattern = "^x"
          deprecated = "use mode"
        }}
        attribute "must" {{
          required = true
        }}
        block_header "l" {{
          label_names = ["name"]
          max_items = 1
        }}"#};
    let native = indoc! {r#"
        mode = "c"
        other = "y"
        unknown = 1
        node "x" {
          size = []
          node "y" {
            a = 1
            b = 2
          }
          leaf {
            leaf = 1
          }
        }
        l "a" {
          deep = 1
        }
        l "b" {}
    "#};
    let json = indoc! {r#"
        {
        "mode": "c",
        "other": "y",
        "unknown": 1,
        "node": {"x": {
          "size": [],
          "node": {"y": {
            "a": 1,
            "b": 2
          }},
          "leaf": {
            "leaf": 1
          }}
        },
        "l": {"a": {
          "deep": 1},
        "b": {}}
        }
    "#};
    let dir =
        TestDir::new(&[("s.schema.hcl", &schema(&body)), ("a.hcl", native), ("a.hcl.json", json)]);
    let of = |file: &str| {
        let run = dir.rf(&["lint", "--format", "concise", "--schema", "s.schema.hcl", file]);
        let mut messages: Vec<String> = run
            .out
            .lines()
            .map(|line| line.split_once(": ").expect("a position").1.to_owned())
            .collect();
        messages.sort();
        messages
    };
    let found = of("a.hcl");
    assert!(found.len() >= 9, "{found:#?}");
    assert_eq!(found, of("a.hcl.json"));
}

#[test]
fn json_schemas_are_equivalent_to_native_schemas() {
    let native = schema(indoc! {r#"
        attribute "a" {
          type = list(number)
          max = 2
          validation {
            condition = self[0] != 3
            error_message = "three"
          }
        }
        block_header "b" {
          id = "b"
          label_names = ["n"]
          body {
            block_header "b" {
              ref = block_header.b
            }
          }
        }"#});
    let json = r#"{
  "__schema": "https://hcl-schema.example/draft/2026-09/schema",
  "body": {
    "attribute": {
      "a": {
        "type": "list(number)",
        "max": 2,
        "validation": { "condition": "${self[0] != 3}", "error_message": "three" }
      }
    },
    "block_header": {
      "b": {
        "id": "b",
        "label_names": ["n"],
        "body": { "block_header": { "b": { "ref": "block_header.b" } } }
      }
    }
  }
}
"#;
    let dir = TestDir::new(&[
        ("n.schema.hcl", &native),
        ("j.schema.hcl.json", json),
        (
            "a.hcl",
            indoc! {r#"
                a = [1, 2, "x"]
                b "x" {
                  b {
                    c = 1
                  }
                }
            "#},
        ),
        ("b.hcl", "a = [1, 2, 4]\nb {}\n"),
        ("c.hcl", "a = [3]\n"),
    ]);
    for file in ["a.hcl", "b.hcl", "c.hcl"] {
        let of = |schema: &str| lints(&dir, &["--schema", schema, file]);
        let native = of("n.schema.hcl");
        assert!(!native.is_empty(), "{file}");
        assert_eq!(native, of("j.schema.hcl.json"), "{file}");
    }
}

#[test]
fn inferred_schema_accepts_its_samples() {
    let samples = concat!(env!("CARGO_MANIFEST_DIR"), "/samples/hcl/");
    let dir = TestDir::new(&[]);
    for name in ["service.hcl", "service.hcl.json", "build.hcl", "indexer.nomad.hcl"] {
        let text = std::fs::read_to_string(format!("{samples}{name}")).expect("a sample");
        dir.write(name, text);
    }
    for files in [
        &["service.hcl", "service.hcl.json"][..],
        &["service.hcl.json"],
        &["build.hcl"],
        &["indexer.nomad.hcl"],
        &["build.hcl", "service.hcl", "indexer.nomad.hcl"],
    ] {
        for required in [&[][..], &["--required"]] {
            let run = dir.rf(&[&["schema", "infer"], required, files].concat()).status(0);
            dir.write("s.schema.hcl", &run.out);
            dir.rf(&["schema", "check", "s.schema.hcl"]).status(0).out("");
            dir.rf(&["fmt", "--check", "s.schema.hcl"]).status(0);
            let args = ["lint", "-A", "all", "-D", "schema", "-D", "correctness", "--schema"];
            dir.rf(&[&args, &["s.schema.hcl"][..], files].concat()).status(0).out("");
        }
    }
    let run = dir.rf(&["schema", "infer", "service.hcl", "service.hcl.json"]);
    assert!(!run.out.contains("required"), "{}", run.out);
}

#[test]
fn samples_with_different_types_have_no_type() {
    let dir = TestDir::new(&[
        (
            "a.hcl",
            indoc! {r#"
                a = 1
                b = "x"
                c = [1]
                d "x" {}
                same "x" {
                  e = true
                }
            "#},
        ),
        (
            "b.hcl",
            indoc! {r#"
                a = "x"
                b = "y"
                c = []
                d {}
                same "y" {
                  f = {}
                }
            "#},
        ),
    ]);
    let run = dir.rf(&["schema", "infer", "--required", "a.hcl", "b.hcl"]).status(0);
    let expected = indoc! {r#"
        __schema = "https://raw.githubusercontent.com/avestura/hcl-schema/refs/heads/main/schema/draft/2026-09/.schema.hcl"
        __id     = "local://inferred"

        body {
          open = true

          attribute "a" {
            required = true
          }

          attribute "b" {
            type     = string
            required = true
          }

          attribute "c" {
            type     = list(number)
            required = true
          }

          block_header "same" {
            label_names = ["name"]
            required    = true

            body {
              attribute "e" {
                type = bool
              }

              attribute "f" {}
            }
          }
        }
    "#};
    assert_eq!(run.out, expected);
}

#[test]
fn sample_files_match_their_schema() {
    let root = env!("CARGO_MANIFEST_DIR");
    let run = |args: &[&str]| finish(&mut command(std::path::Path::new(root), args), b"");
    let schema = ["lint", "--schema", "samples/schemas/edge.schema.hcl"];
    let files = ["samples/hcl/service.hcl", "samples/hcl/service.hcl.json"];
    run(&[&schema[..], &files].concat()).status(0).out("");
    let gateway = ["lint", "--schema", "samples/schemas/gateway.schema.hcl"];
    let legacy = run(&[&gateway[..], &["samples/untidy/legacy.hcl"]].concat()).status(1);
    assert_eq!(legacy.out.matches("warning[deprecated-").count(), 2, "{}", legacy.out);
}

#[test]
fn multiline_condition_gets_no_additional_parentheses() {
    let condition = indoc! {"
        ([for one in self : one
        if one == 4] == [] &&
        self[0] != 3)"};
    let body = formatdoc! {r#"
        attribute "a" {{
          type = list(number)
          validation {{
            condition = {condition}
            error_message = "three"
          }}
        }}"#};
    let dir = TestDir::new(&[("a.schema.hcl", &schema(&body))]);
    let bundle = dir.rf(&["schema", "bundle", "a.schema.hcl"]).status(0).out.clone();
    assert!(bundle.contains("= ([for one in self : one\n"), "{bundle}");
    dir.write("b.schema.hcl", &bundle);
    dir.rf(&["schema", "bundle", "b.schema.hcl"]).status(0).out(&bundle);
}

#[test]
fn missing_block_span_covers_a_whole_character() {
    let dir = TestDir::new(&[("a.schema.hcl", "\u{feff}")]);
    let run = dir.rf(&["schema", "check", "--format", "json", "a.schema.hcl"]).status(1);
    let shown: serde_json::Value = serde_json::from_str(&run.out).expect("it is JSON");
    let message = "missing required block `body` at the top level";
    let missing = shown["diagnostics"].as_array().expect("diagnostics").iter();
    let missing = missing.filter(|one| one["message"] == message).collect::<Vec<_>>();
    assert_eq!(missing[0]["span"]["end"]["offset"], 3, "{}", run.out);
}

#[test]
#[ignore = "needs script of util-linux"]
fn a_terminal_says_what_plain_hcl_needs_a_schema_for() {
    let dir = TestDir::new(&[("a.hcl", "legacy {}\n"), ("main.tf", "locals {}\n")]);
    let has_note = |args| dir.on_terminal(args).contains("without a schema");
    assert!(has_note("lint a.hcl"));
    assert!(!has_note("lint"));

    dir.write("a.schema.hcl", "body {\n  block_header \"legacy\" {}\n}\n");
    assert!(!has_note("lint a.hcl --schema a.schema.hcl"));
}
