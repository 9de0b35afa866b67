//! Tests of completion, hover and rename in code that is being written.

use super::client::Client;
use super::completion::{complete, labels};
use super::rename::rename;
use indoc::{formatdoc, indoc};

const DIALECT: (&str, &str) = (
    "dialect.rf.hcl",
    indoc! {r#"
        dialect "acme" {
          version = "0.1.0"
        }
    "#},
);
const SUBNET: &str = indoc! {r#"
    rule "subnet" {
      match {
        type = "t"
      }
      as = rf.concept.subnet
      identity {
        attributes = ["arn", "id"]
      }
    }
"#};

/// Checks that each text in a file gets the first name as a proposal, and not the second.
fn assert_proposed(client: &mut Client, name: &str, cases: &[(&str, &str, &str)]) {
    for (text, present, absent) in cases {
        let found = complete(client, name, text);
        let found = labels(&found);
        assert!(found.contains(present) && !found.contains(absent), "{text}: {found:?}");
    }
}

#[test]
fn variables_of_loops_are_proposed_in_their_scope() {
    let users = indoc! {r#"
        variable "users" {
          type = list(object({ mail = string }))
        }
    "#};
    assert_proposed(
        &mut Client::new(&[("variables.tf", users)]),
        "main.tf",
        &[
            (
                indoc! {"
                    locals {
                      a = [for user in var.users : |"},
                "user",
                "mail",
            ),
            (
                indoc! {"
                    locals {
                      a = { for at, user in var.users : at => user.| }
                    }
                "},
                "mail",
                "user",
            ),
            (
                indoc! {"
                    locals {
                      a = [for user in var.users : user.|]
                    }
                "},
                "mail",
                "user",
            ),
            (
                indoc! {"
                    locals {
                      a = [for one in [] : [for two in |"},
                "one",
                "two",
            ),
            (
                indoc! {"
                    locals {
                      a = concat([for old in [] : old], [for two in [] : |"},
                "two",
                "old",
            ),
            (
                indoc! {r#"
                    locals {
                      a = "%{ for user in var.users }${|}%{ endfor }"
                    }
                "#},
                "user",
                "mail",
            ),
            ("resource \"a\" \"b\" {\n  c = |", "each", "self"),
            (
                indoc! {r#"
                    resource "a" "b" {
                      dynamic "rule" {
                        iterator = own
                        content {
                          c = |"#},
                "own",
                "rule",
            ),
        ],
    );
}

#[test]
fn variable_of_a_loop_is_renamed_in_its_scope() {
    let text =
        "a = [old, [for OLD in old : { old = OLD.old, b = [for old in OLD : old] } if OLD != c]]\n";
    let files = [("a.hcl", text)];
    assert_eq!(
        rename(&files, "new", |_| ()).unwrap().dir.read("a.hcl"),
        text.replace("OLD", "new")
    );
    for taken in ["c", "in"] {
        assert!(rename(&files, taken, |_| ()).is_err(), "{taken}");
    }
}

#[test]
fn definitions_directories_and_functions_are_proposed() {
    let generate = indoc! {r#"
        generate "a" {
          path = "a.tf"
          if_exists = "skip"
          contents = "variable made {}"
        }
    "#};
    let required = indoc! {r#"
        terraform {
          required_providers {
            aws = { source = "hashicorp/aws" }
          }
        }
    "#};
    let mut client = Client::new(&[
        ("live/terragrunt.hcl", generate),
        ("live/versions.tf", required),
        ("modules/network/main.tf", ""),
    ]);
    assert_proposed(
        &mut client,
        "live/main.tf",
        &[
            (
                indoc! {r#"
                    output "a" {
                      value = var.|

                    variable "below" {}
                "#},
                "var.below",
                "a",
            ),
            (
                indoc! {r#"
                    locals {
                      a = f({
                        b = var.b|

                    variable "below" {}
                "#},
                "var.below",
                "a",
            ),
            (
                indoc! {r#"
                    output "a" {
                      value = var.|
                    }
                "#},
                "var.made",
                "a",
            ),
            (
                indoc! {r#"
                    module "a" {
                      source = "../modules/|"
                    }
                "#},
                "network",
                "live",
            ),
            (
                indoc! {r#"
                    output "a" {
                      value = provider::aws::|
                    }
                "#},
                "provider::aws::arn_parse",
                "a",
            ),
        ],
    );
}

#[test]
fn roots_identities_and_functions_of_rootform_are_proposed() {
    let mut client = Client::new(&[DIALECT, ("subnet.rf.hcl", SUBNET)]);
    let link = indoc! {r#"
        rule "a" {
          context {
            to = rf.concept.subnet
    "#};
    assert_proposed(
        &mut client,
        "a.rf.hcl",
        &[
            (&format!("{link}    via = |"), "provider", "target"),
            (
                &formatdoc! {"
                    {link}    match {{
                          by = target.|"},
                "arn",
                "source",
            ),
            (
                indoc! {r#"
                    policy "a" {
                      assert = exists(|"#},
                "contributions",
                "upper",
            ),
        ],
    );
    client.open_file("subnet.rf.hcl");
    let hover =
        client.request("textDocument/hover", client.at("subnet.rf.hcl", "rf.concept.", "subnet"));
    assert!(hover.to_string().contains("in this dialect: `subnet`"), "{hover}");
}

#[test]
fn symbols_of_built_in_dialects_are_proposed_and_described() {
    let policy = indoc! {r#"
        policy "a" {
          target {
            rules = [aws.rule.subnet]
          }
        }
    "#};
    let mut client = Client::new(&[("policy.rf.hcl", policy)]);
    let text = indoc! {r#"
        policy "b" {
          target {
            concept = |"#};
    assert_proposed(&mut client, "b.rf.hcl", &[(text, "aws.concept.load-balancer", "aws.rule.lb")]);

    client.open_file("policy.rf.hcl");
    let hover =
        client.request("textDocument/hover", client.at("policy.rf.hcl", "aws.rule.", "subnet"));
    assert!(hover.to_string().contains("Assigns `rf.concept.subnet`"), "{hover}");
}

#[test]
fn rename_reaches_the_presentation() {
    let shown = r#"{"concepts": {"OLD": "a/b"}, "rules": {"old": "a/b"}, "concept_labels": {"OLD": "old"}}"#;
    let files = [("a.rf.hcl", "concept \"OLD\" {}\n"), DIALECT, ("presentation.json", shown)];
    let client = rename(&files, "new", |_| ()).unwrap();
    assert_eq!(client.dir.read("presentation.json"), shown.replace("OLD", "new"));
}

#[test]
fn stack_leads_to_its_units_and_their_values() {
    let mut client = Client::new(&[
        ("unit/terragrunt.hcl", "inputs = { a = values.size }\n"),
        ("unit/main.tf", ""),
    ]);
    let stack = "live/terragrunt.stack.hcl";
    let text = indoc! {r#"
        unit "a" {
          source = "../unit"
          values = { | }
        }
    "#};
    assert_proposed(&mut client, stack, &[(text, "size", "a")]);
    let target = client.request("textDocument/definition", client.at(stack, "\"../", "unit"));
    assert!(target.to_string().contains("unit/terragrunt.hcl"), "{target}");
}

#[test]
fn settings_of_the_steps_of_packer_are_proposed() {
    let text = indoc! {r#"
        build {
          provisioner "shell" {
            |
          }
        }
    "#};
    assert_proposed(
        &mut Client::new(&[]),
        "a.pkr.hcl",
        &[(text, "inline", "destination"), (text, "only", "output")],
    );
}
