//! Tests of error messages and nesting limits.

use super::parse;
use crate::diagnostic::Diagnostic;
use crate::syntax::validator::MAX_NESTING;

/// Returns the syntax error of `text`.
fn error(text: &str) -> Diagnostic {
    let error = parse(text).unwrap_err().remove(0);
    assert_eq!((error.lint, error.code), ("syntax-error", Some("HCL_PARSE")));
    error
}

#[test]
fn errors_contain_the_expected_and_the_actual_token() {
    for (text, source, message) in [
        ("", "", "expected a value, found the end of the file"),
        (" \n", "", "expected a value, found the end of the file"),
        ("{\"a\": [1, 2", "", "expected `]`, found the end of the file"),
        ("{\"a\": 1\n", "", "expected `}`, found the end of the file"),
        ("[\"a", "", "expected `\"`, found the end of the file"),
        ("[1, 2}", "}", "expected `,` or `]`, found `}`"),
        ("{\"a\": 1 \"b\": 2}", "\"", "expected `,` or `}`, found `\"`"),
        ("{\"a\" 1}", "1", "expected `:`, found `1`"),
        ("{\"a\": 1} {}", "{", "expected the end of the file, found `{`"),
        ("{\"a\": source.x == 1}", "source.x", "expected a value, found `source.x`"),
        ("{a: 1}", "a", "expected a name in double quotes, found `a`"),
        ("[tru]", "tru", "expected a value, found `tru`"),
        ("[nulll]", "nulll", "expected a value, found `nulll`"),
        ("[1, 01]", "01", "expected a value, found `01`"),
        ("[1.]", "1.", "expected a value, found `1.`"),
        ("[+1]", "+1", "expected a value, found `+1`"),
        ("-", "-", "expected a value, found `-`"),
        ("[-\n]", "-", "expected a value, found `-`"),
        ("[-é]", "-é", "expected a value, found `-é`"),
        ("[\"a\n\"]", "\n", "expected `\"`, found the end of the line"),
        ("[\"é\t\"]", "\t", "expected `\"`, found U+0009"),
        ("\n[\"\\x41\"]", "\\x", "expected an escape such as `\\n` or `\\\\`, found `\\x`"),
        ("[\"\\é\"]", "\\é", "expected an escape such as `\\n` or `\\\\`, found `\\é`"),
        ("[\u{a0}1]", "\u{a0}", "expected a value, found U+00A0"),
        ("\u{feff}[\"é\", x]", "x", "expected a value, found `x`"),
    ] {
        let error = error(text);
        assert_eq!((&text[error.span.range()], &*error.message), (source, message), "{text}");
    }
}

#[test]
fn common_mistakes_have_a_help() {
    for (text, help) in [
        ("{\"a\": 1, }", "remove the comma before it"),
        ("[1,\n]", "remove the comma before it"),
        ("{'a': 1}", "use double quotes"),
        ("{} // x", "JSON has no comments; remove it or add a `\"//\"` property"),
        ("{\n  # x\n}", "JSON has no comments; remove it or add a `\"//\"` property"),
    ] {
        assert_eq!(error(text).help.as_deref(), Some(help), "{text}");
    }
}

#[test]
fn nesting_is_allowed_up_to_the_limit() {
    for (open, close) in [("[", "]"), ("{\"a\":", "}")] {
        let nested = |depth: usize| open.repeat(depth - 1) + "[]" + &close.repeat(depth - 1);
        assert!(parse(&nested(MAX_NESTING)).is_ok());
        for depth in [MAX_NESTING + 1, 100_000] {
            let errors = parse(&nested(depth)).unwrap_err();
            assert_eq!(
                (errors[0].lint, errors[0].code),
                ("nesting-too-deep", Some("NESTING_TOO_DEEP"))
            );
            assert_eq!(errors[0].span.start as usize, open.len() * MAX_NESTING);
        }
    }
}

#[test]
fn valid_json_is_parsed() {
    for text in [
        "0",
        "-0",
        "\"\"",
        " null ",
        "\u{feff}{}",
        "\"\\ud800\"",
        "\"\\\\uD800\\uDc00\"",
        "\"\u{7f}\u{2028}\"",
        "1e999",
        "{\"\": 1, \"\": 2}",
        "[\r\n\t 1e-2 , 2 ]",
        "\"\\/\"",
        "[[],{}]",
    ] {
        assert!(parse(text).is_ok(), "{text}");
    }
}
