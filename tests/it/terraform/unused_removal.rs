//! The fix of `unused-definition`.

use super::fixes::fixed;

const LINT: &str = "unused-definition";
const VARIABLE: &str = "variable \"spare\" {}\n";
const OUTPUT: &str = "output \"o\" {\n  value = local.kept\n}\n";

#[test]
fn definitions_are_removed_with_their_comments_and_blank_lines() {
    for (before, after) in [
        ("locals {\n  # a\n  a = 1 # b\n\n  kept = 2\n}\n", "locals {\n  kept = 2\n}\n"),
        ("locals {\n  a = 1\n\n  kept = 2\n\n  b = 1\n  c = 1\n}\n", "locals {\n  kept = 2\n}\n"),
        ("locals { kept = 1 }\n\n# a\nlocals {\n  a = 1\n\n  b = 2\n}\n", "locals { kept = 1 }\n"),
        ("locals { a = 1 }\n\nlocals { kept = 1 }\n", "locals { kept = 1 }\n"),
        ("locals {\n  # far\n\n  a = <<E\ntext\nE\n}\n", "locals {\n  # far\n}\n"),
        ("\u{feff}data \"aws_region\" \"b\" {}\r\n\r\n# far\r\n", "# far\r\n"),
        ("# Copyright\n# of all\nvariable \"a\" {}", "# Copyright\n# of all\n"),
        ("###\n# Title\n###\n# a\nvariable \"a\" {}\n", ""),
        ("# ----- Title -----\nvariable \"a\" {}\n", ""),
    ] {
        let others = if before.contains("kept") { OUTPUT } else { "" };
        assert_eq!(fixed(LINT, &[("main.tf", before), ("outputs.tf", others)]), after);
    }
}

#[test]
fn comments_stay_if_they_are_about_more() {
    let kept = "variable \"kept\" {}\nlocals { kept = var.kept }\n";
    for (before, removed) in [
        ("locals {\n  # Sizes\n  area = 1\n  kept = 2\n}\n", "  area = 1\n"),
        ("locals {\n  /* Sizes */\n  area = 1\n  kept = 2\n}\n", "  area = 1\n"),
        ("locals {\n  # Sizes\n  area = 1\n  # Other\n  kept = 2\n}\n", "  # Sizes\n  area = 1\n"),
        (
            "locals {\n  # Sizes\n  # tfsec:ignore:a\n  area = 1\n  kept = 2\n}\n",
            "  # tfsec:ignore:a\n  area = 1\n",
        ),
        ("locals {\n  kept = 2\n\n  # old = 1\n  # New\n  area = 1\n}\n", "  # New\n  area = 1\n"),
        (
            "locals { kept = 1 }\n\n# variable \"old\" {\n# }\nvariable \"a\" {}\n",
            "variable \"a\" {}\n",
        ),
        ("# Runs the shop.\nvariable \"zone\" {}\nlocals { kept = 1 }\n", "variable \"zone\" {}\n"),
        (
            "# Runs the shop.\nvariable \"zone\" {}\n\nlocals { kept = 1 }\n",
            "variable \"zone\" {}\n",
        ),
        (&format!("# Network\nvariable \"zone\" {{}}\n\n{kept}"), "variable \"zone\" {}\n"),
        (
            &format!("# The zone\nvariable \"zone\" {{}}\n\n{kept}"),
            "# The zone\nvariable \"zone\" {}\n\n",
        ),
    ] {
        let after = fixed(LINT, &[("main.tf", before), ("outputs.tf", OUTPUT)]);
        assert_eq!(after, before.replace(removed, ""), "{before}");
    }
}

/// What the values of the next two tests refer to.
const INPUTS: &str = r#"variable "ok" { type = bool }
variable "text" { type = string }
variable "map" { type = map(string) }
variable "list" { type = list(string) }
variable "object" { type = object({ key = string }) }
resource "terraform_data" "r" {
  input = [var.ok, var.text, var.map, var.list, var.object]
}
"#;

#[test]
fn local_values_that_cannot_fail_are_removed_whatever_their_names_are() {
    for value in [
        r#""tobool(\"a\") and file(\"b\")""#,
        r#"var.ok && var.text != "" ? "${var.text}-a" : null"#,
        "merge(var.map, { a = lower(var.object.key) })",
        r#"lookup(var.map, "key", "")"#,
        r#"try(var.map.key, "")"#,
        r#"can(regex("^a", var.text))"#,
        r#"format("%s-%s", var.text, terraform_data.r.id)"#,
        "{ for key, value in var.map : key => upper(value) }",
        "length(var.list) / 2",
    ] {
        let text = format!("locals {{\n  check = {value}\n}}\n");
        assert_eq!(fixed(LINT, &[("main.tf", &text), ("inputs.tf", INPUTS)]), "", "{value}");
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
        ("m/.local.auto.tfvars.json", "{\"spare\": 1}", true),
        ("deploy", "#!/bin/sh\nterraform plan -var spare=1\n", true),
        ("deploy.sh", "terraform plan -var \"$name=1\"\n", true),
        ("deploy.sh", "terraform plan -var other=spare\n", false),
        ("deploy.sh", "echo 'spare = 1' > m/terraform.tfvars\n", true),
        (".github/workflows/plan.yml", "env:\n  TF_VAR_spare: 1\n", true),
        ("test/m_test.go", "terraform.Options{Vars: map[string]any{\"spare\": 1}}\n", true),
        ("chart/values.yaml", "spare: 1\n", false),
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

#[cfg(unix)]
#[test]
fn linked_file_stays() {
    let dir =
        crate::helpers::program::TestDir::new(&[("a/variables.tf", VARIABLE), ("b/main.tf", "")]);
    dir.link("b/variables.tf", "a/variables.tf");
    super::fixes::fix(LINT, &dir);
    assert_eq!(dir.read("a/variables.tf"), VARIABLE);
}

#[cfg(unix)]
#[test]
fn fixes_that_depend_on_each_other_are_written_together() {
    let user = "locals {\n  a = var.spare\n}\n";
    // The variable is only unused after the local value is removed, whichever file is written first.
    for name in ["main.tf", "z.tf"] {
        let files = [(name, user), ("variables.tf", VARIABLE), ("other/main.tf", VARIABLE)];
        let dir = crate::helpers::program::TestDir::new(&files);
        // Unlike a read-only file, this one is also refused to the superuser.
        std::fs::hard_link(dir.path(name), dir.path("backup.txt")).unwrap();

        let run = dir.rf(&["lint", "--fix", "--unsafe-fixes", "--select", LINT]).status(4);
        run.err_holds(&[&format!("`variables.tf`: its fixes depend on those in `{name}`")]);
        assert_eq!([dir.read(name), dir.read("variables.tf")], [user, VARIABLE]);
        assert_eq!(dir.read("other/main.tf"), "");
    }
}
