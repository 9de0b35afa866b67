//! Tests of the limits within which a run without a terminal gets hints.

use crate::helpers::program::{TestDir, run_with_summary};
use std::io::Write;

const PLACEHOLDER: &str = "host = \"${HOST}\"\n";

fn has_hint(dir: &TestDir, command: &str) -> bool {
    run_with_summary(&dir.path("."), &[command]).status(0).err.contains("note: ")
}

#[test]
fn a_run_with_more_than_ten_files_has_no_hints() {
    let dir = TestDir::new(&[]);
    for number in 1..=11 {
        dir.write(&format!("{number}.hcl"), PLACEHOLDER);
        assert_eq!(has_hint(&dir, "fmt"), number <= 10, "{number} files");
    }
}

#[test]
fn a_run_with_more_than_64_kibibytes_has_no_hints() {
    let dir = TestDir::new(&[("a.hcl", "port = 80\n")]);
    assert!(has_hint(&dir, "lint"));

    dir.write("b.hcl", "# A comment.\n".repeat(6000));
    assert!(!has_hint(&dir, "lint"));
}

#[test]
fn a_quiet_run_has_no_hints() {
    let dir = TestDir::new(&[("a.hcl", "port = 80\n")]);
    run_with_summary(&dir.path("."), &["lint", "-q"]).status(0).err("");
}

#[test]
fn standard_input_has_no_hints() {
    let dir = TestDir::new(&[]);
    for args in [&["fmt", "-"][..], &["lint", "--stdin-filename", "a.hcl"]] {
        let mut child = dir.command(args).spawn().unwrap();
        child.stdin.take().unwrap().write_all(PLACEHOLDER.as_bytes()).unwrap();
        let output = child.wait_with_output().unwrap();
        assert!(!String::from_utf8_lossy(&output.stderr).contains("note: "), "{args:?}");
    }
}
