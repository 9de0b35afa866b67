//! Limits of time and memory for large, deeply nested and malicious input: every command must end
//! with a regular exit status.
//!
//! The limits are generous, since machines can be slow and builds unoptimized. The inputs are so
//! large that quadratic algorithms exceed the limits by far.

mod large_files;
mod nesting;
mod schemas;

use crate::helpers::program::{Run, TestDir, clean_command};
use std::process::Stdio;

/// Maximum CPU time of a run in seconds.
const SECONDS: u32 = 40;
/// Maximum address space of a run in KiB. Allocators reserve far more memory than they use.
const MEMORY: u32 = 6 << 20;

/// Runs `rf` in `dir` with these limits. Its exit status must be 0, 1 or 2.
fn rf(dir: &TestDir, args: &[&str]) -> Run {
    let limits = format!("ulimit -t {SECONDS} && ulimit -v {MEMORY} && exec \"$0\" \"$@\"");
    let mut command = clean_command("sh");
    command.args(["-c", &limits, env!("CARGO_BIN_EXE_rf")]).args(args);
    command.current_dir(dir.path("")).stdin(Stdio::null());
    let output = command.output().expect("it can be started");
    let text = |bytes: &[u8]| String::from_utf8(bytes.to_vec()).expect("it is UTF-8");
    let run =
        Run { status: output.status.code(), out: text(&output.stdout), err: text(&output.stderr) };
    assert!(!run.err.contains("ulimit"), "{}", run.err);
    let shown: String = run.err.chars().take(500).collect();
    assert!(matches!(run.status, Some(0..=2)), "{args:?}: {:?}: {shown}", output.status);
    run
}

/// Runs all commands for sources on a file called `name`, and returns the output of `rf lint` by
/// line.
fn handle(name: &str, text: &str) -> Vec<String> {
    let dir = TestDir::new(&[(name, text)]);
    let lint = rf(&dir, &["lint", "--format", "concise", "-W", "pedantic", name]);
    rf(&dir, &["fmt", "--check", "-q", name]);
    rf(&dir, &["lint", "--diff", "--unsafe-fixes", name]);
    lint.out.lines().map(str::to_owned).collect()
}

/// Joins the results of `one` for all numbers below `count`.
fn all(count: usize, one: impl Fn(usize) -> String) -> String {
    (0..count).map(one).collect()
}

/// Checks that one of the `lines` contains `piece`.
fn assert_said(lines: &[String], piece: &str) {
    let some: Vec<_> =
        lines.iter().take(3).map(|l| l.chars().take(300).collect::<String>()).collect();
    assert!(lines.iter().any(|line| line.contains(piece)), "{piece:?} is not said: {some:?}");
}
