//! Very long tokens, and files with very many tokens, items or comments.

use super::{TestDir, all, assert_said, handle, rf};
use indoc::{formatdoc, indoc};

const MEGABYTES: usize = 2_000_000;
const MANY: usize = 6_000;

#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn one_token_of_two_megabytes() {
    let long = |text: &str| text.repeat(MEGABYTES / text.len());
    for text in [
        format!("a = \"{}\"\n", long("x")),
        format!("a = \"{}\"\n", long("$${")),
        format!("a = \"{}\"\n", long("\\n")),
        format!("a = \"{}\n", long("x")),
        format!("# {}\na = 1\n", long("x")),
        format!("a = 1 # {}\n", long("é")),
        format!("/*{}*/\n", long("\n")),
        format!("/*{}", long("/*")),
        formatdoc!(
            "
                a = <<E
                {}
                E
            ",
            long("x")
        ),
        format!("a = <<-E\n{}E\n", long("  x\n")),
        format!("a = <<E\n{}", long("x\n")),
        formatdoc!(
            "
                a = <<{0}
                x
                {0}
            ",
            "E".repeat(MEGABYTES / 2)
        ),
        format!("a = {}\n", long("1")),
        format!("{} = 1\n", long("a")),
        format!("b \"{}\" {{\n}}\n", long("a")),
        format!("a = {}1\n", long(" ")),
        format!("a = 1\n{}", long("\n")),
        format!("a = 1\n{}", long("\r\n")),
        format!("a = \"{}\" # x\n", "漢".repeat(MEGABYTES / 10)),
        format!("a = \"e{}\" # x\n", "\u{301}".repeat(MEGABYTES / 10)),
    ] {
        let name = if text.starts_with('b') { "a.rf.hcl" } else { "a.hcl" };
        let dir = TestDir::new(&[(name, &text)]);
        rf(&dir, &["fmt", "-q", "--check", name]);
        let run = rf(&dir, &["lint", name]);
        assert!(run.out.len() < 20_000, "{} bytes are shown", run.out.len());
    }
    for text in [
        format!("{{\"a\":\"{}\"}}", long("x")),
        format!("{{\"a\":{}}}", long("1")),
        format!("{{{}}}", long(" ")),
        format!("{{\"rule\":{{\"a\":{{\"description\":\"{}\"}}}}}}", long("\\u0061")),
    ] {
        handle("a.rf.json", &text);
    }
    // Numbers that must not be expanded to all their digits.
    let policy = formatdoc!(
        r#"
            policy "p" {{
              assert = {} == 1
            }}
        "#,
        "9".repeat(300_000)
    );
    assert_said(&handle("a.rf.hcl", &policy), "limit-exceeded");
    let rule = indoc! {r#"
        rule "r" {
          description = "${1e999999999}"
        }
    "#};
    assert_ne!(handle("a.rf.hcl", rule), [""; 0]);
}

#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn thousands_of_each_construct() {
    let many = MANY;
    let plain = [
        all(many, |n| format!("a{n} = {n}\n")),
        "a = 1\n".repeat(many),
        "# a\n".repeat(many),
        format!("a = [{}]\n", "/* a */ 1, ".repeat(many)),
        format!("a = [\n{}]\n", "1, # a\n".repeat(many)),
        "b {\n}\n".repeat(many),
        format!("b{} {{\n}}\n", " \"a\"".repeat(many)),
        format!("a = {{{}}}\n", "k = 1, ".repeat(many)),
        format!("a = a{}\n", ".b".repeat(many)),
        format!("a = a{}\n", "[0]".repeat(many)),
        format!("a = a{}\n", ".*".repeat(many)),
        format!("a = 1{}\n", " + 1".repeat(many)),
        format!("a = 1{}\n", " == 1".repeat(many)),
        format!("a = f({})\n", "1, ".repeat(many)),
        "a = = 1\n".repeat(many),
        "a = \"x\n".repeat(many),
        "a = <<E\n".repeat(many),
        all(many, |_| {
            indoc! {"
                a = <<E
                x
                E
            "}
            .to_owned()
        }),
        "a = 1\r\nb = 2\n".repeat(many),
        "a = 1   \n".repeat(many),
        "@é ".repeat(many),
        "\u{feff}".repeat(many),
        "\0".repeat(many),
    ];
    for text in plain {
        handle("a.hcl", &text);
    }
    let rootform = [
        all(many, |n| {
            formatdoc! {r#"
                rule "r{n}" {{
                  description = "x"
                }}
            "#}
        }),
        indoc! {r#"
            rule "r" {
              description = "x"
            }
        "#}
        .repeat(many),
        all(many, |n| {
            formatdoc! {r#"
                concept "c{n}" {{
                  description = "x"
                }}
            "#}
        }),
        format!(
            "rule \"r\" {{\n{}}}\n",
            "  emit \"e\" {\n    to = concept.x\n  }\n".repeat(many / 4)
        ),
        format!("dialect \"d\" {{\n{}}}\n", "  version = \"1.0.0\"\n".repeat(many)),
        "policy_pack \"p\" {\n}\n".repeat(many),
        "rul \"x\" {\n}\n".repeat(many),
        formatdoc!(
            r#"
                policy "p" {{
                  assert = 1{}
                }}
            "#,
            " && 1".repeat(many)
        ),
        formatdoc!(
            r#"
                policy "p" {{
                  assert = a{}
                }}
            "#,
            ".b".repeat(many)
        ),
        formatdoc!(
            r#"
                rule "r" {{
                  description = "{}"
                }}
            "#,
            "${\"a\"}".repeat(many)
        ),
        formatdoc!(
            r#"
                rule "r" {{
                  description = {}
                }}
            "#,
            "join(\"\", [\"a\", ".repeat(12) + &"\"b\"])".repeat(12)
        ),
        formatdoc!(
            r#"
                rule "r" {{
                  description = join("", range(1{}))
                }}
            "#,
            "0".repeat(12)
        ),
    ];
    for text in rootform {
        handle("a.rf.hcl", &text);
    }
    let json = [
        format!("{{{}\"b\":1}}", "\"a\":1,".repeat(many)),
        format!("{{\"rule\":{{{}\"b\":{{}}}}}}", "\"a\":{},".repeat(many)),
        format!("{{\"rule\":{{{}\"b\":{{}}}}}}", all(many, |n| format!("\"a{n}\":{{}},"))),
        format!("{{\"rule\":[{}{{}}]}}", "{\"a\":{}},".repeat(many)),
    ];
    for text in json {
        handle("a.rf.json", &text);
    }
}

/// Finding a column must not take a scan from the start of its line.
#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn thousands_of_errors_on_one_line() {
    let many = 20_000;
    for text in [
        format!("a = \"{}\"\n", "\\q".repeat(many)),
        format!("a = {{ {} }}\n", "k = 1, ".repeat(many)),
    ] {
        let dir = TestDir::new(&[("a.hcl", &text)]);
        for format in ["concise", "json", "gitlab"] {
            rf(&dir, &["lint", "--format", format, "a.hcl"]);
        }
        let run = rf(&dir, &["lint", "a.hcl"]);
        assert!(run.out.len() > many, "each is shown");
    }
}

/// A suppression must not be compared with every diagnostic, nor a fix with every other.
#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn thousands_of_directives_and_fixes() {
    let many = 20_000;
    let allow = "# rf-lint: allow(duplicate-attribute)\n";
    let lines = handle("a.hcl", &format!("a = 1\n{}", format!("{allow}a = 1\n").repeat(many)));
    assert_eq!(lines, [""; 0], "all are silenced, and none is in vain");
    for text in [
        allow.repeat(many),
        format!("{}a = 1\n", allow.repeat(many)),
        format!("# rf-lint: allow({}all)\n", "duplicate-attribute, ".repeat(many)),
        format!(
            "{}{}",
            "# rf-lint: allow-file(duplicate-attribute)\n".repeat(many),
            "a = 1\n".repeat(many)
        ),
        format!("a = [\n{}]\n", format!("{allow}1,\n").repeat(many)),
        format!("a = {}\n", "[\n# rf-lint: allow(all)\n".repeat(5000) + &"]".repeat(5000)),
        "/* rf-lint: allow(all) */ ".repeat(many),
    ] {
        handle("a.hcl", &text);
    }
    let properties = "\"//\": \"rf-lint: allow-file(all)\",".repeat(many);
    handle("a.rf.json", &format!("{{{properties} \"rule\": {{}}}}"));
}

#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn eight_megabytes_on_one_line() {
    let list = "1 ,".repeat(8_000_000 / 3);
    let dir = TestDir::new(&[("a.hcl", &format!("a = [{list}]\n"))]);
    rf(&dir, &["fmt", "a.hcl"]).status(0).out("a.hcl\n").err("");
    let wanted = format!("a = [{}]\n", list.replace(" ,", ", "));
    let got = dir.read("a.hcl");
    assert_eq!(got.len(), wanted.len());
    assert!(got == wanted, "it is laid out otherwise");
    dir.write("a.hcl", format!("a = [{list} x y]\n"));
    let run = rf(&dir, &["lint", "a.hcl"]).status(1);
    assert!(run.out.contains("expected `,` before the next item, found `y`"), "{}", run.err);
    assert!(run.out.len() < 2000, "{} bytes are shown", run.out.len());
}

#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn a_list_of_half_a_million_strings() {
    let strings: Vec<_> = (0..500_000).map(|n| format!("\"a{n}\"")).collect();
    let list = strings.join(", ");
    let policy = formatdoc! {r#"
        policy "p" {{
          target {{
            concept  = a.concept.b
            dialects = [{list}]
          }}

          assert  = true
          message = "m"
        }}
    "#};
    let dir = TestDir::new(&[("a.rf.hcl", &policy)]);
    rf(&dir, &["fmt", "a.rf.hcl"]).status(0).out("").err("");
    let run = rf(&dir, &["lint", "--format", "concise", "a.rf.hcl"]).status(1);
    let said = "`dialects` must have at most 1,024 items, found 500,000";
    assert!(run.out.contains(said) && run.out.len() < 500, "{}", run.out);
}
