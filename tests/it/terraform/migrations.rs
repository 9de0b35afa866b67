//! Fixes that move deprecated settings to their replacements. The fixtures of `deprecated-block` and
//! `deprecated-attribute` have one example of each.

use super::fixes::fixed;
use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const LINTS: &str = "deprecated,unknown-attribute";
const VERSIONING: &str = indoc! {"
    versioning {
    enabled = true
    }"};
const WEBSITE: &str = indoc! {r#"
    website {
    index_document = "index.html"
    }"#};

const VARIABLES: &str = r#"variable "any" {}
variable "null" { default = null }
variable "zero" { default = 0 }
locals {
  document = jsonencode({})
  cycle    = local.cycle
}
"#;

fn bucket(body: &str) -> String {
    formatdoc! {r#"
        resource "aws_s3_bucket" "b" {{
        {body}
        }}
    "#}
}

fn rule(body: &str) -> String {
    formatdoc! {r#"
        lifecycle_rule {{
        id = "r"
        enabled = true
        {body}
        }}"#}
}

fn versions(constraint: &str) -> String {
    formatdoc! {r#"
        terraform {{
        required_providers {{
        aws = {{ version = "{constraint}" }}
        }}
        }}
    "#}
}

/// Returns a bucket with this body after the fixes, on one line.
fn migrated(body: &str, others: &str) -> String {
    let text =
        fixed(LINTS, &[("main.tf", &bucket(body)), ("others.tf", &[VARIABLES, others].concat())]);
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

#[test]
fn values_are_carried_over() {
    for (body, expected) in [
        ("policy = local.document", "policy = local.document"),
        (
            indoc! {"
                policy = <<-E
                  { ${var.any} }
                  E"},
            "policy = <<-E { ${var.any} } E }",
        ),
        ("policy = data.aws_iam_policy_document.d[0].json", "aws_s3_bucket_policy"),
        (
            indoc! {r#"
                logging {
                target_bucket = "l"
                }"#},
            "target_prefix = \"\"",
        ),
        (
            indoc! {r#"
                logging {
                target_bucket = "l"
                target_prefix = var.any
                }"#},
            "id target_bucket",
        ),
        (
            indoc! {r#"
                versioning {
                enabled = "true"
                mfa_delete = false
                }"#},
            "mfa_delete = \"Disabled\"",
        ),
        (
            indoc! {r#"
                website {
                redirect_all_requests_to = "example.com"
                }"#},
            "{ host_name = \"example.com\" }",
        ),
        (
            indoc! {r#"
                website {
                redirect_all_requests_to = "http://www.${var.any}"
                }"#},
            "{ host_name = \"www.${var.any}\" protocol = \"http\" }",
        ),
        (
            &rule(indoc! {"
                expiration {
                days = 0 # Never.
                expired_object_delete_marker = true
                }"}),
            "filter {} expiration { # Never. expired_object_delete_marker = true }",
        ),
        (
            &rule(indoc! {"
                tags = { a = 1, b = 2 }
                expiration { days = 1 }"}),
            "filter { and { tags = { a = 1, b = 2 } } }",
        ),
        (
            &rule("expiration { days = 1 }").replace("true", "var.any ? var.null : false"),
            "status = (var.any ? var.null : false) ? \"Enabled\" : \"Disabled\"",
        ),
    ] {
        let found = migrated(body, "");
        assert!(found.contains(expected) && found.contains("aws_s3_bucket.b.id"), "{found}");
    }
}

#[test]
fn other_parts_of_the_module_can_prevent_the_fix() {
    let companion = |name: &str, bucket: &str| {
        formatdoc! {r#"
            resource "aws_s3_bucket_website_configuration" "{name}" {{
            bucket = {bucket}
            }}
        "#}
    };
    let output = |value: &str| {
        formatdoc! {r#"
            output "o" {{
            value = {value}
            }}
        "#}
    };
    let other_bucket = "resource \"aws_s3_bucket\" \"other\" {}\n";
    for (others, has_fix) in [
        (output("aws_s3_bucket.b.website_endpoint"), false),
        (output("aws_s3_bucket.b[*].website_domain"), false),
        (output("aws_s3_bucket.b.*.website"), false),
        (output("[for b in [aws_s3_bucket.b] : b.website_endpoint]"), false),
        (
            output(indoc! {r#"
                lookup(aws_s3_bucket.b,
                "website")"#}),
            false,
        ),
        (output("aws_s3_bucket.b[ \"website\" ].id"), false),
        (output("aws_s3_bucket.b"), true),
        (output("[aws_s3_bucket.b, \"see the.website\"]"), true),
        (
            output("[aws_s3_bucket.b.arn, aws_s3_bucket.other.website_endpoint]") + other_bucket,
            true,
        ),
        (
            output(indoc! {"
                var.any.website
                depends_on = [aws_s3_bucket.b]"}),
            true,
        ),
        (companion("b", "aws_s3_bucket.other.id") + other_bucket, false),
        (companion("x", "aws_s3_bucket.b.bucket"), false),
        (companion("x", "\"named\""), false),
        (companion("x", "var.any"), false),
        (companion("x", "\"unrelated\""), true),
        (companion("x", "aws_s3_bucket.other.id") + other_bucket, true),
        (
            indoc! {"
                removed {
                from = aws_s3_bucket_website_configuration.b
                }
            "}
            .to_owned(),
            false,
        ),
        (versions(">= 3.0"), false),
        (versions(">= 4.0"), true),
    ] {
        let found = migrated(&format!("bucket = \"named\"\n{WEBSITE}"), &others);
        assert_eq!(found.contains("suffix"), has_fix, "{others}");
    }
}

#[test]
fn messages_name_the_replacement_in_version_5() {
    let others = indoc! {r#"
        resource "aws_eip" "a" { vpc = false }
        resource "aws_iam_role" "r" {
        inline_policy {}
        }
    "#};
    let main = bucket("versioning {}") + others;
    let dir = TestDir::new(&[("main.tf", &main), ("v.tf", &versions("~> 5.0"))]);
    let out = dir.rf(&["lint", "--select", "deprecated", "--format", "concise"]).out;
    for replacement in ["aws_s3_bucket_versioning", "domain", "aws_iam_role_policy"] {
        assert!(out.contains(&format!("use `{replacement}` instead (hashicorp/aws 5")), "{out}");
    }
}

#[test]
fn settings_stay_if_a_later_resource_needs_them() {
    const POLICY: &str = "policy = local.document";
    const ENCRYPTION: &str = indoc! {r#"
        server_side_encryption_configuration {
        rule {
        apply_server_side_encryption_by_default {
        sse_algorithm = "AES256"
        }
        }
        }"#};
    let resource = |of: &str, body: &str| {
        formatdoc! {r#"
            resource "{of}" "r" {{
            {body}
            }}
        "#}
    };

    let trail = resource("aws_cloudtrail", "depends_on = [aws_s3_bucket.b]");
    let through_local = resource("aws_cloudtrail", "s3_bucket_name = local.name")
        + indoc! {"
            locals {
            name = aws_s3_bucket.b.id
            }
        "};
    let own_setting = resource("aws_s3_bucket_public_access_block", "bucket = aws_s3_bucket.b.id");
    let logging = resource(
        "aws_s3_bucket_logging",
        indoc! {r#"
            bucket = "other"
            target_bucket = aws_s3_bucket.b.id"#},
    );
    let object = resource("aws_s3_object", "bucket = aws_s3_bucket.b.id");
    let object_anywhere = resource("aws_s3_object", "bucket = var.any");
    let upload = resource(
        "terraform_data",
        indoc! {r#"
            input = aws_s3_bucket.b.id
            provisioner "local-exec" {}"#},
    );
    let call = indoc! {r#"
        module "m" {
        source = "a/b/c"
        bucket = aws_s3_bucket.b.id
        }
    "#};
    let output = indoc! {r#"
        output "o" {
        value = aws_s3_bucket.b.arn
        }
    "#};

    for (setting, other, moves) in [
        (POLICY, &*trail, false),
        (POLICY, &through_local, false),
        (POLICY, &logging, false),
        (POLICY, call, false),
        (POLICY, &own_setting, true),
        (POLICY, output, true),
        (VERSIONING, &object, false),
        (VERSIONING, &object_anywhere, false),
        (VERSIONING, &upload, false),
        (VERSIONING, &trail, true),
        (ENCRYPTION, &object, false),
        (ENCRYPTION, &own_setting, true),
        (WEBSITE, &object, true),
    ] {
        let result = migrated(setting, other);
        assert_eq!(result.contains("resource \"aws_s3_bucket_"), moves, "{other}{result}");
    }
}
