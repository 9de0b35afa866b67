//! Tests of the command line of `rf lint`: levels, formats, exit statuses and invalid arguments.

use crate::helpers::program::TestDir;
use indoc::indoc;
use serde_json::Value;

const BROKEN: &str = "a = [1 2]\n";
const TWICE: &str = "a = 1\na = 2\n";
const TWICE_IN_OBJECT: &str = "a = { b = 1, b = 2 }\n";
const MARK: &str = "\u{feff}a = 1\n";
const MIXED: &str = "a = 1\r\nb = 2\nc = 3\n";

/// Creates three files with one error and three warnings.
fn dir() -> TestDir {
    TestDir::with_plain(&[
        ("a.hcl", TWICE),
        ("b/object.hcl", TWICE_IN_OBJECT),
        ("b/text.hcl", "\u{feff}a = 1\r\nb = 2\nc = 3\n"),
        ("good.hcl", "a = 1\n"),
    ])
}

/// Returns the output of the `concise` format with the additional `args`, without messages.
fn levels(dir: &TestDir, args: &[&str], status: i32) -> Vec<String> {
    let args = [&["lint", "--format", "concise"], args].concat();
    let run = dir.rf(&args).status(status);
    let head =
        |line: &str| line.split_once(']').map_or(line.to_owned(), |(head, _)| format!("{head}]"));
    run.out.lines().map(head).collect()
}

#[test]
fn diagnostics_are_shown_in_order_and_counted() {
    let run = dir().rf(&["lint", "--format", "concise"]).status(1);
    let run = run.out(indoc! {"
        a.hcl:2:1: error[duplicate-attribute] attribute `a` is already set
        b/object.hcl:1:14: warning[duplicate-object-key] object key `b` is already set
        b/text.hcl:1:1: warning[byte-order-mark] the file starts with a byte-order mark (U+FEFF)
        b/text.hcl:2:6: warning[mixed-line-endings] mixed line endings: 1 CRLF and 2 LF
    "});
    run.err("1 error, 3 warnings; --fix would fix 2 of these\n");
}

#[test]
fn summary_shows_the_number_of_checked_files() {
    let dir = TestDir::with_plain(&[("a.hcl", "a = 1\n")]);
    dir.rf(&["lint"]).status(0).out("").err("");
    let output = dir.command(&["lint"]).output().expect("it runs");
    assert_eq!(output.stderr, b"checked 1 file: no problems found\n");
    dir.rf(&["lint", "--format", "concise"]).status(0).out("").err("");
    TestDir::new(&[])
        .rf(&["lint"])
        .status(0)
        .out("")
        .err("warning: no HCL files found in the current directory\n");
}

#[test]
fn warnings_do_not_make_the_run_fail() {
    let dir = TestDir::with_plain(&[("a.hcl", TWICE_IN_OBJECT), ("b.hcl", MARK)]);
    let passed = indoc! {"
        note: 1 warning is a likely mistake; pass `-D mistakes` to fail on it
        2 warnings; --fix would fix 1 of these
    "};
    dir.rf(&["lint"]).status(0).err(passed);
    dir.rf(&["lint", "--max-warnings", "2"]).status(0).err(passed);
    dir.rf(&["lint", "--max-warnings=1"]).status(1).err(indoc! {"
        2 warnings; --fix would fix 1 of these
        error: found 2 warnings, but `--max-warnings` allows only 1
    "});
    dir.rf(&["lint", "--max-warnings", "0", "-A", "all"]).status(0).out("").err("");
}

#[test]
fn levels_can_be_set_for_lints_groups_warnings_and_all() {
    let dir = TestDir::with_plain(&[("a.hcl", TWICE_IN_OBJECT), ("b.hcl", MARK), ("c.hcl", MIXED)]);
    let object = |level: &str| format!("a.hcl:1:14: {level}[duplicate-object-key]");
    let mark = |level: &str| format!("b.hcl:1:1: {level}[byte-order-mark]");
    let mixed = |level: &str| format!("c.hcl:2:6: {level}[mixed-line-endings]");
    let (error, warning) = ("error", "warning");
    for (args, status, expected) in [
        (&[][..], 0, vec![object(warning), mark(warning), mixed(warning)]),
        (&["-A", "byte-order-mark"], 0, vec![object(warning), mixed(warning)]),
        (&["--allow=style"], 0, vec![object(warning)]),
        (&["-D", "style"], 1, vec![object(warning), mark(error), mixed(error)]),
        (&["-D", "warnings"], 1, vec![object(error), mark(error), mixed(error)]),
        (&["-D", "all", "-W", "suspicious"], 1, vec![object(warning), mark(error), mixed(error)]),
        (&["-A", "all"], 0, vec![]),
        // The last flag takes precedence.
        (&["-D", "style", "-A", "style"], 0, vec![object(warning)]),
        (&["-A", "style", "-D", "style"], 1, vec![object(warning), mark(error), mixed(error)]),
        (
            &["-A", "all", "-W", "style", "-D", "byte-order-mark"],
            1,
            vec![mark(error), mixed(warning)],
        ),
        (
            &["-D", "byte-order-mark", "-W", "style", "-A", "mixed-line-endings"],
            0,
            vec![object(warning), mark(warning)],
        ),
    ] {
        assert_eq!(levels(&dir, args, status), expected, "{args:?}");
    }
}

#[test]
fn level_of_syntax_errors_cannot_be_changed() {
    let dir = TestDir::with_plain(&[("a.hcl", BROKEN)]);
    let said = "error: `syntax-error` is always reported as an error\n";
    dir.rf(&["lint", "-A", "syntax-error"]).status(2).out("").err(said);
    for args in [&["-A", "all"][..], &["-W", "correctness"], &["-A", "correctness"]] {
        assert_eq!(levels(&dir, args, 1), ["a.hcl:1:8: error[syntax-error]"], "{args:?}");
    }
}

#[test]
fn usage_errors_have_exit_status_2() {
    let dir = TestDir::with_plain(&[("a.hcl", BROKEN)]);
    for (args, message) in [
        (
            &["-D", "byte-order-marks"][..],
            "error: unknown lint or group `byte-order-marks`; did you mean `byte-order-mark`?\n",
        ),
        (&["-A", "stile"], "error: unknown lint or group `stile`; did you mean `style`?\n"),
        (
            &["-W", "qqqqqqqq"],
            "error: unknown lint or group `qqqqqqqq`; run `rf lints` to list all of them\n",
        ),
        (
            &["--format", "yaml"],
            indoc! {"
                error: invalid value 'yaml' for '--format <FORMAT>'
                  [possible values: text, concise, json, sarif, github, gitlab, junit, checkstyle]
            "},
        ),
        (&["--max-warnings", "many"], "error: invalid value 'many' for '--max-warnings <N>'"),
        (&["-D"], "error: a value is required for '--deny <NAME>'"),
        (&["-", "a.hcl"], "error: `-` (standard input) cannot be combined with other paths\n"),
        (&["--config", "no.toml"], "error: cannot read `no.toml`: the file does not exist\n"),
    ] {
        let args = [&["lint"], args].concat();
        dir.rf(&args).status(2).out("").err_contains(&[message]);
    }
}

#[test]
fn standard_input_is_checked_under_its_name() {
    let dir = TestDir::new(&[]);
    let run = |name: &str, text: &str, status| {
        let args = ["lint", "--format", "concise", "--stdin-filename", name, "-"];
        dir.pipe(&args, text).status(status).out.split(' ').take(2).collect::<Vec<_>>().join(" ")
    };
    assert_eq!(run("d/x.hcl", TWICE, 1), "d/x.hcl:2:1: error[duplicate-attribute]");
    assert_eq!(run("d/x.rf.hcl", "concept {}\n", 1), "d/x.rf.hcl:1:1: error[invalid-label]");
    assert_eq!(run("x.hcl", BROKEN, 1), "x.hcl:1:8: error[syntax-error]");
    assert_eq!(run("x.rf.json", "{\"a\": 1 2}", 1), "x.rf.json:1:9: error[syntax-error]");
    assert_eq!(run("x.json", "\u{feff}{}", 0), "x.json:1:1: warning[byte-order-mark]");
    let args = ["lint", "--format", "concise", "-"];
    assert!(dir.pipe(&args, BROKEN).status(1).out.starts_with("stdin.tfvars:1:8: error"));
}

#[test]
fn json_output_is_one_object() {
    let run = dir().rf(&["lint", "--format", "json"]).status(1);
    let run = run.err("1 error, 3 warnings; --fix would fix 2 of these\n");
    let value: Value = serde_json::from_str(&run.out).expect("it is one JSON value");
    assert_eq!(value["version"], 1);
    assert_eq!(value["summary"]["errors"], 1);
    assert_eq!(value["summary"]["warnings"], 3);
    assert_eq!(value["summary"]["fixable"], 2);
    let diagnostics = value["diagnostics"].as_array().expect("diagnostics are an array");
    assert_eq!(diagnostics.len(), 4);
    let mut fields = [
        "lint",
        "group",
        "level",
        "code",
        "message",
        "path",
        "span",
        "related",
        "environments",
        "help",
        "fix",
        "no_fix",
    ];
    fields.sort_unstable();
    for diagnostic in diagnostics {
        let object = diagnostic.as_object().expect("a diagnostic is an object");
        let mut names: Vec<_> = object.keys().map(String::as_str).collect();
        names.sort_unstable();
        assert_eq!(names, fields);
        for end in ["start", "end"] {
            for field in ["line", "column", "offset"] {
                assert!(diagnostic["span"][end][field].is_u64(), "{diagnostic}");
            }
        }
    }
    let [twice, object, mark, mixed] = &diagnostics[..] else { unreachable!() };
    assert_eq!(twice["lint"], "duplicate-attribute");
    assert_eq!(twice["group"], "correctness");
    assert_eq!(twice["level"], "error");
    assert_eq!(twice["code"], "HCL_PARSE");
    assert_eq!(twice["path"], "a.hcl");
    let start = serde_json::json!({ "line": 2, "column": 1, "offset": 6 });
    assert_eq!(twice["span"]["start"], start);
    let related = &twice["related"][0];
    assert_eq!((&related["path"], &related["span"]["start"]["line"]), (&"a.hcl".into(), &1.into()));
    assert!(related["message"].is_string());
    assert_eq!(object["level"], "warning");
    assert_eq!(object["code"], Value::Null);
    assert_eq!(object["fix"], Value::Null);
    assert_eq!(mark["fix"]["safety"], "safe");
    assert!(mark["fix"]["message"].is_string());
    let edit = serde_json::json!({ "path": "b/text.hcl", "start": 0, "end": 3, "text": "" });
    assert_eq!(mark["fix"]["edits"], serde_json::json!([edit]));
    assert_eq!(mixed["span"]["start"]["column"], 6);
}

#[test]
fn json_output_without_diagnostics_is_an_object() {
    for dir in [TestDir::with_plain(&[("a.hcl", "a = 1\n")]), TestDir::new(&[])] {
        let run = dir.rf(&["lint", "--format", "json"]).status(0);
        let value: Value = serde_json::from_str(&run.out).expect("it is one JSON value");
        assert_eq!(value["diagnostics"], serde_json::json!([]));
        assert_eq!(value["summary"]["errors"], 0);
    }
}

#[test]
fn first_diagnostic_of_a_lint_has_a_note() {
    let dir = TestDir::with_plain(&[("a.hcl", TWICE), ("b.hcl", TWICE)]);
    let run = dir.rf(&["lint", "--format", "text"]).status(1);
    let shown = indoc! {"
        error[duplicate-attribute]: attribute `a` is already set
         --> a.hcl:2:1
          |
        1 | a = 1
          | - first set here
        2 | a = 2
          | ^"};
    assert!(run.out.starts_with(shown), "{}", run.out);
    assert_eq!(run.out.matches("run `rf explain duplicate-attribute` for details").count(), 1);
    assert_eq!(dir.rf(&["lint"]).status(1), run, "text is the default");
}

#[test]
fn color_is_only_used_on_request() {
    let dir = TestDir::with_plain(&[("a.hcl", TWICE)]);
    for (format, args, colored) in [
        ("text", &[][..], false),
        ("text", &["--color=always"], true),
        ("concise", &["--color=always"], true),
        ("concise", &["--color", "never"], false),
        ("json", &["--color=always"], false),
    ] {
        let args = [&["lint", "--format", format], args].concat();
        assert_eq!(dir.rf(&args).status(1).out.contains('\u{1b}'), colored, "{args:?}");
    }
}

#[test]
fn output_does_not_depend_on_the_number_of_threads() {
    let dir = TestDir::with_plain(&[]);
    for n in 0..1200 {
        let text = [TWICE, BROKEN, MARK, "a = 1\n"][n % 4];
        dir.write(&format!("d{}/f{n}.hcl", n % 11), text);
    }
    for format in ["text", "concise", "json"] {
        let one = dir.rf(&["lint", "--format", format, "-j", "1"]).status(1);
        let one = one.err_contains(&["600 errors, 300 warnings; --fix would fix 300 of these\n"]);
        assert!(dir.rf(&["lint", "--format", format, "-j", "8"]) == one, "{format} differs");
    }
}

#[test]
fn standard_input_with_unknown_blocks_is_plain_hcl() {
    let schema = "body {\n  block_header \"jetty\" {\n    deprecated = \"too low\"\n  }\n}\n";
    let dir = TestDir::new(&[("port.schema.hcl", schema)]);

    let run = dir.pipe(&["lint", "--schema", "port.schema.hcl", "-"], "jetty {}\n").status(0);
    assert!(run.out.contains("warning[deprecated-block]"), "{}", run.out);

    let run = dir.pipe(&["lint", "--format", "json", "-"], "jetty {}\n").status(0);
    assert!(run.out.contains("read as plain HCL; pass `--stdin-filename`"), "{}", run.out);

    let run = dir.pipe(&["lint", "-"], "resorce \"a\" \"b\" {}\n").status(1);
    assert!(run.out.contains("did you mean `resource`?"), "{}", run.out);
}

#[test]
fn kinds_after_deny_unchecked_need_an_equals_sign() {
    let dir = TestDir::new(&[("a.hcl", "")]);
    dir.rf(&["lint", "--deny-unchecked", "module-call,resources"])
        .status(4)
        .err_contains(&["help: write `--deny-unchecked=module-call,resources`, with `=`"]);

    assert!(!dir.rf(&["lint", "--deny-unchecked", "missing.hcl"]).err.contains("help:"));
}
