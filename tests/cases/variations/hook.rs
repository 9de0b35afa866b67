//! The promise of the pre-commit hook: if a change of one file makes `rf check` fail, the hook fails for that file.

use super::gates::Outcome;
use super::repository::Repository;
use crate::helpers::program::TestDir;
use regex::Regex;
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

pub(super) const DELETION: &str = "hook for a deletion";
pub(super) const LIKELY_MISTAKE: &str = "hook for a likely mistake";

/// Configurations that a commit can add, and that make many cases fail.
const NEW_CONFIGURATIONS: [&str; 2] = ["[fmt]\nstyle = \"full\"\n", "[lints]\nall = \"deny\"\n"];

/// The files in the cases that users have to add to the hook themselves. It cannot get all such names, since `rf` would
/// take other files with them for HCL.
const UNUSUAL_NAMES: [&str; 7] = [
    ".tofuswitchrc",
    "app.conf",
    "mine.tf.example",
    "mine.tf.sample",
    "plan.just",
    "prod.vars",
    "t",
];

/// The result of `rf check` for all files, from the best to the worst.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Verdict {
    Passes,
    /// It only fails with `-D mistakes`.
    FailsOnMistakes,
    Fails,
}

impl Verdict {
    fn of(dir: &TestDir) -> Verdict {
        if passes(dir, &["check", "-D", "mistakes"]) {
            Verdict::Passes
        } else if passes(dir, &["check"]) {
            Verdict::FailsOnMistakes
        } else {
            Verdict::Fails
        }
    }
}

/// What a commit does to a file.
#[derive(Clone, Copy, Debug)]
enum Change {
    Adding,
    Deleting,
    Emptying,
    Writing,
}

/// Changes one file at a time, and runs the hook if that makes the verdict worse. Returns each outcome with the kind of
/// its variation.
pub(super) fn check(repository: &Repository) -> Vec<(&'static str, Outcome)> {
    // Most cases are not formatted, and so would fail in any form.
    let Some(formatted) = repository.after_if_valid(&["fmt"]) else { return Vec::new() };
    let dir = formatted.write();
    let as_written = Verdict::of(&dir);

    let mut outcomes = Vec::new();
    let mut compare = |change, path: &str, before: Verdict, after: Verdict| {
        if after > before {
            outcomes.push((kind(change, after), run_hook(&dir, change, path, after)));
        }
    };

    for (path, text) in formatted.files.iter().filter(|(path, _)| !is_never_committed(path)) {
        dir.write(path, "");
        let if_empty = Verdict::of(&dir);

        if as_written != Verdict::Fails && !links_to_other_code(text) {
            compare(Change::Emptying, path, as_written, if_empty);

            fs::remove_file(dir.path(path)).expect("the file was just written");
            compare(Change::Deleting, path, as_written, Verdict::of(&dir));
        }

        dir.write(path, text);
        compare(Change::Writing, path, if_empty, as_written);
    }

    if as_written != Verdict::Fails && !formatted.files.contains_key("rf-lint.toml") {
        for configuration in NEW_CONFIGURATIONS {
            dir.write("rf-lint.toml", configuration);
            compare(Change::Adding, "rf-lint.toml", as_written, Verdict::of(&dir));
        }
    }
    outcomes
}

/// Returns the kind of a variation. Each has its own count, so that none of them can stop running unnoticed.
fn kind(change: Change, verdict: Verdict) -> &'static str {
    match (change, verdict) {
        (Change::Deleting, _) => DELETION,
        (_, Verdict::FailsOnMistakes) => LIKELY_MISTAKE,
        _ => "hook",
    }
}

/// Checks whether a file calls, includes, renders or pins another one. `--affected` does not know the old text of a
/// file, and so cannot follow a link that a change has removed. The manual says so.
fn links_to_other_code(text: &str) -> bool {
    static LINK: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r#"\bsource += "\.|\binclude |templatefile\(|_sha256"#).expect("a valid pattern")
    });
    LINK.is_match(text)
}

fn is_never_committed(path: &str) -> bool {
    [".git/", ".own-ignore", ".terraform/", ".terragrunt-cache/"]
        .iter()
        .any(|part| path.contains(part))
        || path.ends_with("/.git")
}

fn passes(dir: &TestDir, args: &[&str]) -> bool {
    dir.rf(args).status == Some(0)
}

/// Runs the hook as pre-commit does, after a `change` of the file at `path` that has led to `verdict`.
fn run_hook(dir: &TestDir, change: Change, path: &str, verdict: Verdict) -> Outcome {
    static FILES: LazyLock<Regex> = LazyLock::new(|| {
        let (_, hook) = include_str!("../../../.pre-commit-hooks.yaml")
            .split_once("  files: ")
            .expect("a hook");
        Regex::new(hook.lines().next().unwrap_or_default()).expect("a valid pattern")
    });

    let check = if verdict == Verdict::Fails { "check" } else { "check -D mistakes" };
    let cause = format!("{change:?} {path} makes `rf {check}` fail");
    if !FILES.is_match(path) && !UNUSUAL_NAMES.iter().any(|name| Path::new(path).ends_with(name)) {
        return Some(format!("{cause}, but the hook does not get it"));
    }

    let args: Vec<_> = check.split(' ').chain(["--affected", "--force-exclude", path]).collect();
    passes(dir, &args).then(|| format!("{cause}, but not the hook"))
}
