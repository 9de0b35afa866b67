//! The language server in a real editor.

use crate::helpers::program::{TestDir, clean_command};
use indoc::indoc;

#[test]
#[ignore = "needs nvim"]
fn neovim_shows_fixes_renames_and_formats() {
    let rule = indoc! {r#"
        rule "a" {
          match {
            type = "b"
          }

          as = concept.subnt
        }
    "#};
    let dir = TestDir::new(&[
        (
            "dialect.rf.hcl",
            indoc! {r#"
                dialect "acme" {
                  version = "0.1.0"

                  provider "a/b" {
                    version = ">= 1.0.0"
                  }
                }
            "#},
        ),
        (
            "concepts.rf.hcl",
            indoc! {r#"
                concept "subnet" {
                  description = "Part of a network."
                }
            "#},
        ),
        ("rules.rf.hcl", rule),
    ]);
    let script = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/it/server/neovim.lua");
    let mut command = clean_command("nvim");
    command.args(["--clean", "--headless", "-c", &format!("luafile {script}")]);
    command.env("RF", env!("CARGO_BIN_EXE_rf")).env("HOME", dir.path("")).current_dir(dir.path(""));
    let output = command.output().expect("`nvim` is installed");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    assert_eq!(dir.read("rules.rf.hcl"), rule.replace("subnt", "segment"));
    assert!(dir.read("concepts.rf.hcl").starts_with("concept \"segment\" {\n"));
}
