//! References to symbols of a module, and what only looks like one.

use super::{assert_main_right, assert_messages, messages};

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
