//! Renames in Terraform modules. In the files, `OLD` marks the names `old` that have to change, and
//! `MOVED` the place of the new block. The rename starts at the first mark of the first file.

use super::client::Client;
use crate::helpers::program::TestDir;
use serde_json::{Value, json};

pub(crate) type Files<'a> = &'a [(&'a str, &'a str)];

const CHILD: (&str, &str) = ("m/main.tf", "resource \"terraform_data\" \"r\" {}\n");
const VARIABLE: (&str, &str) = (
    "m/main.tf",
    "variable \"OLD\" {\n  default = 0\n}\nresource \"terraform_data\" \"r\" {\n  input = var.OLD\n}\n",
);
const OUTPUT: (&str, &str) = ("m/main.tf", "output \"OLD\" {\n  value = \"a\"\n}\n");
const SOURCE: &str = "terraform {\n  source = \"../../m\"\n}\n";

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
                "module \"m\" {\n  source = \"./m\"\n}\nimport {\n  to = module.m.terraform_data.OLD\n  id = \"x\"\n}\n",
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
                "variables {\n  OLD = 1\n}\nrun \"a\" {\n  variables {\n    OLD = 2\n  }\n  expect_failures = [var.OLD]\n}\n",
            ),
        ],
    ),
    (
        "",
        &[
            VARIABLE,
            ("main.tf", "module \"m\" {\n  source = \"./m\"\n  OLD    = 1\n}\n"),
            (
                "a.tftest.hcl",
                "run \"a\" {\n  module {\n    source = \"./m\"\n  }\n  variables {\n    OLD = 2\n  }\n}\n",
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
                "override_module {\n  target  = module.one\n  outputs = { OLD = 1 }\n}\n",
            ),
            (
                "m/a.tftest.hcl",
                "run \"a\" {\n  assert {\n    condition     = output.OLD == run.a.OLD\n    error_message = \"a\"\n  }\n}\n",
            ),
        ],
    ),
    (
        "",
        &[(
            "main.tf",
            "locals {\n  OLD = 1\n}\nresource \"terraform_data\" \"old\" {\n  input = local.OLD\n}\n",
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
        assert_eq!(client.dir.read(path), text.replace("OLD", "new").replace("MOVED", &moved));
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
    let user = "dependency \"a\" {\n  config_path  = \"../a\"\n  mock_outputs = { OLD = 1 }\n}\ninputs = { old = dependency.a.outputs.OLD }\n";
    assert_renamed(
        "",
        &[OUTPUT, ("live/a/terragrunt.hcl", SOURCE), ("live/b/terragrunt.hcl", user)],
        |_| (),
    );
}

#[cfg(unix)]
#[test]
fn modules_that_share_a_file_change_together() {
    let (own, shared) = ("locals {\n  OLD = 1\n}\n", "output \"o\" {\n  value = local.OLD\n}\n");
    let files = [
        ("a/main.tf", own),
        ("b/main.tf", own),
        ("common/o.tf", shared),
        ("c/main.tf", "locals {\n  old = 1\n}\n"),
    ];
    assert_renamed("", &files, |dir| {
        dir.link("a/o.tf", "common/o.tf");
        dir.link("b/o.tf", "common/o.tf");
    });
}

#[test]
fn unsafe_renames_are_refused_with_the_place() {
    let call = "module \"m\" {\n  source = \"./m\"\n}\n";
    let child = format!("include {{\n  path = \"../root.hcl\"\n}}\n{SOURCE}");
    let generated = "generate \"a\" {\npath = \"a.tf\"\ncontents = <<E\nmodule a {\nsource = \"../m\"\nold = 1\n}\nE\n}\n";
    let reader = "locals { a = read_terragrunt_config(\"../a/terragrunt.hcl\").inputs.old }";
    let remote = "terraform { source = \"git::https://example.com/a//m\" }";
    let dependent =
        "dependency a { config_path = \"../a\" }\ninputs = { b = dependency.a.outputs.old }";
    let table = "[[terraform.environments]]\nmodules = ['*']\nnames = ['a']\n";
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
        (&[VARIABLE, ("m/b.tf", "locals {\n  a = var.old.00.c\n}\n")], "may use it at `m/b.tf:2`"),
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
            &[OUTPUT, ("main.tf", call), ("b.tf", "locals {\n  all = module.m\n}\n")],
            "may be used at `b.tf:2`",
        ),
        (
            &[OUTPUT, ("b.tf", "locals {\n  a = data.terraform_remote_state.m.outputs.old\n}\n")],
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
            &[("a.tf", "resource \"a\" \"OLD\" {}\nmoved {\n  from = a.new\n  to   = a.old\n}\n")],
            "earlier address in the block at `a.tf:3`",
        ),
        (
            &[("a.tf", "module \"OLD\" {}\nremoved {\n  from = module.old.a.b\n}\n")],
            "`removed` block at `a.tf:3`",
        ),
    ];
    for (files, expected) in cases {
        let error = rename(files, "new", |_| ()).err().unwrap_or_default().replace('\\', "/");
        assert!(error.contains(expected), "{expected}: {error}");
    }
    assert!(rename(&[VARIABLE], "count", |_| ()).err().unwrap().contains("reserved"));
}
