//! Tests of `rf init`, `explain`, `lints`, `completions` and `man`, and of the help and version.

use crate::helpers::program::{TestDir, finish};
use indoc::indoc;
use serde_json::Value;

const LINTS: [&str; 3] = ["syntax-error", "duplicate-attribute", "byte-order-mark"];

#[test]
fn init_writes_every_setting() {
    let dir = TestDir::new(&[("a.rf.hcl", "dialect \"d\" { version = \"1.0.0\" }\n")]);
    dir.rf(&["init"]).status(0).out("rf-lint.toml\n").err("");
    let example = concat!(env!("CARGO_MANIFEST_DIR"), "/rf-lint.toml.example");
    assert_eq!(dir.read("rf-lint.toml"), std::fs::read_to_string(example).unwrap());
    for command in ["fmt", "lint"] {
        dir.rf(&[command]).status(0).out("").err("");
    }
    dir.write("rf-lint.toml", "# mine\n");
    let said = "error: `rf-lint.toml` already exists\n";
    dir.rf(&["init"]).status(2).out("").err(said);
    assert_eq!(dir.read("rf-lint.toml"), "# mine\n");
}

#[test]
#[cfg(unix)]
fn init_writes_the_settings_that_the_readme_recommends() {
    let (name, settings) = crate::helpers::recipes::recommended_settings();
    let dir = TestDir::new(&[("a.hcl", "a = true ? 1 : 2\n")]);
    dir.rf(&["lint"]).status(0);

    dir.rf(&["init", "--recommended"]).status(0).out("rf-lint.toml\n").err("");
    assert_eq!(dir.read(name), settings);
    dir.rf(&["lint"]).status(1);

    dir.write(name, "# mine\n");
    dir.rf(&["init", "--recommended"]).status(2).err_contains(&["already exists", settings]);
    assert_eq!(dir.read(name), "# mine\n");
}

#[test]
fn the_recommended_settings_combine_with_inherited_and_converted_ones() {
    let dir = TestDir::new(&[
        ("rf-lint.toml", "[lints]\nlegacy-index = \"deny\"\n"),
        ("app/.tflint.hcl", "rule \"terraform_documented_variables\" {\n  enabled = true\n}\n"),
        ("app/main.tf", "variable \"a\" {}\n\nlocals {\n  b = var.a.0\n  c = true ? 1 : 2\n}\n"),
    ]);
    let mut init = dir.command(&["init", "--recommended"]);
    assert!(init.current_dir(dir.path("app")).output().unwrap().status.success());

    let found = dir.rf(&["lint", "--format", "concise", "app"]).status(1).out;
    for expected in ["error[legacy-index]", "error[constant-conditional]", "missing description"] {
        assert!(found.contains(expected), "{expected}: {found}");
    }
}

#[test]
fn explain_prints_the_page_of_a_lint_or_code() {
    let dir = TestDir::new(&[]);
    for lint in LINTS {
        let run = dir.rf(&["explain", lint]).status(0).err("");
        assert!(run.out.starts_with(&format!("# {lint}\n\n## What it does\n")), "{}", run.out);
        assert!(run.out.ends_with('\n') && !run.out.ends_with("\n\n"));
    }
    let pages = dir.rf(&["explain", "HCL_PARSE"]).status(0).out;
    assert!(pages.contains("# syntax-error\n") && pages.contains("\n# duplicate-attribute\n"));
    dir.rf(&["explain", "hcl_parse"]).status(0).out(&pages);
}

#[test]
fn explain_lists_the_lints_of_a_group() {
    let page = TestDir::new(&[]).rf(&["explain", "deprecated"]).status(0).err("").out;
    assert!(page.starts_with("# deprecated\n") && page.contains("level is `warn`"), "{page}");
    assert!(page.contains("\n- `deprecated-block`: ") && !page.contains("syntax-error"), "{page}");
}

#[test]
fn explain_suggests_similar_names() {
    let dir = TestDir::new(&[]);
    for (name, message) in [
        ("sintax-error", "unknown lint or code `sintax-error`; did you mean `syntax-error`?"),
        ("HCL_PRSE", "unknown lint or code `HCL_PRSE`; did you mean `HCL_PARSE`?"),
        ("hcl_prse", "unknown lint or code `hcl_prse`; did you mean `HCL_PARSE`?"),
        ("qqqqqqqq", "unknown lint or code `qqqqqqqq`; run `rf lints` to list all lints"),
    ] {
        dir.rf(&["explain", name]).status(2).out("").err(&format!("error: {message}\n"));
    }
    dir.rf(&["explain"]).status(2).out("").err_contains(&["<NAME>"]);
}

#[test]
fn lints_are_listed_in_three_formats() {
    let dir = TestDir::new(&[]);
    let text = dir.rf(&["lints"]).status(0).err_contains(&["--language NAME"]).out;
    let markdown = dir.rf(&["lints", "--format", "markdown"]).status(0).err("").out;
    let json = dir.rf(&["lints", "--format", "json"]).status(0).err("").out;
    let json: Value = serde_json::from_str(&json).expect("it is one JSON value");
    let lints = json.as_array().expect("it is an array");
    assert_eq!(dir.rf(&["lints", "--format=text"]).out, text, "text is the default");

    // Each row of the text format, with the heading above it.
    let mut rows = Vec::new();
    for section in text.split("\n\n") {
        let (heading, body) = section.split_once('\n').unwrap();
        rows.extend(body.lines().map(|row| (heading, row)));
    }

    assert!(markdown.starts_with("| lint | files | group | level | fix | finds |\n"));
    let table: Vec<_> = markdown.lines().skip(2).collect();
    assert_eq!((rows.len(), table.len()), (lints.len(), lints.len()));
    for (n, lint) in lints.iter().enumerate() {
        let [name, group, level, fix, summary] =
            ["name", "group", "level", "fix", "summary"].map(|field| lint[field].as_str().unwrap());
        let scope =
            serde_json::from_value::<Vec<String>>(lint["languages"].clone()).unwrap().join(", ");
        assert!(name != "unknown-function" || scope.contains("Nomad"), "{scope}");

        let (heading, row) = rows[n];
        let mark = if fix.is_empty() { "" } else { " [fix]" };
        assert_eq!(heading, format!("{group} ({level})"));
        assert!(
            row.starts_with(&format!("  {name} ")) && row.ends_with(&format!("{summary}{mark}")),
            "{row}"
        );
        assert!(
            table[n].starts_with(&format!("| `{name}` | {scope} | {group} | {level} | {fix} |")),
            "{}",
            table[n]
        );
        assert!(lint["codes"].is_array());
    }
    for name in LINTS {
        assert!(lints.iter().any(|lint| lint["name"] == name), "{name}");
    }
    dir.rf(&["lints", "--format", "csv"])
        .status(2)
        .err_contains(&["[possible values: text, markdown, json]"]);
}

#[test]
fn completions_exist_for_every_shell() {
    let dir = TestDir::new(&[]);
    for (shell, mark) in [
        ("bash", "complete -F _rf"),
        ("zsh", "#compdef rf"),
        ("fish", "complete -c rf"),
        ("elvish", "edit:completion:arg-completer[rf]"),
        ("powershell", "Register-ArgumentCompleter"),
    ] {
        let script = dir.rf(&["completions", shell]).status(0).err("").out;
        for piece in [mark, "stdin-filename", "max-warnings"] {
            assert!(script.contains(piece), "{shell}: no {piece:?}");
        }
    }
    dir.rf(&["completions", "tcsh"])
        .status(2)
        .out("")
        .err_contains(&["bash, elvish, fish, powershell, zsh"]);
}

#[test]
fn manual_page_contains_every_command() {
    let manual = TestDir::new(&[]).rf(&["man"]).status(0).err("").out;
    assert!(manual.contains(".TH rf 1"), "{}", &manual[..200]);
    for piece in ["\\-\\-check", "\\-\\-max\\-warnings", "\\-\\-stdin\\-filename", "Exit codes"] {
        assert!(manual.contains(piece), "no {piece:?}");
    }
    let pages =
        ["rf\\-fmt", "rf\\-lint", "rf\\-explain", "rf\\-init", "rf\\-completions", "rf\\-man"];
    for page in pages {
        assert!(manual.contains(page), "no {page:?}");
    }
}

#[test]
fn help_describes_every_option() {
    let dir = TestDir::new(&[]);
    let version = concat!("rf ", env!("CARGO_PKG_VERSION"), "\n");
    dir.rf(&["--version"]).status(0).out(version).err("");
    dir.rf(&["-V"]).status(0).out(version).err("");
    for command in ["fmt", "lint"] {
        let help = dir.rf(&["help", command]).status(0).err("").out;
        assert_eq!(dir.rf(&[command, "--help"]).status(0).out, help);
        let (options, ends) = help.split_once("Examples:\n").expect("there are examples");
        assert!(ends.contains(&format!("  rf {command}")) && ends.contains("Exit codes:\n  0  "));
        assert!(options.contains("[default: guessed from the blocks"));
        // Each flag is on its own line, with its description below.
        let mut lines = options.lines().skip_while(|line| *line != "Options:").skip(1).peekable();
        let mut flags = 0;
        while let Some(line) = lines.next() {
            let is_description = line.starts_with(&" ".repeat(10));
            if line.trim_start().starts_with('-') && !is_description {
                flags += 1;
                let words = lines.peek().map_or("", |next| next.trim());
                assert!(
                    words.starts_with(char::is_uppercase) || words.starts_with('`'),
                    "{line}: {words}"
                );
            }
        }
        assert!(flags >= 10, "{flags} flags");
    }
}

#[test]
fn rules_of_tflint_are_explained() {
    let dir = TestDir::new(&[]);
    let page = dir.rf(&["explain", "unused-definition"]).status(0).out;
    dir.rf(&["explain", "terraform_unused_declarations"]).status(0).out(&page);
}

/// Most other tests rely on this.
#[test]
fn a_worker_answers_like_the_program() {
    crate::helpers::worker::serve_if_worker();

    let dir = TestDir::new(&[(
        "main.tf",
        indoc! {r#"
            output "a" {
            value = upper()
            }"#},
    )]);
    let commands: [(&[&str], i32); 4] =
        [(&["lint"], 1), (&["fmt", "--diff"], 1), (&["lint", "gone.tf"], 4), (&["--version"], 0)];
    for (args, status) in commands {
        assert_eq!(dir.rf(args), finish(&mut dir.command(args), b"").status(status));
    }
}

#[test]
fn a_level_can_be_appended_to_a_new_configuration() {
    let tflint = "config {\n  variables = [\"stage=dev\"]\n}\n";
    for (args, other_file) in [
        (&["init"][..], ("notes.txt", "")),
        (&["init", "--recommended"], ("notes.txt", "")),
        (&["init"], (".tflint.hcl", tflint)),
    ] {
        let dir = TestDir::new(&[("a.hcl", "// A comment.\n"), other_file]);
        dir.rf(args).status(0);

        dir.write("rf-lint.toml", dir.read("rf-lint.toml") + "slash-comment = \"deny\"\n");
        dir.rf(&["lint", "a.hcl"]).status(1).out_contains(&["error[slash-comment]"]);
    }
}
