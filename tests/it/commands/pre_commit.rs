//! Runs the hooks of the manual with the real Git and pre-commit, and compares them with the CI of the guide.

use crate::helpers::program::TestDir;
use crate::helpers::recipes::{file_in, init_git, recommended_settings, run, try_run};

const HOOKS: &str = include_str!("../../../docs/hooks.md");

const ROOT_MODULE: &str = r#"module "disk" {
  source = "../modules/disk"
  tier   = "silver"
}

output "banner" {
  value = templatefile("${path.module}/banner.motd", { size = module.disk.size })
}
"#;

const DISK_MODULE: &str = r#"output "size" {
  value = { bronze = 10, silver = 100 }[var.tier]
}
"#;

/// Changes that CI rejects, as commands for a shell.
const REJECTED: [&str; 6] = [
    "rm modules/disk/variables.tf",
    "mv modules/disk modules/volume",
    "echo '${sice}' > live/banner.motd",
    "sed -i s/silver/gold/ live/main.tf",
    "echo 'port=80' > agent.hcl",
    "echo 'port = true ? 80 : 443' > agent.hcl",
];

/// Changes that CI accepts: a file that a build could create, low-priority warnings, and files that it does not format.
const ACCEPTED: [&str; 9] = [
    "rm live/banner.motd",
    r"printf 'locals {\n  unused = 1\n}\n' > live/locals.tf",
    r#"echo 'variable "unused" {}' > live/variables.tf"#,
    "echo 'port = ports.0' > agent.hcl",
    "echo 'port=80' > .agent.hcl",
    "echo 'port=80' > agent.conf",
    "echo 'name = {{ project }}' > live/new.tfvars",
    r#"echo 'name = "${PROJECT}"' > live/template.tfvars"#,
    "rm -r live",
];

/// Creates a repository that is set up as the manual says.
fn repository() -> TestDir {
    let dir = repository_without_commit();
    let (name, settings) = file_in(HOOKS, ".pre-commit-config.yaml");
    dir.write(name, settings);
    run(&dir, "pre-commit install && git add --all && git commit --message start");
    dir
}

/// Creates a repository without a commit. It has two modules and no configuration.
fn repository_without_commit() -> TestDir {
    let dir = TestDir::new(&[
        ("live/main.tf", ROOT_MODULE),
        ("live/banner.motd", "${size}"),
        ("modules/disk/main.tf", DISK_MODULE),
        ("modules/disk/variables.tf", "variable \"tier\" {}\n"),
    ]);

    init_git(&dir);
    dir
}

#[test]
#[ignore = "needs git and pre-commit"]
fn the_hooks_stop_exactly_the_commits_that_ci_rejects() {
    for (changes, passes) in [(&REJECTED[..], false), (&ACCEPTED[..], true)] {
        for change in changes {
            let dir = repository();
            let (name, settings) = recommended_settings();
            dir.write(name, settings);
            run(&dir, &format!("{change} && git add --all"));

            for gate in ["rf check", "git commit --message change"] {
                let output = try_run(&dir, gate);
                assert_eq!(output.status.success(), passes, "{change}; {gate}: {output:?}");
            }
        }
    }
}

#[test]
#[ignore = "needs git and pre-commit"]
fn the_hooks_reject_the_mistakes_in_the_picture_of_the_readme() {
    let dir = repository();
    let sample = concat!(env!("CARGO_MANIFEST_DIR"), "/samples/untidy/stages");
    run(&dir, &format!("cp -r '{sample}' stages"));
    dir.write("stages/logs.tf", "resource \"aws_s3_buckett\" \"logs\" {}\n");

    let output = try_run(&dir, "git add --all && git commit --message stages 2>&1");
    let shown = String::from_utf8_lossy(&output.stdout);
    assert!(!output.status.success(), "{shown}");
    for lint in ["out-of-bounds", "misspelled-move", "ineffective-iam-action", "unknown-block"] {
        assert!(shown.contains(&format!("error[{lint}]")), "{lint}: {shown}");
    }
}

#[test]
#[ignore = "needs git and pre-commit"]
fn the_hooks_reject_a_merge_of_two_valid_branches_that_is_broken() {
    let dir = repository();
    run(&dir, "git switch --create small && sed -i s/silver/bronze/ live/main.tf && git commit -a");
    run(
        &dir,
        "git switch main && sed -i 's/bronze = 10, //' modules/disk/main.tf && git commit -a",
    );

    let output = try_run(&dir, "git merge small 2>&1");
    let shown = String::from_utf8_lossy(&output.stdout);
    assert!(!output.status.success() && shown.contains("error[invalid-index]"), "{shown}");
}

#[test]
#[ignore = "needs git and pre-commit"]
fn the_hooks_only_change_staged_files() {
    let dir = repository();
    for name in ["committed.hcl", "staged.hcl", "untracked.hcl"] {
        dir.write(name, "port=80\n");
    }
    run(&dir, "git add committed.hcl && git commit --no-verify --message old");

    run(&dir, "git add staged.hcl && ! git commit --message new");
    assert_eq!(dir.read("staged.hcl"), "port = 80\n");
    assert_eq!(dir.read("committed.hcl"), "port=80\n");
    assert_eq!(dir.read("untracked.hcl"), "port=80\n");
}

#[test]
#[ignore = "needs git"]
fn the_plain_hook_checks_what_is_staged_and_changes_nothing() {
    let (name, hook) = file_in(HOOKS, ".git/hooks/pre-commit");

    for (change, passes) in [
        // A file is partially staged.
        ("echo 'port=80' > a.hcl && git add a.hcl && echo 'port = 80' > a.hcl", false),
        ("echo 'port = 80' > a.hcl && git add a.hcl && echo 'port=80' > a.hcl", true),
        // A file is removed, in the index or only in the working tree.
        ("git rm --cached modules/disk/variables.tf", false),
        ("rm modules/disk/variables.tf && echo 'port = 80' > a.hcl && git add a.hcl", true),
        ("echo 'port = true ? 80 : 443' > a.hcl && git add a.hcl", false),
        ("echo 'port=80' > 'my agent.hcl' && git add .", false),
        ("echo 'port = 80' > 'my agent.hcl' && git add .", true),
        // A sparse checkout lacks a module that the commit still contains.
        ("git sparse-checkout set live && echo 'port = 80' > a.hcl && git add a.hcl", true),
        // A file that is only intended to be added isn't part of the commit.
        (
            "echo '{}' > b.hcl.json && git add -N . && echo 'port = 80' > a.hcl && git add a.hcl",
            true,
        ),
    ] {
        let dir = repository_without_commit();
        dir.write("rf-lint.toml", recommended_settings().1);
        dir.write(name, format!("#!/bin/sh{hook}"));
        run(
            &dir,
            &format!("chmod +x {name} && git add . && git commit --message start && {change}"),
        );

        let working_tree =
            || try_run(&dir, "git diff; git stash list; git ls-files --others").stdout;
        let before = working_tree();
        let output = try_run(&dir, "git commit --message change");
        assert_eq!(output.status.success(), passes, "{change}: {output:?}");
        assert_eq!(working_tree(), before, "{change}");
    }
}

/// Creates a repository with the manual's recipe for lefthook.
fn repository_with_lefthook() -> TestDir {
    let dir = repository_without_commit();
    let (name, recipe) = file_in(HOOKS, "lefthook.yml");
    dir.write(name, recipe);
    run(&dir, "git add --all && git commit --message start && lefthook install");
    dir
}

#[test]
#[ignore = "needs git and lefthook"]
fn lefthook_formats_staged_files_and_keeps_unstaged_work() {
    let dir = repository_with_lefthook();
    dir.write("-agent.hcl", "port=80\n");
    run(&dir, "git add --all && git commit --message dash");
    assert_eq!(try_run(&dir, "git show HEAD:./-agent.hcl").stdout, b"port = 80\n");

    // Formatting the staged line conflicts with the unstaged change to the same line.
    dir.write("web.hcl", "port=80\n");
    run(&dir, "git add web.hcl");
    dir.write("web.hcl", "port=8080\n");
    dir.write("live/banner.motd", "size: ${size}");
    try_run(&dir, "git commit --message partial");
    assert!(dir.read("web.hcl").contains("8080"));
    assert_eq!(dir.read("live/banner.motd"), "size: ${size}");
}

#[test]
#[ignore = "needs git and lefthook 2.1.4"]
fn lefthook_versions_that_lose_unstaged_work_refuse_the_recipe() {
    let dir = repository_with_lefthook();
    dir.write("web.hcl", "port=80\n");

    run(&dir, "lefthook-2.1.4 version && git add --all && ! lefthook-2.1.4 run pre-commit");
    assert_eq!(dir.read("web.hcl"), "port=80\n");
}

#[test]
#[ignore = "needs git"]
fn the_plain_hook_sees_submodules() {
    let (name, hook) = file_in(HOOKS, ".git/hooks/pre-commit");
    let shared = repository_without_commit();
    shared.write("base.toml", "");
    run(&shared, "git add . && git commit --message start");

    let dir = repository_without_commit();
    dir.write(name, format!("#!/bin/sh{hook}"));
    dir.write("rf-lint.toml", "extend = \"shared code/base.toml\"\n");
    let add = format!(
        "git -c protocol.file.allow=always submodule add '{}' 'shared code'",
        shared.path("").display()
    );
    run(&dir, &format!("chmod +x {name} && {add} && git add . && git commit --message start"));

    dir.write("app/main.tf", "module \"disk\" {\n  source = \"../shared code/modules/disk\"\n}\n");
    let output = try_run(&dir, "git add . && git commit --message call 2>&1");
    assert!(
        String::from_utf8_lossy(&output.stdout).contains("error[missing-argument]"),
        "{output:?}"
    );
}
