//! What belongs to a module, and what is right in it.

use super::{assert_main_right, assert_messages, assert_right, messages};
use crate::helpers::program::TestDir;
use indoc::indoc;

#[test]
fn tests_belong_to_the_module_above() {
    let test = r#"variables {
  name = "x"
}

run "one" {
  assert {
    condition     = a.b.id == var.name && run.setup.x == output.o
    error_message = "wrong"
  }
}

provider "p" {
  alias = "setup"
}

run "setup" {
  providers = {
    p = p.setup
  }

  module {
    source = "./tests/setup"
  }

  assert {
    condition     = a.other.id == 1
    error_message = "wrong"
  }
}
"#;
    let main = indoc! {r#"
        resource "a" "b" {}
        output "o" {
          value = 1
        }
    "#};
    let mock = indoc! {"
        override_resource {
          target = module.m.a.b
        }
    "};
    assert_right(&[("main.tf", main), ("tests/mock.tftest.hcl", mock)]);
    assert_right(&[("main.tf", main), ("tests/unit.tftest.hcl", test)]);
    assert_eq!(
        messages(&[("main.tf", main), ("unit.tftest.hcl", &test.replace("a.b.id", "a.c.id"))]),
        ["unknown resource `a.c`"]
    );
}

#[test]
fn nothing_is_known_of_modules_elsewhere() {
    for source in ["\"./missing\"", "\"x/y/z\"", "var.v", "\"git::https://example.com/x.git\""] {
        assert_main_right(&format!(
            r#"module "m" {{
  source = {source}
}}

output "o" {{
  value = module.m.x
}}
"#
        ));
    }
}

#[test]
fn validations_and_conditions_are_uses() {
    assert_messages(
        r#"variable "old" {
  default = null

  validation {
    condition     = var.old == null
    error_message = "Removed."
  }
}
"#,
        &[],
    );
    assert_messages(
        r#"data "a" "b" {
  lifecycle {
    precondition {
      condition     = true
      error_message = "x"
    }
  }
}
"#,
        &[],
    );
}

#[test]
fn nested_calls_are_evaluated_or_listed() {
    let variable = "variable \"key\" {\n  type = string\n}\n";
    let call = |source: &str, key: &str| {
        format!("module \"next\" {{\n  source = \"{source}\"\n  key    = {key}\n}}\n")
    };

    for (depth, expected) in [
        (31, "invalid-index"),
        (32, "invalid-index"),
        (33, "nested more than 32 levels deep"),
        (40, "nested more than 32 levels deep"),
    ] {
        let dir = TestDir::new(&[("main.tf", &call("./m1", "\"b\""))]);
        for level in 1..depth {
            let next = call(&format!("../m{}", level + 1), "var.key");
            dir.write(&format!("m{level}/main.tf"), format!("{variable}{next}"));
        }
        let output = "output \"size\" {\n  value = { a = 1 }[var.key]\n}\n";
        dir.write(&format!("m{depth}/main.tf"), format!("{variable}{output}"));

        let run = dir.rf(&["lint", "--show-all"]);
        let text = format!("{}{}", run.out, run.err);
        assert!(text.contains(expected) && !text.contains("cycle"), "{depth}: {text}");
    }
}

#[test]
fn generated_files_are_not_judged_from_standard_input() {
    let config = "[terraform]\ngenerated-files = [\"*/shared.tf\"]\n";
    let dir = TestDir::new(&[("rf-lint.toml", config), ("app/main.tf", "locals {}\n")]);

    let run = dir.pipe(&["lint", "--show-all", "-"], "output \"name\" {\n  value = var.name\n}\n");
    assert!(
        run.err.contains("--stdin-filename") && !run.err.contains("generated-files"),
        "{run:?}"
    );
}
