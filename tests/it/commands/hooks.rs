//! Tests of the files that the pre-commit hooks get.

use crate::helpers::program::TestDir;
use regex::Regex;

const HOOKS: &str = include_str!("../../../.pre-commit-hooks.yaml");

/// A file of each kind that can break HCL code, and is not HCL itself.
const OTHER_FILES: [&str; 33] = [
    ".gitignore",
    ".gitmodules",
    ".ignore",
    ".opentofu-version",
    ".terraform-version",
    ".terragrunt-version",
    ".tool-versions",
    "a.bash",
    "a.csv",
    "a.env",
    "a.erb",
    "a.html",
    "a.ini",
    "a.j2",
    "a.jinja",
    "a.js",
    "a.json",
    "a.jsonl",
    "a.ps1",
    "a.py",
    "a.sh",
    "a.sql",
    "a.template",
    "a.tftpl",
    "a.tmpl",
    "a.toml",
    "a.tpl",
    "a.tsv",
    "a.txt",
    "a.xml",
    "a.yaml",
    "a.yml",
    "rootform.lock",
];

/// Returns the `files` of each hook whose command contains `command`.
fn patterns_of(command: &str) -> Vec<&'static str> {
    let hooks = HOOKS.split("- id: ").skip(1).filter(|hook| hook.contains(command));
    hooks.filter_map(|hook| hook.split_once("  files: ")?.1.lines().next()).collect()
}

#[test]
fn all_hooks_that_lint_get_code_data_and_settings() {
    let patterns = patterns_of("--affected");
    assert_eq!(patterns, [patterns[0]; 4]);
    let pattern = Regex::new(patterns[0]).unwrap();

    // `src/tests/file_names.rs` adds the names of all languages.
    let code = ["main.tf", "terragrunt.hcl"].iter();
    let settings = [".terraform.lock.hcl", "rf-lint.toml", "rf-baseline.jsonl"];
    for name in code.chain(&settings).chain(&OTHER_FILES) {
        assert!(pattern.is_match(name), "{name}");
    }

    // It would be taken for HCL.
    assert!(!pattern.is_match("app.conf"));
}

#[test]
fn other_files_are_never_rewritten() {
    // Each looks like HCL that is not formatted and has a safe fix.
    const TEXT: &str = "size=true ? 1 : 2\n";
    // Only valid JSON passes as a lock. `tests/cases/rootform/locks.md` shows that it isn't rewritten either.
    let names = OTHER_FILES.into_iter().filter(|name| *name != "rootform.lock");
    let dir = TestDir::new(&Vec::from_iter(names.clone().map(|name| (name, TEXT))));

    for command in ["check --fix --unsafe-fixes --affected --force-exclude", "fmt --force-exclude"]
    {
        let args: Vec<&str> = command.split(' ').chain(names.clone()).collect();
        dir.rf(&args).status(0).out("");

        for name in names.clone() {
            assert_eq!(dir.read(name), TEXT, "{name}");
        }
    }
}

#[test]
fn format_hooks_only_get_the_json_files_that_are_formatted() {
    let patterns = patterns_of("entry: rf fmt");
    assert_eq!(patterns, [patterns[0]; 2]);

    let pattern = Regex::new(patterns[0]).unwrap();
    assert!(pattern.is_match("dialect.rf.json") && pattern.is_match("settings.hcl.json"));
    assert!(!pattern.is_match("package.json"));
}
