//! Modules whose files come from other directories, and the files that a change affects.

use crate::helpers::program::TestDir;
use indoc::{formatdoc, indoc};

/// Returns the file and the message of each error and unused definition.
fn found(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let lint = [
        "lint",
        "--format",
        "concise",
        "--select",
        "unknown-symbol,unknown-argument,missing-argument,unused-definition",
    ];
    let out = dir.rf(&[&lint, args].concat()).out;
    let short = |line: &str| {
        format!("{} {}", line.split(':').next().unwrap(), line.split_once("] ").unwrap().1)
    };
    out.lines().map(short).collect()
}

const MODULE: (&str, &str) = (
    "parts/app/main.tf",
    indoc! {r#"
        terraform {}
        output "o" {
          value = [var.stage, local.typo]
        }
    "#},
);

fn terragrunt(source: &str, contents: &str) -> TestDir {
    let root = formatdoc! {r#"
        locals {{
          base = "${{get_repo_root()}}/parts"
        }}
        generate "a" {{
          path     = "a.tf"
          contents = {contents}
        }}
        inputs = {{ stage = local.base }}
    "#};
    let unit = formatdoc! {r#"
        include "root" {{
          path   = find_in_parent_folders("root.hcl")
          expose = true
        }}
        terraform {{
          source = {source}
        }}
    "#};
    TestDir::new(&[
        MODULE,
        ("live/root.hcl", &root),
        ("live/app/terragrunt.hcl", &unit),
        ("live/common/a.tf", "variable \"stage\" {}\n"),
    ])
}

fn shared() -> TestDir {
    let dir = TestDir::new(&[
        (
            "common/a.tf",
            indoc! {r#"
                locals {
                  used="${local.own}"
                  unused = 1
                }
            "#},
        ),
        (
            "a/main.tf",
            indoc! {r#"
                locals {
                  own = 1
                }
                output "o" {
                  value = local.used
                }
            "#},
        ),
    ]);
    dir.link("a/a.tf", "common/a.tf");
    dir.link("b/a.tf", "common/a.tf");
    dir
}

#[test]
fn linked_file_is_checked_in_each_module() {
    let dir = shared();
    let (unknown, unused) =
        ("b/a.tf unknown local value `own`", "common/a.tf unused local value `unused`");
    assert_eq!(found(&dir, &[]), [unknown, unused]);
    assert_eq!(found(&dir, &["common/a.tf"]), [unused]);
    assert_eq!(found(&dir, &["--affected", "common/a.tf"]), [unknown, unused]);
    assert_eq!(found(&dir, &["a"]), ["a/a.tf unused local value `unused`"]);
}

#[test]
fn removed_file_affects_the_links_that_lead_to_it() {
    let main = indoc! {r#"
        output "o" {
          value = 1
        }
    "#};
    let dir = TestDir::new(&[
        (".git/HEAD", ""),
        ("a/main.tf", main),
        ("b/main.tf", main),
        ("c/main.tf", main),
    ]);
    dir.link("a/versions.tf", "common/versions.tf");
    dir.link("b/versions.tf", "a/versions.tf");
    dir.link("c/versions.tf", "other/versions.tf");

    let run = dir.rf(&["lint", "--affected", "common/versions.tf"]).status(4);
    assert_eq!(run.err.matches("is a broken symlink").count(), 2, "{}", run.err);
    run.err_contains(&["`a/versions.tf`", "`b/versions.tf`"]);
}

#[test]
fn link_that_leaves_the_directory_is_not_written() {
    let dir = shared();
    let before = dir.read("common/a.tf");
    dir.rf(&["lint", "--fix", "--affected", "a"]);
    dir.rf(&["fmt", "a"]).status(4).err_contains(&["outside `a`"]);
    assert_eq!(dir.read("common/a.tf"), before);
    dir.rf(&["fmt"]).status(0);
    dir.rf(&["fmt", "a"]).status(0);
}

#[test]
fn nothing_outside_of_the_repository_is_read() {
    let call = indoc! {r#"
        module "m" {
          source = "../outside"
        }
        module "n" {
          source = "./linked"
        }
    "#};
    let dir = TestDir::new(&[
        ("outside/a.tf", "variable \"secret\" {}\n"),
        ("inner/.git/HEAD", ""),
        ("inner/main.tf", call),
    ]);
    dir.link("inner/linked", "outside");
    dir.link("inner/more/a.tf", "outside/a.tf");
    let run = dir.rf(&["lint", "inner"]).status(4);
    assert!(!run.out.contains("secret"), "{}", run.out);
}

#[test]
fn affected_files_report_their_errors() {
    let broken = indoc! {"
        locals {
          unused = local.gone
        }
    "};
    let dir = TestDir::new(&[
        ("m/variables.tf", ""),
        ("m/main.tf", broken),
        (
            "m/ignored.tf",
            indoc! {r#"
                output "o" {
                  value = local.gone
                }
            "#},
        ),
        (".gitignore", "ignored.tf\n"),
        (
            "app/main.tf",
            indoc! {r#"
                module "m" {
                  source = "../m"
                  size   = 1
                }
            "#},
        ),
        ("other/main.tf", broken),
    ]);
    assert_eq!(found(&dir, &["m/variables.tf"]), [""; 0]);
    let expected = [
        "app/main.tf module `../m` has no variable `size`",
        "m/main.tf unknown local value `gone`",
    ];
    assert_eq!(found(&dir, &["--affected", "m/variables.tf"]), expected);
    assert_eq!(found(&dir, &["--affected", "m/removed.tf"]), expected);
    assert_eq!(
        found(&terragrunt("\"../../parts/app\"", "\"\""), &["--affected", "live/root.hcl"]).len(),
        2
    );
}

#[test]
fn unreadable_file_of_another_language_hides_nothing() {
    let dialect = indoc! {r#"
        dialect "a" {
          version = "0.1.0"
        }
        rule "r" {
          match {
            type = "t"
          }
          as = concept.gone
        }
    "#};
    let dir = TestDir::new(&[("a.rf.hcl", dialect)]);
    dir.write("b.nomad", b"\xff\xfea\0");
    assert_eq!(found(&dir, &[])[1], "a.rf.hcl unknown concept `gone` (CONCEPT_UNKNOWN)");
}
