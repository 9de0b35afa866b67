//! Tests of `rf check`, and of the order in which the text format prints diagnostics.

use crate::helpers::program::TestDir;

const UNTIDY: &str = "a=b.0\n";

#[test]
fn format_and_diagnostics_are_reported_in_one_run() {
    let dir = TestDir::new(&[("a.hcl", UNTIDY), ("b.hcl", "a = 1\n"), ("c.hcl", "a = (\n")]);
    let check = dir.rf(&["check", "--format", "concise"]).status(1).out;
    let linted = dir.rf(&["lint", "--format", "concise"]).status(1).out;
    let (unformatted, others): (Vec<_>, Vec<_>) =
        check.lines().partition(|line| line.contains("error[unformatted-file]"));
    assert!(matches!(unformatted[..], [line] if line.starts_with("a.hcl:1:")), "{check}");
    assert_eq!(others, linted.lines().collect::<Vec<_>>());
    for format in ["text", "json", "sarif", "github", "gitlab", "junit", "checkstyle"] {
        let run = dir.rf(&["check", "--format", format, "a.hcl"]).status(1);
        assert!(run.out.contains("unformatted-file"), "{format}");
    }
    assert_eq!(dir.read("a.hcl"), UNTIDY);
    dir.rf(&["check", "b.hcl"]).status(0).out("");
}

#[test]
fn fixes_are_followed_by_formatting() {
    let fixed = "a = b[0]\n";
    let dir = TestDir::new(&[("a.hcl", UNTIDY)]);
    let diff = dir.rf(&["check", "--diff"]).status(1).out;
    assert!(diff.ends_with(&format!("-{UNTIDY}+{fixed}")), "{diff}");
    dir.pipe(&["check", "--fix", "--stdin-filename", "a.hcl", "-"], UNTIDY).status(0).out(fixed);
    assert_eq!(dir.read("a.hcl"), UNTIDY);
    dir.rf(&["check", "--fix"])
        .status(0)
        .err("fixed `a.hcl`: legacy-index (1), formatting\n1 problem fixed, 1 file formatted\n");
    assert_eq!(dir.read("a.hcl"), fixed);
    dir.rf(&["format", "--check"]).status(0);
}

#[test]
fn baseline_does_not_hide_the_format() {
    let dir = TestDir::new(&[("a.hcl", UNTIDY)]);
    dir.rf(&["check", "--write-baseline"]).status(1);
    assert!(!dir.read("rf-baseline.jsonl").contains("unformatted-file"));
    let out = dir.rf(&["check", "--format", "concise"]).status(1).out;
    assert!(out.contains("unformatted-file") && !out.contains("legacy-index"), "{out}");
}

#[test]
fn text_ends_with_errors_and_other_formats_are_sorted_by_file() {
    let dir = TestDir::new(&[
        ("a.hcl", "a = 1\na = 2\n"),
        ("b.hcl", "a = true ? b : c\n"),
        ("c.hcl", "a = b.0\n"),
    ]);
    for (format, order) in
        [("text", ["c.hcl", "b.hcl", "a.hcl"]), ("concise", ["a.hcl", "b.hcl", "c.hcl"])]
    {
        let out = dir.rf(&["lint", "--format", format]).status(1).out;
        assert!(order.map(|name| out.find(name).unwrap()).is_sorted(), "{out}");
    }
}

#[test]
fn checkstyle_has_one_element_for_each_diagnostic() {
    let dir = TestDir::new(&[("a&b.hcl", "a = b.0\na = 2\n")]);
    let out = dir.rf(&["lint", "--format", "checkstyle"]).status(1).out;
    let document = roxmltree::Document::parse(&out).unwrap();
    let errors = document.descendants().filter(|node| node.has_tag_name("error"));
    let found: Vec<_> = errors
        .inspect(|error| assert_eq!(error.parent().unwrap().attribute("name"), Some("a&b.hcl")))
        .map(|error| ["line", "severity", "source"].map(|name| error.attribute(name).unwrap()))
        .collect();
    assert_eq!(found, [["1", "warning", "legacy-index"], ["2", "error", "duplicate-attribute"]]);
}
