//! What belongs to a module, and what is right in it.

use super::{assert_main_right, assert_messages, assert_right, messages, messages_of};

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
    let main = "resource \"a\" \"b\" {}\noutput \"o\" {\n  value = 1\n}\n";
    let mock = "override_resource {\n  target = module.m.a.b\n}\n";
    assert_right(&[("main.tf", main), ("tests/mock.tftest.hcl", mock)]);
    assert_right(&[("main.tf", main), ("tests/unit.tftest.hcl", test)]);
    assert_eq!(
        messages(&[("main.tf", main), ("unit.tftest.hcl", &test.replace("a.b.id", "a.c.id"))]),
        ["unknown resource `a.c`"]
    );
}

#[test]
fn override_files_and_alternatives_for_opentofu_are_not_duplicates() {
    let variable = r#"variable "v" {}

output "o" {
  value = var.v
}
"#;
    assert_right(&[("main.tf", variable), ("override.tf", variable), ("x_override.tf", variable)]);
    assert_right(&[("main.tf", variable), ("main.tofu", variable)]);
    assert_eq!(messages(&[("main.tf", variable), ("other.tofu", variable)]).len(), 2);
}

#[test]
fn incomplete_modules_and_fragments_are_not_checked() {
    let main = r"locals {
  x = [local.y, a.b]
}
";
    assert_eq!(messages(&[("main.tf", main)]).len(), 3);
    let broken = "variable \"v\" {\n  type =\n}\n";
    assert_eq!(messages(&[("main.tf", main), ("broken.tf", broken)]), [""; 0]);
    let fragment = "output \"o\" {\n  value = [var.v, local.y]\n}\n";
    assert_messages(
        fragment,
        &["names are not checked: this directory uses variables but defines none"],
    );
    let unknown = ["unknown variable `v`", "unknown local value `y`"];
    assert_messages(&format!("terraform {{}}\n{fragment}"), &unknown);
    let caller = "module \"m\" {\n  source = \"./m\"\n}\n";
    assert_eq!(messages(&[("main.tf", caller), ("m/main.tf", fragment)]), unknown);
}

#[test]
fn files_in_json_count() {
    let json = r#"{
  "variable": { "v": { "type": "string" } },
  "resource": {
    "a": {
      "b": {
        "x": "${local.l}",
        "provider": "p.one",
        "depends_on": ["data.a.d"],
        "dynamic": { "rule": { "for_each": [1], "content": { "y": "${rule.value}" } } }
      }
    }
  },
  "locals": { "j": { "k": 1 } }
}
"#;
    let main = r#"locals {
  l = [var.v, local.j]
}

data "a" "d" {}

provider "p" {
  alias = "one"
}

output "o" {
  value = a.b.id
}
"#;
    assert_right(&[("main.tf", main), ("more.tf.json", json)]);
    let variable = "{ \"variable\": { \"v\": {} } }";
    assert_eq!(messages(&[("main.tf", main), ("more.tf.json", variable)]).len(), 5);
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
fn comments_for_tflint_suppress_the_same_lints() {
    let text = r#"# tflint-ignore: terraform_unused_declarations
variable "a" {}

variable "b" {} # tflint-ignore: terraform_unused_declarations

# tflint-ignore: terraform_typed_variables
variable "c" {}
"#;
    assert_messages(text, &["unused variable `c`"]);
}

#[test]
fn variables_with_a_default_value_are_optional() {
    let call = |arguments: &str| {
        let main = format!("module \"m\" {{\n  source = \"./m\"\n{arguments}}}\n");
        let module = r#"variable "a" {
  default = null
}

variable "b" {}

output "o" {
  value = [var.a, var.b]
}
"#;
        messages(&[("main.tf", &main), ("m/main.tf", module)])
    };
    assert_eq!(call("  b = 1\n"), [""; 0]);
    assert_eq!(
        call("  c = 1\n"),
        ["missing required argument `b`", "module `./m` has no variable `c`"]
    );
}

#[test]
fn values_can_belong_to_another_module() {
    let main = "variable \"v\" {}\n\noutput \"o\" {\n  value = var.v\n}\n";
    assert_right(&[("main.tf", main), ("a.tfvars", "v = 1\n"), ("envs/b.tfvars", "w = 1\n")]);
    assert_eq!(messages(&[("main.tf", main), ("a.tfvars", "w = 1\n")]), ["unknown variable `w`"]);
}

#[test]
fn versions_of_providers_have_several_forms() {
    let unpinned =
        |text: &str| messages_of(&["unpinned-provider"], &[("main.tf", text)]).join(", ");
    assert_eq!(unpinned("resource \"terraform_data\" \"a\" {}\n"), "");
    assert_eq!(unpinned("data \"terraform_remote_state\" \"a\" {}\n"), "");
    assert_eq!(unpinned("provider \"p\" {\n  version = \"1.0\"\n}\n"), "");
    let short = "terraform {\n  required_providers {\n    p = \"~> 5.0\"\n  }\n}\n";
    assert_eq!(unpinned(&format!("{short}\nresource \"p_a\" \"b\" {{}}\n")), "");
    let resource = "resource \"p_a\" \"b\" {\n  provider = q.east\n}\n";
    assert_eq!(unpinned(resource), "no version constraint for provider `q`");
}

#[test]
fn options_of_a_test_are_keywords() {
    let run = r#"run "r" {
  command = plan

  plan_options {
    mode = refresh-only
  }
}
"#;
    assert_right(&[("main.tf", "resource \"a\" \"b\" {}\n"), ("r.tftest.hcl", run)]);
}
