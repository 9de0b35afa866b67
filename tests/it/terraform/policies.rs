//! Policies of AWS IAM: their grammar, actions and sizes.

use super::messages_of;
use indoc::{formatdoc, indoc};

const LINTS: [&str; 4] =
    ["invalid-iam-policy", "ineffective-iam-action", "limit-exceeded", "near-limit"];

fn messages(text: &str) -> Vec<String> {
    let others = indoc! {r#"
        variable "text" { type = string }
        resource "aws_s3_bucket" "a" {}
    "#};
    messages_of(&LINTS, &[("main.tf", text), ("others.tf", others)])
}

fn managed(policy: &str) -> String {
    formatdoc! {r#"
        resource "aws_iam_policy" "a" {{
          policy = {policy}
        }}
    "#}
}

#[test]
fn statements_are_judged() {
    for (entries, expected) in [
        (r#"Action = "s3:getobject", Resource = "${aws_s3_bucket.a.arn}/*""#, None),
        (r#"Action = ["s3:Get*", "s3:SomethingNew", "novel:Read"], Resource = "*""#, None),
        (r#"Action = "s3:GetObject", Resource = "arn:aws:s3:::${var.text}""#, None),
        (r#"NotAction = "s3:GetObject", Resource = aws_s3_bucket.a.arn"#, None),
        (r#"Action = "s3:GetObject", Resource = aws_s3_bucket.a.arn"#, Some("no resource")),
        (r#"Action = "sqs:SendMessage", Resource = "arn:aws:s3:::a""#, Some("no resource")),
        (r#"Action = "s3:GetObjet", Resource = "*""#, Some("no action")),
        (r#"Action = "efs:DescribeFileSystems", Resource = "*""#, Some("no action")),
        (r#"Action = "s3:*""#, Some("missing `Resource`")),
        (r#"Actions = "s3:*", Resource = "*""#, Some("unknown key")),
        (r#"Action = "s3:*", Resource = "exports""#, Some("invalid ARN")),
        (r#"Action = "s3:*", Resource = [["*"]]"#, Some("list in a list")),
        (r#"Action = "s3:*", Resource = "*", Sid = "a-b""#, Some("invalid `Sid`")),
        (r#"Action = "s3:*", Resource = "*", Principal = "*""#, Some("cannot have")),
        (r#"Action = "s3:*", Resource = "*", Condition = { Equals = {} }"#, Some("operator")),
    ] {
        let policy = format!("jsonencode({{ Statement = [{{ Effect = \"Allow\", {entries} }}] }})");
        let found = messages(&managed(&policy));
        assert_eq!(found.len(), usize::from(expected.is_some()), "{entries}: {found:?}");
        assert!(expected.is_none_or(|part| found[0].contains(part)), "{entries}: {found:?}");
    }
}

#[test]
fn user_data_in_a_template_is_measured_once() {
    let main = indoc! {r#"
        resource "aws_instance" "a" {
          user_data = templatefile("${path.module}/a.sh", { a = 1 })
        }
    "#};
    let template = "echo ${a}\n".to_owned() + &"# comment\n".repeat(1_700);
    let lints = ["limit-exceeded", "out-of-bounds"];
    assert_eq!(messages_of(&lints, &[("main.tf", main), ("a.sh", &template)]).len(), 1);
}

#[test]
fn only_statements_that_certainly_exist_count_for_the_size() {
    let with_buckets = |count: usize, start: &str, end: &str| {
        // The provider removes the repetitions.
        let numbers = (0..count).chain(0..count);
        let arns: Vec<_> = numbers.map(|at| format!("arn:aws:s3:::bucket-{at:05}")).collect();

        let document = formatdoc! {r#"
            data "aws_iam_policy_document" "a" {{
            {start}
            actions = ["s3:*"]
            resources = {arns:?}
            {end}
            }}
        "#};
        messages(&(document + &managed("data.aws_iam_policy_document.a.json"))).concat()
    };
    assert_eq!(with_buckets(100, "statement {", "}"), "");
    assert!(with_buckets(200, "statement {", "}").contains("6,144"));
    assert!(with_buckets(300, "statement {", "}").contains("must have at most 6,144"));
    let dynamic = indoc! {r#"
        dynamic "statement" {
        for_each = compact([var.text])
        content {"#};
    assert_eq!(with_buckets(300, dynamic, "}\n}"), "");
}
