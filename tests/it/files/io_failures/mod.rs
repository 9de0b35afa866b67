//! Failures outside the program: full disks, signals, concurrent changes, and files that are not
//! regular. Each source must contain either its old or its new text, no temporary files may be
//! left, and the exit status and message must be correct.

mod concurrent_changes;
mod concurrent_runs;
mod disk;
mod file_kinds;
mod file_names;
mod many_files;
mod signals;
mod standard_streams;
mod unusable_files;

use crate::helpers::program::{Run, TestDir, clean_command};
use indoc::indoc;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

/// Source that `fmt` changes.
const UNTIDY: &str = indoc! {r#"
    concept "c"{
    description="what it is"
    }
"#};
/// Formatted text of `UNTIDY`.
const TIDY: &str = indoc! {r#"
    concept "c" {
      description = "what it is"
    }
"#};

/// Returns the text of the source with this number, which is a longer version of `TIDY` or
/// `UNTIDY`.
fn source(number: usize, tidy: bool) -> String {
    let (before, after) = if tidy { TIDY } else { UNTIDY }.split_once("\"c\"").unwrap();
    let many: Vec<_> = (0..16).map(|n| format!("{before}\"c-{number}-{n}\"{after}")).collect();
    many.join("\n")
}

/// Returns the path of the source with this number.
fn name(number: usize) -> String {
    format!("d{}/f{number}.rf.hcl", number % 3)
}

/// Writes the unformatted sources with the numbers below `count`.
fn write_untidy(dir: &TestDir, count: usize) {
    for number in 0..count {
        dir.write(&name(number), source(number, false));
    }
}

/// Checks that each source is either completely formatted or unchanged, and returns the number of
/// formatted ones.
fn count_tidy(dir: &TestDir, count: usize) -> usize {
    let is_tidy = |number: &usize| {
        let text = dir.read(&name(*number));
        let tidy = text == source(*number, true);
        assert!(tidy || text == source(*number, false), "half of a file: {text}");
        tidy
    };
    (0..count).filter(is_tidy).count()
}

/// Returns the hidden files below `directory`, except those of git. An interrupted write would
/// leave such files.
fn left_behind(directory: &Path) -> Vec<String> {
    let mut found = Vec::new();
    for entry in fs::read_dir(directory).expect("it is a directory") {
        let entry = entry.expect("it can be listed");
        let name = entry.file_name().to_string_lossy().into_owned();
        if name != ".git" && name.starts_with('.') {
            found.push(name);
        } else if entry.file_type().is_ok_and(|kind| kind.is_dir()) {
            found.extend(left_behind(&entry.path()));
        }
    }
    found
}

/// Runs a shell `script` in `dir` with a private mount namespace. `$RF` is the program.
fn with_mounts(dir: &TestDir, script: &str) -> Run {
    let try_out = dir.path("try-to-mount");
    fs::create_dir_all(&try_out).expect("it is new");
    for how in [&["--mount"][..], &["--mount", "--map-root-user"]] {
        let unshare = || {
            let mut command = clean_command("unshare");
            command.args(how).args(["sh", "-c"]);
            command
        };
        let tried = unshare().arg("mount -t tmpfs tmpfs \"$0\"").arg(&try_out).output();
        if tried.is_ok_and(|run| run.status.success()) {
            let mut command = unshare();
            command.arg(format!("set -e; {script}")).current_dir(dir.path(""));
            command.env("RF", env!("CARGO_BIN_EXE_rf"));
            return shell(&mut command);
        }
    }
    panic!("`unshare` is not installed, or nothing may be mounted here");
}

/// Runs `command` to its end and returns its output.
fn shell(command: &mut Command) -> Run {
    let output = command.stdin(Stdio::null()).output().expect("it can be started");
    Run {
        status: output.status.code(),
        out: String::from_utf8_lossy(&output.stdout).into_owned(),
        err: String::from_utf8_lossy(&output.stderr).into_owned(),
    }
}

/// Runs a shell `script` in `dir`. `$RF` is the program.
fn script(dir: &TestDir, script: &str) -> Run {
    let mut command = clean_command("sh");
    command.args(["-c", script]).current_dir(dir.path(""));
    shell(command.env("RF", env!("CARGO_BIN_EXE_rf")))
}
