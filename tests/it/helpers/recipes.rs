//! Follows the recipes of the manual in a shell.

use super::program::{TestDir, clean_command};
use std::path::Path;
use std::process::Output;

/// Returns the code block of a `page` that starts with a comment with the `name` of a file.
pub(crate) fn file_in<'p>(page: &'p str, name: &'p str) -> (&'p str, &'p str) {
    let (_, rest) = page.split_once(&format!("# {name}")).expect("the page has the file");
    (name, rest.split_once("```").expect("the block ends").0)
}

/// Returns the name and contents of the configuration that the manual recommends.
pub(crate) fn recommended_settings() -> (&'static str, &'static str) {
    let (_, rest) =
        include_str!("../../../docs/adopting.md").split_once("```toml\n").expect("it has one");
    ("rf-lint.toml", rest.split_once("```").expect("the block ends").0)
}

/// Makes `dir` a Git repository in which commits need no editor.
pub(crate) fn init_git(dir: &TestDir) {
    run(dir, "git init --initial-branch main");
    run(dir, "git config user.name test && git config user.email test@localhost");
    run(dir, r#"git config core.editor 'echo message > "$1" #'"#);
}

/// Runs a `script` with `rf` on the path.
pub(crate) fn try_run(dir: &TestDir, script: &str) -> Output {
    let programs = Path::new(env!("CARGO_BIN_EXE_rf")).parent().unwrap();
    clean_command("sh")
        .args(["-c", script])
        .current_dir(dir.path(""))
        .env("PATH", format!("{}:{}", programs.display(), std::env::var("PATH").unwrap()))
        .env("PRE_COMMIT_HOME", dir.path(".git/pre-commit"))
        .output()
        .unwrap()
}

/// Like [`try_run`], for a script that must succeed.
pub(crate) fn run(dir: &TestDir, script: &str) {
    let output = try_run(dir, script);
    assert!(output.status.success(), "{script}: {output:?}");
}
