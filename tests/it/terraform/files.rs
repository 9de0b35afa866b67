//! Modules on the disk, of which only some files are requested.

use crate::helpers::program::TestDir;
use indoc::indoc;

/// Runs the lints for errors on `path` in `dir`, and returns standard output.
fn errors(dir: &TestDir, path: &str) -> String {
    let lints = ["correctness", "unused-definition"].map(|lint| ["--select", lint]).concat();
    dir.rf(&[&["lint", "--no-config", "--format", "concise"], &lints[..], &[path]].concat()).out
}

const CALL: &str = r#"module "m" {
  source = "../m"
  a      = var.v
  b      = 1
}
"#;

#[test]
fn a_file_is_checked_with_the_rest_of_its_module_and_called_modules() {
    let dir = TestDir::new(&[
        ("app/main.tf", CALL),
        (
            "app/variables.tf",
            indoc! {r#"
                variable "v" {}
                variable "v" {}
            "#},
        ),
        ("m/main.tf", "variable \"a\" {}\n"),
    ]);
    let argument = "app/main.tf:4:3: error[unknown-argument] module `../m` has no variable `b`\n";
    assert_eq!(errors(&dir, "app/main.tf"), argument);
    let duplicate =
        "app/variables.tf:2:1: error[duplicate-definition] variable `v` is already defined\n";
    assert_eq!(errors(&dir, "app"), [argument, duplicate].concat());
}

#[cfg(unix)]
#[test]
fn several_modules_can_share_a_file() {
    use std::os::unix::fs::symlink;
    let main = indoc! {r#"
        output "o" {
          value = [var.v, local.l]
        }
    "#};
    let dir = TestDir::new(&[
        (
            "shared.tf",
            indoc! {r#"
                variable "v" {}

                locals {
                  l = var.other
                }
            "#},
        ),
        ("a/main.tf", main),
        ("a/more.tf", "variable \"other\" {}\n"),
        ("b/main.tf", main),
    ]);
    for name in ["a/shared.tf", "b/shared.tf"] {
        symlink("../shared.tf", dir.path(name)).unwrap();
    }
    assert_eq!(
        errors(&dir, "."),
        "b/shared.tf:4:7: error[unknown-symbol] unknown variable `other`\n"
    );
    // A module with an unreadable file may define anything.
    dir.write(
        "b/main.tf",
        indoc! {r#"
            output "o" {
              value = [var.v, local.unknown]
            }
        "#},
    );
    assert!(errors(&dir, ".").contains("unknown local value `unknown`"));
    symlink("missing.tf", dir.path("b/dangling.tf")).unwrap();
    let found = errors(&dir, ".");
    assert!(found.starts_with("b/dangling.tf:1:1: error[unchecked-file]"), "{found}");
    assert_eq!(found.lines().count(), 1, "{found}");
}
