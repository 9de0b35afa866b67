//! Tests of renames that need a baseline, or more code than a case can have.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const CONFIG: &str = "[[schema]]\nfiles = [\"a.hcl\"]\npath = \"app.schema.hcl\"\n";

const VERSION_1: &str = indoc! {r#"
    body {
      block_header "agent" {
        label_names = ["name"]

        body {
          attribute "owner" { required = true }
          attribute "size" { max = 5 }
        }
      }
    }
"#};

const VERSION_2: &str = indoc! {r#"
    body {
      block_header "worker" {
        id          = "worker"
        label_names = ["name"]

        body {
          attribute "team" { required = true }
          attribute "size" { max = 5 }

          attribute "owner" {
            deprecated  = true
            replaced_by = "team"
          }
        }
      }

      block_header "agent" {
        ref         = block_header.worker
        label_names = ["name"]
        deprecated  = true
        replaced_by = "worker"
      }
    }
"#};

/// Records an error on a header and one in its block, and then switches to the schema with the new names.
fn upgraded() -> TestDir {
    let file = "agent \"a.example\" {\n  size = 9\n}\n";
    let dir =
        TestDir::new(&[("rf-lint.toml", CONFIG), ("app.schema.hcl", VERSION_1), ("a.hcl", file)]);
    dir.rf(&["lint"]).status(1);
    dir.rf(&["lint", "--write-baseline"]).status(0);
    dir.write("app.schema.hcl", VERSION_2);
    dir
}

#[test]
fn baseline_from_before_a_rename_applies_under_both_names() {
    let dir = upgraded();
    let baseline = dir.read("rf-baseline.jsonl");
    dir.rf(&["lint"]).status(0);

    dir.rf(&["lint", "--fix"]).status(0);
    assert!(dir.read("a.hcl").starts_with("worker"));
    dir.rf(&["lint"]).status(0).out("");

    dir.rf(&["lint", "--prune-baseline"]).status(0);
    assert_eq!(dir.read("rf-baseline.jsonl"), baseline);
}

#[test]
fn entry_for_an_old_name_does_not_hide_another_block() {
    let dir = upgraded();
    dir.write("a.hcl", "worker \"b.example\" {\n  size = 9\n}\n");
    dir.rf(&["lint"]).status(1).out_contains(&["missing-attribute", "out-of-bounds"]);
}

#[test]
fn deeply_nested_blocks_are_renamed_in_one_run() {
    let nested = indoc! {r#"
        attribute "token" { sensitive = true }
        block_header "group" { ref = block_header.group }

        block_header "section" {
          ref         = block_header.section
          deprecated  = true
          replaced_by = "group"
        }
    "#};

    // With two bodies, each level is checked against both.
    let schema = formatdoc! {r#"
        body {{
          block_header "group" {{
            id = "group"
            body {{
              {nested}
            }}
          }}

          block_header "section" {{
            id = "section"
            body {{
              {nested}
            }}
          }}
        }}
    "#};
    let file = format!("group {{\n{}{}", "section {\ntoken = 1\n".repeat(100), "}\n".repeat(101));
    let dir =
        TestDir::new(&[("rf-lint.toml", CONFIG), ("app.schema.hcl", &schema), ("a.hcl", &file)]);

    dir.rf(&["lint", "--fix"]).status(0);
    assert_eq!(dir.read("a.hcl"), file.replace("section", "group"));
}
