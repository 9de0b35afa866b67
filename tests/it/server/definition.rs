//! Go to definition from every part of a reference, and into the copies of remote modules.

use super::client::Client;
use super::types::{ask, in_locals};
use indoc::{formatdoc, indoc};

const MAIN: &str = r#"provider "aws" {
  alias = "west"
}
variable "settings" {}
locals {
  sizes = { small = 1 }
}
resource "aws_vpc" "main" {}
data "aws_region" "current" {}
module "local" {
  source = "./modules/app"
}
module "installed" {
  source = "example/installed/aws"
}
module "mapped" {
  source = "example/mapped/aws"
}
module "absent" {
  source = "example/absent/aws"
}
"#;

const MODULE: &str = indoc! {r#"
    variable "name" {}
    output "url" {
      value = {}
    }
"#};

const MANIFEST: &str = r#"{"Modules": [
  {"Key": "installed", "Source": "example/installed/aws", "Dir": ".terraform/modules/installed"},
  {"Key": "other", "Source": "example/installed/aws", "Dir": ".terraform/modules/installed"}
]}"#;

fn client() -> Client {
    Client::new(&[
        (
            "rf-lint.toml",
            indoc! {r#"
                [terraform.source-map]
                "example/mapped/aws" = "modules/app"
            "#},
        ),
        ("main.tf", MAIN),
        ("modules/app/main.tf", MODULE),
        (".terraform/modules/modules.json", MANIFEST),
        (".terraform/modules/installed/main.tf", MODULE),
        (
            "db/terragrunt.hcl",
            indoc! {r#"
                terraform {
                  source = "tfr:///example/mapped/aws"
                }
            "#},
        ),
    ])
}

/// Returns the places to which the `|` in the `text` of a file leads, such as `main.tf:4`.
fn targets(client: &mut Client, name: &str, text: &str) -> String {
    let locations = ask(client, "definition", name, text);
    let places = locations.as_array().into_iter().flatten().map(|location| {
        let line = location["range"]["start"]["line"].as_u64().unwrap() + 1;
        format!("{}:{line}", client.name(location["uri"].as_str().unwrap()))
    });
    places.collect::<Vec<_>>().join(" ")
}

#[test]
fn every_part_of_a_reference_leads_to_its_definition() {
    let mut client = client();
    for (value, expected) in [
        ("v|ar.settings", "main.tf:4"),
        ("var.settings.disks[0].si|ze", "main.tf:4"),
        ("local.sizes[var.settings.ki|nd]", "main.tf:4"),
        ("local.sizes[var.settings.kind].si|ze", "main.tf:6"),
        ("aws_v|pc.main.id", "main.tf:8"),
        ("\"a-${aws_vpc.main.*.i|d}\"", "main.tf:8"),
        ("da|ta.aws_region.current.name", "main.tf:9"),
        ("mod|ule.local.url", "main.tf:10"),
        ("module.local.url.ho|st", "modules/app/main.tf:2"),
        ("module.installed.u|rl", ".terraform/modules/installed/main.tf:2"),
        ("module.mapped.u|rl", "modules/app/main.tf:2"),
        ("module.absent.u|rl", "main.tf:19"),
        ("[for disk in var.settings : disk.si|ze]", "a.tf:2"),
        ("var.settings ? path.mod|ule : 1", ""),
        ("upper(var.settings).si|ze", ""),
    ] {
        let text = in_locals(&format!("a = {value}"));
        assert_eq!(targets(&mut client, "a.tf", &text), expected, "{value}");
    }
}

#[test]
fn providers_instances_and_the_parts_of_calls_have_definitions() {
    let mut client = client();
    let installed = ".terraform/modules/installed/main.tf:1";
    for (text, expected) in [
        (
            indoc! {r#"
                resource "aws_vpc" "a" {
                  provider = aws.we|st
                }
            "#},
            "main.tf:2",
        ),
        (
            indoc! {r#"
                resource "aws_vpc" "a" {
                  provider = a|ws.west
                }
            "#},
            "main.tf:2",
        ),
        (
            indoc! {r#"
                module "a" {
                  source = "./modules/app"
                  providers = { aws = aws.we|st }
                }
            "#},
            "main.tf:2",
        ),
        (
            indoc! {r#"
                resource "aws_vpc" "a" {
                  for_each = {}
                  tags = each.value.ta|gs
                }
            "#},
            "a.tf:2",
        ),
        (
            indoc! {r#"
                module "other" {
                  source = "example/inst|alled/aws"
                }
            "#},
            installed,
        ),
        (
            indoc! {r#"
                module "other" {
                  source = "example/installed/aws"
                  na|me = 1
                }
            "#},
            installed,
        ),
        (
            indoc! {r#"
                module "a" {
                  source = "example/map|ped/aws"
                }
            "#},
            "modules/app/main.tf:1",
        ),
        (
            indoc! {r#"
                module "a" {
                  source = "example/mapped/aws"
                  na|me = 1
                }
            "#},
            "modules/app/main.tf:1",
        ),
    ] {
        assert_eq!(targets(&mut client, "a.tf", text), expected, "{text}");
    }
}

#[test]
fn a_unit_leads_into_its_remote_module() {
    let mut client = client();
    let source = indoc! {r#"
        terraform {
          source = "tfr:///example/mapped/aws"
        }
    "#};
    let dependency = indoc! {r#"
        dependency "db" {
          config_path = "../db"
        }
    "#};
    for (text, expected) in [
        (source.replace("mapped", "map|ped"), "modules/app/main.tf:1"),
        (format!("{source}inputs = {{ na|me = 1 }}"), "modules/app/main.tf:1"),
        (
            format!("{dependency}inputs = {{ a = dependency.db.outputs.u|rl }}"),
            "modules/app/main.tf:2",
        ),
        (
            format!("{dependency}inputs = {{ a = dependency.db.out|puts.url }}"),
            "app/terragrunt.hcl:1",
        ),
    ] {
        assert_eq!(targets(&mut client, "app/terragrunt.hcl", &text), expected, "{text}");
    }
}

#[test]
fn a_copy_is_not_renamed() {
    let mut client = client();
    client.open(
        "a.tf",
        indoc! {"
            locals {
              a = [module.installed.url, module.mapped.url]
            }
        "},
    );
    for call in ["installed", "mapped"] {
        let mut params = client.at("a.tf", &format!("{call}.u"), "rl");
        params["newName"] = "address".into();
        let id = client.send("textDocument/rename", params);
        assert!(client.response(id).is_err(), "{call}");
    }
}

#[test]
fn an_open_copy_has_definitions_but_no_diagnostics_and_no_edits() {
    let mut client = client();
    let name = ".terraform/modules/installed/main.tf";
    let text = indoc! {r#"
        variable "name" {}
        locals {
          a = "${var.na|me}"
        }
    "#};
    assert_eq!(targets(&mut client, name, text), format!("{name}:1"));

    assert_eq!(client.lints(name), [""; 0]);
    assert_eq!(client.actions(name, None), [""; 0]);

    let mut params = client.at(name, "var.", "name");
    params["newName"] = "title".into();
    let id = client.send("textDocument/rename", params);
    assert!(client.response(id).is_err());
}

#[test]
fn an_iterator_leads_to_its_dynamic_block() {
    let mut client = client();
    for (value, expected) in [
        ("ru|le.value", "a.tf:2"),
        ("rule.value.po|rt", "a.tf:2"),
        ("\"${inner.k|ey}\"", "a.tf:5"),
        ("mat|ch.value", ""),
        ("[for rule in [] : ru|le]", "a.tf:7"),
        ("var.settings.ru|le", "main.tf:4"),
    ] {
        let text = formatdoc! {r#"
            resource "a_b" "c" {{
              dynamic "rule" {{
                content {{
                  dynamic "match" {{
                    iterator = inner
                    content {{
                      a = {value}
                    }}
                  }}
                }}
              }}
            }}
        "#};
        assert_eq!(targets(&mut client, "a.tf", &text), expected, "{value}");
    }
}

#[test]
fn a_path_leads_to_its_file() {
    let mut client = Client::new(&[
        ("rf-lint.toml", ""),
        ("main.tf", "module \"app\" { source = \"./app\" }\n"),
        ("motd.txt", ""),
        ("app/motd.txt", ""),
        ("live/env.hcl", ""),
        ("test/env.hcl", ""),
        ("test/db/terragrunt.hcl", "include \"root\" { path = \"../../root.hcl\" }\n"),
        ("live/db/terragrunt.hcl", "include \"root\" { path = \"../../root.hcl\" }\n"),
        ("root.hcl", ""),
    ]);

    let unit = "live/web/terragrunt.hcl";
    for (name, text, expected) in [
        (
            "app/main.tf",
            in_locals(r#"a = file("${path.module}/mo|td.txt")"#).as_str(),
            "app/motd.txt:1",
        ),
        ("app/main.tf", &in_locals(r#"a = templatefile("mo|td.txt", {})"#), "motd.txt:1"),
        ("app/main.tf", &in_locals(r#"a = templatefile("motd.txt", { b = "|" })"#), ""),
        ("app/main.tf", &in_locals(r#"a = file("abs|ent.txt")"#), ""),
        (
            "app/main.tf",
            indoc! {r#"
                locals {
                  b = path.module
                  a = file("${local.b}/mo|td.txt")
                }
            "#},
            "app/motd.txt:1",
        ),
        (
            "app/main.tf",
            indoc! {r#"
                locals {
                  b = path.module
                  a = file("${lo|cal.b}/motd.txt")
                }
            "#},
            "app/main.tf:2",
        ),
        ("a.pkr.hcl", &in_locals(r#"a = file("${path.root}/mo|td.txt")"#), "motd.txt:1"),
        (
            unit,
            indoc! {r#"
                dependency "db" {
                  config_path = "../d|b"
                }
            "#},
            "live/db/terragrunt.hcl:1",
        ),
        (
            unit,
            indoc! {r#"
                dependencies {
                  paths = ["../a", "../d|b"]
                }
            "#},
            "live/db/terragrunt.hcl:1",
        ),
        (unit, "inputs = { a = file(\"${get_repo_root()}/mo|td.txt\") }", "motd.txt:1"),
        (
            unit,
            indoc! {r#"
                include "root" {
                  path = find_in_parent_folders("ro|ot.hcl")
                }
            "#},
            "root.hcl:1",
        ),
        (
            "root.hcl",
            &in_locals(r#"a = read_terragrunt_config(find_in_parent_folders("e|nv.hcl"))"#),
            "live/env.hcl:1 test/env.hcl:1",
        ),
    ] {
        assert_eq!(targets(&mut client, name, text), expected, "{text}");
    }
}
