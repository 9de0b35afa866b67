//! Tests of `extend`, `--exclude` and `--show-settings`.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

const UNTIDY: &str = "a = b.0\n";
const EXTEND: &str = "extend = \"../rf-lint.toml\"\n";

/// Returns the path and the level of each diagnostic.
fn reported(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let out = dir.rf(&[&["lint", "--format", "concise"], args].concat()).out;
    let short = |line: &str| {
        let (path, _) = line.split_once(':').unwrap();
        format!("{path} {}", line.split([' ', '[']).nth(1).unwrap())
    };
    out.lines().map(short).collect()
}

#[test]
fn settings_are_inherited_and_globs_stay_relative_to_their_file() {
    let root = indoc! {r#"
        [files]
        exclude = ["sub/vendor", "own"]
        [lints]
        legacy-index = "deny"
        [[overrides]]
        files = ["sub/old/**"]
        lints = { legacy-index = "warn" }
    "#};
    let dir = TestDir::new(&[
        ("rf-lint.toml", root),
        (
            "sub/rf-lint.toml",
            &formatdoc! {r#"
                {EXTEND}[files]
                exclude = ["made"]
            "#},
        ),
        (
            "sub/quiet/rf-lint.toml",
            &formatdoc! {r#"
                {EXTEND}[lints]
                legacy-index = "allow"
            "#},
        ),
    ]);
    for directory in ["made", "sub/made", "sub/old", "sub/own", "sub/quiet", "sub/vendor"] {
        dir.write(&format!("{directory}/a.hcl"), UNTIDY);
    }
    let expected = ["made/a.hcl error", "sub/old/a.hcl warning", "sub/own/a.hcl error"];
    assert_eq!(reported(&dir, &[]), expected);
    assert_eq!(reported(&dir, &["--exclude", "made", "--exclude", "**/old"]), expected[2..]);
}

#[test]
fn new_configuration_keeps_the_settings_from_above() {
    let tflint = r#"{"rule": {"terraform_comment_syntax": {"enabled": true}}}"#;
    let dir = TestDir::new(&[
        ("rf-lint.toml", "[lints]\nlegacy-index = \"deny\"\n"),
        ("a/b/.tflint.json", tflint),
        ("a/b/c.hcl", "// Note.\na = b.0\n"),
    ]);
    assert!(dir.command(&["init"]).current_dir(dir.path("a/b")).status().unwrap().success());
    assert_eq!(reported(&dir, &[]), ["a/b/c.hcl warning", "a/b/c.hcl error"]);
}

#[test]
fn settings_of_a_file_are_shown() {
    let dir = TestDir::new(&[
        (
            "rf-lint.toml",
            indoc! {r#"
                [files]
                exclude = ["sub/made.tf"]
                [lints]
                legacy-index = "deny"
            "#},
        ),
        ("sub/rf-lint.toml", EXTEND),
        ("sub/main.tf", ""),
        ("sub/made.tf", ""),
    ]);
    let shown = |path| dir.rf(&["lint", "--show-settings", path]).status(0).out;
    let out = shown("sub/main.tf");
    assert!(
        out.contains(indoc! {"
            language: terraform
            configuration: sub/rf-lint.toml
            extends: rf-lint.toml
        "}),
        "{out}"
    );
    assert!(out.lines().any(|line| line.split_whitespace().eq(["legacy-index", "deny"])), "{out}");
    let out = shown("sub/made.tf");
    assert!(out.contains("skipped: ") && out.contains("exclude"), "{out}");
}

#[test]
fn the_settings_of_the_formatter_and_of_terraform_are_shown() {
    let config = indoc! {r#"
        [terraform]
        tool = "opentofu"
        generated-files = ["*/shared.tf"]
        source-map = { "acme/app/aws" = "app" }
        [[terraform.environments]]
        modules = ["app"]
        names = ["dev"]
        variables = { key = "hunter2" }
        [[overrides]]
        files = ["app/**"]
        fmt = { style = "full" }
    "#};
    let dir = TestDir::new(&[("rf-lint.toml", config), ("app/main.tf", ""), ("other.hcl", "")]);
    let shown = |path| {
        let out = dir.rf(&["lint", "--show-settings", path]).status(0).out;
        out.split_whitespace().collect::<Vec<_>>().join(" ")
    };

    let module = shown("app/main.tf");
    for setting in
        ["style full", "tool opentofu", "environments dev", "*/shared.tf", "acme/app/aws = app"]
    {
        assert!(module.contains(setting), "{setting}: {module}");
    }
    assert!(!module.contains("hunter2"), "{module}");

    let other = shown("other.hcl");
    assert!(other.contains("style standard") && !other.contains("terraform:"), "{other}");
}
