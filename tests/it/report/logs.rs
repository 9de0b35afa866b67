//! Reports as CI services read them: paths, names of tests, and no commands from files.

use crate::helpers::program::{TestDir, command, finish};
use std::collections::HashSet;

const UNTIDY: &str = "a = b.0\n";

#[test]
fn paths_are_relative_to_the_repository_of_the_file() {
    // As after `actions/checkout` with `path: project`.
    let workspace = TestDir::new(&[
        ("project/.git/HEAD", ""),
        ("project/infra/a.hcl", UNTIDY),
        ("project/vendor/.git", "gitdir: ../.git/modules/vendor\n"),
        ("project/vendor/b.hcl", UNTIDY),
    ]);
    std::fs::remove_dir(workspace.path(".git")).unwrap();
    for (directory, path) in [("", "."), ("", "project"), ("project", "."), ("project/infra", "..")]
    {
        for (format, before) in
            [("github", "file="), ("gitlab", "\"path\":\""), ("sarif", "\"uri\":\"")]
        {
            for is_in_ci in [true, false] {
                let mut rf =
                    command(&workspace.path(directory), &["lint", "--format", format, path]);
                rf.envs(is_in_ci.then(|| ("GITHUB_WORKSPACE", workspace.path(""))));
                let out = finish(&mut rf, b"").out;
                for expected in ["infra/a.hcl", "vendor/b.hcl"] {
                    assert!(
                        out.contains(&format!("{before}{expected}")),
                        "{directory} {path}: {out}"
                    );
                }
            }
        }
    }
}

#[test]
fn names_of_tests_are_unique() {
    let text = "resource \"aws_route53_record\" \"a\" {}\n";
    let dir = TestDir::new(&[("a/main.tf", text), ("b/main.tf", text)]);
    let out = dir.rf(&["lint", "--format", "junit"]).out;
    let xml = roxmltree::Document::parse(&out).unwrap();
    let tests = xml.descendants().filter(|node| node.has_tag_name("testcase"));
    let names: Vec<&str> = tests.map(|test| test.attribute("name").unwrap()).collect();
    assert!(names.iter().any(|name| name.ends_with(" #2")), "{names:?}");
    assert_eq!(names.iter().collect::<HashSet<_>>().len(), names.len(), "{names:?}");
}

#[test]
#[cfg(unix)]
fn files_cannot_write_commands_or_escape_sequences() {
    let text = "locals {\n  a=local.b[\"##[error]\u{1b}[2J\u{9b}\"] # ##[error]\u{1b}[2J\n  b=local.c[\"##vso[task.complete]\"]\n}\n\
                resource \"##[error]\\u001b\\n::error::\\u009b\" \"a\" {}\n";
    let names = [
        "::error::a.tf",
        " ::error::b.tf",
        "##[error].tf",
        "##vso[task.complete].tf",
        "\u{1b}[2J\u{9b}.tf",
        "c\n::error::.tf",
    ];
    let dir = TestDir::new(&names.map(|name| (name, text)));
    dir.write("::error::##[error]\u{1b}.hcl", "a = {{ .B }}\n");
    dir.write("::error::##[error]\u{1b}/a.tf", "a = [\n##[error]\n");
    let formats = ["text", "concise", "json", "sarif", "github", "gitlab", "junit"];
    let lints = formats.map(|format| vec!["lint", "--format", format]);
    let others = [
        vec!["fmt", "--check"],
        vec!["providers"],
        vec!["providers", "--format", "json"],
        vec!["lint", "::error::##[gone"],
    ];
    for args in lints.into_iter().chain(others) {
        let run = dir.rf(&args);
        for line in run.out.lines().chain(run.err.lines()) {
            let is_own = args.contains(&"github")
                && ["::error file=", "::warning file=", "::notice title=not checked"]
                    .iter()
                    .any(|command| line.starts_with(command));
            let start = line.trim_start();
            assert!(
                is_own || !start.starts_with("::") || start.starts_with("::: "),
                "{args:?}: {line}"
            );
            assert!(
                !line.contains("##[")
                    && !line.contains("##vso[")
                    && !line.contains(char::is_control),
                "{args:?}: {line:?}"
            );
        }
    }
    let report: serde_json::Value =
        serde_json::from_str(&dir.rf(&["lint", "--format", "json"]).out).unwrap();
    let diagnostics = report["diagnostics"].as_array().unwrap();
    assert!(names.iter().all(|name| diagnostics.iter().any(|found| found["path"] == *name)));
    assert!(dir.rf(&["fmt", "--diff", names[2]]).out.contains("# ##[error]\u{1b}[2J\n"));
}

#[test]
#[ignore = "needs script of util-linux"]
fn a_terminal_gets_no_escape_sequence_from_a_diff() {
    let dir = TestDir::new(&[("a.hcl", "a=1 # \u{1b}[2J\n")]);
    for args in ["--diff", "- < a.hcl"] {
        let shown = dir.on_terminal(&format!("fmt {args}"));
        assert!(shown.contains("a = 1 # ␛[2J") && !shown.contains('\u{1b}'), "{shown:?}");
    }
}

/// An unformatted file with a fixable warning, and with commands in the lines around both.
const WITH_COMMANDS: &str =
    "a=b.0 # ##[error]one\n/*\n::error::two\r::error::three\n##vso[task.complete]\n*/\nc=d.0\n";

#[test]
fn a_diff_has_no_commands_in_ci() {
    let dir = TestDir::new(&[("a.hcl", WITH_COMMANDS)]);
    for variable in ["GITHUB_ACTIONS", "TF_BUILD"] {
        for name in ["fmt", "lint", "check"] {
            let run = finish(dir.command(&[name, "--diff"]).env(variable, "true"), b"")
                .err_contains(&["the diff of `a.hcl` escapes a CI command"]);
            for escaped in ["##⟦error]one", " ∶:error::two\r∶:error::three", "##vso⟦task"] {
                assert!(run.out.contains(escaped), "{variable} {name}: {run:#?}");
            }
        }
    }
}

#[test]
fn a_diff_that_is_saved_in_ci_is_exact() {
    let dir = TestDir::new(&[("a.hcl", WITH_COMMANDS)]);
    let patch = std::fs::File::create(dir.path("format.patch")).unwrap();
    finish(dir.command(&["fmt", "--diff"]).env("GITHUB_ACTIONS", "true").stdout(patch), b"");

    assert!(dir.read("format.patch").contains("##[error]one"));
    assert_eq!(dir.read("format.patch"), dir.rf(&["fmt", "--diff"]).out);
}

#[test]
fn github_gets_likely_mistakes_first() {
    let dir = TestDir::new(&[
        ("a.hcl", "port = ports.0\n"),
        ("b.nomad", "job \"web\" {\n  priority = [[ priority ]]\n}\n"),
        ("c.hcl", "port = true ? 80 : 443\n"),
    ]);
    let run = dir.rf(&["lint", "--format", "github", "--report", "github=report.txt"]).status(0);

    for report in [run.out, dir.read("report.txt")] {
        let titles = report.split(",title=").skip(1).filter_map(|rest| rest.split("::").next());
        assert_eq!(
            titles.collect::<Vec<_>>(),
            ["constant-conditional", "legacy-index", "skipped-file"]
        );
    }
}
