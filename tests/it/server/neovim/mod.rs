//! The language server in a real editor.

use crate::helpers::program::{TestDir, clean_command};
use indoc::indoc;
use serde_json::json;

#[test]
#[ignore = "needs nvim"]
fn neovim_shows_fixes_renames_and_formats() {
    let rule = indoc! {r#"
        rule "a" {
          match {
            type = "b"
          }

          as = concept.subnt
        }
    "#};
    let dir = TestDir::new(&[
        (
            "dialect.rf.hcl",
            indoc! {r#"
                dialect "acme" {
                  version = "0.1.0"

                  provider "a/b" {
                    version = ">= 1.0.0"
                  }
                }
            "#},
        ),
        (
            "concepts.rf.hcl",
            indoc! {r#"
                concept "subnet" {
                  description = "Part of a network."
                }
            "#},
        ),
        ("rules.rf.hcl", rule),
    ]);
    assert_scenario_passes("rootform", &dir);
    assert_eq!(dir.read("rules.rf.hcl"), rule.replace("subnt", "segment"));
    assert!(dir.read("concepts.rf.hcl").starts_with("concept \"segment\" {\n"));
}

#[test]
#[ignore = "needs nvim"]
fn neovim_explains_and_completes_terraform() {
    let module = indoc! {r#"
        variable "prefix" {}

        resource "aws_s3_bucket_versioning" "logs" {
          bucket = var.prefix
        }

        resource "aws_security_group" "web" {
          count       = var.replicas
          description = templatefile("${path.module}/motd.tftpl", { id = aws_s3_bucket_versioning.logs.id })

          dynamic "ingress" {
            for_each = [80]
            content {
              from_port = ingress.value
            }
          }
        }
    "#};
    let unit = indoc! {r#"
        include "root" {
          path = find_in_parent_folders("root.hcl")
        }

        dependency "db" {
          config_path = "../db"
        }
    "#};
    let dir = TestDir::new(&[
        ("rf-lint.toml", ""),
        ("app/main.tf", module),
        ("app/motd.tftpl", "Welcome\n"),
        ("app/terragrunt.hcl", unit),
        ("db/terragrunt.hcl", "# The database.\n"),
        ("root.hcl", "# The root.\n"),
        ("deploy.sh", "export TF_VAR_prefix=shop\n"),
    ]);
    assert_scenario_passes("terraform", &dir);
}

#[test]
#[ignore = "needs nvim"]
fn neovim_helps_while_a_person_types() {
    let module = indoc! {r#"
        variable "size" {}

        resource "aws_vpc" "db" {
          cidr_block = "10.0.0.0/16"
        }

        output "host" { value = var.sise }
    "#};
    let dialect = indoc! {r#"
        dialect "acme" {
          version = "0.1.0"
        }

        rule "pier" {
          match {
            type = "aws_subnet"
          }

          context {
            as  = rf.context.network
            to  = rf.concept.virtual-network
            via = source.vpc_id
          }
        }
    "#};
    let stack = indoc! {r#"
        unit "db" {
          source = "../units/db"
          path   = "db"
          values = { size = 2 }
        }
    "#};
    let source = |path| format!("terraform {{\n  source = \"{path}/modules/db\"\n}}\n");
    let lock = "provider \"registry.terraform.io/hashicorp/aws\" {\n  version = \"6.46.0\"\n}\n";
    let dir = TestDir::new(&[
        ("rf-lint.toml", ""),
        ("modules/db/main.tf", module),
        ("modules/db/db.tftest.hcl", "# The tests.\n"),
        ("modules/db/.terraform.lock.hcl", lock),
        ("caller/main.tf", "module \"db\" {\n  source = \"../modules/db\"\n  size   = 1\n}\n"),
        ("live/terragrunt.stack.hcl", stack),
        ("units/db/terragrunt.hcl", &(source("../..") + "\ninputs = { size = values.size }\n")),
        ("app/terragrunt.hcl", &source("..")),
        ("acme/dialect.rf.hcl", dialect),
        ("house/pack.rf.hcl", "policy_pack \"house\" {\n  version = \"0.1.0\"\n}\n"),
    ]);

    let range =
        json!({"type": "string", "optional": true, "description": "The range of addresses."});
    let aws =
        json!({"resource_schemas": {"aws_vpc": {"block": {"attributes": {"cidr_block": range}}}}});
    let export = json!({"format_version": "1.0", "provider_schemas": {"registry.terraform.io/hashicorp/aws": aws}});
    dir.pipe(&["providers", "--save", "-", "modules/db"], export.to_string()).status(0);

    assert_scenario_passes("typing", &dir);
    assert!(dir.read("caller/main.tf").contains("number_of_disks = 1"));
    dir.rf(&["fmt", "--check", "caller"]).status(0);
}

/// Runs the Lua script with this `name` in Neovim.
fn assert_scenario_passes(name: &str, dir: &TestDir) {
    let scripts = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/server/neovim");
    let start = format!("lua dofile([[{scripts}/editor.lua]]).run([[{scripts}/{name}.lua]])");

    let mut command = clean_command("nvim");
    command.args(["--clean", "--headless", "-c", &start]);
    command.env("RF", env!("CARGO_BIN_EXE_rf")).env("HOME", dir.path("")).current_dir(dir.path(""));
    let output = command.output().expect("`nvim` is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
}
