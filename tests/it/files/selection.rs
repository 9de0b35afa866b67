//! Tests of file selection by arguments, ignore files and configuration, and of configuration
//! errors.

use crate::helpers::program::TestDir;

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
fn include_adds_files_to_the_search() {
    let config = "[files]\ninclude = [\"config/**/*.conf\", \"*.txt\"]\n";
    let dir = dir(&["a.rf.hcl", "config/x/b.conf", "b.conf", "a.txt", "d/a.txt"], config);
    assert_eq!(named(&dir, &[]), ["a.rf.hcl", "a.txt", "config/x/b.conf"]);
    assert_eq!(named(&dir, &["config"]), ["config/x/b.conf"]);
    assert_eq!(named(&dir, &["--no-config"]), ["a.rf.hcl"]);
}

#[test]
fn hcl_files_are_selected_without_configuration() {
    let files = [
        "app.rf.hcl",
        "build.pkr.hcl",
        "docker-bake.hcl",
        "job.nomad.hcl",
        "main.tf",
        "prod.tfvars",
        "terragrunt.hcl",
    ];
    let dir = dir(&files, "");
    assert_eq!(named(&dir, &[]), files);
}

#[test]
fn the_documentation_lists_the_files_of_all_languages() {
    let page = include_str!("../../../docs/files.md");
    for language in rf_lint::languages::ALL {
        for name in language.files {
            assert!(page.contains(&format!("`{name}`")), "{name}");
        }
    }
}

#[test]
fn languages_limit_a_walk() {
    let files = ["app.rf.hcl", "job.nomad", "main.tf", "other.hcl", "a.conf"];
    let config = "[files]\nlanguages = [\"rootform\", \"nomad\"]\ninclude = [\"*.conf\"]\n";
    let dir = dir(&files, config);
    assert_eq!(named(&dir, &[]), ["a.conf", "app.rf.hcl", "job.nomad"]);
    assert_eq!(named(&dir, &["main.tf"]), ["main.tf"]);

    dir.write("rf-lint.toml", "[files]\nlanguages = [\"teraform\"]\n");
    let run = dir.rf(&["fmt"]).status(2);
    assert!(run.err.contains("unknown language `teraform`"), "{}", run.err);
    assert!(run.err.contains("did you mean `terraform`?"), "{}", run.err);
}

#[test]
fn other_formats_are_skipped_in_a_walk() {
    let hcl1 = "service \"web\" {\n  \"port\" = 80\n}\n";
    let dir = TestDir::new(&[("a.hcl", hcl1), ("b.hcl", "url = ${url}\n")]);
    let skipped = "warning: skipped `a.hcl`: looks like HCL 1\n\
                   warning: skipped `b.hcl`: looks like a template\n";
    dir.rf(&["fmt"]).status(0).out("").err(skipped);
    let run = dir.rf(&["lint"]).status(0).out("");
    assert!(run.err.starts_with(skipped), "{}", run.err);
    for command in ["fmt", "lint"] {
        dir.rf(&[command, "a.hcl"]).status(1);
    }
}

#[test]
fn json_of_terraform_is_checked_but_not_formatted() {
    let dir = TestDir::new(&[("main.tf.json", "{\"a\": \"\\x\"}"), ("a.hcl.json", "{\"a\":1}")]);
    assert_eq!(named(&dir, &[]), ["a.hcl.json"]);
    let run = dir.rf(&["lint", "--format", "concise"]).status(1);
    assert!(run.out.starts_with("main.tf.json:1:"), "{}", run.out);
}

#[test]
fn exclude_skips_files_unless_they_are_named() {
    let config = "[files]\nexclude = [\"vendor\", \"*.gen.rf.hcl\"]\n";
    let dir = dir(&["a.rf.hcl", "a.gen.rf.hcl", "vendor/b.rf.hcl", "d/vendor/c.rf.hcl"], config);
    assert_eq!(named(&dir, &[]), ["a.rf.hcl", "d/vendor/c.rf.hcl"]);
    assert_eq!(
        named(&dir, &["vendor/b.rf.hcl", "a.gen.rf.hcl"]),
        ["a.gen.rf.hcl", "vendor/b.rf.hcl"]
    );
    let forced = ["--force-exclude", "vendor/b.rf.hcl", "a.gen.rf.hcl", "a.rf.hcl"];
    assert_eq!(named(&dir, &forced), ["a.rf.hcl"]);
    let run = dir.rf(&["fmt", "--force-exclude", "a.gen.rf.hcl"]);
    run.status(0).out("").err("warning: no HCL files found in `a.gen.rf.hcl`\n");
    assert_eq!(dir.read("a.gen.rf.hcl"), UNTIDY);
}

#[test]
fn standard_input_with_an_excluded_name_is_not_changed() {
    let dir = dir(&[], "[files]\nexclude = [\"vendor\", \"*.gen.rf.hcl\"]\n");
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
fn ignored_files_are_skipped_by_default() {
    let dir = dir(&["a.rf.hcl", "b.rf.hcl", "c.rf.hcl", ".d.rf.hcl"], "");
    dir.write(".gitignore", "b.rf.hcl\n");
    dir.write(".ignore", "c.rf.hcl\n");
    assert_eq!(named(&dir, &[]), ["a.rf.hcl"]);
    assert_eq!(named(&dir, &["--no-ignore"]), ["a.rf.hcl", "b.rf.hcl", "c.rf.hcl"]);
    assert_eq!(named(&dir, &["b.rf.hcl"]), ["b.rf.hcl"]);
    assert_eq!(named(&dir, &[".d.rf.hcl"]), [".d.rf.hcl"]);
}

#[test]
fn duplicate_paths_are_processed_once_and_in_order() {
    let dir = dir(&["b.rf.hcl", "a/a.rf.hcl", "a/b.rf.hcl"], "");
    let all = ["a/a.rf.hcl", "a/b.rf.hcl", "b.rf.hcl"];
    assert_eq!(named(&dir, &[]), all);
    assert_eq!(named(&dir, &["b.rf.hcl", "a", "a/b.rf.hcl", "./a"]), all);
}

#[test]
fn configuration_can_be_selected_or_disabled() {
    let dir = dir(&["a.rf.hcl", "x.txt"], "[files]\nexclude = [\"a.rf.hcl\"]\n");
    dir.write("other.toml", "[files]\ninclude = [\"x.txt\"]\n");
    assert_eq!(named(&dir, &[]), [""; 0]);
    assert_eq!(named(&dir, &["--config", "other.toml"]), ["a.rf.hcl", "x.txt"]);
    assert_eq!(named(&dir, &["--no-config"]), ["a.rf.hcl"]);
}

#[test]
fn command_line_levels_override_the_configuration() {
    let dir = TestDir::new(&[
        (
            "rf-lint.toml",
            "[lints]\nstyle = \"deny\"\n\n[[overrides]]\nfiles = [\"old/**\"]\nlints = { all = \"allow\" }\n",
        ),
        ("new/a.rf.hcl", MARK),
        ("old/b.rf.hcl", MARK),
    ]);
    let run = |args: &[&str], status| {
        dir.rf(&[&["lint", "--format", "concise"], args].concat()).status(status).err
    };
    assert_eq!(run(&[], 1), "1 error, 1 fixable with --fix\n");
    assert_eq!(run(&["--no-config"], 0), "2 warnings, 2 fixable with --fix\n");
    assert_eq!(run(&["-W", "style"], 0), "2 warnings, 2 fixable with --fix\n");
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
            "error: unknown key `ordr` in `[fmt]`\n --> rf-lint.toml:2:1\n  |\n2 | ordr = true\n  | ^^^^\n  |\n  = help: did you mean `order`?\n",
        ),
        (
            "[lints]\nbyte-order-marks = \"deny\"\n",
            "error: unknown lint `byte-order-marks`\n --> rf-lint.toml:2:1\n  |\n2 | byte-order-marks = \"deny\"\n  | ^^^^^^^^^^^^^^^^\n  |\n  = help: did you mean `byte-order-mark`?\n",
        ),
        (
            "[fmt]\norder = 1\n",
            "error: wrong type for `order`: expected a boolean, found an integer\n --> rf-lint.toml:2:9\n  |\n2 | order = 1\n  |         ^\n",
        ),
        (
            "[fmt\n",
            "error: invalid TOML: unclosed table, expected `]`\n --> rf-lint.toml:1:5\n  |\n1 | [fmt\n  |     ^\n",
        ),
        ("[lints]\nstyle = \"loud\"\n", " --> rf-lint.toml:2:9\n"),
        ("[lints]\nsyntax-error = \"allow\"\n", " --> rf-lint.toml:2:"),
        ("[files]\ninclude = [\"a[\"]\n", " --> rf-lint.toml:2:12\n"),
    ] {
        let dir = dir(&["a.rf.hcl"], config);
        for command in ["fmt", "lint"] {
            dir.rf(&[command]).status(2).out("").err_holds(&[shown]);
        }
        assert_eq!(dir.read("a.rf.hcl"), UNTIDY, "nothing is written");
        dir.pipe(&["fmt", "-"], UNTIDY).status(2).out("").err_holds(&[shown]);
        assert_eq!(named(&dir, &["--no-config"]), ["a.rf.hcl"]);
    }
}

#[test]
fn all_errors_of_all_configurations_are_reported() {
    let dir = dir(&["a.rf.hcl", "sub/b.rf.hcl"], "[fmt]\nordr = 1\nliteral = 2\n");
    dir.write("sub/rf-lint.toml", "[lint]\n");
    dir.rf(&["fmt"]).status(2).err_holds(&["`ordr`", "`literal`", " --> sub/rf-lint.toml:1:2\n"]);
}
