//! Inlay hints, hover and completion that show the values in each environment.

use super::client::Client;
use super::completion::{complete, labels};
use super::types::ask;
use indoc::indoc;
use serde_json::{Value, json};

const VARIABLES: &str = r#"variable "stage" {
  validation {
    condition     = contains(["dev", "prod", "qa"], var.stage)
    error_message = "Unknown stage."
  }
}
variable "sizes" {}
variable "vpc" {}
variable "legacy" {
  deprecated = "Use `stage`."
}
"#;

const MAIN: &str = r#"resource "aws_db_instance" "main" {
  count      = var.sizes[var.stage]
  identifier = "shop-${var.stage}"
  engine     = "postgres"
  domain     = var.vpc
  password   = "hunter2-${var.stage}"
}
"#;

fn client(options: &Value) -> Client {
    let files = [
        ("main.tf", MAIN),
        ("variables.tf", VARIABLES),
        (
            "dev.tfvars",
            indoc! {r#"
                stage = "dev"
                sizes = { dev = 1, prod = 3 }
            "#},
        ),
        (
            "prod.tfvars",
            indoc! {r#"
                stage = "prod"
                sizes = { dev = 1, prod = 3 }
            "#},
        ),
        (
            "twin.tfvars",
            indoc! {r#"
                stage = "prod"
                sizes = { dev = 1, prod = 3 }
            "#},
        ),
    ];
    Client::with(&files, &json!({}), options)
}

/// Returns each hint of `main.tf` after the number of its line.
fn hints(client: &mut Client) -> Vec<String> {
    let range = json!({"start": {"line": 0, "character": 0}, "end": {"line": 9, "character": 0}});
    let params = json!({"textDocument": client.document("main.tf"), "range": range});
    let found = client.request("textDocument/inlayHint", params);
    assert!(!found.to_string().contains("hunter2"), "{found}");

    let line =
        |hint: &Value| format!("{} {}", hint["position"]["line"], hint["label"].as_str().unwrap());
    found.as_array().unwrap().iter().map(line).collect()
}

#[test]
fn hints_skip_literals_and_unknown_values_and_follow_edits() {
    let mut client = client(&Value::Null);
    client.open_file("main.tf");
    assert_eq!(
        hints(&mut client),
        ["1 1 instance | 3 instances", "2 \"shop-dev\" | \"shop-prod\"", "5 (sensitive value)"]
    );

    client.open(
        "dev.tfvars",
        indoc! {r#"
            stage = "qa"
            sizes = { qa = 2 }
        "#},
    );
    assert_eq!(hints(&mut client)[1], "2 \"shop-qa\" | \"shop-prod\"");
}

#[test]
fn a_setting_selects_an_environment_even_if_it_equals_another() {
    let mut client = client(&json!({"environment": "twin"}));
    client.open_file("main.tf");
    assert_eq!(hints(&mut client)[..2], ["1 3 instances", "2 \"shop-prod\""]);
}

#[test]
fn hover_shows_the_values_of_an_argument() {
    let text = indoc! {r#"
        output "a" {
          val|ue = upper(var.stage)
        }
    "#};
    let found = ask(&mut client(&Value::Null), "hover", "a.tf", text);
    let shown = found["contents"]["value"].as_str().unwrap();
    assert!(shown.contains("`\"DEV\"` for `dev.tfvars`"), "{shown}");
}

#[test]
fn keys_and_allowed_values_are_proposed() {
    let mut client = client(&Value::Null);
    for (name, text, expected) in [
        (
            "a.tf",
            indoc! {r#"
                locals {
                  a = var.sizes["|"]
                }
            "#},
            &["dev", "prod"][..],
        ),
        (
            "a.tf",
            indoc! {r#"
                locals {
                  m = { "x y" = 1 }
                  a = local.m["x |
                }
            "#},
            &["x y"],
        ),
        ("b.tfvars", "stage = \"|\"\n", &["dev", "prod", "qa"]),
        (
            "up/main.tf",
            indoc! {r#"
                module "m" {
                  source = "../"
                  stage = "|"
                }
            "#},
            &["dev", "prod", "qa"],
        ),
    ] {
        assert_eq!(labels(&complete(&mut client, name, text)), expected, "{text}");
    }
}

#[test]
fn deprecated_names_are_marked_and_come_last() {
    let mut client = client(&Value::Null);
    for (name, text) in [
        ("b.tfvars", "|\n"),
        (
            "a.tf",
            indoc! {r#"
                resource "aws_s3_bucket" "b" {
                  |
                }
            "#},
        ),
    ] {
        let found = complete(&mut client, name, text);
        let is_deprecated: Vec<_> = found.iter().map(|item| item["tags"] == json!([1])).collect();
        assert!(is_deprecated.is_sorted() && is_deprecated.contains(&true), "{found:?}");
    }
}

#[test]
fn names_of_the_other_tool_are_left_out_if_the_tool_is_known() {
    let function = indoc! {"
        locals {
          a = url|
        }
    "};
    let item = indoc! {r#"
        resource "a_b" "c" {
          lifecycle {
            |
          }
        }
    "#};
    for (pin, is_offered) in
        [("README.md", true), (".terraform-version", false), (".opentofu-version", true)]
    {
        let mut client = Client::new(&[(pin, "1.12.0\n")]);
        for (text, name) in [(function, "urldecode"), (item, "enabled")] {
            let found = complete(&mut client, "a.tf", text);
            assert_eq!(labels(&found).contains(&name), is_offered, "{name} with {pin}");
        }
    }
}

#[test]
fn editor_is_asked_to_refresh_the_hints_after_a_change_in_another_file() {
    let capabilities = json!({"workspace": {"inlayHint": {"refreshSupport": true}}});
    let mut client = Client::with(
        &[("main.tf", MAIN), ("variables.tf", VARIABLES)],
        &capabilities,
        &Value::Null,
    );
    client.open_file("main.tf");
    client.settle();
    client.received.clear();

    client.open("terraform.tfvars", "stage = \"qa\"\n");
    client.settle();
    assert!(
        client.received.iter().any(|message| message["method"] == "workspace/inlayHint/refresh")
    );
}

#[test]
fn backticks_in_a_definition_do_not_end_its_code_block() {
    for (text, start) in [
        (
            indoc! {"
                locals {
                  usage = <<-T
                    ```
                    **a**
                  T
                  b = local.us|age
                }
            "},
            "````hcl\nusage",
        ),
        (
            indoc! {r#"
                variable "usage" {
                  default = <<T
                `````
                T
                }
                locals {
                  b = var.us|age
                }
            "#},
            "``````hcl\n",
        ),
    ] {
        let found = ask(&mut Client::new(&[]), "hover", "a.tf", text);
        let shown = found["contents"]["value"].as_str().unwrap();
        assert!(shown.starts_with(start), "{shown}");
    }
}

#[test]
fn backticks_in_a_value_or_a_path_do_not_end_its_inline_code() {
    let mut client = Client::new(&[("a`b.tfvars", "mark = \"``**x**\"\n")]);
    let text = indoc! {r#"
        variable "mark" {}
        locals {
          b = var.ma|rk
        }
    "#};
    let found = ask(&mut client, "hover", "a.tf", text);
    let shown = found["contents"]["value"].as_str().unwrap();
    assert!(shown.contains("- ```\"``**x**\"``` for ``a`b.tfvars``"), "{shown}");
}
