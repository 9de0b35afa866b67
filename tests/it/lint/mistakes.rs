//! Tests of the name `mistakes`, and of the note that points to it.

use crate::helpers::program::TestDir;
use indoc::indoc;
use serde_json::Value;

/// A module with two likely mistakes: one of a `suspicious` lint, and one of a lint that also finds errors.
const MISTAKES: &str = indoc! {r#"
    variable "zones" {
      type = list(string)
    }

    output "labels" {
      value = { tier = "web", tier = "api" }
    }

    output "zone" {
      value = length(var.zones) > 1 ? upper(var.zones) : ""
    }
"#};

/// A module whose warnings are not likely mistakes. One of them is in `terraform.tfvars`.
const OTHER_WARNINGS: &str = indoc! {r#"
    variable "unused" {}

    module "net" {
      source = "example/network/aws"
    }

    output "hash" {
      value = filebase64sha256("${path.module}/worker.zip")
    }
"#};

const NOTE: &str = "note: 2 warnings are likely mistakes; pass `-D mistakes` to fail on them\n";

/// Runs `rf lint` with `flags`, and returns the level and the lint of each diagnostic.
fn levels(dir: &TestDir, flags: &str) -> Vec<String> {
    let args = format!("lint --format json -A missing-required-version {flags}");
    let run = dir.rf(&args.split_whitespace().collect::<Vec<_>>());
    let report: Value = serde_json::from_str(&run.out).unwrap_or_else(|_| panic!("{run:?}"));

    let mut levels = Vec::new();
    for found in report["diagnostics"].as_array().unwrap() {
        levels.push(format!("{}[{}]", found["level"], found["lint"]).replace('"', ""));
    }
    let has_error = levels.iter().any(|level| level.starts_with("error"));
    run.status(i32::from(has_error));
    levels
}

#[test]
fn the_last_setting_wins_but_allowed_lints_stay_off() {
    let [key_error, key_warning] = ["error[duplicate-object-key]", "warning[duplicate-object-key]"];
    let [type_error, type_warning] = ["error[wrong-type]", "warning[wrong-type]"];

    for (lints, flags, expected) in [
        ("", "", &[key_warning, type_warning][..]),
        ("", "-D mistakes", &[key_error, type_error]),
        ("", "-A mistakes", &[]),
        ("", "-D mistakes -W wrong-type", &[key_error, type_warning]),
        ("", "-D mistakes -A warnings", &[key_error, type_error]),
        ("", "-D warnings -W mistakes", &[key_warning, type_warning]),
        ("mistakes = 'deny'", "", &[key_error, type_error]),
        ("mistakes = 'deny'", "--max-warnings 0 -A mistakes", &[]),
        ("mistakes = 'allow'", "-D mistakes", &[key_error, type_error]),
        ("mistakes = 'deny'\nduplicate-object-key = 'warn'", "", &[key_warning, type_error]),
        ("duplicate-object-key = 'warn'", "-D mistakes", &[key_error, type_error]),
        ("duplicate-object-key = 'allow'", "-D mistakes", &[type_error]),
        ("schema = 'allow'", "-D mistakes", &[key_error]),
        (
            "mistakes = 'deny'\n[[overrides]]\nfiles = ['*.tf']\nlints = { mistakes = 'warn' }",
            "",
            &[key_warning, type_warning],
        ),
    ] {
        let config = format!("[lints]\n{lints}\n");
        let dir = TestDir::new(&[("main.tf", MISTAKES), ("rf-lint.toml", &config)]);
        assert_eq!(levels(&dir, flags), expected, "{lints}; {flags}");
    }
}

#[test]
fn other_warnings_keep_their_level() {
    let dir = TestDir::new(&[("main.tf", OTHER_WARNINGS), ("terraform.tfvars", "budget = 1\n")]);
    let by_default = levels(&dir, "");
    for lint in ["unused-definition", "unpinned-module", "missing-file", "unknown-argument"] {
        assert!(by_default.contains(&format!("warning[{lint}]")), "{by_default:?}");
    }

    assert_eq!(levels(&dir, "-D mistakes"), by_default);
    assert_eq!(levels(&dir, "-A mistakes"), by_default);
    assert!(!dir.rf(&["lint"]).err.contains("mistake"));

    // A group still includes its harmless warnings.
    assert!(levels(&dir, "-D correctness").contains(&"error[unknown-argument]".to_owned()));

    // The same warning is a likely mistake if the name looks like a typo.
    dir.write("terraform.tfvars", "unsued = 1\n");
    assert!(levels(&dir, "-D mistakes").contains(&"error[unknown-argument]".to_owned()));
}

#[test]
fn an_error_is_never_less_severe_than_a_likely_mistake() {
    let dir = TestDir::new(&[("main.tf", "output \"name\" {\n  value = local.missing\n}\n")]);
    for flags in ["-W mistakes", "-A mistakes", "-W unknown-symbol -D mistakes"] {
        assert_eq!(levels(&dir, flags), ["error[unknown-symbol]"], "{flags}");
    }
    assert_eq!(levels(&dir, "-D mistakes -W unknown-symbol"), ["warning[unknown-symbol]"]);
}

#[test]
fn a_baseline_hides_a_mistake_at_any_level() {
    let dir = TestDir::new(&[("main.tf", MISTAKES)]);
    dir.rf(&["lint", "--write-baseline"]).status(0);
    assert_eq!(levels(&dir, "-D mistakes"), [""; 0]);
    assert!(!dir.rf(&["lint"]).err.contains("mistake"));

    let baseline = dir.read("rf-baseline.jsonl");
    dir.rf(&["lint", "--write-baseline", "-A", "mistakes"]).status(0);
    assert_eq!(dir.read("rf-baseline.jsonl"), baseline);
}

#[test]
fn only_a_passing_run_without_a_chosen_level_has_the_note() {
    let dir = TestDir::new(&[("main.tf", MISTAKES)]);
    dir.rf(&["lint"]).status(0).err_contains(&[NOTE]);
    dir.rf(&["lint", "--ignore", "wrong-type"]).err_contains(&["1 warning is a likely mistake;"]);

    for flags in ["--quiet", "-Wmistakes", "--max-warnings=1", "-Dwrong-type"] {
        let run = dir.rf(&["lint", flags]);
        assert!(!run.err.contains("likely mistake"), "{flags}: {run:?}");
    }

    // The level of one directory says nothing about the others.
    dir.write("legacy/main.tf", MISTAKES);
    dir.write("legacy/rf-lint.toml", "[lints]\nmistakes = 'warn'\n");
    dir.rf(&["lint"]).status(0).err_contains(&[NOTE]);
}

#[test]
fn the_name_only_takes_a_level() {
    let dir = TestDir::new(&[("a.hcl", "# rf-lint: allow(mistakes)\nport = true ? 80 : 443\n")]);
    for flag in ["--select", "--ignore"] {
        dir.rf(&["lint", flag, "mistakes"]).status(2).err_contains(&["pass `-D mistakes`"]);
    }
    assert!(levels(&dir, "").contains(&"warning[constant-conditional]".to_owned()));
}

#[test]
fn mistakes_that_are_allowed_or_exempt_from_fixes_are_not_fixed() {
    let module = "variable \"size\" {\n  type    = number\n  default = 1\n}\n";
    let files = [("main.tf", module), ("terraform.tfvars", "siez = 2\n")];

    for (lints, expected) in [
        ("mistakes = 'allow'", "siez = 2\n"),
        ("mistakes = { fix = false }", "siez = 2\n"),
        ("mistakes = 'deny'", "size = 2\n"),
    ] {
        let dir = TestDir::new(&files);
        dir.write("rf-lint.toml", format!("[lints]\n{lints}\n"));
        dir.rf(&["lint", "--fix", "--unsafe-fixes", "--select", "unknown-argument"]);
        assert_eq!(dir.read("terraform.tfvars"), expected, "{lints}");
    }
}

#[test]
fn a_custom_lint_keeps_its_level_and_its_name() {
    for (name, expected) in [
        ("team", ["error[duplicate-object-key]", "warning[team]", "error[wrong-type]"]),
        ("mistakes", ["warning[duplicate-object-key]", "error[mistakes]", "warning[wrong-type]"]),
    ] {
        let lint = format!(
            "lint \"{name}\" {{\n  blocks = [\"output.zone\"]\n  level = \"warn\"\n  condition = false\n  message = \"no zones\"\n}}\n"
        );
        let config = "custom-lints = ['team.lint.hcl']\n";
        let dir = TestDir::new(&[
            ("main.tf", MISTAKES),
            ("team.lint.hcl", &lint),
            ("rf-lint.toml", config),
        ]);

        assert_eq!(levels(&dir, "-D mistakes"), expected);
        assert_eq!(dir.rf(&["lint"]).status(0).err.contains(NOTE), name == "team");
    }
}

#[test]
fn rf_explain_lists_the_lints_that_are_exceptions() {
    let page = TestDir::new(&[]).rf(&["explain", "mistakes"]).status(0).out;
    let lints = page.lines().filter(|line| line.starts_with("- `"));

    assert_eq!(lints.count(), 9, "{page}");
    assert!(page.contains("- `unused-definition`") && page.contains("- `missing-file`"), "{page}");
}
