//! The language server in a real editor.

use crate::helpers::program::{TestDir, clean_command};
use indoc::indoc;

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
