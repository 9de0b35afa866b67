//! Concurrent runs on the same files.

use super::{count_tidy, left_behind, name, source, write_untidy};
use crate::helpers::program::TestDir;
use indoc::formatdoc;
use std::process::Stdio;

const FILES: usize = 200;

/// Starts all `runs` at the same time, and returns their exit statuses and output.
fn at_once(dir: &TestDir, runs: &[&[&str]]) -> Vec<(Option<i32>, String)> {
    let start = |args: &&[&str]| {
        let mut command = dir.command(args);
        command.stdin(Stdio::null()).stdout(Stdio::null());
        command.spawn().expect("the program is built")
    };
    let children: Vec<_> = runs.iter().map(start).collect();
    let end = |child: std::process::Child| {
        let output = child.wait_with_output().expect("it ends");
        (output.status.code(), String::from_utf8(output.stderr).expect("it is UTF-8"))
    };
    children.into_iter().map(end).collect()
}

#[test]
fn concurrent_runs_with_the_same_result_succeed() {
    for _ in 0..2 {
        let dir = TestDir::new(&[]);
        write_untidy(&dir, FILES);
        let runs = at_once(&dir, &[&["fmt", "-j2"], &["fmt", "-j2"], &["fmt", "-j1"]]);
        assert_eq!(count_tidy(&dir, FILES), FILES, "{runs:?}");
        assert_eq!(left_behind(&dir.path("")), [""; 0]);
        for (status, err) in runs {
            assert_eq!((status, err.as_str()), (Some(0), ""));
        }
    }
}

/// Returns a source that `fmt` and `lint --fix` change in different ways.
fn both_change(number: usize) -> String {
    formatdoc!(
        "
            # rf-lint: allow(duplicate-attribute)
            {}",
        source(number, false)
    )
}

#[test]
#[ignore = "slow: writes hundreds of files"]
fn concurrent_runs_with_different_results_are_reported() {
    let tidied = |number: usize, args: &[&str]| {
        let dir = TestDir::new(&[("a.rf.hcl", &both_change(number))]);
        dir.rf(args);
        dir.read("a.rf.hcl")
    };
    let formatted = tidied(0, &["fmt"]);
    let fixed = tidied(0, &["lint", "--fix"]);
    let both = source(0, true);
    assert!(formatted != fixed && formatted != both_change(0) && fixed != both_change(0));
    let of = |text: &str, number: usize| text.replace("c-0-", &format!("c-{number}-"));
    for _ in 0..2 {
        let dir = TestDir::new(&[]);
        for number in 0..FILES {
            dir.write(&name(number), both_change(number));
        }
        let runs = at_once(&dir, &[&["fmt", "-j2"], &["lint", "--fix", "-j2"]]);
        for number in 0..FILES {
            let text = dir.read(&name(number));
            let expected = [&formatted, &fixed, &both].map(|text| of(text, number));
            assert!(expected.contains(&text), "half of a file, or a mixture: {text}");
        }
        assert_eq!(left_behind(&dir.path("")), [""; 0]);
        for (status, err) in runs {
            assert!(matches!(status, Some(0 | 1 | 4)), "{status:?} {err}");
            let refused = err.lines().filter(|line| line.starts_with("error"));
            for line in refused {
                let right = line.starts_with("error: cannot write `d")
                    && line.ends_with("`: it changed since it was read; run the command again");
                assert!(right && status == Some(4), "{status:?} {line}");
            }
        }
    }
}
