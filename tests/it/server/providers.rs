//! Completion, hover and quick fixes from the schemas of providers.

use super::client::Client;
use super::types::{ask, in_locals};
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::json;

fn client() -> Client {
    let main = indoc! {r#"
        terraform {
          required_providers {
            aws = "6.46.0"
          }
        }
        resource "aws_vpc" "all" { count = 1 }
        resource "random_id" "a" { byte_length = 1 }
    "#};
    Client::new(&[("main.tf", main)])
}

/// Checks that the completions for each text have the first label, but not the second.
fn assert_completions(examples: &[(&str, &str, &str)]) {
    let mut client = client();
    for &(text, offered, hidden) in examples {
        let found = ask(&mut client, "completion", "a.tf", text);
        let has = |label| found.as_array().unwrap().iter().any(|item| item["label"] == label);
        assert!(has(offered) && !has(hidden), "{text}");
    }
}

#[test]
fn types_arguments_blocks_and_attributes_are_completed() {
    assert_completions(&[
        ("resource \"|\" \"a\" {}", "aws_vpc", "aws_region"),
        ("data \"google_|", "google_project", "aws_eip_association"),
        (
            indoc! {r#"
                resource "aws_vpc" "a" {
                  |
                }
            "#},
            "cidr_block",
            "arn",
        ),
        (
            indoc! {r#"
                resource "aws_vpc" "a" {
                  tags = {}
                  ci|
                }
            "#},
            "cidr_block",
            "tags",
        ),
        (
            indoc! {r#"
                resource "aws_vpc" "a" {
                  provider = other
                  |
                }
            "#},
            "count",
            "tags",
        ),
        (
            indoc! {r#"
                provider "aws" {
                  assume_role {
                    |
                  }
                }
            "#},
            "role_arn",
            "region",
        ),
        (
            indoc! {r#"
                data "aws_vpc" "a" {
                  dynamic "|" {}
                }
            "#},
            "filter",
            "tags",
        ),
        (
            indoc! {r#"
                data "aws_vpc" "a" {
                  dynamic "filter" {
                    content {
                      |
                    }
                  }
                }
            "#},
            "values",
            "tags",
        ),
        (
            indoc! {r#"
                resource "aws_vpc" "a" {
                  lifecycle {
                    ignore_changes = [|]
                  }
                }
            "#},
            "tags",
            "arn",
        ),
        (&in_locals("a = aws_vpc.all[0].|"), "arn", "count"),
        (&in_locals("a = random_id.a.|"), "hex", "arn"),
    ]);
}

#[test]
fn allowed_values_and_iam_actions_are_completed() {
    assert_completions(&[
        (
            indoc! {r#"
                resource "aws_lb" "a" {
                  load_balancer_type = |
                }
            "#},
            "\"network\"",
            "\"ipv4\"",
        ),
        (
            indoc! {r#"
                data "aws_iam_policy_document" "a" {
                  statement {
                    actions = ["s3:|"]
                  }
                }
            "#},
            "GetObject",
            "SendMessage",
        ),
        (
            indoc! {r#"
                resource "aws_iam_policy" "a" {
                  policy = jsonencode({ Action = "sq|" })
                }
            "#},
            "sqs:",
            "SendMessage",
        ),
    ]);
}

#[test]
fn hover_shows_types_flags_and_links() {
    let mut client = client();
    for (text, expected) in [
        ("data \"aws_v|pc\" \"a\" {}", &["hashicorp/aws/6.46.0/docs/data-sources/vpc)"][..]),
        (
            indoc! {r#"
                resource "aws_s3_bucket" "a" {
                  a|cl = 1
                }
            "#},
            &["acl: string", "Deprecated: use `aws_s3_bucket_acl`", "/resources/s3_bucket)"],
        ),
        (
            indoc! {r#"
                resource "aws_iam_user" "a" {
                  na|me = 1
                }
            "#},
            &["name: string (required)"],
        ),
        (
            indoc! {r#"
                resource "aws_sqs_queue" "a" {
                  delay_se|conds = 1
                }
            "#},
            &["Value: ", "900"],
        ),
        (&in_locals("a = aws_vpc.all[0].a|rn"), &["string", "Read-only", "/resources/vpc)"]),
    ] {
        let found = ask(&mut client, "hover", "a.tf", text).to_string();
        assert!(expected.iter().all(|part| found.contains(part)), "{text}: {found}");
    }
}

#[test]
fn a_quick_fix_adds_the_required_arguments() {
    let mut client = client();
    let header = "resource \"aws_s3_bucket_ownership_controls\" \"a\" ";
    for (body, fixed) in [
        (
            "{}\n",
            indoc! {r#"
                {
                  bucket = ""
                  rule {
                    object_ownership = ""
                  }
                }
            "#},
        ),
        (
            "{ bucket = 1 }\n",
            indoc! {r#"
                {
                  bucket = 1
                  rule {
                    object_ownership = ""
                  }
                }
            "#},
        ),
        (
            "{\r\n  count = 1 # one\r\n}\r\n",
            "{\r\n  count  = 1 # one\r\n  bucket = \"\"\r\n  rule {\r\n    object_ownership = \"\"\r\n  }\r\n}\r\n",
        ),
    ] {
        client.open("a.tf", &[header, body].concat());
        client.act("a.tf", "Add the required arguments");
        assert_eq!(client.texts["a.tf"], [header, fixed].concat());
    }
}

#[test]
fn hover_shows_the_descriptions_of_a_saved_schema() {
    let title = json!({"type": "string", "optional": true, "description": "The sign above it."});
    let light = json!({"attributes": {"title": title}, "description": "A lamp."});
    let block = json!({
        "description": "A place for goods.",
        "attributes": {"title": title},
        "block_types": {"light": {"nesting_mode": "single", "block": light}},
    });
    let schemas = json!({"resource_schemas": {"shop_shelf": {"block": block}}});
    let export = json!({"format_version": "1.0", "provider_schemas": {"example/shop": schemas}});

    let dir = TestDir::new(&[
        (
            "main.tf",
            indoc! {r#"
                terraform {
                  required_providers {
                    shop = { source = "example/shop" }
                  }
                }
            "#},
        ),
        (
            ".terraform.lock.hcl",
            indoc! {r#"
                provider "registry.terraform.io/example/shop" {
                  version = "1.2.0"
                }
            "#},
        ),
    ]);
    dir.pipe(&["providers", "--save", "-"], export.to_string()).status(0);

    let mut client = Client::start(dir, &json!({}), &json!({}));
    for (text, expected) in [
        ("resource \"shop_sh|elf\" \"a\" {}", "A place for goods."),
        (
            indoc! {r#"
                resource "shop_shelf" "a" {
                  ti|tle = 1
                }
            "#},
            "The sign above it.",
        ),
        (
            indoc! {r#"
                resource "shop_shelf" "a" {
                  li|ght {}
                }
            "#},
            "A lamp.",
        ),
        (
            indoc! {r#"
                resource "shop_shelf" "a" {}
                locals {
                  a = shop_shelf.a.light.ti|tle
                }
            "#},
            "The sign above it.",
        ),
        ("resource \"mall_st|ore\" \"a\" {}", "no schema for `hashicorp/mall`"),
        (
            indoc! {r#"
                resource "mall_store" "a" {
                  ti|tle = 1
                }
            "#},
            "rf providers --save",
        ),
        (
            indoc! {r#"
                resource "mall_store" "a" {
                  ti|tle = upper("a")
                }
            "#},
            "rf providers --save",
        ),
        (
            indoc! {r#"
                resource "mall_store" "a" {}
                locals {
                  a = mall_store.a.i|d
                }
            "#},
            "rf providers --save",
        ),
    ] {
        let hover = ask(&mut client, "hover", "a.tf", text).to_string();
        assert!(hover.contains(expected), "{text}: {hover}");
    }
}

#[test]
fn a_client_without_markdown_gets_plain_text() {
    let formats = json!(["plaintext"]);
    let capabilities = json!({"textDocument": {
        "hover": {"contentFormat": formats},
        "completion": {"completionItem": {"documentationFormat": formats}},
    }});
    let mut client = Client::with(&[], &capabilities, &json!({}));

    let user = |body: &str| {
        formatdoc! {r#"
            resource "aws_iam_user" "a" {{
              {body}
            }}
        "#}
    };
    let hover = ask(&mut client, "hover", "a.tf", &user("na|me = 1"));
    let items = ask(&mut client, "completion", "a.tf", &user("|"));
    for docs in [&hover["contents"], &items[0]["documentation"]] {
        let text = docs["value"].as_str().unwrap();
        assert_eq!(docs["kind"], "plaintext");
        assert!(text.starts_with("name: string") && !text.contains(['`', '[']), "{text}");
    }
}

#[test]
fn a_saved_copy_of_a_built_in_release_adds_its_descriptions() {
    let attributes =
        json!({"cidr_block": {"type": "string", "optional": true, "description": "The range."}});
    let schemas = json!({"resource_schemas": {"aws_vpc": {"block": {"attributes": attributes}}}});
    let export = json!({"format_version": "1.0", "provider_schemas": {"registry.terraform.io/hashicorp/aws": schemas}});

    let lock = "provider \"registry.terraform.io/hashicorp/aws\" {\n  version = \"6.46.0\"\n}\n";
    let dir = TestDir::new(&[(".terraform.lock.hcl", lock)]);
    dir.pipe(&["providers", "--save", "-"], export.to_string()).status(0);
    let mut client = Client::start(dir, &json!({}), &json!({}));

    let vpc = |body: &str| {
        formatdoc! {r#"
            resource "aws_vpc" "a" {{
              {body}
            }}
        "#}
    };
    let hover = ask(&mut client, "hover", "a.tf", &vpc(r#"cidr_|block = """#));
    assert_eq!(hover.to_string().matches("The range.").count(), 1, "{hover}");

    let found = ask(&mut client, "completion", "a.tf", &vpc("|"));
    let item =
        |label| found.as_array().unwrap().iter().find(|item| item["label"] == label).unwrap();
    assert!(item("cidr_block")["documentation"].to_string().contains("The range."), "{found}");
    assert!(item("tags")["documentation"].to_string().contains("Optional."), "{found}");
}
