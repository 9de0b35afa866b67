//! Lints and fixes see the values that variable files, calls and Terragrunt units give a module.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};
use serde_json::Value;

const VARIABLE: &str = "variable \"v\" {}\n";

/// A lint, a block that uses `var.v`, a value that it accepts, and one that it reports.
const USES: [(&str, &str, &str, &str); 7] = [
    (
        "invalid-task-size",
        indoc! {r#"
            resource "aws_ecs_task_definition" "a" {
            requires_compatibilities = ["FARGATE"]
            cpu = 256
            memory = var.v
            }"#},
        "512",
        "4096",
    ),
    (
        "ineffective-iam-action",
        indoc! {r#"
            resource "aws_iam_policy" "a" {
            policy = jsonencode({ Statement = [{ Action = var.v }] })
            }"#},
        "\"s3:GetObject\"",
        "\"s3:GetObjet\"",
    ),
    (
        "ineffective-iam-action",
        indoc! {r#"
            locals {
            p = jsonencode({ Statement = [{ Action = "s3:${var.v}" }] })
            }
            resource "aws_iam_policy" "a" {
            policy = local.p
            }"#},
        "\"GetObject\"",
        "\"GetObjet\"",
    ),
    (
        "invalid-iam-policy",
        indoc! {r#"
            data "aws_iam_policy_document" "a" {
            statement {
            actions = ["s3:*"]
            resources = [var.v]
            }
            }
            resource "aws_iam_policy" "a" {
            policy = data.aws_iam_policy_document.a.json
            }"#},
        "\"*\"",
        "\"exports\"",
    ),
    (
        "wrong-identifier",
        indoc! {r#"
            resource "aws_subnet" "a" {
            vpc_id = var.v
            }"#},
        "\"vpc-0a1b2c3d\"",
        "\"subnet-0a1b2c3d\"",
    ),
    (
        "duplicate-resource",
        indoc! {r#"
            resource "aws_iam_role" "a" {
            name = "api"
            }
            resource "aws_iam_role" "b" {
            name = var.v
            }"#},
        "\"web\"",
        "\"api\"",
    ),
    (
        "limit-exceeded",
        indoc! {r#"
            resource "aws_instance" "a" {
            user_data = join("", [for a in range(64) : join("", [for b in range(var.v) : "0123456789"])])
            }"#},
        "1",
        "26",
    ),
];

/// A function that returns the text of a file which sets `v` to a value.
type Source<'a> = &'a dyn Fn(&str) -> String;

fn diagnostics(lint: &str, files: &[(&str, &str)]) -> Vec<Value> {
    let out = TestDir::new(files).rf(&["lint", "--select", lint, "--format", "json"]).out;
    serde_json::from_str::<Value>(&out).unwrap()["diagnostics"].as_array().unwrap().clone()
}

#[test]
fn a_wrong_input_is_reported_once_as_a_warning_with_its_place() {
    for (lint, block, right, wrong) in USES {
        let main = format!("{VARIABLE}{block}\n");
        let call = |value: &str| {
            formatdoc! {r#"
                module "m" {{
                source = "../m"
                v = {value}
                }}
            "#}
        };
        let unit = |value: &str| {
            formatdoc! {r#"
                terraform {{
                source = "../m"
                }}
                inputs = {{ v = {value} }}
            "#}
        };
        let values = |value: &str| format!("v = {value}\n");

        let sources: [(&str, Source<'_>); 3] =
            [("m/@.tfvars", &values), ("@/main.tf", &call), ("@/terragrunt.hcl", &unit)];
        for (path, text) in sources {
            let [a, b, c] = ["a", "b", "c"].map(|name| path.replace('@', name));
            let valid = [("m/main.tf", &*main), (&a, &text(right))];
            assert_eq!(diagnostics(lint, &valid), [Value::Null; 0], "{block} {path}");

            let found =
                diagnostics(lint, &[valid[0], valid[1], (&b, &text(wrong)), (&c, &text(wrong))]);
            assert_eq!(found.len(), 1, "{block} {path}: {found:?}");
            assert_eq!(found[0]["level"], "warning");
            let related = found[0]["related"].as_array().unwrap();
            let is_input = |place: &Value| place["path"].as_str().unwrap().replace('\\', "/") == b;
            assert!(related.iter().any(is_input), "{block} {path}: {related:?}");
        }
    }
}

#[test]
fn a_secret_input_is_not_shown() {
    for (lint, block, _, wrong) in USES {
        let main = formatdoc! {r#"
            variable "v" {{
            sensitive = true
            }}
            {block}
        "#};
        let files = [("main.tf", &*main), ("terraform.tfvars", &format!("v = {wrong}\n"))];
        let out = TestDir::new(&files).rf(&["lint", "--select", lint]).out;
        assert!(
            !out.contains(&format!("v = {wrong}"))
                && !out.contains("Objet")
                && !out.contains("exports"),
            "{out}"
        );
    }
}
