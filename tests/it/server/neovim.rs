//! The language server in a real editor.

use crate::helpers::program::{TestDir, clean_command};

#[test]
#[ignore = "needs nvim"]
fn neovim_shows_fixes_renames_and_formats() {
    let rule = "rule \"a\" {\n  match {\n    type = \"b\"\n  }\n\n  as = concept.subnt\n}\n";
    let dir = TestDir::new(&[
        (
            "dialect.rf.hcl",
            "dialect \"acme\" {\n  version = \"0.1.0\"\n\n  provider \"a/b\" {\n    version = \">= 1.0.0\"\n  }\n}\n",
        ),
        ("concepts.rf.hcl", "concept \"subnet\" {\n  description = \"Part of a network.\"\n}\n"),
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
