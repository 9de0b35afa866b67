//! The fix of `unused-definition`.

use super::fixes::{assert_no_fix, fixed};

const LINT: &str = "unused-definition";
const VARIABLE: &str = "variable \"spare\" {}\n";
const OUTPUT: &str = "output \"o\" {\n  value = local.kept\n}\n";

#[test]
fn definitions_are_removed_with_their_comments_and_blank_lines() {
    for (before, after) in [
        ("locals {\n  # a\n  a    = 1 # b\n  kept = 2\n}\n", "locals {\n  kept = 2\n}\n"),
        ("locals {\n  a = 1\n\n  kept = 2\n\n  b = 1\n  c = 1\n}\n", "locals {\n  kept = 2\n}\n"),
        ("locals { kept = 1 }\n\n# a\nlocals {\n  a = 1\n\n  b = 2\n}\n", "locals { kept = 1 }\n"),
        ("locals { a = 1 }\n\nlocals { kept = 1 }\n", "locals { kept = 1 }\n"),
        ("locals {\n  # far\n\n  a = <<E\nE\n}\n", "locals {\n  # far\n}\n"),
        ("\u{feff}data \"a\" \"b\" {}\r\n\r\n# far\r\n", "# far\r\n"),
        ("# Copyright\n# of all\nvariable \"a\" {}", "# Copyright\n# of all\n"),
        ("###\n# Title\n###\n# a\nvariable \"a\" {}\n", "###\n# Title\n###\n"),
        ("# ----- Title -----\nvariable \"a\" {}\n", "# ----- Title -----\n"),
    ] {
        let others = if before.contains("kept") { OUTPUT } else { "" };
        assert_eq!(fixed(LINT, &[("main.tf", before), ("outputs.tf", others)]), after);
    }
}

#[test]
fn removal_repeats_until_nothing_is_unused() {
    let links: Vec<_> = (1..30).map(|n| format!("  l{n} = local.l{}\n", n - 1)).collect();
    let locals = format!("locals {{\n  l0 = data.a.b.id\n{}}}\n", links.concat());
    let data = "data \"a\" \"b\" {\n  x = var.spare\n}\n";
    assert_eq!(fixed(LINT, &[("variables.tf", VARIABLE), ("main.tf", &(locals + data))]), "");
}

#[test]
fn definitions_with_effects_stay() {
    for text in [
        "data \"archive_file\" \"a\" {}\n",
        "data \"external\" \"a\" {}\n",
        "data \"http\" \"a\" {}\n",
        "data \"aws_lambda_invocation\" \"a\" {}\n",
        "variable \"a\" {\n  validation {}\n}\n",
        "locals {\n  a = terraform.workspace == \"\" ? tobool(\"needs a workspace\") : true\n}\n",
        "provider \"a\" {\n  alias = \"b\"\n}\n",
    ] {
        assert_no_fix(LINT, &[("main.tf", text)]);
    }
}

#[test]
fn variable_stays_if_anything_in_the_repository_may_set_it() {
    let call = |source: &str| format!("module \"m\" {{\n  source = {source}\n  spare = 1\n}}\n");
    let unit = |rest: &str| format!("terraform {{\n  source = \"../m\"\n}}\n{rest}\n");
    let run = "run \"r\" {\nmodule {\nsource = \"../m\"\n}\nvariables {\nspare = 1\n}\n}\n";
    for (path, text, stays) in [
        ("app/calls.tf", &*call("\"../m\""), true),
        ("app/calls.tf", &call("\"git::https://example.com/all.git//m?ref=v1\""), true),
        ("app/calls.tf", &call("\"${local.base}/m\""), true),
        ("app/calls.tf", &call("\"git::https://example.com/all.git//n?ref=v1\""), false),
        ("app/calls.tf", &call("\"../m\"").replace("spare", "# spare"), false),
        ("m/terraform.tfvars", "spare = 1\n", true),
        ("m/.auto.tfvars", "spare = 1\n", true),
        ("m/env/test.tfvars.json", "{\"spare\": 1}", true),
        ("values/test.tfvars", "spare = 1\n", true),
        ("values/test.tfvars", "spare = [\n", true),
        ("app/terraform.tfvars", "spare = 1\n", false),
        ("m/tests/a.tftest.hcl", "variables {\n  spare = 1\n}\n", true),
        ("app/a.tftest.hcl", run, true),
        ("stack/a.tfcomponent.hcl", "component \"c\" {\n  inputs = { spare = 1 }\n}\n", true),
        ("live/terragrunt.hcl", &unit("inputs = { spare = 1 }"), true),
        ("live/terragrunt.hcl", &unit("inputs = yamldecode(file(\"a.yml\"))"), true),
        ("live/terragrunt.hcl", &unit("inputs = { other = 1 }"), false),
    ] {
        let files = [("m/main.tf", VARIABLE), ("app/main.tf", VARIABLE), (path, text)];
        assert_eq!(fixed(LINT, &files), if stays { VARIABLE } else { "" }, "{path}: {text}");
    }
}

#[test]
fn generated_files_overrides_and_open_modules_stay() {
    assert_no_fix(LINT, &[("main.tf", &format!("// Code generated. DO NOT EDIT.\n\n{VARIABLE}"))]);
    assert_no_fix(LINT, &[("_generated_main.tf", VARIABLE)]);
    assert_no_fix(LINT, &[("main.tf.json", r#"{"variable": {"spare": {}}}"#)]);
    assert_no_fix(LINT, &[("main.tf", VARIABLE), ("override.tf", VARIABLE)]);
    assert_no_fix(LINT, &[("m/main.tf", VARIABLE), (".gitignore", "generated.tf\n")]);
}

#[cfg(unix)]
#[test]
fn linked_file_stays() {
    let dir = crate::program::TestDir::new(&[("a/variables.tf", VARIABLE), ("b/main.tf", "")]);
    dir.link("b/variables.tf", "a/variables.tf");
    super::fixes::fix(LINT, &dir);
    assert_eq!(dir.read("a/variables.tf"), VARIABLE);
}
