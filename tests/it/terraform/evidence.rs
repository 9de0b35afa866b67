//! Code that is only right because of something else in its repository. Each test also shows that it is
//! reported without that.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

/// Returns the paths of the files in which `lint` is reported.
fn reported(lint: &str, files: &[(&str, &str)]) -> Vec<String> {
    let out = TestDir::new(files).rf(&["lint", "--select", lint, "--format", "concise"]).out;
    out.lines().map(|line| line.split(':').next().unwrap().to_owned()).collect()
}

/// Checks that `lint` reports `files`, and that each one of the further files alone prevents this.
#[track_caller]
fn assert_refuted(lint: &str, files: &[(&str, &str)], evidence: &[(&str, &str)]) {
    assert_ne!(reported(lint, files), [""; 0], "{files:?}");
    for file in evidence {
        assert_eq!(reported(lint, &[files, &[*file]].concat()), [""; 0], "{file:?}");
    }
}

#[test]
fn scripts_set_variables() {
    let scripts = [
        (".github/workflows/plan.yml", "env:\n  TF_VAR_size: small\n"),
        (".envrc", "export TF_VAR_size=small\n"),
        ("Makefile", "plan:\n\tterraform plan -var 'size=small'\n"),
    ];

    let root = indoc! {r#"
        variable "size" {
          default = "unset"
        }
        output "o" {
          value = { small = 1 }[var.size]
        }
    "#};
    assert_refuted("invalid-index", &[("main.tf", root)], &scripts);

    let unit = indoc! {r#"
        terraform {
          source = "../m"
        }
    "#};
    let files = [
        ("m/main.tf", "variable \"size\" {}\n"),
        ("live/terragrunt.hcl", unit),
        ("other.sh", "export TF_VAR_sizes=1\n"),
    ];
    assert_refuted("missing-argument", &files, &scripts);
    assert_refuted("missing-argument", &files, &[("live/.secret.auto.tfvars", "size = 1\n")]);
}

#[test]
fn builds_create_what_git_ignores() {
    let evidence = [(".gitignore", "*.zip\n"), ("m/.gitignore", "/out\n")];
    let read = |path: &str| {
        formatdoc! {r#"
            output "o" {{
              value = filemd5("{path}")
            }}
        "#}
    };
    let call = indoc! {r#"
        module "m" {
          source = "./m"
        }
    "#};

    assert_refuted("missing-file", &[("m/main.tf", &read("${path.module}/out/a.zip"))], &evidence);
    assert_refuted(
        "missing-file",
        &[("m/main.tf", &read("m/out/a.zip")), ("main.tf", call)],
        &evidence,
    );
    assert_refuted(
        "missing-file",
        &[("m/terragrunt.hcl", "inputs = { a = file(\"out/a.zip\") }\n")],
        &evidence,
    );
}
