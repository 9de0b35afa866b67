//! Lints and fixes see the values that variable files, calls and Terragrunt units give a module.

use super::fixes::{assert_no_fix, fixed};
use crate::helpers::program::TestDir;
use serde_json::Value;

const VARIABLE: &str = "variable \"v\" {}\n";

/// A lint, a block that uses `var.v`, a value that it accepts, and one that it reports.
const USES: [(&str, &str, &str, &str); 7] = [
    (
        "invalid-task-size",
        "resource \"aws_ecs_task_definition\" \"a\" {\nrequires_compatibilities = [\"FARGATE\"]\ncpu = 256\nmemory = var.v\n}",
        "512",
        "4096",
    ),
    (
        "ineffective-iam-action",
        "resource \"aws_iam_policy\" \"a\" {\npolicy = jsonencode({ Statement = [{ Action = var.v }] })\n}",
        "\"s3:GetObject\"",
        "\"s3:GetObjet\"",
    ),
    (
        "ineffective-iam-action",
        "locals {\np = jsonencode({ Statement = [{ Action = \"s3:${var.v}\" }] })\n}\nresource \"aws_iam_policy\" \"a\" {\npolicy = local.p\n}",
        "\"GetObject\"",
        "\"GetObjet\"",
    ),
    (
        "invalid-iam-policy",
        "data \"aws_iam_policy_document\" \"a\" {\nstatement {\nactions = [\"s3:*\"]\nresources = [var.v]\n}\n}\nresource \"aws_iam_policy\" \"a\" {\npolicy = data.aws_iam_policy_document.a.json\n}",
        "\"*\"",
        "\"exports\"",
    ),
    (
        "wrong-identifier",
        "resource \"aws_subnet\" \"a\" {\nvpc_id = var.v\n}",
        "\"vpc-0a1b2c3d\"",
        "\"subnet-0a1b2c3d\"",
    ),
    (
        "duplicate-resource",
        "resource \"aws_iam_role\" \"a\" {\nname = \"api\"\n}\nresource \"aws_iam_role\" \"b\" {\nname = var.v\n}",
        "\"web\"",
        "\"api\"",
    ),
    (
        "limit-exceeded",
        "resource \"aws_instance\" \"a\" {\nuser_data = join(\"\", [for a in range(64) : join(\"\", [for b in range(var.v) : \"0123456789\"])])\n}",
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
        let call = |value: &str| format!("module \"m\" {{\nsource = \"../m\"\nv = {value}\n}}\n");
        let unit = |value: &str| {
            format!("terraform {{\nsource = \"../m\"\n}}\ninputs = {{ v = {value} }}\n")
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
        let main = format!("variable \"v\" {{\nsensitive = true\n}}\n{block}\n");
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

#[test]
fn arguments_are_compared_in_the_same_instance() {
    let main = |sizes: &str| {
        format!(
            "resource \"aws_ecs_task_definition\" \"a\" {{\nfor_each = {sizes}\nrequires_compatibilities = [\"FARGATE\"]\n\
             cpu = each.value[0]\nmemory = each.value[1]\n}}\n"
        )
    };
    let count = |sizes| diagnostics("invalid-task-size", &[("main.tf", &main(sizes))]).len();
    assert_eq!(count("{ a = [256, 512], b = [2048, 4096] }"), 0);
    assert_eq!(count("{ a = [256, 512], b = [2048, 512] }"), 1);
}

#[test]
fn a_migration_needs_a_value_in_all_scenarios() {
    let module = "variable \"v\" {\ndefault = \"a/\"\n}\nresource \"aws_s3_bucket\" \"b\" {\n\
                  logging {\ntarget_bucket = \"l\"\ntarget_prefix = var.v\n}\n}\n";
    let unit =
        |value: &str| format!("terraform {{\nsource = \"../m\"\n}}\ninputs = {{ v = {value} }}\n");
    let call = |value: &str| {
        format!(
            "module \"m\" {{\nsource = \"../m\"\nfor_each = var.all\nv = {value}\n}}\nvariable \"all\" {{}}\n"
        )
    };

    for (path, text) in [
        ("m/envs/live.tfvars", "v = null\n"),
        ("a/main.tf", &call("each.value")),
        ("a/terragrunt.hcl", &unit("run_cmd(\"a\")")),
    ] {
        assert_no_fix("deprecated-block", &[("m/main.tf", module), (path, text)]);
    }
    for (path, text) in [
        ("m/envs/live.tfvars", "v = \"\"\n"),
        ("a/main.tf", &call("each.key")),
        ("a/terragrunt.hcl", &unit("\"b/\"")),
    ] {
        assert!(
            fixed("deprecated-block", &[("m/main.tf", module), (path, text)])
                .contains("aws_s3_bucket_logging"),
            "{text}"
        );
    }
}

#[test]
fn a_comparison_that_decides_the_instances_has_no_fix() {
    let main = "variable \"v\" {\ntype = list(string)\ndefault = []\n}\n\
                resource \"terraform_data\" \"a\" {\ncount = var.v != [] ? 1 : 0\n}\n";
    assert_eq!(diagnostics("empty-collection-comparison", &[("main.tf", main)]).len(), 1);
    assert_no_fix("empty-collection-comparison", &[("main.tf", main)]);
}

#[test]
fn a_variable_stays_if_the_call_in_a_template_sets_it() {
    let call = "module \"m\" {\nsource = \"../../shop/infra\"\nv = 1\n}\n";
    assert_no_fix(
        "unused-definition",
        &[("infra/main.tf", VARIABLE), ("infra/template/main.tf", call)],
    );
}

#[test]
fn equal_expressions_with_a_random_part_are_different_names() {
    let count = |name: &str| {
        let role = |label| format!("resource \"aws_iam_role\" \"{label}\" {{\nname = {name}\n}}\n");
        let main = [VARIABLE, &role("a"), &role("b")].concat();
        diagnostics("duplicate-resource", &[("main.tf", &main)]).len()
    };
    assert_eq!(count("\"x-${var.v}\""), 1);
    assert_eq!(count("\"x-${uuid()}\""), 0);
}

#[test]
fn a_dropped_attribute_is_found_through_each_spelling_of_a_local_value() {
    let variable = "variable \"v\" {\ntype = object({ a = number })\n}\n";
    for reference in ["local.x", "(local.x)", "local /* c */ . x"] {
        let call = format!("module \"m\" {{\nsource = \"./m\"\nv = {reference}\n}}\n");
        let main = format!("locals {{\nx = {{ a = 1, b = 2 }}\n}}\n{call}");
        let found =
            diagnostics("dropped-attribute", &[("main.tf", &main), ("m/main.tf", variable)]);
        assert_eq!(found.len(), 1, "{reference}");
    }
}
