//! Tests of `rf lint --fix`, `--diff` and `--statistics`, and of the selection of lints.

use crate::helpers::program::{TestDir, run_in};
use indoc::{formatdoc, indoc};
use std::fs;
use std::path::Path;
use tempfile::TempDir;

/// Exit status, standard output and standard error of a run.
type Ran = (i32, String, String);

fn rf(dir: &Path, arguments: &[&str], stdin: &str) -> Ran {
    let run = run_in(dir, arguments, stdin.as_bytes());
    (run.status.expect("no signal"), run.out, run.err)
}

/// Creates a directory with these files.
fn files(files: &[(&str, &str)]) -> TempDir {
    let dir = tempfile::tempdir().unwrap();
    for (name, text) in files {
        fs::write(dir.path().join(name), text).unwrap();
    }
    dir
}

fn text(dir: &TempDir, name: &str) -> String {
    fs::read_to_string(dir.path().join(name)).unwrap()
}

const MARKED: &str = "\u{feff}a = 1\n";
const TWICE: &str = "\u{feff}a = 1\na = 2\n";
const MISSPELLED: &str = indoc! {"
    # rf-lint: allow(stile)
    a = 1 /* rf-lint: allow(style) */
"};

#[test]
fn fix_writes_files_and_reports_what_remains() {
    let dir = files(&[("a.hcl", MARKED), ("b.hcl", TWICE), ("c.hcl", "a = 1\n")]);
    let (status, out, err) = rf(dir.path(), &["lint", "--fix", "a.hcl", "c.hcl"], "");
    assert_eq!(
        (status, out.as_str(), err.as_str()),
        (0, "", "fixed `a.hcl`: byte-order-mark (1)\n1 problem fixed\n")
    );
    assert_eq!(text(&dir, "a.hcl"), "a = 1\n");
    let concise = ["lint", "--fix", "--format", "concise", "b.hcl"];
    let (status, out, err) = rf(dir.path(), &concise, "");
    let expected = "b.hcl:2:1: error[duplicate-attribute] \
                    attribute `a` is already set\n";
    assert_eq!(
        (status, out.as_str(), err.as_str()),
        (1, expected, "fixed `b.hcl`: byte-order-mark (1)\n1 problem fixed, 1 error\n")
    );
    assert_eq!(text(&dir, "b.hcl"), "a = 1\na = 2\n");
}

#[test]
fn files_are_not_changed_without_fix() {
    let dir = files(&[("a.hcl", MARKED)]);
    let (status, _, err) = rf(dir.path(), &["lint", "a.hcl"], "");
    assert_eq!((status, err.as_str()), (0, "1 warning; --fix would fix it\n"));
    assert_eq!(text(&dir, "a.hcl"), MARKED);
}

#[test]
fn unsafe_fixes_are_only_applied_on_request() {
    let dir = files(&[("a.hcl", MISSPELLED)]);
    let (status, _, err) = rf(dir.path(), &["lint", "--fix", "-A", "style", "a.hcl"], "");
    assert_eq!((status, err.as_str()), (1, "1 error; --fix --unsafe-fixes would fix it\n"));
    assert_eq!(text(&dir, "a.hcl"), MISSPELLED);
    let (status, _, err) =
        rf(dir.path(), &["lint", "--fix", "--unsafe-fixes", "-A", "style", "a.hcl"], "");
    assert_eq!(
        (status, err.as_str()),
        (0, "fixed `a.hcl`: unknown-directive (1)\n1 problem fixed\n")
    );
    assert_eq!(text(&dir, "a.hcl"), MISSPELLED.replace("stile", "style"));
    let (status, _, err) = rf(dir.path(), &["lint", "--unsafe-fixes", "a.hcl"], "");
    assert_eq!(status, 2);
    assert!(err.contains("<--fix|--diff>"), "{err}");
}

#[test]
fn diff_shows_fixes_and_does_not_write() {
    let dir = files(&[("a.hcl", MARKED), ("b.hcl", "a = 1\n"), ("c.hcl", "a = 1\na = 2\n")]);
    let (status, out, err) = rf(dir.path(), &["lint", "--diff", "--fix", "a.hcl", "b.hcl"], "");
    let diff = "--- a.hcl\n+++ a.hcl\n@@ -1 +1 @@\n-\u{feff}a = 1\n+a = 1\n";
    assert_eq!((status, out.as_str(), err.as_str()), (1, diff, "1 problem would be fixed\n"));
    assert_eq!(text(&dir, "a.hcl"), MARKED);
    assert_eq!(rf(dir.path(), &["lint", "--diff", "b.hcl"], ""), (0, String::new(), String::new()));
    let (status, out, err) = rf(dir.path(), &["lint", "--diff", "c.hcl"], "");
    assert_eq!((status, out.as_str()), (1, ""));
    assert!(err.contains("--> c.hcl:2:1") && err.ends_with("1 error\n"), "{err}");
    assert_eq!(rf(dir.path(), &["lint", "--diff", "--statistics"], "").0, 2);
}

/// Dialect with an error that only the check of the source root finds, errors with safe and unsafe
/// fixes, and two names that would be the same after a fix.
const ROOT: [(&str, &str); 2] = [
    (
        "dialect.rf.hcl",
        indoc! {r#"
            dialect "acme" {
              version = "0.1.0"

              provider "x/acme" {
                version = ">= 1.0.0"
              }
            }
        "#},
    ),
    (
        "rules.rf.hcl",
        indoc! {r#"
            concept "sub-net" {}
            concept "Sub_net" {}
            concept "left" {}

            rule "r" {
              match {
                type  = "t"
                where = (source.a == 1)
              }

              as = concept.acme.sub-net
            }

            rule "s" {
              match {
                type = "u"
              }

              as = concept.nope
            }
        "#},
    ),
];

#[test]
fn fixes_are_applied_if_warnings_are_errors() {
    // The first fix changes the text of another diagnostic for the same comparison. The second one
    // leaves redundant parentheses, which are fixed as well.
    let source = |condition: &str| {
        formatdoc! {r#"
            rule "r" {{
              match {{
                type  = "t"
                where = {condition}
              }}

              as = rf.concept.subnet
            }}
        "#}
    };
    for (before, after, left) in [
        ("source.a == 1 && !(\"1\" == 1)", "source.a == 1 && \"1\" != 1", "mismatched-literals"),
        ("!!(source.a == 1)", "source.a == 1", ""),
    ] {
        let dir = files(&[("a.rf.hcl", &source(before))]);
        let args = ["lint", "-D", "all", "--fix", "--format", "concise", "a.rf.hcl"];
        let (_, out, err) = rf(dir.path(), &args, "");
        assert_eq!(text(&dir, "a.rf.hcl"), source(after));
        assert!(out.contains(left) && !err.contains("reverted"), "{out}{err}");
    }
}

#[test]
fn diff_of_a_source_root_matches_the_fix() {
    let all = ["--unsafe-fixes", "-W", "own-owner-reference"];
    let (shown, fixed) = (files(&ROOT), files(&ROOT));
    let (status, diff, said) =
        rf(shown.path(), &[&["lint", "--diff", "--format", "concise"][..], &all].concat(), "");
    let (_, remaining, done) =
        rf(fixed.path(), &[&["lint", "--fix", "--format", "concise"][..], &all].concat(), "");
    assert_eq!(status, 1);
    let done: String =
        done.split_inclusive('\n').filter(|line| !line.starts_with("fixed `")).collect();
    assert_eq!(said.replace("would be fixed", "fixed").replace(&remaining, ""), done);
    assert!(done.contains("`invalid-label` in `rules.rf.hcl` were reverted"), "{done}");
    assert!(done.contains("fixed, 1 error, 2 warnings"), "{done}");
    assert_eq!(text(&shown, "rules.rf.hcl"), ROOT[1].1);
    let lines = |sign: char| -> Vec<_> {
        diff.lines().skip(2).filter_map(|line| line.strip_prefix(sign)).collect()
    };
    let after = text(&fixed, "rules.rf.hcl");
    assert!(!lines('+').is_empty() && lines('+').iter().all(|line| after.contains(line)), "{diff}");
    assert!(lines('-').iter().all(|line| !after.contains(&format!("{line}\n"))), "{diff}");
}

#[test]
fn standard_input_is_fixed_on_standard_output() {
    let dir = files(&[]);
    let fix = ["lint", "--fix", "--stdin-filename", "x.hcl", "--format", "concise", "-"];
    let (status, out, err) = rf(dir.path(), &fix, TWICE);
    assert_eq!((status, out.as_str()), (1, "a = 1\na = 2\n"));
    assert!(err.starts_with("x.hcl:2:1: error[duplicate-attribute]"), "{err}");
    assert!(err.ends_with("\n1 problem fixed, 1 error\n"), "{err}");
    for text in ["a = 1\n", "a = [\n", "# rf-lint: allow(x)\n", "", "a = {b = 1, b = 2}\n"] {
        assert_eq!(rf(dir.path(), &fix, text).1, text, "what cannot be fixed comes out as it was");
    }
    let diff = ["lint", "--diff", "--stdin-filename", "x.hcl", "-"];
    let (status, out, _) = rf(dir.path(), &diff, MARKED);
    assert_eq!((status, out.lines().next()), (1, Some("--- x.hcl")));
}

#[test]
fn json_summary_counts_remaining_diagnostics() {
    let dir = files(&[("a.hcl", TWICE)]);
    let (_, out, err) = rf(dir.path(), &["lint", "--fix", "--format", "json", "a.hcl"], "");
    let json: serde_json::Value = serde_json::from_str(&out).unwrap();
    assert_eq!(json["summary"]["errors"], 1);
    assert_eq!(json["summary"]["warnings"], 0);
    assert_eq!(err, "fixed `a.hcl`: byte-order-mark (1)\n1 problem fixed, 1 error\n");
}

#[test]
#[cfg(unix)]
fn diagnostics_of_a_file_that_cannot_be_written_remain() {
    let dir = files(&[("a.hcl", MARKED), ("c.hcl", MARKED)]);
    fs::hard_link(dir.path().join("a.hcl"), dir.path().join("b.hcl")).unwrap();
    let arguments = ["lint", "--fix", "--format", "concise", "a.hcl", "c.hcl"];
    let (status, out, err) = rf(dir.path(), &arguments, "");
    assert_eq!(status, 4);
    assert!(out.starts_with("a.hcl:1:1: warning[byte-order-mark]"), "{out}");
    assert!(err.starts_with("error: cannot write `a.hcl`"), "{err}");
    assert!(err.ends_with("1 problem fixed, 1 warning\n"), "{err}");
    assert_eq!((text(&dir, "a.hcl").as_str(), text(&dir, "c.hcl").as_str()), (MARKED, "a = 1\n"));
}

#[test]
fn file_with_a_syntax_error_is_not_fixed() {
    let dir = files(&[("a.hcl", "\u{feff}a = [\n")]);
    let (status, _, err) = rf(dir.path(), &["lint", "--fix", "a.hcl"], "");
    assert_eq!((status, err.as_str()), (1, "1 error, 1 warning\n"));
    assert_eq!(text(&dir, "a.hcl"), "\u{feff}a = [\n");
}

#[test]
fn lints_are_selected_and_ignored_by_lint_group_and_all() {
    let both = "\u{feff}a = { b = 1, b = 2 }\n";
    let dir = files(&[("a.hcl", both)]);
    let found = |flags: &[&str]| {
        let (_, out, _) =
            rf(dir.path(), &[&["lint", "--format=concise", "a.hcl"], flags].concat(), "");
        let names = out.lines().filter_map(|line| line.split(['[', ']']).nth(1).map(str::to_owned));
        names.collect::<Vec<_>>()
    };
    assert_eq!(found(&[]), ["byte-order-mark", "duplicate-object-key"]);
    assert_eq!(found(&["--select", "style"]), ["byte-order-mark"]);
    assert_eq!(
        found(&["--select", "style,suspicious", "--ignore", "style"]),
        ["duplicate-object-key"]
    );
    assert_eq!(found(&["--ignore=style", "--ignore=suspicious"]), [""; 0]);
    assert_eq!(found(&["--select", "all"]), ["byte-order-mark", "duplicate-object-key"]);
    fs::write(dir.path().join("rf-lint.toml"), "[lints]\nstyle = \"allow\"\n").unwrap();
    assert_eq!(found(&["--select", "style"]), ["byte-order-mark"], "who asks wants to see");
    assert_eq!(found(&["--select", "style", "-A", "style"]), [""; 0]);
    let fix = ["lint", "--fix", "--select", "duplicate-object-key", "a.hcl"];
    rf(dir.path(), &fix, "");
    assert_eq!(text(&dir, "a.hcl"), both, "what is not run is not fixed");
}

#[test]
fn unknown_lint_name_is_a_usage_error_with_a_suggestion() {
    let dir = files(&[("a.hcl", "\u{feff}a = [\n")]);
    let refused = |flag: &str, name: &str| {
        let (status, out, err) = rf(dir.path(), &["lint", flag, name, "a.hcl"], "");
        assert_eq!((status, out.as_str()), (2, ""));
        err
    };
    let near = "error: unknown lint or group `stile`; did you mean `style`?\n";
    assert_eq!(refused("--select", "stile"), near);
    assert_eq!(refused("--ignore", "stile"), near);
    assert_eq!(
        refused("--select", "warnings"),
        "error: unknown lint or group `warnings`; run `rf lints` to list all of them\n"
    );
    assert_eq!(
        refused("--ignore", "syntax-error"),
        "error: `syntax-error` is always reported as an error\n"
    );
}

#[test]
fn statistics_are_sorted_by_count() {
    let dir = files(&[("a.hcl", "a = { b = 1, b = 2, b = 3 }\n"), ("b.hcl", MARKED)]);
    let (status, out, err) = rf(dir.path(), &["lint", "--statistics", "a.hcl", "b.hcl"], "");
    let table = indoc! {"
        lint                  count  safe fixes  unsafe fixes  level
        duplicate-object-key      2           0             0  warning
        byte-order-mark           1           1             0  warning
    "};
    assert_eq!((status, out.as_str()), (0, table));
    assert_eq!(err.lines().last(), Some("3 warnings; --fix would fix 1 of these"));
    let (_, out, err) = rf(dir.path(), &["lint", "--statistics", "--fix", "a.hcl", "b.hcl"], "");
    assert_eq!(out.lines().count(), 2, "{out}");
    assert_eq!(err.lines().last(), Some("1 problem fixed, 2 warnings"));
}

#[test]
fn unused_directives_depend_on_the_levels() {
    let dir = files(&[(
        "a.hcl",
        indoc! {"
            # rf-lint: allow(duplicate-object-key) both
            a = { b = 1, b = 2 }
        "},
    )]);
    let silent = (0, String::new(), String::new());
    assert_eq!(rf(dir.path(), &["lint", "a.hcl"], ""), silent);
    assert_eq!(rf(dir.path(), &["lint", "-A", "suspicious", "a.hcl"], ""), silent);
    fs::write(
        dir.path().join("a.hcl"),
        indoc! {"
            # rf-lint: allow(suspicious) both
            a = { b = 1 }
        "},
    )
    .unwrap();
    assert_eq!(rf(dir.path(), &["lint", "-A", "suspicious", "a.hcl"], ""), silent);
    assert!(rf(dir.path(), &["lint", "--select", "style", "a.hcl"], "").1.contains("unused-allow"));
    assert_eq!(rf(dir.path(), &["lint", "-D", "style", "a.hcl"], "").0, 1);
}

#[test]
fn fixes_keep_formatted_files_formatted() {
    let laid_out = indoc! {"
        a  = 1 # rf-lint: allow(style)
        bc = 2 # Words.
    "};
    let untidy = indoc! {"
        a=1 # rf-lint: allow(style)
        bc   =   2
    "};
    let dir = files(&[("a.hcl", laid_out), ("b.hcl", untidy)]);
    rf(dir.path(), &["lint", "--fix", "a.hcl", "b.hcl"], "");
    assert_eq!(text(&dir, "a.hcl"), "a  = 1\nbc = 2 # Words.\n");
    assert_eq!(text(&dir, "b.hcl"), "a=1\nbc   =   2\n");
    assert_eq!(rf(dir.path(), &["fmt", "--check", "a.hcl"], "").0, 0);
}

#[test]
fn fix_may_leave_a_skip_comment_without_effect() {
    let rule = indoc! {r#"
        rule "a" {
          match {
            type = "x"
            # rf-fmt: skip
            where = true
          }

          as = concept.a
        }
    "#};
    let dir = files(&[("a.rf.hcl", rule)]);
    let arguments = ["lint", "--fix", "--unsafe-fixes", "--format", "concise", "a.rf.hcl"];
    let (status, out, err) = rf(dir.path(), &arguments, "");
    assert_eq!((status, err.lines().last()), (0, Some("1 problem fixed, 1 warning")));
    assert!(out.starts_with("a.rf.hcl:4:7: warning[unknown-directive]"), "{out}");
    assert_eq!(text(&dir, "a.rf.hcl"), rule.replace("    where = true\n", ""));
}

#[test]
fn template_with_too_many_constant_conditions_is_left_alone_with_a_reason() {
    let template = format!("a = <<EOT\n{}EOT\n", "- ${true ? 1 : 2}\n".repeat(101));
    let dir = TestDir::new(&[("a.hcl", &format!("{template}b = true ? 1 : 2\n"))]);

    let run = dir.rf(&["lint", "--fix", "a.hcl"]);
    assert!(run.out.contains("more than 100 constant conditions"), "{}", run.out);
    assert_eq!(dir.read("a.hcl"), format!("{template}b = 1\n"));
}
