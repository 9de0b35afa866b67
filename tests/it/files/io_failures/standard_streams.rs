//! Closed or full standard streams, and a deleted current directory. Readers that exit early are
//! tested in `unusable_files`.

use super::{TIDY, UNTIDY, script};
use crate::helpers::program::TestDir;

#[test]
fn closed_streams_do_not_damage_files() {
    for closed in [">&-", "2>&-", "<&-", ">&- 2>&- <&-"] {
        let dir = TestDir::new(&[("a.rf.hcl", UNTIDY), ("b.rf.hcl", "a = \n")]);
        for (command, status) in [("lint", 1), ("fmt --check", 1), ("fmt", 1), ("fmt x", 4)] {
            let run = script(&dir, &format!("\"$RF\" {command} {closed}"));
            assert_eq!(run.status, Some(status), "{command} {closed}: {run:?}");
        }
        assert_eq!((dir.read("a.rf.hcl"), dir.read("b.rf.hcl")), (TIDY.into(), "a = \n".into()));
    }
}

#[test]
fn output_errors_are_reported() {
    let dir = TestDir::new(&[("a.rf.hcl", UNTIDY), ("wrong.hcl", "a = \n")]);
    for command in [
        "fmt --check",
        "fmt --diff",
        "fmt - < a.rf.hcl",
        "lint wrong.hcl",
        "lint --format json",
        "explain invalid-value",
        "lints",
        "init --schema",
        "man",
        "completions bash",
        "--help",
        "--version",
        "help lint",
    ] {
        let run = script(&dir, &format!("\"$RF\" {command} > /dev/full"));
        assert_eq!(run.status, Some(4), "{command}: {run:?}");
        let sentence = "error: cannot write to standard output: no space left on device\n";
        assert!(run.err.contains(sentence), "{command}: {run:?}");
    }
    // The exit status is correct even if errors cannot be printed.
    for (command, status) in [("fmt missing", 4), ("nonsense", 2), ("lint --config missing", 2)] {
        let run = script(&dir, &format!("\"$RF\" {command} 2> /dev/full"));
        assert_eq!(run.status, Some(status), "{command}: {run:?}");
    }
    // Files are written even if their names cannot be printed.
    let run = script(&dir, "\"$RF\" fmt > /dev/full");
    assert_eq!((run.status, dir.read("a.rf.hcl").as_str()), (Some(4), TIDY), "{run:?}");
}

#[test]
fn standard_input_can_be_a_pipe_but_not_a_directory() {
    let dir = TestDir::new(&[]);
    let run = script(&dir, "\"$RF\" fmt - < .");
    assert_eq!(
        (run.status, run.err.as_str()),
        (Some(4), "error: cannot read `-`: is a directory\n")
    );
    let run = script(&dir, "echo 'a=1' | \"$RF\" fmt - ; \"$RF\" fmt - < /dev/null");
    assert_eq!((run.status, run.out.as_str()), (Some(0), "a = 1\n"));
}

#[test]
fn removed_current_directory_is_reported() {
    let dir = TestDir::new(&[("a.rf.hcl", UNTIDY)]);
    let gone = |command: &str| {
        let run = format!("mkdir gone; cd gone; rmdir ../gone; \"$RF\" {command}");
        script(&dir, &run)
    };
    let unreadable = "error: cannot read `.`: no such file or directory (ROOT_UNREADABLE)\n";
    for (command, error) in [
        ("fmt", unreadable),
        ("lint", unreadable),
        ("fmt a.rf.hcl", "error: `a.rf.hcl` does not exist\n"),
        ("init", "error: cannot write `rf-lint.toml`: no such file or directory\n"),
    ] {
        let run = gone(command);
        assert_eq!((run.status, run.err.as_str()), (Some(4), error), "{command}");
    }
    let path = dir.path("a.rf.hcl");
    let run = gone(&format!("fmt '{}'", path.display()));
    assert_eq!((run.status, run.err.as_str()), (Some(0), ""));
    assert_eq!(dir.read("a.rf.hcl"), TIDY);
}

#[test]
fn empty_environment_is_supported() {
    let dir = TestDir::new(&[("a.rf.hcl", UNTIDY)]);
    let run = script(&dir, "env -i \"$RF\" fmt --check; env -i HOME=/nowhere \"$RF\" fmt");
    assert_eq!((run.status, run.out.as_str()), (Some(0), "a.rf.hcl\na.rf.hcl\n"), "{run:?}");
    assert_eq!(
        run.err,
        "error: 1 file is not formatted; run `rf fmt`; pass `--diff` to see the changes\n"
    );
}
