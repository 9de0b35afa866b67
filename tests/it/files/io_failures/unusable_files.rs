//! Files that cannot be processed: `rf` must print an error with the name of the file and process
//! all others. Also tests pipes that are closed early.

use crate::helpers::program::TestDir;
use std::fs;
use std::io::Read;
use std::os::unix::fs::symlink;

/// Source root that `fmt` changes and that has no diagnostics.
const UNTIDY: &str = "dialect \"z\"{version=\"1.0.0\"}\n";
const TIDY: &str = "dialect \"z\" { version = \"1.0.0\" }\n";

/// Creates a directory with an unformatted source and the files that `make` creates, which sort
/// before it.
fn beside(make: impl FnOnce(&TestDir)) -> TestDir {
    let dir = TestDir::new(&[("z.rf.hcl", UNTIDY)]);
    make(&dir);
    dir
}

/// Checks that `fmt` and `lint` print `sentence`, exit with status 4, and format `z.rf.hcl`.
fn assert_said(dir: &TestDir, sentence: &str) {
    let error = format!("error: {sentence}\n");
    dir.rf(&["lint"]).status(4).out("").err(&error);
    dir.rf(&["fmt", "--check"]).status(4).out("z.rf.hcl\n").err(&error);
    dir.rf(&["fmt"]).status(4).out("z.rf.hcl\n").err(&error);
    assert_eq!(dir.read("z.rf.hcl"), TIDY);
}

#[test]
fn not_utf_8() {
    for (bytes, why) in [
        (&b"a = \"\xff\"\n"[..], "invalid UTF-8 at line 1, column 6 (byte 5)"),
        (b"a = 1\n# \xc3\xa9 \xc3(\n", "invalid UTF-8 at line 2, column 5 (byte 11)"),
        (b"\xff\xfea\0=\0", "invalid UTF-8 at line 1, column 1 (byte 0)"),
    ] {
        let dir = beside(|dir| dir.write("a.rf.hcl", bytes));
        let advice = "save it as UTF-8 (Windows PowerShell writes UTF-16)";
        assert_said(&dir, &format!("cannot read `a.rf.hcl`: {why}; {advice} (FILE_UNREADABLE)"));
        assert_eq!(fs::read(dir.path("a.rf.hcl")).unwrap(), bytes, "it is as it was");
    }
    let dir = TestDir::new(&[]);
    let run = dir.pipe(&["fmt", "-"], b"\xff").status(4).out("");
    run.err_contains(&["error: cannot read `stdin.rf.hcl`: invalid UTF-8 at line 1, column 1"]);
}

#[test]
fn unreadable() {
    // Regular file that cannot be read from its start.
    let mem = "/proc/self/mem";
    if fs::metadata(mem).is_ok() {
        let dir = beside(|_| {});
        let run = dir.rf(&["fmt", mem, "z.rf.hcl"]).status(4).out("z.rf.hcl\n");
        run.err("error: cannot read `/proc/self/mem`: input/output error (FILE_UNREADABLE)\n");
    }
    let dir = beside(|dir| {
        use std::os::unix::fs::PermissionsExt;
        dir.write("a.rf.hcl", UNTIDY);
        fs::set_permissions(dir.path("a.rf.hcl"), fs::Permissions::from_mode(0o000)).unwrap();
    });
    // The superuser can read every file.
    if fs::read(dir.path("a.rf.hcl")).is_err() {
        assert_said(&dir, "cannot read `a.rf.hcl`: permission denied (FILE_UNREADABLE)");
    } else {
        dir.rf(&["fmt"]).status(0).out("a.rf.hcl\nz.rf.hcl\n").err("");
    }
}

#[test]
fn missing() {
    let dir = beside(|_| {});
    let run = dir.rf(&["fmt", "no/such.hcl", "z.rf.hcl"]).status(4).out("z.rf.hcl\n");
    run.err("error: `no/such.hcl` does not exist\n");
}

#[test]
fn directory_with_a_source_extension() {
    let dir = beside(|dir| dir.write("a.rf.hcl/b.rf.hcl", UNTIDY));
    dir.rf(&["fmt"]).status(0).out("a.rf.hcl/b.rf.hcl\nz.rf.hcl\n").err("");
    fs::create_dir(dir.path("b.hcl")).unwrap();
    dir.rf(&["fmt", "b.hcl"]).status(0).out("").err("warning: no HCL files found in `b.hcl`\n");
}

#[test]
fn dangling_symlink() {
    let dir = beside(|dir| symlink("nowhere", dir.path("a.rf.hcl")).unwrap());
    assert_said(
        &dir,
        "`a.rf.hcl` is a broken symlink; restore its target or remove it (FILE_UNREADABLE)",
    );
    assert!(dir.path("a.rf.hcl").is_symlink(), "it is as it was");
}

#[test]
fn symlink_to_another_directory() {
    let outside = TestDir::new(&[("a.rf.hcl", UNTIDY)]);
    let dir = beside(|dir| symlink(outside.path("a.rf.hcl"), dir.path("a.rf.hcl")).unwrap());
    let run = dir.rf(&["fmt"]).status(4).out("z.rf.hcl\n");
    run.err_contains(&["error: `a.rf.hcl` is a symlink to `", "(SYMLINK_OUTSIDE_ROOT)"]);
    assert_eq!(outside.read("a.rf.hcl"), UNTIDY);
    dir.rf(&["fmt", "a.rf.hcl"]).status(0).out("a.rf.hcl\n").err("");
    assert_eq!(outside.read("a.rf.hcl"), TIDY, "named outright it is taken");
    assert!(dir.path("a.rf.hcl").is_symlink());
}

#[test]
fn empty_files_are_valid() {
    let dir = beside(|dir| {
        dir.write("a.rf.hcl", "");
        dir.write("b.rf.hcl", "\n\n");
    });
    dir.rf(&["lint"]).status(0).out("").err("");
    dir.rf(&["fmt"]).status(0).out("b.rf.hcl\nz.rf.hcl\n").err("");
    assert_eq!((dir.read("a.rf.hcl"), dir.read("b.rf.hcl")), (String::new(), String::new()));
    dir.write("c.rf.json", "");
    dir.rf(&["fmt"]).status(1).out("").err_contains(&[" --> c.rf.json:1:1\n"]);
}

#[test]
fn file_that_cannot_be_written() {
    use std::os::unix::fs::PermissionsExt;
    let dir = beside(|dir| dir.write("d/a.rf.hcl", UNTIDY));
    let mode = |mode| {
        fs::set_permissions(dir.path("d"), fs::Permissions::from_mode(mode)).unwrap();
    };
    mode(0o555);
    // The superuser can write everywhere.
    let free = fs::write(dir.path("d/probe"), "").is_ok();
    let run = dir.rf(&["fmt"]);
    mode(0o755);
    if free {
        run.status(0).out("d/a.rf.hcl\nz.rf.hcl\n");
    } else {
        run.status(4).out("z.rf.hcl\n").err_contains(&["`d/a.rf.hcl`"]);
        assert_eq!(dir.read("d/a.rf.hcl"), UNTIDY);
    }
}

/// Creates a directory for which the output of `rf` exceeds the capacity of a pipe.
fn much_output() -> TestDir {
    let dir = TestDir::new(&[]);
    for n in 0..60 {
        let text = "attribute = 1\n".repeat(40);
        dir.write(&format!("f{n}.rf.hcl"), text);
    }
    dir
}

#[test]
fn closed_pipe_ends_the_run_without_an_error() {
    let dir = much_output();
    let tidy = TestDir::new(&[]);
    let long = "with-a-long-name-".repeat(12);
    for n in 0..500 {
        tidy.write(&format!("{long}/f{n}.rf.hcl"), UNTIDY);
    }
    for mut command in [
        dir.command(&["lint"]),
        dir.command(&["lint", "--format", "json", "-j", "8"]),
        tidy.command(&["fmt", "--check"]),
        tidy.command(&["fmt", "--diff", "-j1"]),
        dir.command(&["man"]),
        dir.command(&["completions", "bash"]),
        dir.command(&["--help"]),
        dir.command(&["fmt", "--help"]),
    ] {
        let mut child = command.spawn().unwrap();
        drop(child.stdin.take());
        let mut few = [0; 4];
        let mut stdout = child.stdout.take().unwrap();
        stdout.read_exact(&mut few).unwrap();
        drop(stdout);
        let output = child.wait_with_output().unwrap();
        let err = String::from_utf8_lossy(&output.stderr);
        assert!(!err.contains("panicked") && !err.contains("cannot write"), "{command:?}: {err}");
        assert!(matches!(output.status.code(), Some(0 | 1)), "{command:?}: {}", output.status);
    }
}
