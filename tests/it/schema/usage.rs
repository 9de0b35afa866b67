//! Integration tests of schemas: selection, sensitive values, imports, recursion, JSON, and the
//! output of `rf schema`.

#![expect(deprecated, reason = "also tests the released functions for single texts")]

use crate::helpers::program::{TestDir, command, finish};
use std::fmt::Write as _;

const META: &str = "__schema = \"https://hcl-schema.example/draft/2026-09/schema\"\n";

fn schema(body: &str) -> String {
    format!("{META}\nbody {{\n{body}\n}}\n")
}

const NUMBER: &str = "attribute \"a\" {\n  type = number\n}";
const STRING: &str = "attribute \"a\" {\n  type = string\n}";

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
        ("d/a.hcl", "__schema = \"../string.schema.hcl\"\na = []\n"),
        ("rf-lint.toml", "[[schema]]\nfiles = [\"d/*.hcl\"]\npath = \"closed.schema.hcl\"\n"),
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
        ("a.hcl", "__schema = \"https://example.com/s/number.schema.hcl\"\na = []\n"),
        ("b.hcl", "__schema = \"https://example.com/s/nowhere.schema.hcl\"\na = []\n"),
        ("vendor/number.schema.hcl", &schema(NUMBER)),
        ("rf-lint.toml", "[schema-map]\n\"https://example.com/s/\" = \"vendor/\"\n"),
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
        let dir = TestDir::new(&[("a.hcl", "__schema = \"0.schema.hcl\"\nb {\n  a = []\n}\n")]);
        for at in 0..=depth {
            let import = if at < depth {
                let name = format!("{}.schema.hcl", at + 1);
                format!("import \"next\" {{\n  source = \"{name}\"\n}}\n")
            } else {
                String::new()
            };
            let inside = if at < depth {
                "ref = next.block_header.b".to_owned()
            } else {
                format!("body {{\n{NUMBER}\n}}")
            };
            let body = format!("body {{\nblock_header \"b\" {{\nid = \"b\"\n{inside}\n}}\n}}\n");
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

const TREE: &str = "block_header \"node\" {\n  id = \"node\"\n  label_names = [\"name\"]\n  body \
                    {\n    attribute \"size\" {\n      type = number\n    }\n    block_header \
                    \"node\" {\n      label_names = [\"name\"]\n      ref = \
                    block_header.node\n    }\n    block_header \"leaf\" {\n      ref = \
                    block_header.leaf\n    }\n    one_of {\n      variant \"a\" {\n        body \
                    {\n          attribute \"a\" {\n            required = true\n          \
                    }\n        }\n      }\n      variant \"b\" {\n        body {\n          \
                    attribute \"b\" {\n            required = true\n          }\n        }\n      \
                    }\n    }\n  }\n}\nblock_header \"leaf\" {\n  id = \"leaf\"\n  body {\n    \
                    attribute \"leaf\" {\n      type = bool\n    }\n  }\n}";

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
    let body = format!(
        "{TREE}\nattribute \"mode\" {{\n  enum = [\"a\", \"b\"]\n  conflicts_with = \
         [\"other\"]\n}}\nattribute \"other\" {{\n  pattern = \"^x\"\n  deprecated = \"use \
         mode\"\n}}\nattribute \"must\" {{\n  required = true\n}}\nblock_header \"l\" {{\n  \
         label_names = [\"name\"]\n  max_items = 1\n}}"
    );
    let native = "mode = \"c\"\nother = \"y\"\nunknown = 1\nnode \"x\" {\n  size = []\n  node \
                  \"y\" {\n    a = 1\n    b = 2\n  }\n  leaf {\n    leaf = 1\n  }\n}\nl \"a\" {\n  \
                  deep = 1\n}\nl \"b\" {}\n";
    let json = "{\n\"mode\": \"c\",\n\"other\": \"y\",\n\"unknown\": 1,\n\"node\": {\"x\": {\n  \
                \"size\": [],\n  \"node\": {\"y\": {\n    \"a\": 1,\n    \"b\": 2\n  }},\n  \
                \"leaf\": {\n    \"leaf\": 1\n  }}\n},\n\"l\": {\"a\": {\n  \"deep\": 1},\n\"b\": \
                {}}\n}\n";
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
    let native = schema(
        "attribute \"a\" {\n  type = list(number)\n  max = 2\n  validation {\n    condition = \
         self[0] != 3\n    error_message = \"three\"\n  }\n}\nblock_header \"b\" {\n  id = \"b\"\n  \
         label_names = [\"n\"]\n  body {\n    block_header \"b\" {\n      ref = \
         block_header.b\n    }\n  }\n}",
    );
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
        ("a.hcl", "a = [1, 2, \"x\"]\nb \"x\" {\n  b {\n    c = 1\n  }\n}\n"),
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
        ("a.hcl", "a = 1\nb = \"x\"\nc = [1]\nd \"x\" {}\nsame \"x\" {\n  e = true\n}\n"),
        ("b.hcl", "a = \"x\"\nb = \"y\"\nc = []\nd {}\nsame \"y\" {\n  f = {}\n}\n"),
    ]);
    let run = dir.rf(&["schema", "infer", "--required", "a.hcl", "b.hcl"]).status(0);
    let expected = "__schema = \"https://raw.githubusercontent.com/avestura/hcl-schema/refs/heads/main/schema/draft/2026-09/.schema.hcl\"\n\
                    __id     = \"local://inferred\"\n\nbody {\n  \
                    open = true\n\n  attribute \"a\" {\n    required = true\n  }\n\n  attribute \
                    \"b\" {\n    type     = string\n    required = true\n  }\n\n  attribute \
                    \"c\" {\n    type     = list(number)\n    required = true\n  }\n\n  \
                    block_header \"same\" {\n    label_names = [\"name\"]\n    required    = \
                    true\n\n    body {\n      attribute \"e\" {\n        type = bool\n      \
                    }\n\n      attribute \"f\" {}\n    }\n  }\n}\n";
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
    let condition = "([for one in self : one\nif one == 4] == [] &&\nself[0] != 3)";
    let body = format!(
        "attribute \"a\" {{\n  type = list(number)\n  validation {{\n    condition = {condition}\n    \
         error_message = \"three\"\n  }}\n}}"
    );
    let dir = TestDir::new(&[("a.schema.hcl", &schema(&body))]);
    let bundle = dir.rf(&["schema", "bundle", "a.schema.hcl"]).status(0).out.clone();
    assert!(bundle.contains("= ([for one in self : one\n"), "{bundle}");
    dir.write("b.schema.hcl", &bundle);
    dir.rf(&["schema", "bundle", "b.schema.hcl"]).status(0).out(&bundle);
}

#[test]
fn schema_is_read_once_for_all_files() {
    use rf_lint::config::Config;
    use rf_lint::languages::FileType;
    use rf_lint::lint::{LintSet, Linter, Options};
    use rf_lint::schema::find::{Schemas, Subject};

    let import = format!("{META}import \"n\" {{\n  source = \"n.schema.hcl\"\n}}\n");
    let main = format!("{import}body {{\nblock_header \"b\" {{\nref = n.block_header.b\n}}\n}}\n");
    let shared = schema(&format!("block_header \"b\" {{\nid = \"b\"\nbody {{\n{NUMBER}\n}}\n}}"));
    let dir = TestDir::new(&[("s.schema.hcl", &main), ("n.schema.hcl", &shared)]);
    let (schemas, config) = (Schemas::default(), Config::default());
    let found = |name: &str| {
        let path = dir.path(name);
        let subject =
            Subject { schemas: &schemas, path: &path, file_type: FileType::HCL, config: &config };
        let text = "__schema = \"s.schema.hcl\"\nb {\n  a = []\n}\n";
        let found = Linter::default().lint_file(text, &subject, &Options::default(), LintSet::ALL);
        found.diagnostics.iter().map(|diagnostic| diagnostic.lint).collect::<Vec<_>>()
    };
    assert_eq!(found("a.hcl"), ["wrong-type"]);
    // The schemas are cached, so the linter does not need the files again.
    for name in ["s.schema.hcl", "n.schema.hcl"] {
        std::fs::remove_file(dir.path(name)).expect("it was there");
    }
    assert_eq!(found("b.hcl"), ["wrong-type"]);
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
