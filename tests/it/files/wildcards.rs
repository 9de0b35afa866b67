//! Wildcards on the command line, which Windows shells pass on unexpanded.

use crate::helpers::program::{Run, TestDir, finish};

const UNFORMATTED: &str = "port=80\n";
const FORMATTED: &str = "port = 80\n";

/// Starts the real program, since Windows passes it the command line as a single string.
fn rf(dir: &TestDir, args: &[&str]) -> Run {
    finish(&mut dir.command(args), b"")
}

#[test]
fn the_pattern_of_exclude_is_not_expanded() {
    let names = ["main.hcl", "vendor/a/main.hcl", "vendor/b/main.hcl"];
    let dir = TestDir::new(&names.map(|name| (name, UNFORMATTED)));

    rf(&dir, &["fmt", "--exclude", "vendor/*"]).status(0);
    assert_eq!(names.map(|name| dir.read(name)), [FORMATTED, UNFORMATTED, UNFORMATTED]);
}

#[test]
#[cfg(windows)]
fn positional_paths_are_expanded() {
    let names = ["a.hcl", "b.hcl", "apps/web/main.hcl", "apps/old/main.hcl", "other/main.hcl"];
    let dir = TestDir::new(&names.map(|name| (name, UNFORMATTED)));

    rf(&dir, &["fmt", "*.HCL", "apps/*", "--force-exclude", "--exclude", "apps/o*"]).status(0);
    assert_eq!(
        names.map(|name| dir.read(name)),
        [FORMATTED, FORMATTED, FORMATTED, UNFORMATTED, UNFORMATTED]
    );

    rf(&dir, &["lint", "*.tf"]).status(4).err_contains(&["*.tf"]);
}

#[test]
fn an_existing_name_with_brackets_is_not_a_pattern() {
    let names = ["[ab].hcl", "a.hcl"];
    let dir = TestDir::new(&names.map(|name| (name, UNFORMATTED)));

    rf(&dir, &["fmt", "[ab].hcl"]).status(0);
    assert_eq!(names.map(|name| dir.read(name)), [FORMATTED, UNFORMATTED]);
}
