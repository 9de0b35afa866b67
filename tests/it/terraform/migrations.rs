//! Fixes that move deprecated settings to their replacements. The fixtures of `deprecated-block` and
//! `deprecated-attribute` have one example of each.

use super::fixes::{assert_no_fix, fixed};
use crate::helpers::program::TestDir;

const LINTS: &str = "deprecated,unknown-attribute";
const VERSIONING: &str = "versioning {\nenabled = true\n}";
const WEBSITE: &str = "website {\nindex_document = \"index.html\"\n}";

const VARIABLES: &str = r#"variable "any" {}
variable "null" { default = null }
variable "zero" { default = 0 }
locals {
  document = jsonencode({})
  cycle    = local.cycle
}
"#;

fn bucket(body: &str) -> String {
    format!("resource \"aws_s3_bucket\" \"b\" {{\n{body}\n}}\n")
}

fn rule(body: &str) -> String {
    format!("lifecycle_rule {{\nid = \"r\"\nenabled = true\n{body}\n}}")
}

fn versions(constraint: &str) -> String {
    format!("terraform {{\nrequired_providers {{\naws = {{ version = \"{constraint}\" }}\n}}\n}}\n")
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
        ("policy = <<-E\n  { ${var.any} }\n  E", "policy = <<-E { ${var.any} } E }"),
        ("policy = data.aws_iam_policy_document.d[0].json", "aws_s3_bucket_policy"),
        ("logging {\ntarget_bucket = \"l\"\n}", "target_prefix = \"\""),
        ("logging {\ntarget_bucket = \"l\"\ntarget_prefix = var.any\n}", "id target_bucket"),
        ("versioning {\nenabled = \"true\"\nmfa_delete = false\n}", "mfa_delete = \"Disabled\""),
        (
            "website {\nredirect_all_requests_to = \"example.com\"\n}",
            "{ host_name = \"example.com\" }",
        ),
        (
            "website {\nredirect_all_requests_to = \"http://www.${var.any}\"\n}",
            "{ host_name = \"www.${var.any}\" protocol = \"http\" }",
        ),
        (
            &rule("expiration {\ndays = 0 # Never.\nexpired_object_delete_marker = true\n}"),
            "filter {} expiration { # Never. expired_object_delete_marker = true }",
        ),
        (
            &rule("tags = { a = 1, b = 2 }\nexpiration { days = 1 }"),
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
fn meta_arguments_are_copied() {
    let body = "provider = aws.west\ndepends_on = []\nlifecycle {\nenabled = var.any\nprevent_destroy = true\n}";
    let found = migrated(
        &format!("{body}\nrequest_payer = \"Requester\""),
        "provider \"aws\" { alias = \"west\" }",
    );
    let expected = "\"b\" { provider = aws.west bucket = aws_s3_bucket.b.id payer = \"Requester\" \
        lifecycle { enabled = var.any } }";
    assert!(found.ends_with(expected), "{found}");
}

#[test]
fn comments_and_line_endings_are_kept() {
    let body = "# 1\nlogging { # 2\n/* 3 */ target_bucket /* 4 */ = \"l\" # 5\n\n// 6\n} # 7\n# 8\nacl = \"private\" # 9";
    let text = bucket(body).replace("\n}\n", "\n} # 10\n").replace('\n', "\r\n");
    let after = fixed(LINTS, &[("main.tf", &text)]);
    let numbers: Vec<_> =
        after.split_whitespace().filter(|word| word.parse::<u8>().is_ok()).collect();
    assert_eq!(numbers, ["8", "9", "10", "1", "2", "3", "4", "5", "6", "7"], "{after}");
    assert!(!after.replace("\r\n", "").contains('\n') && !after.contains("acl"), "{after}");
}

#[test]
fn settings_whose_result_could_differ_have_no_fix() {
    for body in [
        "acl = \"public-read\"",
        "policy = var.any",
        "policy = \"\"",
        "policy = local.cycle",
        "policy = var.any ? local.document : null",
        "request_payer = var.null",
        "versioning {}",
        "versioning { enabled = false }",
        "versioning { enabled = var.any }",
        "versioning {\nenabled = true\nmfa_delete = true\n}",
        "logging {\ntarget_bucket = \"l\"\ntarget_prefix = var.null\n}",
        "website { redirect_all_requests_to = var.any }",
        "lifecycle_rule {\nenabled = true\nexpiration { days = 1 }\n}",
        "dynamic \"logging\" {\nfor_each = var.any\ncontent { target_bucket = \"l\" }\n}",
        &rule(""),
        &format!("{0}\n# rf-lint: allow(deprecated-block)\n{0}", rule("expiration { days = 1 }")),
        &rule("expiration { days = var.zero }"),
        &rule("expiration { date = var.any }"),
        &rule("expiration {\ndays = 1\nexpired_object_delete_marker = true\n}"),
        &rule("tags = var.any\nexpiration { days = 1 }"),
        &rule("dynamic \"transition\" {\nfor_each = var.any\ncontent { storage_class = \"\" }\n}"),
        &(rule("expiration { days = 1 }")
            + "\ndynamic \"lifecycle_rule\" {\nfor_each = []\ncontent { enabled = true }\n}"),
        &format!("{VERSIONING}\nreplication_configuration {{}}"),
        &format!("{VERSIONING}\nlifecycle {{ ignore_changes = [tags, versioning[0].enabled] }}"),
        &format!("{VERSIONING}\nlifecycle {{ ignore_changes = all }}"),
        &format!(
            "{VERSIONING}\nlifecycle {{\npostcondition {{\ncondition = self[ \"versioning\" ] != null\nerror_message = \"\"\n}}\n}}"
        ),
        &format!("{WEBSITE}\nprovisioner \"local-exec\" {{ command = self.website_endpoint }}"),
    ] {
        assert_no_fix(LINTS, &[("main.tf", &bucket(body)), ("others.tf", VARIABLES)]);
    }
}

#[test]
fn other_parts_of_the_module_can_prevent_the_fix() {
    let companion = |name: &str, bucket: &str| {
        format!(
            "resource \"aws_s3_bucket_website_configuration\" \"{name}\" {{\nbucket = {bucket}\n}}\n"
        )
    };
    let output = |value: &str| format!("output \"o\" {{\nvalue = {value}\n}}\n");
    let other_bucket = "resource \"aws_s3_bucket\" \"other\" {}\n";
    for (others, has_fix) in [
        (output("aws_s3_bucket.b.website_endpoint"), false),
        (output("aws_s3_bucket.b[*].website_domain"), false),
        (output("aws_s3_bucket.b.*.website"), false),
        (output("[for b in [aws_s3_bucket.b] : b.website_endpoint]"), false),
        (output("lookup(aws_s3_bucket.b,\n\"website\")"), false),
        (output("aws_s3_bucket.b[ \"website\" ].id"), false),
        (output("aws_s3_bucket.b"), true),
        (output("[aws_s3_bucket.b, \"see the.website\"]"), true),
        (
            output("[aws_s3_bucket.b.arn, aws_s3_bucket.other.website_endpoint]") + other_bucket,
            true,
        ),
        (output("var.any.website\ndepends_on = [aws_s3_bucket.b]"), true),
        (companion("b", "aws_s3_bucket.other.id") + other_bucket, false),
        (companion("x", "aws_s3_bucket.b.bucket"), false),
        (companion("x", "\"named\""), false),
        (companion("x", "var.any"), false),
        (companion("x", "\"unrelated\""), true),
        (companion("x", "aws_s3_bucket.other.id") + other_bucket, true),
        ("removed {\nfrom = aws_s3_bucket_website_configuration.b\n}\n".to_owned(), false),
        (versions(">= 3.0"), false),
        (versions(">= 4.0"), true),
    ] {
        let found = migrated(&format!("bucket = \"named\"\n{WEBSITE}"), &others);
        assert_eq!(found.contains("suffix"), has_fix, "{others}");
    }
}

#[test]
fn variable_is_only_carried_over_if_nothing_leaves_it_empty() {
    let module = bucket("request_payer = var.payer") + "variable \"payer\" {}\n";
    let call = |value: &str| {
        format!("{VARIABLES}module \"m\" {{\nsource = \"./m\"\npayer = {value}\n}}\n")
    };
    for (path, text, has_fix) in [
        ("main.tf", &*call("\"Requester\""), true),
        ("main.tf", &call("var.any"), true),
        ("main.tf", &call("null"), false),
        ("main.tf", &call("var.null"), false),
        ("m/test.tfvars", "payer = \"\"\n", false),
    ] {
        assert_eq!(
            fixed(LINTS, &[("m/main.tf", &module), (path, text)]) != module,
            has_fix,
            "{text}"
        );
    }
}

#[test]
fn overridden_generated_and_json_resources_have_no_fix() {
    let text = bucket(VERSIONING);
    assert_no_fix(LINTS, &[("main.tf", &text), ("override.tf", &bucket("force_destroy = true"))]);
    assert_no_fix(LINTS, &[("main.tf", &text), ("more.tf.j2", "x = aws_s3_bucket.b.versioning")]);
    assert_no_fix(LINTS, &[("main.tf", &format!("# Generated by a script.\n\n{text}"))]);
    let json = r#"{"resource": {"aws_s3_bucket": {"b": {"acl": "private"}}}}"#;
    assert_no_fix(LINTS, &[("main.tf.json", json)]);
}

#[test]
fn address_gets_a_domain_in_all_versions_that_have_one() {
    let address = |body: &str| format!("resource \"aws_eip\" \"a\" {{\n  {body}\n}}\n");
    for constraint in ["~> 5.0", "~> 6.0"] {
        let files = [("main.tf", &*address("vpc = true")), ("v.tf", &versions(constraint))];
        assert_eq!(fixed(LINTS, &files), address("domain = \"vpc\""));
    }
    for (body, constraint) in [
        ("vpc = true", ">= 4.0"),
        ("vpc = false", "~> 5.0"),
        ("vpc = true\ndomain = \"vpc\"", "~> 5.0"),
    ] {
        assert_no_fix(LINTS, &[("main.tf", &address(body)), ("v.tf", &versions(constraint))]);
    }
}

#[test]
fn messages_name_the_replacement_in_version_5() {
    let others = "resource \"aws_eip\" \"a\" { vpc = false }\nresource \"aws_iam_role\" \"r\" {\ninline_policy {}\n}\n";
    let main = bucket("versioning {}") + others;
    let dir = TestDir::new(&[("main.tf", &main), ("v.tf", &versions("~> 5.0"))]);
    let out = dir.rf(&["lint", "--select", "deprecated", "--format", "concise"]).out;
    for replacement in ["aws_s3_bucket_versioning", "domain", "aws_iam_role_policy"] {
        assert!(out.contains(&format!("use `{replacement}` instead (hashicorp/aws 5")), "{out}");
    }
}

#[test]
fn include_gets_a_free_label_that_its_references_use() {
    let include =
        |label: &str| format!("include {label}{{\npath = \"../root.hcl\"\nexpose = true\n}}\n");
    let unit = |labels: &[&str], value: &str| {
        let blocks: Vec<_> = labels.iter().map(|label| include(label)).collect();
        format!("{}inputs = {{ include = {value} }}\n", blocks.concat())
    };
    let files = |text| [("app/terragrunt.hcl", text), ("root.hcl", "inputs = {}\n")];
    let all = [
        (unit(&[""], "[include, x.include]"), unit(&["\"root\" "], "[include.root, x.include]")),
        (
            unit(&["", "\"root\" "], "[include[\"\"].inputs, include.root.inputs]"),
            unit(&["\"parent\" ", "\"root\" "], "[include.parent.inputs, include.root.inputs]"),
        ),
    ];
    for (before, after) in &all {
        assert_eq!(fixed("invalid-label", &files(before)), *after);
    }
    let unclear = ["[for include in [] : include]", "path_relative_to_include(\"\")"]
        .map(|value| unit(&[""], value));
    for text in &unclear {
        assert_no_fix("invalid-label", &files(text));
    }
}

#[test]
fn merge_switch_becomes_a_strategy_unless_there_is_one() {
    let dependency =
        |body: &str| format!("dependency \"d\" {{\nconfig_path = \"../d\"\n{body}\n}}\n");
    let switch = "mock_outputs_merge_with_state = false";
    let strategy = "mock_outputs_merge_strategy_with_state = \"no_merge\"";
    let path = "app/terragrunt.hcl";
    assert_eq!(fixed(LINTS, &[(path, &dependency(switch))]), dependency(strategy));
    assert_no_fix(LINTS, &[(path, &dependency(&format!("{switch}\n{strategy}")))]);
    let include = "include \"r\" {\npath = \"../root.hcl\"\nmerge_strategy = \"deep\"\n}\n";
    assert_no_fix(
        LINTS,
        &[(path, &(dependency(switch) + include)), ("root.hcl", &dependency(strategy))],
    );
}

#[test]
fn settings_stay_if_a_later_resource_needs_them() {
    const POLICY: &str = "policy = local.document";
    const ENCRYPTION: &str = "server_side_encryption_configuration {\nrule {\n\
        apply_server_side_encryption_by_default {\nsse_algorithm = \"AES256\"\n}\n}\n}";
    let resource = |of: &str, body: &str| format!("resource \"{of}\" \"r\" {{\n{body}\n}}\n");

    let trail = resource("aws_cloudtrail", "depends_on = [aws_s3_bucket.b]");
    let through_local = resource("aws_cloudtrail", "s3_bucket_name = local.name")
        + "locals {\nname = aws_s3_bucket.b.id\n}\n";
    let own_setting = resource("aws_s3_bucket_public_access_block", "bucket = aws_s3_bucket.b.id");
    let logging =
        resource("aws_s3_bucket_logging", "bucket = \"other\"\ntarget_bucket = aws_s3_bucket.b.id");
    let object = resource("aws_s3_object", "bucket = aws_s3_bucket.b.id");
    let object_anywhere = resource("aws_s3_object", "bucket = var.any");
    let upload =
        resource("terraform_data", "input = aws_s3_bucket.b.id\nprovisioner \"local-exec\" {}");
    let call = "module \"m\" {\nsource = \"a/b/c\"\nbucket = aws_s3_bucket.b.id\n}\n";
    let output = "output \"o\" {\nvalue = aws_s3_bucket.b.arn\n}\n";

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

#[test]
fn a_policy_stays_if_a_caller_can_use_the_bucket() {
    let module =
        bucket("policy = jsonencode({})") + "output \"o\" {\nvalue = aws_s3_bucket.b.id\n}\n";
    assert_no_fix(
        LINTS,
        &[("m/main.tf", &module), ("main.tf", "module \"m\" {\nsource = \"./m\"\n}\n")],
    );
}

#[test]
fn one_caller_with_an_old_provider_prevents_the_fix() {
    let call = "module \"m\" {\nsource = \"../m\"\n}\n";
    let old_caller = versions(">= 3.0") + call;
    assert_no_fix(
        LINTS,
        &[("m/main.tf", &bucket(VERSIONING)), ("new/main.tf", call), ("old/main.tf", &old_caller)],
    );
}
