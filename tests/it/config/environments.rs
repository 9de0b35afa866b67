//! Tests of declared environments that need more than a case in Markdown can do.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const TABLE: &str = indoc! {r#"
    [[terraform.environments]]
    modules = ["."]
    names = ["prod"]
"#};
const MAIN: &str = indoc! {r#"
    variable "tier" {
      type = string
    }

    output "a" {
      value = { small = 1 }[var.tier]
    }
"#};

#[test]
fn a_file_outside_of_the_repository_is_not_quoted() {
    let outside = TestDir::new(&[("a.tfvars", "tier = \"marker77\" # marker77\n")]);
    let path = outside.path("a.tfvars").display().to_string().replace('\\', "/");
    let config = format!("{TABLE}var-files = ['{path}']\n");
    let dir = TestDir::new(&[("main.tf", MAIN), ("rf-lint.toml", &config)]);

    let declared = dir.rf(&["lint", "--format", "json"]).status(0).out;
    assert!(
        declared.contains("is not in the repository") && !declared.contains("marker77"),
        "{declared}"
    );

    let named = dir.rf(&["lint", "--var-file", &path]).status(0).out;
    assert!(named.contains("invalid-index") && !named.contains("marker77"), "{named}");
}

#[test]
fn an_entry_of_the_baseline_outlasts_an_ignored_file() {
    let config = format!("{TABLE}var-files = ['secret.tfvars']\n");
    let dir = TestDir::new(&[
        ("main.tf", MAIN),
        ("rf-lint.toml", &config),
        (".gitignore", "secret.tfvars\n"),
        ("secret.tfvars", "tier = \"huge\"\n"),
    ]);
    dir.rf(&["lint", "--write-baseline"]).status(0);

    std::fs::remove_file(dir.path("secret.tfvars")).unwrap();
    dir.rf(&["lint", "--write-baseline"]).status(0);
    assert!(dir.read("rf-baseline.jsonl").contains("invalid-index"));
}

#[test]
fn the_values_of_tflint_are_converted() {
    for setting in [r#"varfile = ["a.vars"]"#, r#"variables = ["tier=small", "tier=huge"]"#] {
        let tflint = formatdoc! {"
            config {{
              {setting}
            }}
        "};
        let dir = TestDir::new(&[
            ("main.tf", MAIN),
            (".tflint.hcl", &tflint),
            ("a.vars", "tier = \"huge\"\n"),
        ]);

        assert!(!dir.rf(&["init"]).status(0).err.contains("cannot convert"));
        assert!(dir.rf(&["lint"]).status(0).out.contains("invalid-index"), "{setting}");
    }
}
