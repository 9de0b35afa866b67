//! Tests of completion.

use super::client::Client;
use indoc::{formatdoc, indoc};
use serde_json::{Value, json};

/// Returns the proposals at `|` in the text, and removes it.
pub(super) fn complete(client: &mut Client, name: &str, text: &str) -> Vec<Value> {
    let at = text.find('|').expect("a cursor");
    let text = text.replace('|', "");
    client.open(name, &text);
    let position = client.position(&text, at);
    let params = json!({"textDocument": client.document(name), "position": position});
    client.request("textDocument/completion", params).as_array().cloned().unwrap_or_default()
}

pub(super) fn labels(found: &[Value]) -> Vec<&str> {
    found.iter().map(|found| found["label"].as_str().unwrap()).collect()
}

#[test]
fn items_that_are_missing_are_proposed_required_ones_first() {
    let schema = indoc! {r#"
        body {
          attribute "a" {}
          attribute "b" {
            required = true
          }
          attribute "c" {}
          block_header "d" {
            label_names = ["x"]
            body {
              attribute "e" {}
            }
          }
        }
    "#};
    let mut client = Client::new(&[("s.schema.hcl", schema)]);
    let head = "# rf-lint: schema(s.schema.hcl)\n";
    let found = complete(&mut client, "a.hcl", &format!("{head}c = 1\n|\n"));
    assert_eq!(labels(&found), ["b", "a", "d"]);
    assert_eq!(found[0]["textEdit"]["newText"], "b = ");
    assert_eq!(found[2]["textEdit"]["newText"], "d \"x\" {}");
    // A word that was begun is replaced, although it is a syntax error.
    let found = complete(
        &mut client,
        "a.hcl",
        &formatdoc! {r#"
            {head}d "y" {{
              e|
            }}
        "#},
    );
    assert_eq!(labels(&found), ["e"]);
    client.apply("a.hcl", &json!([found[0]["textEdit"]]));
    assert_eq!(client.texts["a.hcl"], format!("{head}d \"y\" {{\n  e = \n}}\n"));
}

#[test]
fn values_and_references_are_proposed() {
    let mut client = Client::new(&[
        (
            "dialect.rf.hcl",
            indoc! {r#"
                dialect "acme" {
                  version = "0.1.0"
                }
            "#},
        ),
        (
            "concepts.rf.hcl",
            indoc! {r#"
                concept "queue" {
                  description = "Q."
                }
            "#},
        ),
    ]);
    let rule = |inside: &str| {
        formatdoc! {r#"
            rule "r" {{
              match {{
                type = "t"
              }}

            {inside}
            }}
        "#}
    };
    let found = complete(&mut client, "r.rf.hcl", &rule("  as = concept.q|"));
    assert_eq!(labels(&found)[0], "concept.queue");
    assert!(labels(&found).contains(&"rf.concept.subnet"));
    client.apply("r.rf.hcl", &json!([found[0]["textEdit"]]));
    assert_eq!(client.texts["r.rf.hcl"], rule("  as = concept.queue"));
    for (written, proposed) in [("\"|\"", "absent"), ("|", "\"absent\"")] {
        let text = rule(&format!("  context \"c\" {{\n    on_null = {written}\n  }}"));
        assert_eq!(labels(&complete(&mut client, "r.rf.hcl", &text))[0], proposed);
    }
}

#[test]
fn types_and_paths_of_providers_are_proposed_in_rules() {
    let dialect = indoc! {r#"
        dialect "d" {
        version = "0.1.0"
        provider "hashicorp/aws" { version = ">= 6.0.0" }
        }
    "#};
    let mut client = Client::new(&[("d.rf.hcl", dialect)]);
    let function = "type = \"aws_lambda_function\"";
    let member = |via, test| {
        formatdoc! {r#"
            composition {{
            member "m" {{
            via = {via}
            match {{
            type = "aws_vpc"
            where = {test}
            }}
            }}
            }}"#}
    };
    for (matching, body, present, absent) in [
        ("type = \"aws_|\"", "", "aws_vpc", "aws_caller_identity"),
        ("type = \"|\"\nkind = \"data\"", "", "aws_caller_identity", "aws_flow_log"),
        (
            indoc! {r#"
                type = "aws_vpc"
                where = source.|"#},
            "",
            "cidr_block",
            "role",
        ),
        (
            function,
            indoc! {"
                contribution {
                via = source.vpc_config[0].s|
                }"},
            "subnet_ids",
            "role",
        ),
        (
            function,
            indoc! {"
                contribution {
                via = provider.|
                }"},
            "profile",
            "role",
        ),
        (function, &member("source.|", "true"), "role", "cidr_block"),
        (function, &member("member.m.|", "true"), "cidr_block", "role"),
        (function, &member("source.id", "source.|"), "cidr_block", "role"),
    ] {
        let text = formatdoc! {r#"
            {dialect}rule "r" {{
            match {{
            {matching}
            }}
            {body}
            }}
        "#};
        let found = complete(&mut client, "d.rf.hcl", &text);
        assert!(labels(&found).contains(&present) && !labels(&found).contains(&absent), "{text}");
    }
}

#[test]
fn lint_names_are_proposed_in_suppressions() {
    let mut client = Client::new(&[]);
    let found = complete(
        &mut client,
        "a.tf",
        indoc! {"
            # rf-lint: allow(syntax-|)
            a = 1
        "},
    );
    assert!(labels(&found).contains(&"interpolation-only"));
    assert_eq!(complete(&mut client, "a.tf", "# see syntax-|\na = 1\n"), [Value::Null; 0]);
}

#[test]
fn symbols_of_terraform_modules_are_proposed() {
    let mut client = Client::new(&[
        (
            "main.tf",
            indoc! {r#"
                variable "region" {
                  type = string
                }

                module "m" {
                  source = "./m"
                }
            "#},
        ),
        (
            "m/main.tf",
            indoc! {r#"
                output "id" {
                  value = 1
                }
            "#},
        ),
    ]);
    let found = complete(
        &mut client,
        "a.tf",
        indoc! {r#"
            locals {
              x = "a-${var.|}"
            }
        "#},
    );
    assert_eq!(labels(&found), ["local.x", "module.m", "module.m.id", "var.region"]);
    client.apply("a.tf", &json!([found[3]["textEdit"]]));
    assert_eq!(
        client.texts["a.tf"],
        indoc! {r#"
            locals {
              x = "a-${var.region}"
            }
        "#}
    );
}
