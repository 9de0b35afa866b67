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

#[test]
fn the_suggested_setting_excludes_the_directory_with_most_errors() {
    let output = |n| format!("output \"o{n}\" {{\n  value = module.m{n}.id\n}}\n");
    let errors = |count| (0..count).map(output).collect::<Vec<_>>().concat();
    let dir = TestDir::new(&[
        ("docs/snippets [1]/a/main.tf", &errors(30)),
        ("docs/snippets [1]/b/main.tf", &errors(19)),
        ("main.tf", ""),
        (".git/HEAD", ""),
    ]);
    let suggestion = |path| {
        let run = dir.rf(&["lint", path]).status(1);
        run.err.lines().find(|line| line.starts_with("exclude = ")).map(str::to_owned)
    };
    assert_eq!(suggestion("."), None, "49 errors are few enough to read");

    dir.write("docs/snippets [1]/b/main.tf", errors(20));
    assert_eq!(suggestion("docs"), None, "nothing would be left to check");

    dir.write("docs/main.tf", "");
    let from_docs = dir.command(&["lint"]).current_dir(dir.path("docs")).output().unwrap();
    assert!(String::from_utf8_lossy(&from_docs.stderr).contains("in `../rf-lint.toml`"));

    dir.write("main.tf", errors(13));
    assert_eq!(suggestion("."), None, "less than four fifths are in the directory");

    dir.write("main.tf", "");
    dir.write("rf-lint.toml", format!("[files]\n{}\n", suggestion(".").unwrap()));
    dir.rf(&["lint"]).status(0);
}
