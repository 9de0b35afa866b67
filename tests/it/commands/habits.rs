//! Tests of what users of rustfmt, clippy and ruff type, and of what a failed check tells them.

use crate::helpers::program::{TestDir, run_with_summary};

const UNTIDY: &str = "a=b.0\n";

fn words(line: &str) -> Vec<&str> {
    line.split(' ').collect()
}

#[test]
fn a_check_after_the_separator_writes_nothing() {
    let dir = TestDir::new(&[("a.hcl", UNTIDY)]);
    for line in [
        "fmt . -- --check",
        "fmt --all -- --check",
        "format -- a.hcl --check",
        "fmt -- -check .",
        "fmt . -- -- --check",
        "fmt -- --color never -j 1 --check a.hcl",
    ] {
        dir.rf(&words(line)).status(1).out("a.hcl\n").err("");
    }

    let typo = dir.rf(&words("fmt . -- --emit")).status(2);
    assert!(!typo.err.contains("-- --emit"), "{typo:?}");
    assert_eq!(dir.read("a.hcl"), UNTIDY);
}

#[test]
fn a_flag_after_the_separator_keeps_its_value_and_its_order() {
    // The value is no path, although there is such a directory.
    let dir = TestDir::new(&[("a.hcl", UNTIDY), ("warnings/b.hcl", "a = (\n")]);
    for flags in ["-D warnings", "-Dwarnings", "--deny warnings", "--deny=warnings", "-qD warnings"]
    {
        let run =
            dir.rf(&words(&format!("lint -A all -W legacy-index -- {flags} a.hcl"))).status(1);
        assert!(run.out.contains("error[legacy-index]") && !run.out.contains("b.hcl"), "{run:?}");
    }
    dir.rf(&words("lint a.hcl -- -D")).status(2);
}

#[test]
fn existing_files_and_the_paths_of_a_change_are_not_flags() {
    let dir = TestDir::new(&[("-a.hcl", UNTIDY)]);
    dir.rf(&words("lint --affected -- -a.hcl --fix")).status(0);
    assert_eq!(dir.read("-a.hcl"), UNTIDY);

    dir.rf(&words("fmt -- -a.hcl")).status(0);
    assert_eq!(dir.read("-a.hcl"), "a = b.0\n");
}

#[test]
fn flags_of_other_tools_are_hidden_aliases() {
    let dir = TestDir::new(&[("a.hcl", UNTIDY)]);
    for (theirs, ours) in [
        ("check --output-format github", "check --format github"),
        ("check -- --output-format full", "check"),
        ("lint --message-format=short", "lint --format concise"),
    ] {
        assert_eq!(dir.rf(&words(theirs)), dir.rf(&words(ours)));
    }

    let help = dir.rf(&words("lint --help")).out;
    assert!(!help.contains("output-format"), "{help}");
}

#[test]
fn a_quiet_run_only_leaves_out_the_counts() {
    let dir = TestDir::new(&[("main.tf", "resource \"acme_user\" \"a\" {}\n")]);
    let [full, quiet] =
        ["lint", "lint -q"].map(|line| run_with_summary(&dir.path(""), &words(line)));

    assert_eq!(quiet.out, full.out);
    assert!(quiet.err.starts_with("not checked: "), "{quiet:?}");
    assert!(full.err.strip_prefix(&quiet.err).unwrap().starts_with("checked 1 file"), "{full:?}");
}

#[test]
fn errors_name_the_right_spelling() {
    let dir = TestDir::new(&[]);
    for (line, tip) in [
        ("fix .", "`rf lint --fix`"),
        ("clippy -- -D warnings", "`rf lint`"),
        ("fmt --dry-run", "`--check`"),
        ("lint --fix -- --dry-run", "`--diff`"),
        ("--explain legacy-index", "`rf explain NAME`"),
        ("lint --explain=legacy-index", "`rf explain NAME`"),
        ("fmt --message-format json", "`rf check --format FORMAT`"),
    ] {
        dir.rf(&words(line)).status(2).err_contains(&[tip]);
    }
}

#[test]
#[ignore = "needs script of util-linux"]
fn a_terminal_gets_the_next_step_or_a_summary() {
    let dir = TestDir::new(&[("a.hcl", UNTIDY), ("my files/b.hcl", UNTIDY)]);
    for (line, end) in [
        ("fmt -- --check", "run `rf fmt`; pass `--diff` to see the changes"),
        ("fmt -check 'my files'", "run `rf fmt 'my files'`; pass `--diff` to see the changes"),
        ("fmt --quiet a.hcl && echo done", "done"),
        ("fmt", "reformatted 1 file"),
        ("fmt", "reformatted 0 files"),
    ] {
        let shown = dir.on_terminal(line);
        assert!(shown.trim_end().ends_with(end), "{shown}");
        assert_eq!(shown.contains("reformatted"), line == "fmt", "{shown}");
    }
}

#[test]
fn the_help_shows_the_everyday_commands_and_the_comments() {
    let dir = TestDir::new(&[]);
    for flag in ["-h", "--help"] {
        let help = dir.rf(&[flag]).status(0).out;
        assert!(help.split("\n\n").nth(1).unwrap().starts_with("Everyday commands:"), "{help}");

        assert!(dir.rf(&["lint", flag]).out.contains("`# rf-lint: allow(NAME)`"));
        assert!(dir.rf(&["fmt", flag]).out.contains("`# rf-fmt: skip`"));
        assert!(dir.rf(&["lint", flag]).out.contains("-q, --quiet"));
    }
}
