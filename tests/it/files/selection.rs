//! Tests of file selection by arguments, ignore files and configuration, and of configuration
//! errors.

use crate::helpers::program::TestDir;
use indoc::indoc;

const UNTIDY: &str = "concept \"c\"{}\n";
/// Source root in which `lint` only reports a byte order mark.
const MARK: &str = "\u{feff}dialect \"d\" { version = \"1.0.0\" }\n";

/// Creates a directory with these unformatted files and this configuration.
fn dir(files: &[&str], config: &str) -> TestDir {
    let files: Vec<_> = files.iter().map(|name| (*name, UNTIDY)).collect();
    let dir = TestDir::new(&files);
    if !config.is_empty() {
        dir.write("rf-lint.toml", config);
    }
    dir
}

/// Returns the files that `rf fmt --check` lists with the additional `args`.
fn named(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let run = dir.rf(&[&["fmt", "--check"], args].concat());
    assert!(matches!(run.status, Some(0 | 1)), "{run:?}");
    run.out.lines().map(str::to_owned).collect()
}

#[test]
fn other_formats_are_skipped_in_a_walk() {
    let hcl1 = indoc! {r#"
        service "web" {
          "port.http" = 80
        }
    "#};
    let dir = TestDir::new(&[("a.hcl", hcl1), ("b.hcl", "url = ${url}\n")]);
    let skipped = indoc! {"
        warning: skipped `a.hcl`: it looks like HCL 1, because line 2 is not valid HCL 2
        warning: skipped `b.hcl`: it looks like a template
    "};
    dir.rf(&["fmt"]).status(0).out("").err(skipped);
    let run = dir.rf(&["lint"]).status(0).out("");
    assert!(run.err.starts_with(skipped), "{}", run.err);
    for command in ["fmt", "lint"] {
        dir.rf(&[command, "a.hcl"]).status(1);
    }
}

#[test]
fn standard_input_with_an_excluded_name_is_not_changed() {
    let dir = dir(
        &[],
        indoc! {r#"
            [files]
            exclude = ["vendor", "*.gen.rf.hcl"]
        "#},
    );
    let wrong = "a = = 1\r\n";
    for name in ["vendor/deep/b.rf.hcl", "a.gen.rf.hcl"] {
        let args = ["--force-exclude", "--stdin-filename", name, "-"];
        for more in [&["fmt"][..], &["lint", "--fix"]] {
            dir.pipe(&[more, &args].concat(), wrong).status(0).out(wrong).err("");
        }
        for more in [&["fmt", "--check"][..], &["fmt", "--diff"], &["lint"], &["lint", "--diff"]] {
            dir.pipe(&[more, &args].concat(), wrong).status(0).out("").err("");
        }
        let json = dir.pipe(&[&["lint", "--format", "json"][..], &args].concat(), wrong).status(0);
        assert!(json.out.contains("\"diagnostics\": []"), "{}", json.out);
        // Excluded files are formatted if they are named explicitly.
        dir.pipe(&["fmt", "--stdin-filename", name, "-"], UNTIDY).out("concept \"c\" {}\n");
    }
    let args = ["fmt", "--force-exclude", "--stdin-filename", "a.rf.hcl", "-"];
    dir.pipe(&args, UNTIDY).out("concept \"c\" {}\n");
}

#[test]
fn duplicate_paths_are_processed_once_and_in_order() {
    let dir = dir(&["b.rf.hcl", "a/a.rf.hcl", "a/b.rf.hcl"], "");
    let all = ["a/a.rf.hcl", "a/b.rf.hcl", "b.rf.hcl"];
    assert_eq!(named(&dir, &[]), all);
    assert_eq!(named(&dir, &["b.rf.hcl", "a", "a/b.rf.hcl", "./a"]), all);
}

#[test]
fn command_line_levels_override_the_configuration() {
    let dir = TestDir::new(&[
        (
            "rf-lint.toml",
            indoc! {r#"
                [lints]
                style = "deny"

                [[overrides]]
                files = ["old/**"]
                lints = { all = "allow" }
            "#},
        ),
        ("new/a.rf.hcl", MARK),
        ("old/b.rf.hcl", MARK),
    ]);
    let run = |args: &[&str], status| {
        dir.rf(&[&["lint", "--format", "concise"], args].concat()).status(status).err
    };
    assert_eq!(run(&[], 1), "1 error; --fix would fix it\n");
    assert_eq!(run(&["--no-config"], 0), "2 warnings; --fix would fix all of them\n");
    assert_eq!(run(&["-W", "style"], 0), "2 warnings; --fix would fix all of them\n");
    assert_eq!(run(&["-A", "byte-order-mark"], 0), "");
}

#[test]
fn standard_input_uses_the_configuration_for_its_name() {
    let dir = TestDir::new(&[("sub/rf-lint.toml", "[lints]\nstyle = \"deny\"\n")]);
    let run = |name: &str| {
        let args = ["lint", "--format", "concise", "--stdin-filename", name, "-"];
        dir.pipe(&args, MARK).status
    };
    assert_eq!((run("a.rf.hcl"), run("sub/a.rf.hcl")), (Some(0), Some(1)));
}

#[test]
fn standard_input_with_a_name_does_not_need_a_dash() {
    let dir = dir(&["a.rf.hcl"], "");
    let tidy = "concept \"c\" {}\n";
    dir.pipe(&["fmt", "--stdin-filename", "x.hcl"], UNTIDY).status(0).out(tidy).err("");
    let refused = "error: `--stdin-filename` cannot be combined with paths\n";
    for command in ["fmt", "lint"] {
        let args = [command, "--stdin-filename", "x.hcl", "a.rf.hcl"];
        dir.pipe(&args, UNTIDY).status(2).out("").err(refused);
    }
    let lint = ["lint", "--format", "concise", "--stdin-filename", "x.hcl"];
    dir.pipe(&lint, "a = 1\na = 1\n").status(1).err("1 error\n");
    assert_eq!(dir.read("a.rf.hcl"), UNTIDY);
}

#[test]
fn configuration_errors_show_their_position() {
    for (config, shown) in [
        (
            "[fmt]\nordr = true\n",
            indoc! {"
                error: unknown key `ordr` in `[fmt]`
                 --> rf-lint.toml:2:1
                  |
                2 | ordr = true
                  | ^^^^
                  |
                  = help: did you mean `order`?
            "},
        ),
        (
            indoc! {r#"
                [lints]
                byte-order-marks = "deny"
            "#},
            indoc! {r#"
                error: unknown lint `byte-order-marks`
                 --> rf-lint.toml:2:1
                  |
                2 | byte-order-marks = "deny"
                  | ^^^^^^^^^^^^^^^^
                  |
                  = help: did you mean `byte-order-mark`?
            "#},
        ),
        (
            "[fmt]\norder = 1\n",
            indoc! {"
                error: wrong type for `order`: expected a boolean, found an integer
                 --> rf-lint.toml:2:9
                  |
                2 | order = 1
                  |         ^
            "},
        ),
        (
            "[fmt\n",
            indoc! {"
                error: invalid TOML: unclosed table, expected `]`
                 --> rf-lint.toml:1:5
                  |
                1 | [fmt
                  |     ^
            "},
        ),
        ("[lints]\nstyle = \"loud\"\n", " --> rf-lint.toml:2:9\n"),
        (
            indoc! {r#"
                [lints]
                syntax-error = "allow"
            "#},
            " --> rf-lint.toml:2:",
        ),
        ("[files]\ninclude = [\"a[\"]\n", " --> rf-lint.toml:2:12\n"),
    ] {
        let dir = dir(&["a.rf.hcl"], config);
        for command in ["fmt", "lint"] {
            dir.rf(&[command]).status(2).out("").err_contains(&[shown]);
        }
        assert_eq!(dir.read("a.rf.hcl"), UNTIDY, "nothing is written");
        dir.pipe(&["fmt", "-"], UNTIDY).status(2).out("").err_contains(&[shown]);
        assert_eq!(named(&dir, &["--no-config"]), ["a.rf.hcl"]);
    }
}
