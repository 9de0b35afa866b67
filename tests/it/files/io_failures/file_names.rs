//! Unusual file names.

use super::{TIDY, UNTIDY};
use crate::helpers::program::TestDir;
use indoc::indoc;
use std::ffi::OsStr;
use std::fs;
use std::os::unix::ffi::OsStrExt;

#[test]
fn names_that_are_not_utf_8_are_printed_unchanged() {
    let dir = TestDir::new(&[]);
    let name = OsStr::from_bytes(b"\xff\xfe.rf.hcl");
    fs::write(dir.path("").join(name), "a = \n").unwrap();
    for format in ["text", "concise", "json", "sarif", "github", "gitlab", "junit"] {
        let run = dir.rf(&["lint", "--format", format]).status(1);
        assert!(
            run.out.contains("\u{fffd}") || run.out.contains("%EF%BF%BD%EF%BF%BD.rf.hcl"),
            "{format}: {run:?}"
        );
    }
    fs::write(dir.path("").join(name), UNTIDY).unwrap();
    let output = dir.command(&["fmt"]).output().unwrap();
    assert_eq!((output.status.code(), &output.stdout[..]), (Some(0), &b"\xff\xfe.rf.hcl\n"[..]));
    assert_eq!(fs::read_to_string(dir.path("").join(name)).unwrap(), TIDY);
}

#[test]
fn control_characters_in_names_are_escaped() {
    let name = "a\u{1b}[31m\u{202e}\n.rf.hcl";
    let dir = TestDir::new(&[(name, "a = \n")]);
    for format in ["text", "concise"] {
        let run = dir.rf(&["lint", "--format", format]).status(1);
        assert!(!run.out.contains(['\u{1b}', '\u{202e}']), "{run:?}");
        assert!(run.out.contains("a␛[31m<U+202E> .rf.hcl:1:"), "{run:?}");
    }
    fs::write(dir.path(name), b"\xff").unwrap();
    let run = dir.rf(&["lint"]).status(4);
    assert!(!run.err.contains(['\u{1b}', '\u{202e}']), "{run:?}");
}

#[test]
fn longest_file_names_are_supported() {
    let name = format!("{}.rf.hcl", "x".repeat(255 - ".rf.hcl".len()));
    let dir = TestDir::new(&[(&name, UNTIDY)]);
    dir.rf(&["fmt"]).status(0).out(&format!("{name}\n")).err("");
    assert_eq!(dir.read(&name), TIDY);
}

#[test]
fn names_that_look_like_options() {
    let names = ["-", "--check", "-q.rf.hcl", "a b.rf.hcl", "é.rf.hcl", "$(x).rf.hcl"];
    let files: Vec<_> = names.iter().map(|name| (*name, UNTIDY)).collect();
    let dir = TestDir::new(&files);
    let run = dir.rf(&["fmt"]).status(0).err("");
    assert_eq!(
        run.out,
        indoc! {"
            $(x).rf.hcl
            -q.rf.hcl
            a b.rf.hcl
            é.rf.hcl
        "}
    );
    dir.rf(&["fmt", "--", "--check", "./-"]).status(0).out("-\n--check\n").err("");
}
