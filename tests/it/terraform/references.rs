//! References to symbols of a module, and what only looks like one.

use super::{assert_main_right, assert_messages, messages};

#[test]
fn types_of_variables_and_keywords_are_not_references() {
    assert_main_right(
        r#"variable "t" {
  type = object({ a = list(string) })
}

output "t" {
  value = var.t
}
"#,
    );
    assert_main_right(
        r#"resource "a" "c" {
  provisioner "x" {
    when       = destroy
    on_failure = continue
  }

  lifecycle {
    ignore_changes = [tags.owner, rule[0].port]
  }
}
"#,
    );
    assert_main_right(
        r#"resource "a" "c" {
  lifecycle {
    ignore_changes = all
  }
}
"#,
    );
    assert_main_right(
        r"terraform {
  experiments = [x]
}
",
    );
}

#[test]
fn dynamic_blocks_define_an_iterator() {
    let dynamic = |iterator: &str, name: &str| {
        format!(
            r#"resource "a" "c" {{
  dynamic "rule" {{
    for_each = [1]
{iterator}
    content {{
      port = [{name}.key, {name}.value]
    }}
  }}
}}
"#
        )
    };
    assert_main_right(&dynamic("", "rule"));
    assert_main_right(&dynamic("    iterator = it\n", "it"));
    assert_messages(
        &dynamic("    iterator = it\n", "rule"),
        &["unknown resource `rule.key`", "unknown resource `rule.value`"],
    );
}

#[test]
fn variables_of_loops_are_defined_inside() {
    assert_main_right(
        r#"output "o" {
  value = { for k, v in var.v : k.x => v.y if v.z }
}
"#,
    );
    assert_main_right(
        r#"output "o" {
  value = "%{ for x in var.v }${x.y}%{ endfor }"
}
"#,
    );
    assert_messages(
        r#"output "o" {
  value = [for v in v.x : v.y]
}
"#,
        &["unknown resource `v.x`"],
    );
}

#[test]
fn provider_configurations_are_passed_and_required() {
    let passed = r#"terraform {
  required_providers {
    p = {
      source                = "x/p"
      configuration_aliases = [p.one, p.two]
    }
  }
}

resource "p_a" "x" {
  provider = p.one
}
"#;
    assert_messages(passed, &[]);
    let module = r#"provider "p" {
  alias = "one"
}

module "m" {
  source    = "x/y/z"
  providers = {
    p.inner = p.one
  }
}
"#;
    assert_messages(module, &[]);
    assert_messages(&module.replace("p.inner = p.one", "p = \"p.one\""), &[]);
    assert_messages(&module.replace("p.one", "template.one").replace("\"p\"", "\"template\""), &[]);
    let null = r#"provider "null" {
  alias    = "a"
  for_each = toset(["x"])
}

resource "null_resource" "r" {
  provider = null.a["x"]
}
"#;
    assert_messages(null, &[]);
    assert_messages("provider \"p\" {}\n", &[]);
    assert_messages(&module.replace("p.one", "p"), &["unused provider configuration `p.one`"]);
}

#[test]
fn refactored_resources_may_be_gone() {
    assert_main_right(
        r"moved {
  from = a.old
  to   = module.gone.a.new
}

removed {
  from = a.gone
}

import {
  to = module.x.a.y
  id = var.v
}
",
    );
    assert_messages(
        r"import {
  to = a.b
  id = local.x
}
",
        &["unknown local value `x`"],
    );
}

#[test]
fn symbols_have_several_addresses() {
    assert_main_right(
        r#"output "o" {
  value = [resource.a.b.id, a.b[0].id, a.b[*].id]
}
"#,
    );
    let calls = |output: &str| {
        let main = format!(
            r#"module "m" {{
  source = "./m"
  count  = 1
}}

output "o" {{
  value = [module.m, module.m[0].{output}, module.m[*].{output}, module.m.*.{output}]
}}
"#
        );
        messages(&[
            ("main.tf", &main),
            (
                "m/main.tf",
                r#"output "x" {
  value = 1
}
"#,
            ),
        ])
    };
    assert_eq!(calls("x"), [""; 0]);
    assert_eq!(calls("y"), ["module `m` has no output `y`"; 3]);
}

#[test]
fn only_outputs_may_be_missing_in_a_fallback() {
    let outputs = |call: &str| {
        let main = format!(
            r#"module "m" {{
  source = "./m"
}}

output "o" {{
  value = {call}
}}
"#
        );
        messages(&[
            ("main.tf", &main),
            (
                "m/main.tf",
                r#"output "x" {
  value = 1
}
"#,
            ),
        ])
    };
    assert_eq!(outputs("try(module.m.y, 1) + (can(module.m.y) ? 1 : 2)"), [""; 0]);
    assert_eq!(outputs("try(local.y, 1)"), ["unknown local value `y`"]);
}

#[test]
fn dependencies_can_be_quoted() {
    let depends = |on: &str| {
        format!(
            r#"data "a" "b" {{}}

resource "a" "c" {{
  depends_on = [{on}]
}}
"#
        )
    };
    assert_messages(&depends("\"data.a.b\""), &[]);
    assert_messages(&depends("data.a.b"), &[]);
    assert_messages(&depends(""), &["unused data source `a.b`"]);
}

#[test]
fn data_sources_of_checks_are_only_visible_there() {
    let check = r#"check "c" {
  data "a" "x" {}

  assert {
    condition = data.a.x.ok
  }
}
"#;
    assert_messages(check, &[]);
    assert_messages(
        &format!(
            r#"{check}
output "o" {{
  value = data.a.x.ok
}}
"#
        ),
        &["data source `a.x` is only available in its `check` block"],
    );
    assert_messages(
        &format!(
            r#"{check}
data "a" "x" {{}}
"#
        ),
        &["data source `a.x` is already defined"],
    );
}

#[test]
fn some_names_are_built_in() {
    assert_main_right(
        r#"resource "a" "c" {
  for_each = var.v
  x        = [each.key, self.id, count.index, path.module, terraform.workspace, tofu.workspace]
}
"#,
    );
    assert_main_right(
        r#"terraform {
  encryption {
    key_provider "p" "k" {}

    method "m" "n" {
      keys = key_provider.p.k
    }

    state {
      method = method.m.n
    }
  }
}
"#,
    );
}

#[test]
fn misspelled_first_parts_of_addresses_are_recognized() {
    let text = "variable \"region\" {\n  type = string\n}\n\nresource \"null_resource\" \"web\" {}\n\n\
                output \"a\" {\n  value = [var.region, vars.region, null_resouce.web]\n}\n";
    let dir = crate::helpers::program::TestDir::new(&[("main.tf", text)]);
    let out = dir.rf(&["lint", "--select", "unknown-symbol"]).status(1).out;
    for meant in ["did you mean `var.region`?", "did you mean `null_resource.web`?"] {
        assert!(out.contains(meant), "{out}");
    }
}
