//! Tests of the script with which the GitHub Action runs `rf`.

use crate::helpers::program::{Run, TestDir, clean_command, finish};
use indoc::indoc;
use std::process::Stdio;

const MODULE: &str = indoc! {r#"
    variable "tier" {}

    output "size" {
      value = { "extra large" = 1 }[var.tier]
    }
"#};

/// Runs the last step of the action in `dir`, with these variables.
fn run_action(dir: &TestDir, variables: &[(&str, &str)]) -> Run {
    let runner = dir.path(".git/runner");
    std::fs::create_dir_all(runner.join("rf/bin")).unwrap();
    // The link exists already in a second run.
    let _ = std::os::unix::fs::symlink(env!("CARGO_BIN_EXE_rf"), runner.join("rf/bin/rf"));

    let mut bash = clean_command("bash");
    bash.arg(concat!(env!("CARGO_MANIFEST_DIR"), "/.ci/action"))
        .current_dir(dir.path(""))
        .env("RUNNER_TEMP", runner)
        .env("GITHUB_PATH", dir.path(".git/path"))
        .envs([("RF_PATHS", "."), ("RF_FMT", "true"), ("RF_CHECK", "true"), ("RF_ARGS", "")])
        .envs(variables.iter().copied());
    finish(bash.stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped()), b"")
}

#[test]
#[ignore = "needs bash"]
fn quotes_in_arguments_are_honored_and_nothing_is_evaluated() {
    let dir = TestDir::new(&[("main.tf", MODULE)]);
    let run_with = |args| run_action(&dir, &[("RF_ARGS", args)]);

    run_with(indoc! {"
        -D invalid-index
          --var 'tier=extra large'"})
    .status(0);
    run_with("-D invalid-index --var tier=\"extra large\"").status(0);
    run_with("-D invalid-index --var \"tier=it's $(touch ran) `touch ran` *\"").status(1);
    assert!(!dir.path("ran").exists());

    let unclosed = run_with("--var 'tier=a").status(2);
    assert!(unclosed.out.contains("missing closing '"), "{unclosed:?}");
}

#[test]
#[ignore = "needs bash"]
fn flags_that_replace_the_annotations_are_rejected() {
    let dir = TestDir::new(&[("app.hcl", "port = 80\n")]);
    for (args, flag) in [
        ("--format json", "`--format`"),
        ("-q --output-format=json", "`--output-format`"),
        ("--statistics", "`--statistics`"),
    ] {
        let run = run_action(&dir, &[("RF_ARGS", args)]).status(2);
        assert!(run.out.starts_with("::error") && run.out.contains(flag), "{run:?}");
    }
    run_action(&dir, &[("RF_ARGS", "--report json=rf.json")]).status(0);
    assert!(dir.path("rf.json").exists());
}

#[test]
#[ignore = "needs bash"]
fn later_steps_find_the_program() {
    let dir = TestDir::new(&[("main.tf", "locals {\n")]);

    run_action(&dir, &[("RF_CHECK", "false")]).status(0).out("");
    run_action(&dir, &[]).status(1);

    let directory = dir.path(".git/runner/rf/bin");
    assert_eq!(dir.read(".git/path"), format!("{}\n", directory.display()).repeat(2));
}

#[test]
#[ignore = "needs bash"]
fn switches_are_true_or_false() {
    let dir = TestDir::new(&[("app.hcl", "port=80\n")]);
    run_action(&dir, &[("RF_FMT", "True")]).status(1);
    run_action(&dir, &[("RF_FMT", "FALSE")]).status(0);

    for (variable, input) in [("RF_FMT", "`fmt`"), ("RF_CHECK", "`check`")] {
        for value in ["yes", "off", "1", "", "true\n::warning::a"] {
            let run = run_action(&dir, &[(variable, value)]).status(2);
            assert!(run.out.starts_with("::error") && run.out.contains(input), "{run:?}");
            assert_eq!(run.out.lines().count(), 1, "{run:?}");
        }
    }
    run_action(&dir, &[("RF_CHECK", "false"), ("RF_FMT", "yes")]).status(2);
}
