//! Tests that `rf` skips the same files as Git, whatever the repository's settings.

use crate::helpers::program::TestDir;
use crate::helpers::recipes::{init_git, run, try_run};

const UNFORMATTED: [&str; 5] = ["Gen.hcl", "gen.hcl", "Build/a.hcl", "local.hcl", "LOCAL.hcl"];

/// Returns the files that `rf fmt --check` reports, sorted.
fn checked_files(dir: &TestDir) -> Vec<String> {
    let mut files: Vec<_> = dir.rf(&["fmt", "--check"]).out.lines().map(str::to_owned).collect();
    files.sort();
    files
}

#[test]
fn ignore_case_applies_without_an_excludes_file() {
    for (value, expected) in [("true", &[][..]), ("Yes", &[]), ("1", &[]), ("off", &["Gen.hcl"])] {
        let config = format!("[core]\n\tignoreCase = {value}\n");
        let dir = TestDir::new(&[
            (".git/config", &config),
            (".gitignore", "gen.hcl\n"),
            ("Gen.hcl", "a=1\n"),
        ]);
        assert_eq!(checked_files(&dir), expected, "{value}");
    }
}

#[test]
fn any_excludes_file_replaces_the_default() {
    for (config, is_ignored) in
        [("", true), ("excludesFile =", false), ("excludesFile = gone", false)]
    {
        let config = format!("[core]\n{config}\n");
        let dir = TestDir::new(&[
            (".git/config", &config),
            (".git/user/git/ignore", "gen.hcl\n"),
            ("gen.hcl", "a=1\n"),
        ]);

        let mut command = dir.command(&["fmt", "--check"]);
        let output = command.env("XDG_CONFIG_HOME", dir.path(".git/user")).output().unwrap();
        assert_eq!(output.status.code(), Some(i32::from(!is_ignored)), "{config}");
    }
}

#[test]
#[ignore = "needs git"]
fn the_search_agrees_with_git() {
    for ignores_case in ["true", "on", "false", "0"] {
        for has_excludes_file in [false, true] {
            let dir = TestDir::new(&UNFORMATTED.map(|path| (path, "a=1\n")));
            dir.write(".gitignore", "gen.hcl\nbuild/\n");
            dir.write(".excludes", "local.hcl\n");
            init_git(&dir);
            run(&dir, &format!("git config core.ignoreCase {ignores_case}"));
            if has_excludes_file {
                run(&dir, r#"git config core.excludesFile "$PWD/.excludes""#);
            }

            let is_ignored =
                |path: &str| try_run(&dir, &format!("git check-ignore {path}")).status.success();
            let mut expected: Vec<_> =
                UNFORMATTED.into_iter().filter(|path| !is_ignored(path)).collect();
            expected.sort_unstable();
            assert_eq!(checked_files(&dir), expected, "{ignores_case}, {has_excludes_file}");
        }
    }
}
