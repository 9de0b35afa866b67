//! Tests of the output of `rf schema` for unusual names, deep and recursive bodies, and nested
//! imports. It must be deterministic and valid.

use crate::helpers::program::TestDir;
use indoc::indoc;

const ODD: &str = r#"body {
  attribute "a|b`c" {
    type        = object({ "x y" = string, k = optional(list(any)) })
    default     = { "x y" = "p|q\n`r`" }
    description = "A | pipe"
    pattern     = null
  }

  block_header "b|c" {
    label_names = ["n|m"]
    id          = "r"
    body {
      block_header "$${x}" {
        ref = block_header.r
      }
    }
  }

  block_header "b c" {
    body {
      attribute "\"" {}
    }
  }

  block_header "b-c" {
    body {
      attribute "" {}
    }
  }
}
"#;

/// Runs a command twice, checks that the output is the same, and returns it.
fn twice(dir: &TestDir, args: &[&str]) -> String {
    let out = dir.rf(args).status(0).out;
    assert_eq!(dir.rf(args).out, out, "{args:?}");
    out
}

#[test]
fn a_deprecation_in_a_heredoc_ends_with_one_period() {
    let reason = indoc! {"
        deprecated = <<-END
        Use
        another.
        END
    "};
    let schema = ODD
        .replace("attribute \"\" {}", &format!("attribute \"a\" {{\n{reason}}}"))
        .replace("label_names", &format!("{reason}label_names"));
    let docs =
        twice(&TestDir::new(&[("s.schema.hcl", &schema)]), &["schema", "docs", "s.schema.hcl"]);
    assert!(docs.contains("| **Deprecated**: Use another. |"), "{docs}");
    assert!(!docs.contains(" .") && !docs.contains("\n."), "{docs}");
}

#[test]
fn unusual_names_are_escaped() {
    let dir = TestDir::new(&[("s.schema.hcl", ODD)]);
    let docs = twice(&dir, &["schema", "docs", "s.schema.hcl"]);
    assert!(docs.contains("| ``a\\|b`c`` |"), "{docs}");
    assert!(docs.contains("[`b\\|c \"n\\|m\"`](#bc)"), "{docs}");
    assert!(docs.contains("(#b-c)") && docs.contains("(#b-c-1)"), "{docs}");
    let bundle = twice(&dir, &["schema", "bundle", "s.schema.hcl"]);
    dir.write("b.schema.hcl", &bundle);
    dir.rf(&["schema", "check", "b.schema.hcl"]).status(0).out("");
    assert_eq!(twice(&dir, &["schema", "bundle", "b.schema.hcl"]), bundle);
    dir.write(
        "a.hcl.json",
        "{\"b|c\": {\"x\": {\"$${x}\": {\"y\": {}, \"z\": 1}}}, \"b-c\": {}}\n",
    );
    let lint = |schema: &str| {
        let args = ["lint", "--format", "concise", "--schema", schema, "a.hcl.json"];
        dir.rf(&args).status(1).out
    };
    assert_eq!(lint("s.schema.hcl"), lint("b.schema.hcl"));
}

#[test]
fn bundle_and_documentation_include_indirect_imports() {
    let dir = TestDir::new(&[
        (
            "s.schema.hcl",
            indoc! {r#"
                import "x" {
                  source = "d/t.schema.hcl"
                }
                # about b
                body {
                  block_header "b" {
                    ref = x.block_header.q
                  }
                }
            "#},
        ),
        (
            "d/t.schema.hcl",
            indoc! {r#"
                import "y" {
                  source = "u.schema.hcl.json"
                }
                body {
                  block_header "q" {
                    id  = "q"
                    ref = y.block_header.z
                  }
                }
            "#},
        ),
        (
            "d/u.schema.hcl.json",
            "{\"body\": {\"block_header\": {\"z\": {\"id\": \"z\", \"body\": {\"attribute\": {\"k\": \
             {\"type\": \"bool\", \"default\": \"false\"}}, \"block_header\": {\"z\": {\"ref\": \
             \"block_header.z\"}}}}}}}\n",
        ),
        (
            "a.hcl",
            indoc! {"
                b {
                  k = 1
                  z {
                    z {
                      q = 1
                    }
                  }
                }
            "},
        ),
    ]);
    let docs = twice(&dir, &["schema", "docs", "s.schema.hcl"]);
    assert!(docs.contains("| `k` | `bool` |") && docs.contains("[`z`](#b)"), "{docs}");
    let bundle = twice(&dir, &["schema", "bundle", "s.schema.hcl"]);
    assert!(!bundle.contains("import"), "{bundle}");
    dir.write("e/b.schema.hcl", &bundle);
    let places = |schema: &str| {
        let run = dir.rf(&["lint", "--format", "concise", "--schema", schema, "a.hcl"]);
        run.status(1).out
    };
    let found = places("s.schema.hcl");
    assert_eq!(found.matches("wrong-type").count() + found.matches("unknown-attribute").count(), 2);
    assert_eq!(found, places("e/b.schema.hcl"));
}

#[test]
fn nested_samples_produce_a_matching_schema() {
    let deep = format!("{}a = 1\n{}", "b {\n".repeat(150), "}\n".repeat(150));
    let dir = TestDir::new(&[("a.hcl", &deep)]);
    let schema = twice(&dir, &["schema", "infer", "a.hcl"]);
    dir.write("s.schema.hcl", &schema);
    dir.rf(&["schema", "check", "s.schema.hcl"]).status(0).out("");
    dir.rf(&["lint", "--schema", "s.schema.hcl", "a.hcl"]).status(0).out("");
}
