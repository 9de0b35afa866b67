//! The fix of `unused-definition`.

use super::fixes::fixed;
use indoc::{formatdoc, indoc};

const LINT: &str = "unused-definition";
const VARIABLE: &str = "variable \"spare\" {}\n";
const OUTPUT: &str = indoc! {r#"
    output "o" {
      value = local.kept
    }
"#};

#[test]
fn definitions_are_removed_with_their_comments_and_blank_lines() {
    for (before, after) in [
        (
            indoc! {"
                locals {
                  # a
                  a = 1 # b

                  kept = 2
                }
            "},
            indoc! {"
                locals {
                  kept = 2
                }
            "},
        ),
        (
            indoc! {"
                locals {
                  a = 1

                  kept = 2

                  b = 1
                  c = 1
                }
            "},
            indoc! {"
                locals {
                  kept = 2
                }
            "},
        ),
        (
            indoc! {"
                locals { kept = 1 }

                # a
                locals {
                  a = 1

                  b = 2
                }
            "},
            "locals { kept = 1 }\n",
        ),
        (
            indoc! {"
                locals { a = 1 }

                locals { kept = 1 }
            "},
            "locals { kept = 1 }\n",
        ),
        (
            indoc! {"
                locals {
                  # far

                  a = <<E
                text
                E
                }
            "},
            indoc! {"
                locals {
                  # far
                }
            "},
        ),
        ("\u{feff}data \"aws_region\" \"b\" {}\r\n\r\n# far\r\n", "# far\r\n"),
        (
            indoc! {r#"
                # Copyright
                # of all
                variable "a" {}"#},
            "# Copyright\n# of all\n",
        ),
        (
            indoc! {r#"
                ###
                # Title
                ###
                # a
                variable "a" {}
            "#},
            "",
        ),
        (
            indoc! {r#"
                # ----- Title -----
                variable "a" {}
            "#},
            "",
        ),
    ] {
        let others = if before.contains("kept") { OUTPUT } else { "" };
        assert_eq!(fixed(LINT, &[("main.tf", before), ("outputs.tf", others)]), after);
    }
}

#[test]
fn comments_stay_if_they_are_about_more() {
    let kept = indoc! {r#"
        variable "kept" {}
        locals { kept = var.kept }
    "#};
    for (before, removed) in [
        (
            indoc! {"
                locals {
                  # Sizes
                  area = 1
                  kept = 2
                }
            "},
            "  area = 1\n",
        ),
        (
            indoc! {"
                locals {
                  /* Sizes */
                  area = 1
                  kept = 2
                }
            "},
            "  area = 1\n",
        ),
        (
            indoc! {"
                locals {
                  # Sizes
                  area = 1
                  # Other
                  kept = 2
                }
            "},
            "  # Sizes\n  area = 1\n",
        ),
        (
            indoc! {"
                locals {
                  # Sizes
                  # tfsec:ignore:a
                  area = 1
                  kept = 2
                }
            "},
            "  # tfsec:ignore:a\n  area = 1\n",
        ),
        (
            indoc! {"
                locals {
                  kept = 2

                  # old = 1
                  # New
                  area = 1
                }
            "},
            "  # New\n  area = 1\n",
        ),
        (
            indoc! {r#"
                locals { kept = 1 }

                # variable "old" {
                # }
                variable "a" {}
            "#},
            "variable \"a\" {}\n",
        ),
        (
            indoc! {r#"
                # Runs the shop.
                variable "zone" {}
                locals { kept = 1 }
            "#},
            "variable \"zone\" {}\n",
        ),
        (
            indoc! {r#"
                # Runs the shop.
                variable "zone" {}

                locals { kept = 1 }
            "#},
            "variable \"zone\" {}\n",
        ),
        (
            &formatdoc! {r#"
                # Network
                variable "zone" {{}}

                {kept}"#},
            "variable \"zone\" {}\n",
        ),
        (
            &formatdoc! {r#"
                # The zone
                variable "zone" {{}}

                {kept}"#},
            indoc! {r#"
                # The zone
                variable "zone" {}

            "#},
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
        let text = formatdoc! {"
            locals {{
              check = {value}
            }}
        "};
        assert_eq!(fixed(LINT, &[("main.tf", &text), ("inputs.tf", INPUTS)]), "", "{value}");
    }
}

#[test]
fn variable_stays_if_anything_in_the_repository_may_set_it() {
    let call = |source: &str| {
        formatdoc! {r#"
            module "m" {{
              source = {source}
              spare = 1
            }}
        "#}
    };
    let unit = |rest: &str| {
        formatdoc! {r#"
            terraform {{
              source = "../m"
            }}
            {rest}
        "#}
    };
    let run = indoc! {r#"
        run "r" {
        module {
        source = "../m"
        }
        variables {
        spare = 1
        }
        }
    "#};
    for (path, text, stays) in [
        ("app/calls.tf", &*call("\"../m\""), true),
        ("app/calls.tf", &call("\"git::https://example.com/all.git//m?ref=v1\""), true),
        ("app/calls.tf", &call("\"${local.base}/m\""), true),
        ("app/calls.tf", &call("\"git::https://example.com/all.git//n?ref=v1\""), false),
        ("app/calls.tf", &call("\"../m\"").replace("spare", "# spare"), false),
        ("m/terraform.tfvars", "spare = 1\n", true),
        ("m/.auto.tfvars", "spare = 1\n", true),
        ("m/.local.auto.tfvars.json", "{\"spare\": 1}", true),
        (
            "deploy",
            indoc! {"
                #!/bin/sh
                terraform plan -var spare=1
            "},
            true,
        ),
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
        (
            "m/tests/a.tftest.hcl",
            indoc! {"
                variables {
                  spare = 1
                }
            "},
            true,
        ),
        ("app/a.tftest.hcl", run, true),
        (
            "stack/a.tfcomponent.hcl",
            indoc! {r#"
                component "c" {
                  inputs = { spare = 1 }
                }
            "#},
            true,
        ),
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
    let user = indoc! {"
        locals {
          a = var.spare
        }
    "};
    // The variable is only unused after the local value is removed, whichever file is written first.
    for name in ["main.tf", "z.tf"] {
        let files = [(name, user), ("variables.tf", VARIABLE), ("other/main.tf", VARIABLE)];
        let dir = crate::helpers::program::TestDir::new(&files);
        // Unlike a read-only file, this one is also refused to the superuser.
        std::fs::hard_link(dir.path(name), dir.path("backup.txt")).unwrap();

        let run = dir.rf(&["lint", "--fix", "--unsafe-fixes", "--select", LINT]).status(4);
        run.err_contains(&[&format!("`variables.tf`: its fixes depend on those in `{name}`")]);
        assert_eq!([dir.read(name), dir.read("variables.tf")], [user, VARIABLE]);
        assert_eq!(dir.read("other/main.tf"), "");
    }
}
