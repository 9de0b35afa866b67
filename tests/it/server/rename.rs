//! Renames in Terraform modules. In the files, `OLD` marks the names `old` that have to change, and
//! `MOVED` the place of the new block. The rename starts at the first mark of the first file.

use super::client::Client;
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

pub(crate) type Files<'a> = &'a [(&'a str, &'a str)];

const CHILD: (&str, &str) = ("m/main.tf", "resource \"terraform_data\" \"r\" {}\n");
const VARIABLE: (&str, &str) = (
    "m/main.tf",
    indoc! {r#"
        variable "OLD" {
          default = 0
        }
        resource "terraform_data" "r" {
          input = var.OLD
        }
    "#},
);
const OUTPUT: (&str, &str) = (
    "m/main.tf",
    indoc! {r#"
        output "OLD" {
          value = "a"
        }
    "#},
);
const SOURCE: &str = indoc! {r#"
    terraform {
      source = "../../m"
    }
"#};

/// Configurations that Terraform can apply, with the start of the address that moves.
pub(crate) const APPLIED: [(&str, Files<'_>); 7] = [
    (
        "terraform_data",
        &[(
            "main.tf",
            r#"resource "terraform_data" "OLD" {
  count = 2
} # twoMOVED
moved {
  from = terraform_data.older
  to   = terraform_data.old
}
resource "terraform_data" "b" {
  input      = terraform_data.OLD[0].id
  depends_on = [terraform_data.OLD]
  lifecycle {
    replace_triggered_by = [terraform_data.OLD]
  }
}
"#,
        )],
    ),
    (
        "module",
        &[
            (
                "main.tf",
                r#"module "OLD" {
  source   = "./m"
  for_each = { a = 1 }
}MOVED
moved {
  from = module.old
  to   = module.old["a"]
}
import {
  to = module.OLD["a"].terraform_data.r
  id = "x"
}
"#,
            ),
            CHILD,
        ],
    ),
    (
        "terraform_data",
        &[
            ("m/main.tf", "resource \"terraform_data\" \"OLD\" {}MOVED"),
            (
                "main.tf",
                indoc! {r#"
                    module "m" {
                      source = "./m"
                    }
                    import {
                      to = module.m.terraform_data.OLD
                      id = "x"
                    }
                "#},
            ),
        ],
    ),
    (
        "",
        &[
            ("main.tf", VARIABLE.1),
            ("terraform.tfvars", "OLD = 1\n"),
            ("env/prod.tfvars", "OLD = { old = 2 }\n"),
            ("env/eu/prod.tfvars.json", "{\"OLD\": {\"old\": 2}}\n"),
            ("other/main.tf", "variable \"old\" {}\n"),
            ("other/a.tfvars", "old = 1\n"),
            (
                "tests/a.tftest.hcl",
                indoc! {r#"
                    variables {
                      OLD = 1
                    }
                    run "a" {
                      variables {
                        OLD = 2
                      }
                      expect_failures = [var.OLD]
                    }
                "#},
            ),
        ],
    ),
    (
        "",
        &[
            VARIABLE,
            (
                "main.tf",
                indoc! {r#"
                    module "m" {
                      source = "./m"
                      OLD    = 1
                    }
                "#},
            ),
            (
                "a.tftest.hcl",
                indoc! {r#"
                    run "a" {
                      module {
                        source = "./m"
                      }
                      variables {
                        OLD = 2
                      }
                    }
                "#},
            ),
        ],
    ),
    (
        "",
        &[
            OUTPUT,
            (
                "main.tf",
                r#"module "many" {
  source   = "./m"
  for_each = { old = 1 }
}
module "some" {
  source = "./m"
  count  = length(module.many)
}
module "one" {
  source     = "./m"
  depends_on = [module.some]
}
resource "terraform_data" "r" {
  for_each = module.many
  input = [
    each.key, each.value.OLD, module.many.old.OLD, module.one["OLD"], module.some[*].OLD,
    [for x in module.many : [x.OLD, [for x in [{ old = 1 }] : x.old]]],
    values(module.many)[*].OLD, one(module.some).OLD, try(module.some[0].OLD, "b"),
    "%{for x in module.some}${x.OLD}%{endfor}",
  ]
}
"#,
            ),
            (
                "a.tftest.hcl",
                indoc! {"
                    override_module {
                      target  = module.one
                      outputs = { OLD = 1 }
                    }
                "},
            ),
            (
                "m/a.tftest.hcl",
                indoc! {r#"
                    run "a" {
                      assert {
                        condition     = output.OLD == run.a.OLD
                        error_message = "a"
                      }
                    }
                "#},
            ),
        ],
    ),
    (
        "",
        &[(
            "main.tf",
            indoc! {r#"
                locals {
                  OLD = 1
                }
                resource "terraform_data" "old" {
                  input = local.OLD
                }
            "#},
        )],
    ),
];

pub(crate) const IN_JSON: Files<'_> =
    &[("main.tf.json", r#"{"resource": {"terraform_data": {"OLD": {}}}}"#)];

/// Writes the files, calls `prepare`, renames the symbol, and saves the changed files.
pub(crate) fn rename(
    files: Files<'_>,
    name: &str,
    prepare: impl FnOnce(&TestDir),
) -> Result<Client, String> {
    let dir = TestDir::new(&[]);
    for (path, text) in files {
        dir.write(path, text.replace("OLD", "old").replace("MOVED", ""));
    }
    prepare(&dir);

    let mut client = Client::start(dir, &json!({}), &Value::Null);
    let (path, text) = files[0];
    client.open_file(path);
    let mut params = client.at(path, &text[..text.find("OLD").unwrap()], "old");
    params["newName"] = name.into();
    let id = client.send("textDocument/rename", params);
    let edit =
        client.response(id).map_err(|error| error["message"].as_str().unwrap().to_owned())?;
    for (uri, edits) in edit["changes"].as_object().unwrap() {
        let path = client.name(uri);
        client.open_file(&path);
        client.apply(&path, edits);
        client.dir.write(&path, &client.texts[&path]);
    }
    Ok(client)
}

fn assert_renamed(prefix: &str, files: Files<'_>, prepare: impl FnOnce(&TestDir)) {
    let client = rename(files, "new", prepare).unwrap();
    let moved = format!("\n\nmoved {{\n  from = {prefix}.old\n  to   = {prefix}.new\n}}");
    for (path, text) in files {
        // A block at the end of a file comes with its line break.
        let ending = if text.ends_with("MOVED") { "\n" } else { "" };
        let expected = text.replace("OLD", "new").replace("MOVED", &moved) + ending;
        assert_eq!(client.dir.read(path), expected);
    }
}

#[test]
fn all_uses_change_and_state_moves() {
    for (prefix, files) in APPLIED {
        assert_renamed(prefix, files, |_| ());
    }
    let text = rename(IN_JSON, "new", |_| ()).unwrap().dir.read("main.tf.json");
    let json: Value = serde_json::from_str(&text).unwrap();
    assert_eq!(json["moved"][0]["from"], "terraform_data.old");
}

#[test]
fn inputs_and_dependencies_of_terragrunt_change() {
    let unit = format!("{SOURCE}inputs = merge({{ OLD = 1 }}, {{ \"OLD\" = {{ old = 2 }} }})\n");
    assert_renamed(
        "",
        &[VARIABLE, ("live/a/terragrunt.hcl", &unit), ("live/a/terraform.tfvars", "OLD = 1\n")],
        |_| (),
    );
    let user = indoc! {r#"
        dependency "a" {
          config_path  = "../a"
          mock_outputs = { OLD = 1 }
        }
        inputs = { old = dependency.a.outputs.OLD }
    "#};
    assert_renamed(
        "",
        &[OUTPUT, ("live/a/terragrunt.hcl", SOURCE), ("live/b/terragrunt.hcl", user)],
        |_| (),
    );
}

#[cfg(unix)]
#[test]
fn modules_that_share_a_file_change_together() {
    let (own, shared) = (
        indoc! {"
            locals {
              OLD = 1
            }
        "},
        indoc! {r#"
            output "o" {
              value = local.OLD
            }
        "#},
    );
    let files = [
        ("a/main.tf", own),
        ("b/main.tf", own),
        ("common/o.tf", shared),
        (
            "c/main.tf",
            indoc! {"
                locals {
                  old = 1
                }
            "},
        ),
    ];
    assert_renamed("", &files, |dir| {
        dir.link("a/o.tf", "common/o.tf");
        dir.link("b/o.tf", "common/o.tf");
    });
}

#[test]
fn unsafe_renames_are_refused_with_the_place() {
    let call = indoc! {r#"
        module "m" {
          source = "./m"
        }
    "#};
    let child = formatdoc! {r#"
        include {{
          path = "../root.hcl"
        }}
        {SOURCE}"#};
    let generated = indoc! {r#"
        generate "a" {
        path = "a.tf"
        contents = <<E
        module a {
        source = "../m"
        old = 1
        }
        E
        }
    "#};
    let reader = "locals { a = read_terragrunt_config(\"../a/terragrunt.hcl\").inputs.old }";
    let remote = "terraform { source = \"git::https://example.com/a//m\" }";
    let dependent = indoc! {r#"
        dependency a { config_path = "../a" }
        inputs = { b = dependency.a.outputs.old }"#};
    let table = indoc! {"
        [[terraform.environments]]
        modules = ['*']
        names = ['a']
    "};
    let inline = format!("{table}variables = {{ old = 1 }}");
    let shared = format!("{table}var-files = ['m/a.tfvars']");
    let cases: [(Files<'_>, &str); 16] = [
        (&[VARIABLE, ("rf-lint.toml", &inline)], "`variables` in the configuration"),
        (
            &[
                VARIABLE,
                ("rf-lint.toml", &shared),
                ("m/a.tfvars", "old = 1"),
                ("n/a.tf", "variable old {}"),
            ],
            "for another module at `m/a.tfvars:1`",
        ),
        (
            &[
                VARIABLE,
                (
                    "m/b.tf",
                    indoc! {"
                        locals {
                          a = var.old.00.c
                        }
                    "},
                ),
            ],
            "may use it at `m/b.tf:2`",
        ),
        (
            &[VARIABLE, ("a.tfcomponent.hcl", "component \"a\" { inputs = { old = 1 } }")],
            "a stack may use it",
        ),
        (&[VARIABLE, ("a/terragrunt.hcl", generated)], "a call that Terragrunt generates"),
        (
            &[VARIABLE, ("live/a/terragrunt.hcl", SOURCE), ("live/b/terragrunt.hcl", reader)],
            "reads its input",
        ),
        (
            &[OUTPUT, ("a/terragrunt.hcl", remote), ("b/terragrunt.hcl", dependent)],
            "may run this module at `b/terragrunt.hcl:2`",
        ),
        (&[VARIABLE, ("m/b.tf", "\nlocals {")], "syntax error at `m/b.tf:2`"),
        (&[VARIABLE, ("m/env/a.tfvars", "a = [\nold = 1\n")], "syntax error at `m/env/a.tfvars:"),
        (&[VARIABLE, ("envs/a.tfvars", "old = 1\n")], "may set it at `envs/a.tfvars:1`"),
        (&[VARIABLE, ("m/a.tfvars", "new = 1\n")], "`new` is already used at `m/a.tfvars:1`"),
        (
            &[
                OUTPUT,
                ("main.tf", call),
                (
                    "b.tf",
                    indoc! {"
                        locals {
                          all = module.m
                        }
                    "},
                ),
            ],
            "may be used at `b.tf:2`",
        ),
        (
            &[
                OUTPUT,
                (
                    "b.tf",
                    indoc! {"
                        locals {
                          a = data.terraform_remote_state.m.outputs.old
                        }
                    "},
                ),
            ],
            "remote state at `b.tf:2`",
        ),
        (
            &[
                VARIABLE,
                ("live/a/terragrunt.hcl", &child),
                ("live/root.hcl", "inputs = { old = 1 }\n"),
            ],
            "shared parent at `live/root.hcl:1`",
        ),
        (
            &[(
                "a.tf",
                indoc! {r#"
                    resource "a" "OLD" {}
                    moved {
                      from = a.new
                      to   = a.old
                    }
                "#},
            )],
            "earlier address in the block at `a.tf:3`",
        ),
        (
            &[(
                "a.tf",
                indoc! {r#"
                    module "OLD" {}
                    removed {
                      from = module.old.a.b
                    }
                "#},
            )],
            "`removed` block at `a.tf:3`",
        ),
    ];
    for (files, expected) in cases {
        let error = rename(files, "new", |_| ()).err().unwrap_or_default().replace('\\', "/");
        assert!(error.contains(expected), "{expected}: {error}");
    }
    assert!(rename(&[VARIABLE], "count", |_| ()).err().unwrap().contains("reserved"));
}

#[test]
fn a_variable_that_a_script_sets_is_not_renamed() {
    let call = ("main.tf", "module \"m\" { source = \"./m\" }\n");
    let unit = ("live/m/terragrunt.hcl", SOURCE);
    let script = ("deploy.sh", "echo old\nexport TF_VAR_old=1\n");
    let workflow = (".github/workflows/plan.yml", "env:\n  TF_VAR_old: 1\n");

    let cases: [(Files<'_>, &str); 4] = [
        (&[VARIABLE, script], "a script sets `TF_VAR_old` at `deploy.sh:2`"),
        (&[VARIABLE, call, unit, workflow], "plan.yml:2`"),
        (
            &[VARIABLE, ("Makefile", "plan:\n\ttofu plan -var old=1\n")],
            "a script sets `old` at `Makefile:2`",
        ),
        (&[VARIABLE, (".envrc", "export TF_VAR_new=1\n")], "a script sets `TF_VAR_new`"),
    ];
    for (files, expected) in cases {
        let error = rename(files, "new", |_| ()).err().unwrap_or_default();
        assert!(error.contains(expected), "{expected}: {error}");
    }

    // The environment does not reach a child module.
    assert_renamed("", &[VARIABLE, call, script], |_| ());
    assert_renamed("", &[VARIABLE, ("deploy.sh", "export TF_VAR_older=1\n")], |_| ());
}

#[test]
fn a_rename_does_not_edit_a_file_that_is_left_out() {
    let files = [
        ("network/main.tf", "variable \"OLD\" {}\n"),
        ("upstream/main.tf", "module \"a\" {\n  source = \"../network\"\n  OLD = 1\n}\n"),
        ("rf-lint.toml", "files.exclude = ['upstream']\n"),
    ];
    let error = rename(&files, "new", |_| {}).err().expect("the rename is rejected");
    assert!(
        error.contains("upstream/main.tf` would have to change, but `exclude` matches it"),
        "{error}"
    );
}
