//! Deep nesting of every construct that can be nested.

use super::{assert_said, handle, rf};
use crate::helpers::program::TestDir;
use indoc::formatdoc;

const DEPTH: usize = 12_000;
const TOO_DEEP: &str = "nesting-too-deep";

/// Opening text, innermost text and closing text.
const EXPRESSIONS: [(&str, &str, &str); 14] = [
    ("[", "1", "]"),
    ("(", "1", ")"),
    ("{a=", "1", "}"),
    ("\"${", "1", "}\""),
    ("f(", "1", ")"),
    ("a[", "1", "]"),
    ("[for x in ", "y", " : x]"),
    ("{for x in ", "y", " : x => x}"),
    ("true ? ", "1", " : 2"),
    ("!", "true", ""),
    ("-", "1", ""),
    ("\"%{if true}", "x", "%{endif}\""),
    ("<<E\n${", "1", "}\nE\n"),
    ("((a + ", "1", ") * 2)"),
];

/// Returns nested expressions of all kinds: balanced, unclosed, and closed without being opened.
fn nested() -> Vec<String> {
    let mut all = Vec::new();
    for (open, inner, close) in EXPRESSIONS {
        all.push(format!("{}{inner}{}", open.repeat(DEPTH), close.repeat(DEPTH)));
        all.push(open.repeat(DEPTH));
        all.push(format!("{inner}{}", close.repeat(DEPTH)));
    }
    all
}

#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn native_syntax() {
    for expression in nested() {
        let lines = handle("a.hcl", &format!("a = {expression}\n"));
        assert!(lines.len() <= 600, "{} lines", lines.len());
    }
    let brackets = format!("a = {}1{}\n", "[".repeat(DEPTH), "]".repeat(DEPTH));
    assert_said(&handle("a.hcl", &brackets), TOO_DEEP);
    for (open, close) in [("b {\n", "}\n"), ("b \"l\" {", "}"), ("b {\n", "")] {
        let lines = handle("a.hcl", &format!("{}{}", open.repeat(DEPTH), close.repeat(DEPTH)));
        assert!(!lines.is_empty() && lines.len() <= 600);
    }
    // This is the maximum depth.
    let depth = 256;
    let text = format!("{}{}", "b {\n".repeat(depth), "}\n".repeat(depth));
    assert_eq!(handle("a.hcl", &text), [""; 0]);
}

#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn secrets_inside_secrets() {
    let depth = 200_000;
    for (open, close) in [("{password=", "}"), ("f(password=", ")"), ("[for x in ", ":x]")] {
        let text = format!("password = {}\"plum\"{}\n", open.repeat(depth), close.repeat(depth));
        let run = rf(&TestDir::new(&[("a.hcl", &text)]), &["lint"]);
        assert_eq!(run.status, Some(1));
        assert!(!run.out.contains("plum"), "{open}");
    }
}

#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn rootform_sources() {
    for expression in nested() {
        let policy = formatdoc! {r#"
            policy "p" {{
              target {{
                concept = a.concept.b
              }}

              assert  = {expression}
              message = "m"
            }}
        "#};
        assert_ne!(handle("a.rf.hcl", &policy), [""; 0]);
        let rule = formatdoc! {r#"
            rule "r" {{
              description = {expression}
            }}
        "#};
        assert_ne!(handle("a.rf.hcl", &rule), [""; 0]);
    }
}

#[test]
#[ignore = "takes long; .ci/run long-tests runs it"]
fn json() {
    let nested = |open: &str, inner: &str, close: &str| {
        format!("{}{inner}{}", open.repeat(DEPTH), close.repeat(DEPTH))
    };
    for text in [
        nested("[", "1", "]"),
        nested("{\"a\":", "1", "}"),
        nested("{\"rule\":{\"a\":", "1", "}}"),
        nested("[{\"a\":", "1", "}]"),
        nested("{\"a\":", "", ""),
        nested("", "", "]"),
        nested("[", "", ""),
        format!("{{\"policy\":{{\"p\":{{\"assert\":\"{}\"}}}}}}", nested("${(", "1", ")}")),
        format!("{{\"policy\":{{\"p\":{{\"assert\":\"${{{}}}\"}}}}}}", nested("[", "1", "]")),
    ] {
        for name in ["a.hcl.json", "a.rf.json"] {
            let lines = handle(name, &text);
            assert!(name == "a.hcl.json" || !lines.is_empty());
        }
    }
    assert_said(&handle("a.hcl.json", &nested("{\"a\":", "1", "}")), TOO_DEEP);
}
