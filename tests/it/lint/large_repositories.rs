//! Tests of what only happens among many modules: searches in parallel, and results that equal files share.

use crate::helpers::program::TestDir;
use indoc::indoc;

/// Enough directories for several threads.
const TEAMS: usize = 300;

const OUTPUT: &str = indoc! {r#"
    output "a" {
      value = var.size
    }
"#};

#[test]
fn a_hook_finds_a_caller_and_a_script_with_any_number_of_threads() {
    let variables = indoc! {r#"
        variable "size" {}

        variable "unused" {}

        variable "scripted" {}
    "#};
    let dir = TestDir::new(&[("shared/variables.tf", variables), ("shared/outputs.tf", OUTPUT)]);
    for team in 0..TEAMS {
        dir.write(
            &format!("teams/{team}/main.tf"),
            indoc! {r#"
                module "a" {
                  source = "example/a/aws"
                }
            "#},
        );
        dir.write(&format!("teams/{team}/run.sh"), "terraform plan\n");
    }
    dir.write(
        "teams/99/main.tf",
        indoc! {r#"
            module "a" {
              source = "../../shared"
            }
        "#},
    );
    dir.write("teams/98/run.sh", "TF_VAR_scripted=1 terraform plan\n");

    for threads in ["-j1", "-j3"] {
        let run = |flags: &[&str]| {
            dir.rf(&[&["lint", threads, "shared/variables.tf"], flags].concat()).out
        };

        let reports = run(&["--affected", "--format", "concise"]);
        assert!(reports.contains("teams/99/main.tf:1:1: error[missing-argument]"), "{reports}");

        let diff = run(&["--diff", "--unsafe-fixes", "--select", "unused-definition"]);
        assert!(
            diff.contains("-variable \"unused\"") && !diff.contains("-variable \"scripted\""),
            "{diff}"
        );
    }
}

#[test]
fn equal_files_are_checked_with_their_own_modules_names_and_settings() {
    let block = "module \"a\" {}\n";
    let dir = TestDir::new(&[
        ("a/outputs.tf", OUTPUT),
        ("a/variables.tf", "variable \"size\" {}\n"),
        ("b/outputs.tf", OUTPUT),
        ("b/variables.tf", "variable \"other\" {}\n"),
        // Only an override can omit the source.
        ("c/a_override.tf", block),
        ("d/main.tf", block),
        ("e/main.tf", block),
        ("f/main.tf", block),
        (
            "f/rf-lint.toml",
            indoc! {r#"
                [lints]
                missing-attribute = "allow"
            "#},
        ),
    ]);

    let reports = dir.rf(&["lint", "-j1", "--format", "concise"]).out;
    let paths_with = |lint: &str| -> Vec<&str> {
        reports
            .lines()
            .filter(|line| line.contains(lint))
            .filter_map(|line| line.split(':').next())
            .collect()
    };
    assert_eq!(paths_with("[unknown-symbol]"), ["b/outputs.tf"]);
    assert_eq!(paths_with("[missing-attribute]"), ["d/main.tf", "e/main.tf"]);
}
