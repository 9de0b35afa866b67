//! Tests of the command line of `rf fmt`: written files, output and exit statuses.

use crate::helpers::program::{TestDir, finish, run_with_summary};
use indoc::{formatdoc, indoc};

/// Text with the same result as a Rootform source and as plain HCL.
const UNTIDY: &str = indoc! {r#"
    context "a"{
    description=  "b"
    }
"#};
const TIDY: &str = indoc! {r#"
    context "a" {
      description = "b"
    }
"#};
const BROKEN: &str = "a = [1 2]\n";
const DIFF: &str = indoc! {r#"
    @@ -1,3 +1,3 @@
    -context "a"{
    -description=  "b"
    +context "a" {
    +  description = "b"
     }
"#};

#[test]
fn diff_marks_a_missing_final_line_break() {
    let dir = TestDir::new(&[("a.hcl", "c \"a\"{}"), ("a.rf.hcl", "concept \"a\"{}")]);
    let missing = "\\ No newline at end of file\n";
    // Formatting plain HCL does not add a line break at the end of the file.
    let shown = formatdoc! {r#"
        --- a.hcl
        +++ a.hcl
        @@ -1 +1 @@
        -c "a"{{}}
        {missing}+c "a" {{}}
        {missing}"#};
    dir.rf(&["fmt", "--diff", "a.hcl"]).status(1).out(&shown);
    // The canonical form ends with a line break.
    let shown = formatdoc! {r#"
        --- a.rf.hcl
        +++ a.rf.hcl
        @@ -1 +1 @@
        -concept "a"{{}}
        {missing}+concept "a" {{}}
    "#};
    dir.rf(&["fmt", "--diff", "a.rf.hcl"]).status(1).out(&shown);
    dir.write("a.rf.hcl", "concept \"a\" {}");
    dir.rf(&["fmt", "--check", "a.rf.hcl"]).status(1).out("a.rf.hcl\n");
}

#[cfg(target_os = "linux")]
#[test]
fn diff_paths_can_be_applied() {
    use std::os::unix::ffi::OsStrExt as _;
    let dir = TestDir::new(&[("a b.rf.hcl", UNTIDY), ("n\nl.rf.hcl", UNTIDY)]);
    let name = std::ffi::OsStr::from_bytes(b"x\xff.rf.hcl");
    std::fs::write(dir.path("").join(name), UNTIDY).expect("a file");
    let shown = |name: &str| {
        formatdoc! {"
            --- {name}
            +++ {name}
            {DIFF}"}
    };
    let diffs =
        [shown("a b.rf.hcl\t"), shown(r#""n\nl.rf.hcl""#), shown(r#""x\377.rf.hcl""#)].concat();
    dir.rf(&["fmt", "--diff"]).status(1).out(&diffs).err("");
}

#[test]
fn carriage_return_does_not_end_a_diff_line() {
    let dir = TestDir::new(&[("a.hcl", "# a\rb\nc=1\n")]);
    let shown = "--- a.hcl\n+++ a.hcl\n@@ -1,2 +1,2 @@\n # a\rb\n-c=1\n+c = 1\n";
    dir.rf(&["fmt", "--diff", "a.hcl"]).status(1).out(shown).err("");
}

#[test]
fn standard_input_is_formatted_to_standard_output() {
    let dir = TestDir::new(&[]);
    dir.pipe(&["fmt", "-"], UNTIDY).status(0).out(TIDY).err("");
    dir.pipe(&["fmt", "-"], TIDY).status(0).out(TIDY).err("");
    dir.pipe(&["fmt", "-"], "").status(0).out("").err("");
    dir.pipe(&["fmt", "-q", "-"], UNTIDY).status(0).out(TIDY).err("");
    dir.pipe(&["fmt", "--check", "-"], UNTIDY)
        .status(1)
        .out("standard input (read as `rootform`)\n")
        .err("error: standard input is not formatted; pass `--diff` to see the changes\n");
    dir.pipe(&["fmt", "--check", "-"], TIDY).status(0).out("").err("");
    let diff = formatdoc! {"
        --- x.hcl
        +++ x.hcl
        {DIFF}"};
    dir.pipe(&["fmt", "--diff", "--stdin-filename", "x.hcl", "-"], UNTIDY).status(1).out(&diff);
}

#[test]
fn placeholders_in_standard_input_keep_their_quotes() {
    let dir = TestDir::new(&[]);
    let untidy = "project=\"${PROJECT}\"\nname=\"${var.name}\"\n";
    dir.pipe(&["fmt", "-"], untidy).status(0).out("project = \"${PROJECT}\"\nname    = var.name\n");
    dir.pipe(&["fmt", "--stdin-filename", "prod.tfvars", "-"], untidy)
        .status(0)
        .out(untidy)
        .err_contains(&["it has placeholders"]);
}

#[test]
fn name_of_standard_input_selects_the_language() {
    let dir = TestDir::new(&[]);
    let twice = indoc! {r#"
        concept "c" {
        description="a"
        description="b"
        }
    "#};
    let run = |name: &str, text: &str| dir.pipe(&["fmt", "--stdin-filename", name, "-"], text);
    run("x.json", "[1]").status(0).out(indoc! {"
        [
          1
        ]
    "});
    run("x.rf.json", "{}").status(0).out("{}\n");
    run("x.json", UNTIDY)
        .status(1)
        .out("")
        .err_contains(&["error[syntax-error]", " --> x.json:1:1\n"]);
    run("main.tf", UNTIDY).status(0).out(TIDY);
    for name in ["x.hcl", "x.rf.hcl"] {
        run(name, twice)
            .status(1)
            .out("")
            .err_contains(&["error[duplicate-attribute]", &format!(" --> {name}:3:1\n")]);
    }
}

#[test]
fn invalid_files_are_reported_and_not_changed() {
    let dir =
        TestDir::new(&[("a.rf.hcl", BROKEN), ("b.rf.hcl", UNTIDY), ("c.rf.json", "{\"a\" 1}")]);
    let run = dir.rf(&["fmt"]).status(1).out("b.rf.hcl\n");
    run.err_contains(&[
        indoc! {"
            error[syntax-error]: expected `,` before the next item, found `2` (HCL_PARSE)
             --> a.rf.hcl:1:8
        "},
        " --> c.rf.json:1:6\n",
    ]);
    assert_eq!(dir.read("a.rf.hcl"), BROKEN);
    assert_eq!(dir.read("c.rf.json"), "{\"a\" 1}");
    dir.rf(&["fmt", "--check", "a.rf.hcl"])
        .status(1)
        .out("")
        .err_contains(&[" --> a.rf.hcl:1:8\n"]);
    dir.pipe(&["fmt", "-"], BROKEN).status(1).out("").err_contains(&[" --> stdin.tfvars:1:8\n"]);
}

#[test]
fn usage_errors_have_exit_status_2() {
    let dir = TestDir::new(&[("a.rf.hcl", UNTIDY)]);
    for (args, message) in [
        (
            &["fmt", "--chek"][..],
            indoc! {"
                error: unexpected argument '--chek' found

                  tip: a similar argument exists: '--check'
            "},
        ),
        (
            &["fmt", "-", "a.rf.hcl"],
            "error: `-` (standard input) cannot be combined with other paths\n",
        ),
        (
            &["fmt", "--color", "sometimes"],
            indoc! {"
                error: invalid value 'sometimes' for '--color <WHEN>'
                  [possible values: auto, always, never]
            "},
        ),
        (&["fmt", "-j", "x"], "error: invalid value 'x' for '--jobs <N>'"),
        (
            &["fmt", "--config", "x", "--no-config"],
            "error: the argument '--config <FILE>' cannot be used with '--no-config'",
        ),
        (&["fmt", "--config", "x.toml"], "error: cannot read `x.toml`: the file does not exist\n"),
        (&["fmt", "--stdin-filename"], "error: a value is required for '--stdin-filename <NAME>'"),
        (&["tidy"], "error: unrecognized subcommand 'tidy'"),
        (&[], "Usage: rf <COMMAND>"),
    ] {
        dir.rf(args).status(2).out("").err_contains(&[message]);
    }
    assert_eq!(dir.read("a.rf.hcl"), UNTIDY);
}

#[test]
fn color_is_used_on_terminals_or_on_request() {
    let dir = TestDir::new(&[("a.rf.hcl", UNTIDY), ("b.rf.hcl", BROKEN)]);
    let colored = |args: &[&str], no_color: &str| {
        let mut command = dir.command(args);
        command.env("NO_COLOR", no_color);
        let run = finish(&mut command, b"").status(1);
        (run.out.contains('\u{1b}'), run.err.contains('\u{1b}'))
    };
    assert_eq!(colored(&["fmt", "--diff"], ""), (false, false));
    assert_eq!(colored(&["fmt", "--diff", "--color", "auto"], "1"), (false, false));
    assert_eq!(colored(&["fmt", "--diff", "--color", "never"], ""), (false, false));
    assert_eq!(colored(&["fmt", "--diff", "--color", "always"], ""), (true, true));
    assert_eq!(colored(&["fmt", "--diff", "--color=always"], "1"), (true, true));
}

#[test]
fn output_does_not_depend_on_the_number_of_threads() {
    let dir = TestDir::new(&[]);
    for n in 0..1500 {
        let text =
            if n % 7 == 0 { BROKEN.to_owned() } else { format!("concept c{}{{}}\n", n % 90) };
        dir.write(&format!("d{}/f{n}.rf.hcl", n % 13), text);
    }
    let one = dir.rf(&["fmt", "--check", "--diff", "-j", "1"]).status(1);
    assert_eq!(one.out.matches("--- ").count(), 1500 - 215);
    assert_eq!(one.err.matches("error[").count(), 215);
    assert_eq!(dir.rf(&["fmt", "--check", "--diff", "-j", "8"]), one);
    assert_eq!(dir.rf(&["fmt", "--check", "--diff", "--jobs=3"]), one);
    let names = dir.rf(&["fmt", "--check", "-j8"]).out;
    assert_eq!(dir.rf(&["fmt", "-j", "8"]).status(1).out, names);
    dir.rf(&["fmt", "--check"]).status(1).out("");
}

#[test]
fn expressions_stay_as_they_are_if_formatting_would_make_them_too_long() {
    for form in [
        "source.a==\"@\"",
        "\"${/* c */source.a==\"@\"||source.b==1e18}\"",
        indoc! {r#"
            (
            source.a == "@" ||
            source.b == 1
            )"#},
        "source.a == \"@\" || source.b == 1e18",
        indoc! {r#"
            "${source.a == "@" ||
            source.b == 1}""#},
    ] {
        for length in [4000, 4090, 4095, 4096] {
            let value = form.replace('@', &"v".repeat(length + 1 - form.len()));
            let rule = |name, value| {
                formatdoc! {r#"
                    rule "{name}" {{
                    as=rf.concept.subnet
                    match {{
                    where={value}
                    type="{name}"
                    }}
                    }}
                "#}
            };
            let text = rule("z", &*value) + &rule("a", "source.c==1");
            let dir = TestDir::new(&[("a.rf.hcl", &text)]);
            dir.rf(&["fmt"]).status(0);
            dir.rf(&["lint", "--select", "limit-exceeded"]).status(0);
            dir.rf(&["fmt", "--check"]).status(0);
            let text = dir.read("a.rf.hcl");
            assert!(text.contains("    where = source.c == 1\n"), "{form}");
            if matches!(length, 4000 | 4096) {
                assert_eq!(text.contains(&value), length == 4096, "{form}");
            }
        }
    }
}

/// Returns the first command that a failed run suggests, without the name of the program.
fn suggested_command(output: &str) -> &str {
    let mut commands = output.split('`').filter_map(|code| code.strip_prefix("rf "));
    commands.find(|command| !command.starts_with("explain")).expect(output)
}

#[cfg(unix)]
#[test]
fn the_suggested_command_makes_the_check_pass() {
    let secret =
        r#"terraform.environments=[{names=["a"],modules=["."],variables={pw="plum-4471"}}]"#;
    let order = r#"fmt.attribute-order.app=["zone", "*"]"#;
    let schema = indoc! {r#"
        body {
          block_header "app" {
            body {
              attribute "zone" {}
              attribute "name" {}
            }
          }
        }
    "#};
    let flag_sets: [&[&str]; 4] = [
        &["--config", "fmt.canonical=true", "--config", order, "--config", secret],
        &["--canonical", "--no-config", "--schema", "it's.schema.hcl"],
        &["--config", "team rules.toml", &format!("--config={secret}")],
        &["--config=fmt.style=full", "--config", "fmt.line-width=10"],
    ];

    for command in [&["check"][..], &["fmt", "--check"]] {
        for flags in flag_sets {
            let dir = TestDir::new(&[
                ("app.hcl", "app {\n  name = [1, 2]\n  zone = 2\n}\n"),
                ("rf-lint.toml", "fmt.order = true\n"),
                ("team rules.toml", "fmt = { canonical = true, attribute-order.app = ['zone'] }\n"),
                ("it's.schema.hcl", schema),
            ]);
            let arguments = [command, flags].concat();
            let run = run_with_summary(&dir.path(""), &arguments).status(1);
            let output = run.out + &run.err;
            assert!(!output.contains("plum"), "{output}");

            let line = format!("\"$0\" {}", suggested_command(&output));
            let mut shell = crate::helpers::program::clean_command("sh");
            shell.args(["-c", &line, env!("CARGO_BIN_EXE_rf")]).current_dir(dir.path(""));
            assert!(shell.output().unwrap().status.success(), "{line}");

            dir.rf(&[&["fmt", "--check"], flags].concat()).status(0);
        }
    }
}

#[test]
fn a_suggested_command_says_if_it_omits_a_setting_that_it_needs() {
    let dir = TestDir::new(&[("a.hcl", UNTIDY), ("b.hcl", UNTIDY)]);
    let two_settings = "fmt.order=true\nlints.style='allow'";

    for setting in ["files.exclude=['b.hcl']", two_settings] {
        let run =
            run_with_summary(&dir.path(""), &["fmt", "--check", "--config", setting]).status(1);
        assert_eq!(suggested_command(&run.err), "fmt");
        run.err_contains(&["run `rf fmt` with your other settings"]);
    }
}

#[test]
fn the_file_of_rf_init_keeps_the_default_form() {
    let dir = TestDir::new(&[("a.hcl", "pool a {}\n")]);
    dir.rf(&["init"]);
    dir.rf(&["fmt"]);
    assert_eq!(dir.read("a.hcl"), "pool \"a\" {}\n");
}

#[test]
#[ignore = "needs script of util-linux"]
fn a_terminal_names_one_file_that_lacks_the_canonical_form() {
    let module = "locals {\n  a = [\"${var.a}\"]\n}\n";
    let dir = TestDir::new(&[("a.tf", module), ("b.tf", module)]);
    let shown = dir.on_terminal("fmt");
    assert!(shown.contains("`--canonical` would also simplify or reorder `a.tf`"), "{shown}");
    assert!(!shown.contains("b.tf"), "{shown}");

    // `--check` prints nothing unless a file is unformatted.
    dir.write("c.tf", "locals {\nc=1\n}\n");
    for args in ["fmt --check", "fmt --config fmt.canonical=false"] {
        assert!(!dir.on_terminal(args).contains("--canonical"), "{args}");
    }

    dir.write("web.hcl", "service {\n  name = \"${var.name}\"\n}\n");
    let shown = dir.on_terminal("fmt web.hcl");
    assert!(shown.contains("`web.hcl` keeps its `\"${…}\"`"), "{shown}");

    dir.write("pool.hcl", "size  = 2\nhosts = [\"${HOST}\"]\n");
    let shown = dir.on_terminal("fmt pool.hcl");
    assert!(shown.contains("`pool.hcl:2` keeps its `\"${…}\"`"), "{shown}");
}
