//! Tests of `rf lint --format` with every format, and of `--report`.

use crate::helpers::program::{TestDir, finish};
use indoc::indoc;
use std::fs;

const FORMATS: [&str; 7] = ["text", "concise", "json", "sarif", "github", "gitlab", "junit"];

/// Configuration that includes plain HCL files.
const ALL: (&str, &str) = (
    "rf-lint.toml",
    indoc! {r#"
        [files]
        include = ["**/*.hcl"]
    "#},
);

const BAD: &str = "a = 1\na = 2\n";

#[test]
fn report_file_equals_the_printed_report() {
    let dir = TestDir::new(&[ALL, ("bad.hcl", BAD), ("good.hcl", "a = 1\n")]);
    let mut args = vec!["lint".to_owned()];
    for format in FORMATS {
        args.push(format!("--report={format}=out.{format}"));
    }
    let args: Vec<_> = args.iter().map(String::as_str).collect();
    let run = dir.rf(&args).status(1);
    assert!(run.out.starts_with("error[duplicate-attribute]"), "{}", run.out);
    for format in FORMATS {
        let printed = dir.rf(&["lint", "--format", format]).status(1).err("1 error\n").out;
        assert!(printed.contains("already set"), "{format}: {printed}");
        assert_eq!(dir.read(&format!("out.{format}")), printed);
    }
}

#[test]
fn report_beside_a_diff_describes_the_files_as_they_are() {
    let dir = TestDir::new(&[ALL, ("bad.hcl", BAD), ("untidy.hcl", "a=1\n")]);
    let printed = dir.rf(&["check", "--format", "junit"]).status(1).out;
    assert!(printed.contains("untidy.hcl"), "{printed}");

    dir.rf(&["check", "--diff", "--report", "junit=out"]).status(1);
    assert_eq!(dir.read("out"), printed);
}

#[test]
fn reports_without_diagnostics_are_complete() {
    let dir = TestDir::new(&[ALL, ("good.hcl", "a = 1\n")]);
    for format in FORMATS {
        let report = format!("{format}=out");
        let run = dir.rf(&["lint", "--format", format, "--report", &report]).status(0).err("");
        assert_eq!(dir.read("out"), run.out, "{format}");
        match format {
            "text" | "concise" | "github" => assert_eq!(run.out, ""),
            "junit" => assert!(run.out.ends_with("</testsuites>\n"), "{}", run.out),
            _ => assert!(serde_json::from_str::<serde_json::Value>(&run.out).is_ok()),
        }
    }
}

#[test]
fn report_replaces_the_previous_one() {
    let dir = TestDir::new(&[ALL, ("bad.hcl", BAD), ("out", &"old\n".repeat(1000))]);
    dir.rf(&["lint", "--report", "concise=out"]).status(1);
    assert!(dir.read("out").starts_with("bad.hcl:2:1: error["));
    let left = fs::read_dir(dir.path(".")).unwrap().count();
    assert_eq!(left, 4, "the repository, its configuration, the source and the report");
}

#[test]
fn failed_report_does_not_stop_other_reports() {
    let dir = TestDir::new(&[ALL, ("bad.hcl", BAD), ("dir/x", "")]);
    let args = ["lint", "--report", "json=no/out", "--report", "json=dir", "--report", "json=out"];
    let run = dir.rf(&args).status(4).err_contains(&[
        "error: cannot write the report `no/out`: directory `no` does not exist",
        "error: cannot write the report `dir`: ",
        "1 error",
    ]);
    assert!(run.out.contains("duplicate-attribute"));
    assert!(dir.read("out").contains("duplicate-attribute"));
}

#[test]
fn usage_errors_are_reported() {
    let dir = TestDir::new(&[ALL, ("bad.hcl", BAD)]);
    for (value, said) in [
        ("json", "expected FORMAT=FILE, where FORMAT is one of text, concise, json"),
        ("jsn=out", "unknown format `jsn`"),
        ("json=", "missing file name after `json=`"),
        ("json=-", "use `--format json` to write to standard output"),
    ] {
        dir.rf(&["lint", "--report", value]).status(2).out("").err_contains(&[said]);
    }
    let twice = ["lint", "--report", "json=out", "--report", "sarif=./out"];
    dir.rf(&twice).status(2).out("").err("error: cannot write two reports to `./out`\n");
    assert!(!dir.path("out").exists());
    let over = ["lint", "--report", "json=./bad.hcl", "bad.hcl"];
    let said = "error: cannot write a report to `./bad.hcl`: it is one of the files to check\n";
    let before = dir.read("bad.hcl");
    dir.rf(&over).status(2).out("").err(said);
    assert_eq!(dir.read("bad.hcl"), before);
    dir.rf(&["lint", "--format", "xml"]).status(2).out("").err_contains(&["xml"]);
}

#[test]
fn paths_are_relative_to_the_repository_root() {
    let dir = TestDir::new(&[ALL, ("infra/a/bad.hcl", BAD)]);
    let here = fs::canonicalize(dir.path("infra")).unwrap();
    let root = here.parent().unwrap();
    for variable in ["GITHUB_WORKSPACE", "CI_PROJECT_DIR"] {
        for (format, said) in [
            ("github", "::error file=infra/a/bad.hcl,line=2,"),
            ("gitlab", "\"path\":\"infra/a/bad.hcl\""),
            ("sarif", "\"uri\":\"infra/a/bad.hcl\""),
            ("concise", "\na/bad.hcl:2:1: "),
        ] {
            let mut command = dir.command(&["lint", "--format", format]);
            let run = finish(command.current_dir(&here).env(variable, root), b"").status(1);
            assert!(format!("\n{}", run.out).contains(said), "{}", run.out);
        }
    }
}

#[cfg(unix)]
mod unix {
    use super::*;
    use std::os::unix::fs::{PermissionsExt, symlink};
    use std::process::Stdio;

    #[test]
    fn report_is_readable_and_symlinks_are_kept() {
        let dir = TestDir::new(&[ALL, ("bad.hcl", BAD), ("real", "old")]);
        symlink("real", dir.path("link")).unwrap();
        dir.rf(&["lint", "--report", "json=new", "--report", "concise=link"]).status(1);
        assert!(dir.read("real").contains("duplicate-attribute"));
        assert!(fs::symlink_metadata(dir.path("link")).unwrap().is_symlink());
        // A new file has the permissions that the umask allows.
        fs::write(dir.path("mask"), "").unwrap();
        let mode = |name| fs::metadata(dir.path(name)).unwrap().permissions().mode();
        assert_eq!(mode("new"), mode("mask"));
    }

    #[test]
    fn report_can_be_written_to_a_device() {
        let dir = TestDir::new(&[ALL, ("bad.hcl", BAD)]);
        dir.rf(&["lint", "--report", "json=/dev/null"]).status(1);
        assert!(!fs::metadata("/dev/null").unwrap().is_file());
        dir.rf(&["lint", "--report", "json=/dev/full"]).status(4).err_contains(&["cannot write"]);
    }

    #[test]
    fn report_is_complete_if_standard_output_is_closed() {
        let dir = TestDir::new(&[ALL]);
        for n in 0..300 {
            dir.write(&format!("{n:03}.hcl"), BAD);
        }
        let mut command = dir.command(&["lint", "--report", "concise=out", "-j1"]);
        let mut child = command.stdin(Stdio::null()).spawn().unwrap();
        drop(child.stdout.take());
        drop(child.stderr.take());
        assert_eq!(child.wait().unwrap().code(), Some(1));
        assert_eq!(dir.read("out").lines().count(), 300);
    }
}
