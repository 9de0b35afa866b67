//! Suggested settings work when they are copied into `rf-lint.toml`.

use crate::helpers::program::TestDir;

#[test]
fn the_suggested_setting_includes_a_hidden_directory_of_any_name() {
    for name in [".a\"b", ".a\\b", ".a[1]{b}", ".it's"] {
        let dir = TestDir::new(&[(&format!("{name}/main.tf"), "a=1\n"), ("b.hcl", "")]);
        let hint = dir.rf(&["fmt", "--check"]).err;
        let setting = hint.split('`').find(|code| code.starts_with("include = ")).expect(&hint);

        dir.write("rf-lint.toml", format!("[files]\n{setting}\n"));
        let run = dir.rf(&["fmt", "--check"]).status(1);
        assert!(run.out.contains("main.tf"), "{setting}: {run:#?}");
    }
}
