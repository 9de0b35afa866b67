//! A file that was not checked is in every report, with the cause.

use crate::helpers::program::TestDir;
use serde_json::Value;

const FORMATS: [&str; 7] = ["text", "concise", "json", "sarif", "github", "gitlab", "junit"];
const UTF16: &[u8] = b"\xff\xfea\0=\x001\0\n\0";

fn assert_reported(format: &str, report: &str, name: &str, cause: &str) {
    assert!(report.contains(name) && report.contains(cause), "{format}, {cause}: {report}");
    match format {
        "json" | "sarif" | "gitlab" => drop(serde_json::from_str::<Value>(report).unwrap()),
        "junit" => {
            let xml = roxmltree::Document::parse(report).unwrap();
            let mut tests = xml.descendants().filter(|node| node.has_tag_name("testcase"));
            assert!(tests.all(|test| test.first_element_child().is_some()), "passed: {report}");
        }
        _ => {}
    }
}

/// Checks all formats and modes of a run in which `odd.hcl` is not checked.
fn assert_everywhere(dir: &TestDir, paths: &[&str], status: i32, cause: &str) {
    let run = |args: &[&str]| {
        dir.pipe(&[args, paths].concat(), UTF16).status(status).err_contains(&[cause])
    };
    for format in &FORMATS[1..] {
        assert_reported(format, &run(&["lint", "--format", format]).out, "odd.hcl", cause);
    }
    let reports = FORMATS.map(|format| format!("--report={format}=.{format}"));
    for mode in ["--max-warnings=0", "--fix", "--diff"] {
        run(&[&["lint", mode][..], &reports.each_ref().map(String::as_str)].concat()).out("");
        for format in FORMATS {
            assert_reported(format, &dir.read(&format!(".{format}")), "odd.hcl", cause);
            dir.write(&format!(".{format}"), "");
        }
    }
    assert!(run(&["lint", "--statistics"]).out.contains("ed-file"));
    for mode in ["--quiet", "--check", "--diff"] {
        run(&["fmt", mode]).out("");
    }
}

#[test]
fn other_encodings_and_formats() {
    for (bytes, status, cause) in [
        (UTF16, 4, "writes UTF-16"),
        (b"# \xf6\na = \"\xf6\"\n", 4, "invalid UTF-8 at line 2, column 6 (byte 9)"),
        (b"\"a.b\" = 1\n", 0, "looks like HCL 1"),
        (b"a = {{ b }}\n", 0, "looks like a template"),
    ] {
        let dir = TestDir::new(&[("good.hcl", "a = 1\n")]);
        dir.write("odd.hcl", bytes);
        assert_everywhere(&dir, &[], status, cause);
        assert_eq!(std::fs::read(dir.path("odd.hcl")).unwrap(), bytes);
    }
}

#[test]
fn missing_files_and_standard_input() {
    let dir = TestDir::new(&[]);
    assert_everywhere(&dir, &["odd.hcl"], 4, "does not exist");
    assert_everywhere(&dir, &["--stdin-filename", "odd.hcl"], 4, "writes UTF-16");
    let run = dir.rf(&["schema", "check", "--format", "junit", "odd.hcl"]).status(4);
    assert_reported("junit", &run.out, "odd.hcl", "does not exist");
}

#[test]
#[cfg(unix)]
fn broken_symlinks_and_pipes() {
    let dir = TestDir::new(&[]);
    std::os::unix::fs::symlink("gone", dir.path("odd.hcl")).unwrap();
    assert_everywhere(&dir, &[], 4, "broken symlink");
    let dir = TestDir::new(&[]);
    crate::helpers::program::make_pipe(&dir.path("odd.hcl"));
    assert_everywhere(&dir, &[], 4, "not a regular file");
}

#[test]
fn summaries_count_an_error_and_not_a_checked_file() {
    let dir = TestDir::new(&[("a.hcl", "a = b.0\n")]);
    dir.write("odd.hcl", UTF16);
    let output = dir.command(&["lint", "--format", "json"]).output().unwrap();
    assert!(String::from_utf8_lossy(&output.stderr).contains("checked 1 file: "));
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(report["summary"]["errors"], 1);
    dir.rf(&["explain", report["diagnostics"][0]["lint"].as_str().unwrap()]).status(0);
}

#[test]
fn an_unreadable_file_that_is_not_requested_is_a_warning() {
    let dir = TestDir::new(&[("main.tf", "output \"replicas\" {\n  value = 3\n}\n")]);
    dir.write("legacy.tf", b"a = \"\xff\"\n");

    for command in ["lint", "check"] {
        let run = dir.rf(&[command, "main.tf"]).status(0);
        assert!(run.err.starts_with("warning: cannot read `legacy.tf`"), "{run:#?}");
        assert!(!run.err.contains("error:"), "{run:#?}");
    }
    dir.rf(&["lint"]).status(4).err_contains(&["error: cannot read `legacy.tf`"]);
}
