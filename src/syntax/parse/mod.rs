//! Parses expressions with hcl-edit.
//!
//! Each value is parsed separately, so that one that hcl-edit rejects does not affect the others.
//! The structure around values is the [`Outline`](super::outline::Outline). Spans in a tree are
//! byte offsets in the parsed text. Trees are never printed.
//!
//! The text must have passed the syntax check. hcl-edit rejects or misreads some valid texts. It
//! then gets a simplified text of the same length. Therefore, read numbers and comments from the
//! text, not from the tree.

mod accessors;
mod heredocs;
mod limits;
mod simplify;

pub(crate) use accessors::unwrapped;
pub(crate) use accessors::{
    builtin_call, builtin_name, calls_any, first_argument, is_call_of, key_name, keys,
    qualified_function_name, span_in_tree, step_name, without_parentheses,
};

use hcl_edit::expr::Expression;
use hcl_edit::parser::{self, parse_expr};
use heredocs::MaskedHeredocs;
use limits::may_have_bare_exponent;
pub(crate) use limits::{MAX_KEYS, has_large_object};
use simplify::simplify;

/// Reason why hcl-edit rejects a valid expression.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ParserLimitation {
    /// It has more than 64 nested levels, or 128 operators in a row.
    TooDeep,
    /// An object has duplicate keys, or more than 2,000 keys.
    Keys,
    /// A number after a dot starts with a zero or does not fit into 64 bits, or hcl-edit would
    /// misread a heredoc.
    Other,
}

impl ParserLimitation {
    /// Classifies an error of hcl-edit. Its errors have no kind, so this has to read the message.
    fn from_error(error: &parser::Error) -> Self {
        if error.message().contains("redefined") {
            Self::Keys
        } else if error.message().contains("at most") {
            Self::TooDeep
        } else {
            Self::Other
        }
    }
}

/// Parses `text` as a single expression, which may span lines. Returns `None` if hcl-edit rejects
/// it.
pub(crate) fn expression(text: &str) -> Option<Expression> {
    parse(text).ok()
}

/// Parses `text` like [`expression`], and returns the reason if hcl-edit rejects it.
pub(crate) fn parse(text: &str) -> Result<Expression, ParserLimitation> {
    let text = text.trim_end_matches([' ', '\t', '\r', '\n']);
    if has_large_object(text) {
        return Err(ParserLimitation::Keys);
    }

    let masked = MaskedHeredocs::new(text).ok_or(ParserLimitation::Other)?;
    let tree =
        parse_or_simplify(&masked.text).map_err(|error| ParserLimitation::from_error(&error))?;
    Ok(masked.restore(tree))
}

fn parse_or_simplify(text: &str) -> Result<Expression, parser::Error> {
    if !may_have_bare_exponent(text)
        && let Ok(expr) = parse_expr(text)
    {
        return Ok(expr);
    }
    parse_expr(simplify(text).trim_end_matches(' '))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejected_expressions_have_a_reason() {
        let deep = format!("{}1{}", "(".repeat(70), ")".repeat(70));
        let chain = format!("1{}", " + 1".repeat(130));
        let large = (0..=MAX_KEYS).fold(String::new(), |text, key| format!("{text}a{key} = 1, "));
        for (text, limitation) in [
            ("{ a = 1, a = 2 }", ParserLimitation::Keys),
            (&format!("[{{ {large} }}]"), ParserLimitation::Keys),
            (&deep, ParserLimitation::TooDeep),
            (&chain, ParserLimitation::TooDeep),
            ("b.12345678901234567890123", ParserLimitation::Other),
            ("b.00.c", ParserLimitation::Other),
            ("[1e400, b.12345678901234567890123 # c\n]", ParserLimitation::Other),
            ("[<<E\nE\n, <<E\nE\n]", ParserLimitation::Other),
            ("<<E\n\nE\u{c}", ParserLimitation::Other),
        ] {
            assert_eq!(parse(text), Err(limitation), "{text}");
        }
    }

    #[test]
    fn heredoc_keeps_lines_that_start_with_its_marker() {
        for (marker, contents) in
            [("E", "\nE x\nA\n"), ("EOF", "a\r\n  EOF\"\r\n"), ("É", "\nÉ)\n")]
        {
            let text = format!("<<{marker}\n{contents} {marker}");
            let tree = parse(&text).unwrap();
            let literal = tree.as_heredoc_template().unwrap().template.as_single_element().unwrap();
            assert_eq!(literal.as_literal().unwrap().as_str(), contents);
            assert_eq!(hcl_edit::Span::span(&tree), Some(0..text.len()));
        }
    }

    /// Returns all strings of up to `count` of the `pieces`.
    fn combinations(pieces: &[&str], count: usize) -> Vec<String> {
        let mut all = vec![String::new()];
        if count > 0 {
            let rests = combinations(pieces, count - 1);
            all.extend(
                pieces.iter().flat_map(|it| rests.iter().map(move |rest| [*it, rest].concat())),
            );
        }
        all
    }

    #[test]
    fn masking_a_heredoc_does_not_change_its_tree() {
        let pieces = [
            "\n",
            "\r\n",
            "  ",
            "héllo",
            "$${a}",
            "%%{",
            "${\"b ${c}\"}",
            "${<<-F\n  d\n  F\n}",
            "%{ if e ~} f\n%{ endif }",
        ];
        for contents in combinations(&pieces, 3) {
            for opening in ["<<E", "<<-E"] {
                let text = format!("[\"a ${{b}}\", {opening}\n{contents}\n E\n]");
                let trees = [parse(&text).unwrap(), parse_expr(&text).unwrap()];

                // Unlike `==`, this also compares the spans.
                let [masked, direct] = trees.map(|tree| format!("{tree:?}"));
                assert_eq!(masked, direct, "{text}");
            }
        }
    }

    #[test]
    fn a_line_break_ends_an_item_whatever_the_next_key_is() {
        let values = ["b", "b.c", "f()", "1", "1e400", "b + c", "!b", "b ? c : d", "[b]", "\"b\""];
        for value in values {
            for gap in ["\n", "\r\n", " # c\n", "\n\n/* c */ "] {
                for key in ["(k)", "-1", "-k"] {
                    let text = format!("[1e400, f({{ a = {value}{gap}{key} = 2 }})]");
                    let tree = parse(&text).unwrap();
                    let call = tree.as_array().unwrap().get(1).unwrap().as_func_call().unwrap();
                    assert_eq!(call.args.get(0).unwrap().as_object().unwrap().len(), 2, "{text}");
                }
            }
        }
    }

    #[test]
    fn numbers_comments_and_line_breaks_are_accepted() {
        for text in [
            "1e400",
            "{1e400 = 8}",
            "[-\n1e400 # c\n, 1.e3]",
            "-1e2147483646",
            "[1, # x\r y\n 2]",
            "[!\n1]",
            "a\n&& b",
            "{\nfor\nx in y\n:\nx =>\n{\nb = x\n}\n}",
            "<<E\nx\nE",
            "(\n<<-E\n  x\n  E \n)",
            "[1e400, <<E\nx\nE\n]",
            "f(1e400, \"${<<E\r\nx\r\nE\r\n}\")",
        ] {
            assert!(parse(text).is_ok(), "{text}");
        }
    }
}
