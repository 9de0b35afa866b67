//! Follows the manual's recipe for a branch that was open while `main` adopted the canonical form, with the real Git.

use crate::helpers::program::TestDir;
use crate::helpers::recipes::{init_git, run, try_run};
use indoc::indoc;

const PAGE: &str = include_str!("../../../docs/formatter.md");

/// The canonical form moves `count` up, past lines that Git then takes for the ones that have moved.
const ORIGINAL: &str = indoc! {r#"
    resource "aws_instance" "web" {
      ami           = "ami-1"
      instance_type = "t3.micro"

      root_block_device {
        volume_size = 20
      }

      count = 0
    }
"#};

/// What a branch does to `count`, as commands for a shell.
const CHANGES: [&str; 2] = [
    "sed -i 's/count = 0/count = 2/' main.tf",
    "sed -i '8,9d' main.tf", // Deletes it, with the blank line above.
];

/// Returns the scripts under "Open branches": the one that updates a branch, and the one that rebases it.
fn recipes() -> [String; 2] {
    let (_, section) = PAGE.split_once("## Open branches").expect("the page has the section");
    let mut scripts =
        section.split("```sh\n").skip(1).map(|rest| rest.split("```").next().unwrap());

    // The commit has the tag `F`.
    [scripts.next(), scripts.next()]
        .map(|script| format!("F=F\n{}", script.unwrap().trim_start_matches("F=HASH\n")))
}

/// Creates a repository with the commit `F` on `main`, between two others, and checks out a branch with a `change`.
fn repository(change: &str) -> TestDir {
    let dir = TestDir::new(&[("main.tf", ORIGINAL)]);
    init_git(&dir);
    run(&dir, "git add --all && git commit && git branch feature");

    dir.write("before.tf", "locals {}\n");
    run(&dir, "git add --all && git commit");
    dir.write("rf-lint.toml", "[fmt]\ncanonical = true\n");
    dir.write("modules/rf-lint.toml", "[fmt]\ncanonical = true\n");
    run(&dir, "rf fmt && git add --all && git commit && git tag F");
    dir.write("after.tf", "locals {}\n");
    run(&dir, "git add --all && git commit");

    run(&dir, &format!("git switch feature && {change} && git commit --all"));
    dir
}

/// Checks that `main` has the `change` of the branch in canonical form, and all of its own commits.
fn assert_main_has(change: &str, dir: &TestDir) {
    let expected = TestDir::new(&[("main.tf", ORIGINAL)]);
    run(&expected, &format!("{change} && rf fmt --canonical"));

    assert_eq!(dir.read("main.tf"), expected.read("main.tf"), "{change}");
    run(dir, "cat before.tf after.tf rf-lint.toml modules/rf-lint.toml && rf fmt --check");
}

#[test]
#[ignore = "needs git"]
fn a_merge_keeps_the_change_of_the_branch() {
    let [update, _] = recipes();
    for change in CHANGES {
        let dir = repository(change);
        run(&dir, &update);
        run(&dir, "git switch main && git merge feature");
        assert_main_has(change, &dir);
    }
}

#[test]
#[ignore = "needs git"]
fn a_rebase_keeps_the_change_of_the_squashed_branch() {
    let [update, squash] = recipes();
    for change in CHANGES {
        let dir = repository(change);
        run(&dir, &update);
        run(&dir, &squash);
        run(&dir, "git switch main && git merge --ff-only feature");
        assert_main_has(change, &dir);
    }
}

/// Plain HCL gets the canonical form by default, so the commit that formats it changes no configuration.
#[test]
#[ignore = "needs git"]
fn the_update_works_without_a_configuration() {
    let [update, _] = recipes();
    for change in CHANGES.map(|change| change.replace("main.tf", "app.hcl")) {
        let original = ORIGINAL.replace("resource \"aws_instance\"", "service");
        let dir = TestDir::new(&[("app.hcl", &original)]);
        init_git(&dir);
        run(&dir, "git add --all && git commit && git branch feature");
        run(&dir, "rf fmt && git commit --all && git tag F");
        run(&dir, &format!("git switch feature && {change} && git commit --all"));

        run(&dir, &update);
        run(&dir, "git switch main && git merge feature");

        let expected = TestDir::new(&[("app.hcl", &original)]);
        run(&expected, &format!("{change} && rf fmt"));
        assert_eq!(dir.read("app.hcl"), expected.read("app.hcl"), "{change}");
    }
}

/// On its own, the squash would undo everything that `main` has gained since the branch started.
#[test]
#[ignore = "needs git"]
fn a_branch_cannot_be_squashed_before_it_is_updated() {
    let [_, squash] = recipes();
    let dir = repository(CHANGES[1]);

    assert!(!try_run(&dir, &squash).status.success());
    run(&dir, "! git merge-base --is-ancestor F HEAD");
}

#[test]
#[ignore = "needs git"]
fn the_remaining_commands_finish_the_update_after_a_conflict() {
    let [update, _] = recipes();
    let dir = repository(CHANGES[1]);
    dir.write("rf-lint.toml", "[lints]\nmistakes = \"deny\"\n");
    run(&dir, "git add --all && git commit");
    assert!(!try_run(&dir, &update).status.success());

    dir.write("rf-lint.toml", "[fmt]\ncanonical = true\n\n[lints]\nmistakes = \"deny\"\n");
    run(&dir, update.split_once("--allow-empty &&").unwrap().1);
    run(&dir, "git switch main && git merge feature");
    assert_main_has(CHANGES[1], &dir);
}

#[test]
#[ignore = "needs git"]
fn the_update_can_be_repeated_after_a_conflict_in_the_first_merge() {
    let [update, _] = recipes();
    let dir = repository(CHANGES[1]);
    dir.write("before.tf", "variable \"a\" {}\n");
    run(&dir, "git add --all && git commit");
    assert!(!try_run(&dir, &update).status.success());

    dir.write("before.tf", "locals {}\n");
    run(&dir, "git commit --all");
    run(&dir, &update);
    run(&dir, "git switch main && git merge feature");
    assert_main_has(CHANGES[1], &dir);
}

/// Shows that the recipes are needed, and that the example above can go wrong.
#[test]
#[ignore = "needs git"]
fn a_deleted_attribute_comes_back_without_the_recipes() {
    let [update, _] = recipes();
    for shortcut in [
        "git switch main && git merge feature",
        "rf fmt --canonical && git commit --all --allow-empty && git switch main && git merge feature",
        &format!("{update}git rebase main"),
    ] {
        let dir = repository(CHANGES[1]);
        run(&dir, shortcut);
        assert!(dir.read("main.tf").contains("count = 0"), "{shortcut}");
    }
}
