//! Files that another program changes after `rf` has read them and before it writes them.
//!
//! `rf` locks a file before it writes the file. A test that holds the lock can change the file at
//! exactly this point.

use super::{TIDY, UNTIDY, left_behind};
use crate::helpers::program::{Run, TestDir, make_pipe};
use std::fs::{self, File};
use std::io::Read;
use std::path::Path;
use std::time::{Duration, Instant};

/// Checks whether the process has the file open for writing.
fn has_open(process: u32, file: &Path) -> bool {
    let handles = fs::read_dir(format!("/proc/{process}/fd")).into_iter().flatten().flatten();
    handles.into_iter().any(|handle| {
        let info = handle.path().to_string_lossy().replace("/fd/", "/fdinfo/");
        let writes = || {
            let info = fs::read_to_string(info).unwrap_or_default();
            let flags = info.lines().find_map(|line| line.strip_prefix("flags:"));
            flags.is_some_and(|flags| flags.trim().ends_with('1'))
        };
        fs::read_link(handle.path()).is_ok_and(|to| to == file) && writes()
    })
}

/// Source that `fmt` changes, with a suppression that `lint --fix` removes.
const FIXABLE: &str = concat!(
    "# rf-lint: allow(duplicate-attribute)\n",
    "concept \"c\"{\ndescription=\"what it is\"\n}\n"
);

/// Runs `rf` in a directory with `a.rf.hcl` and `z.rf.hcl`, and calls `act` when it is about to
/// write the first file.
fn between(args: &[&str], act: impl FnOnce(&Path)) -> (TestDir, Run) {
    between_with(UNTIDY, args, act)
}

/// Like [`between`], but with `text` in both files.
fn between_with(text: &str, args: &[&str], act: impl FnOnce(&Path)) -> (TestDir, Run) {
    let dir = TestDir::new(&[("d/a.rf.hcl", text), ("z.rf.hcl", text)]);
    let path = fs::canonicalize(dir.path("d/a.rf.hcl")).expect("it is there");
    let lock = File::open(&path).expect("it can be read");
    lock.lock().expect("it can be locked");
    let mut child = dir.command(args).spawn().expect("the program is built");
    drop(child.stdin.take());
    let begun = Instant::now();
    while !has_open(child.id(), &path) {
        assert!(matches!(child.try_wait(), Ok(None)), "it has ended");
        assert!(begun.elapsed() < Duration::from_secs(60), "it does not come to write");
    }
    act(&path);
    drop(lock);
    let output = child.wait_with_output().expect("it ends");
    let utf8 = |bytes| String::from_utf8(bytes).expect("it is UTF-8");
    let run =
        Run { status: output.status.code(), out: utf8(output.stdout), err: utf8(output.stderr) };
    assert_eq!(left_behind(&dir.path("")), [""; 0]);
    assert_ne!(dir.read("z.rf.hcl"), text, "the other files are still handled");
    (dir, run)
}

const FMT: [&str; 2] = ["fmt", "-j1"];
const CHANGED: &str =
    "error: cannot write `d/a.rf.hcl`: it changed since it was read; run the command again\n";

#[test]
fn file_is_not_changed() {
    let (dir, run) = between(&FMT, |_| {});
    run.status(0).out("d/a.rf.hcl\nz.rf.hcl\n").err("");
    assert_eq!(dir.read("d/a.rf.hcl"), TIDY);
}

#[test]
fn file_is_changed() {
    for changed in ["# new\n", "", &UNTIDY.replace("what", "that")] {
        let act = |path: &Path| fs::write(path, changed).unwrap();
        let (dir, run) = between(&FMT, act);
        run.status(4).out("z.rf.hcl\n").err(CHANGED);
        assert_eq!(dir.read("d/a.rf.hcl"), changed);
    }
}

#[test]
fn file_is_replaced() {
    let act = |path: &Path| {
        fs::write(path.with_extension("new"), "# new\n").unwrap();
        fs::rename(path.with_extension("new"), path).unwrap();
    };
    let (dir, run) = between(&FMT, act);
    run.status(4).out("z.rf.hcl\n").err(CHANGED);
    assert_eq!(dir.read("d/a.rf.hcl"), "# new\n");
}

#[test]
fn file_already_has_the_result() {
    let (dir, run) = between(&FMT, |path| fs::write(path, TIDY).unwrap());
    run.status(0).out("d/a.rf.hcl\nz.rf.hcl\n").err("");
    assert_eq!(dir.read("d/a.rf.hcl"), TIDY);
}

#[test]
fn file_is_removed() {
    let (dir, run) = between(&FMT, |path| fs::remove_file(path).unwrap());
    let sentence = "error: cannot write `d/a.rf.hcl`: it was removed since it was read\n";
    run.status(4).out("z.rf.hcl\n").err(sentence);
    assert!(!dir.path("d/a.rf.hcl").exists());
}

#[test]
fn directory_is_removed() {
    let act = |path: &Path| fs::remove_dir_all(path.parent().unwrap()).unwrap();
    let (dir, run) = between(&FMT, act);
    run.status(4).out("z.rf.hcl\n").err_contains(&["error: cannot write `d/a.rf.hcl`: "]);
    assert!(!dir.path("d").exists());
}

#[test]
fn file_becomes_a_directory() {
    let act = |path: &Path| {
        fs::remove_file(path).unwrap();
        fs::create_dir(path).unwrap();
    };
    let (dir, run) = between(&FMT, act);
    run.status(4).out("z.rf.hcl\n").err(CHANGED);
    assert!(dir.path("d/a.rf.hcl").is_dir());
}

#[test]
fn file_becomes_a_pipe() {
    let act = |path: &Path| {
        fs::remove_file(path).unwrap();
        make_pipe(path);
    };
    let (_, run) = between(&FMT, act);
    run.status(4).out("z.rf.hcl\n").err(CHANGED);
}

#[test]
fn file_becomes_a_symlink() {
    let elsewhere = TestDir::new(&[("b.rf.hcl", UNTIDY)]);
    let act = |path: &Path| {
        fs::remove_file(path).unwrap();
        std::os::unix::fs::symlink(elsewhere.path("b.rf.hcl"), path).unwrap();
    };
    let (dir, run) = between(&FMT, act);
    run.status(4).out("z.rf.hcl\n").err(CHANGED);
    assert!(dir.path("d/a.rf.hcl").is_symlink());
    assert_eq!(elsewhere.read("b.rf.hcl"), UNTIDY, "it was not asked for");
}

#[test]
fn locked_file_is_reported() {
    let dir = TestDir::new(&[("a.rf.hcl", UNTIDY), ("z.rf.hcl", UNTIDY)]);
    let lock = File::open(dir.path("a.rf.hcl")).unwrap();
    lock.lock().unwrap();
    let sentence = "error: cannot write `a.rf.hcl`: it is locked by another program; \
        run the command again later\n";
    dir.rf(&FMT).status(4).out("z.rf.hcl\n").err(sentence);
    let mut text = String::new();
    (&lock).read_to_string(&mut text).unwrap();
    assert_eq!(text, UNTIDY);
    assert_eq!(left_behind(&dir.path("")), [""; 0]);
}

#[test]
fn fixes_do_not_overwrite_a_change() {
    let act = |path: &Path| fs::write(path, "# new\n").unwrap();
    let args = ["lint", "--fix", "-j1"];
    let (dir, run) = between_with(FIXABLE, &args, act);
    assert_eq!(run.status, Some(4), "{run:?}");
    assert!(run.err.contains(CHANGED), "{run:?}");
    assert_eq!(dir.read("d/a.rf.hcl"), "# new\n");
}
