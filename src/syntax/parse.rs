//! Parses expressions with hcl-edit.
//!
//! Each value is parsed separately, so that one that hcl-edit rejects does not affect the others.
//! The structure around values is the [`Outline`](super::outline::Outline). Spans in a tree are
//! byte offsets in the parsed text. Trees are never printed.
//!
//! The text must have passed the syntax check. hcl-edit rejects or misreads some valid texts. It
//! then gets a simplified text of the same length. Therefore, read numbers and comments from the
//! text, not from the tree.

use super::lexer::lex;
use super::literal::is_trivia;
use super::reach::visit_parts;
use super::token::TokenKind;
use crate::span::Span;
use crate::text::contains_rare;
use hcl_edit::Span as _;
use hcl_edit::expr::{Expression, ObjectKey, TraversalOperator};
use hcl_edit::parser::parse_expr;
use hcl_edit::template::Element;

/// Maximum number of keys in a parsed object, since hcl-edit takes quadratic time for them.
const MAX_KEYS: usize = 2_000;

/// Removes the parentheses and the wrappers `"${…}"` around a whole expression.
pub fn unwrapped(expr: &Expression) -> &Expression {
    match expr {
        Expression::Parenthesis(inner) => unwrapped(inner.inner()),
        Expression::StringTemplate(template) => match template.as_single_element() {
            Some(Element::Interpolation(part)) => unwrapped(&part.expr),
            _ => expr,
        },
        _ => expr,
    }
}

/// Returns the name that `.name` or `["name"]` selects.
pub(crate) fn step_name(step: &TraversalOperator) -> Option<&str> {
    match step {
        TraversalOperator::GetAttr(name) => Some(name.as_str()),
        TraversalOperator::Index(key) => unwrapped(key).as_str(),
        _ => None,
    }
}

/// Returns the name in the key of an object, unless it is computed.
pub(crate) fn key_name(key: &ObjectKey) -> Option<&str> {
    match key {
        ObjectKey::Ident(name) => Some(name.as_str()),
        ObjectKey::Expression(key) => unwrapped(key).as_str(),
    }
}

/// Checks whether `expr` contains a call of a built-in function whose name `is_wanted`.
pub(crate) fn calls_any(expr: &Expression, is_wanted: &dyn Fn(&str) -> bool) -> bool {
    let mut has_call = false;
    visit_parts(expr, &mut |part, _| {
        if let Expression::FuncCall(call) = part {
            has_call |= !call.name.is_namespaced() && is_wanted(&call.name.name);
        }
    });
    has_call
}

/// A literal key of an object.
pub(crate) struct Key<'e> {
    pub(crate) name: &'e str,
    /// The span inside of any quotes.
    pub(crate) span: Span,
    pub(crate) value: &'e Expression,
}

/// Returns the literal keys of an object.
pub(crate) fn keys(expr: &Expression) -> impl Iterator<Item = Key<'_>> {
    unwrapped(expr).as_object().into_iter().flatten().filter_map(|(key, value)| {
        let name = key_name(key)?;
        let (range, quote) = match key {
            ObjectKey::Ident(_) => (key.span()?, 0),
            ObjectKey::Expression(key) => (unwrapped(key).span()?, 1),
        };
        Some(Key {
            name,
            span: Span::new(range.start + quote, range.end - quote),
            value: value.expr(),
        })
    })
}

/// Reason why hcl-edit rejects a valid expression.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// It has more than 64 nested levels, or 128 operators in a row.
    TooDeep,
    /// An object has duplicate keys, or more than 2,000 keys.
    Keys,
    /// A number after a dot starts with a zero or does not fit into 64 bits, or hcl-edit would
    /// misread a heredoc.
    Other,
}

/// Parses `text` as a single expression, which may span lines. Returns `None` if hcl-edit rejects
/// it.
pub fn expression(text: &str) -> Option<Expression> {
    parse(text).ok()
}

/// Parses `text` like [`expression`], and returns the reason if hcl-edit rejects it.
pub fn parse(text: &str) -> Result<Expression, Refusal> {
    let text = text.trim_end_matches([' ', '\t', '\r', '\n']);
    if has_large_object(text) {
        return Err(Refusal::Keys);
    }
    if contains_rare(text, "<<") && has_misread_heredoc(text) {
        return Err(Refusal::Other);
    }

    if !has_bare_exponent(text)
        && let Ok(expr) = parse_expr(text)
    {
        return Ok(expr);
    }

    // The errors of hcl-edit have no kind, so their messages are classified here.
    parse_expr(simplified(text).trim_end_matches(' ')).map_err(|error| {
        if error.message().contains("redefined") {
            Refusal::Keys
        } else if error.message().contains("at most") {
            Refusal::TooDeep
        } else {
            Refusal::Other
        }
    })
}

fn has_large_object(text: &str) -> bool {
    // A key and its value take at least four bytes, one of which separates them.
    let count_separators = || memchr::memchr2_iter(b'=', b':', text.as_bytes()).count();
    if text.len() <= 4 * MAX_KEYS || count_separators() <= MAX_KEYS {
        return false;
    }

    let mut keys = vec![0_usize];
    lex(text).iter().any(|token| {
        match token.kind {
            kind if kind.opens() => keys.push(0),
            kind if kind.closes() => drop(keys.pop()),
            TokenKind::Equal | TokenKind::Colon => {
                if let Some(keys) = keys.last_mut() {
                    *keys += 1;
                }
            }
            _ => {}
        }
        keys.last().is_some_and(|keys| *keys > MAX_KEYS)
    })
}

/// Whether hcl-edit may misread the end of a heredoc in `text`: one without lines, one with a line
/// that starts with the marker and continues, or one whose closing line has white space other than
/// spaces and tabs.
fn has_misread_heredoc(text: &str) -> bool {
    // The lexer only recognizes a closing line with a line break after it.
    let text = &format!("{text}\n");
    let tokens = lex(text);
    let mut markers = Vec::new();
    tokens.iter().enumerate().any(|(at, token)| {
        let own = token.text(text);
        match token.kind {
            TokenKind::OpenHeredoc => {
                markers.push(own.trim_start_matches(['<', '-']).trim_end());
                tokens.get(at + 1).is_some_and(|next| next.kind == TokenKind::CloseHeredoc)
            }
            TokenKind::CloseHeredoc => {
                markers.pop().is_some_and(|marker| own.trim_matches([' ', '\t']) != marker)
            }
            TokenKind::HeredocText => markers.last().is_some_and(|marker| {
                let mut rests =
                    own.lines().filter_map(|line| line.trim_start().strip_prefix(marker));
                rests.any(|rest| {
                    !rest.starts_with(|c: char| c.is_alphanumeric() || "_-".contains(c))
                })
            }),
            _ => false,
        }
    })
}

/// Whether `text` may contain a number with an exponent right after its point. hcl-edit reads
/// `1.e3` as an access to `e3`.
fn has_bare_exponent(text: &str) -> bool {
    let bytes = text.as_bytes();
    memchr::memchr_iter(b'.', bytes)
        .filter_map(|at| bytes.get(at.checked_sub(1)?..at + 2))
        .any(|around| around[0].is_ascii_digit() && matches!(around[2], b'e' | b'E'))
}

/// Replaces what hcl-edit cannot read everywhere. Comments and insignificant line breaks become
/// spaces, and numbers that are not finite floats become zeros. A line break before a key such as `(a)`
/// becomes a comma, since hcl-edit would continue the value before it. The length stays the same.
fn simplified(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    // Whether line breaks are significant, for each open bracket.
    let mut open = vec![false];
    // Kind of the last token that is not trivia.
    let mut previous = None;
    // Offset of the first significant line break after that token.
    let mut line_end = None;
    for token in lex(text) {
        let own = token.text(text);
        out.push_str(&text[out.len()..token.span.start as usize]);

        if matches!(token.kind, TokenKind::OpenParen | TokenKind::Minus)
            && let Some(at) = line_end
            && !matches!(
                previous,
                Some(TokenKind::OpenBrace | TokenKind::Comma | TokenKind::CloseHeredoc)
            )
        {
            out.replace_range(at..=at, ",");
        }

        match token.kind {
            TokenKind::OpenBrace => open.push(true),
            kind if kind.opens() => open.push(false),
            kind if kind.closes() && open.len() > 1 => drop(open.pop()),
            TokenKind::Identifier if own == "for" && previous == Some(TokenKind::OpenBrace) => {
                open.pop();
                open.push(false);
            }
            _ => {}
        }

        let breaks = open.last() == Some(&true);
        let (filler, kept) = match token.kind {
            TokenKind::Newline if breaks => (" ", own),
            TokenKind::LineComment if breaks && own.ends_with('\n') => (" ", "\n"),
            kind if is_trivia(kind) => (" ", ""),
            TokenKind::Number if previous != Some(TokenKind::Dot) && !is_parsable(own) => ("0", ""),
            _ => ("", own),
        };
        if breaks && token.kind.ends_line() {
            line_end.get_or_insert(out.len());
        }
        out.push_str(&filler.repeat(own.len() - kept.len()));
        out.push_str(kept);

        if !is_trivia(token.kind) {
            previous = Some(token.kind);
            line_end = None;
        }
    }
    out.push_str(&text[out.len()..]);
    out
}

/// Whether hcl-edit can parse a number, even if it rounds the value.
fn is_parsable(number: &str) -> bool {
    !has_bare_exponent(number) && number.parse::<f64>().is_ok_and(f64::is_finite)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rejected_expressions_have_a_reason() {
        let deep = format!("{}1{}", "(".repeat(70), ")".repeat(70));
        let chain = format!("1{}", " + 1".repeat(130));
        let large = (0..=MAX_KEYS).fold(String::new(), |text, n| format!("{text}a{n} = 1, "));
        for (text, refusal) in [
            ("{ a = 1, a = 2 }", Refusal::Keys),
            (&format!("[{{ {large} }}]"), Refusal::Keys),
            (&deep, Refusal::TooDeep),
            (&chain, Refusal::TooDeep),
            ("b.12345678901234567890123", Refusal::Other),
            ("b.00.c", Refusal::Other),
            ("[1e400, b.12345678901234567890123 # c\n]", Refusal::Other),
            ("[<<E\nE\n, <<E\nE\n]", Refusal::Other),
            ("<<E\n\nE x\nE", Refusal::Other),
            ("<<E\n\nE\u{c}", Refusal::Other),
        ] {
            assert_eq!(parse(text), Err(refusal), "{text}");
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
        ] {
            assert!(parse(text).is_ok(), "{text}");
        }
    }

    #[test]
    fn simplified_text_keeps_positions() {
        for (text, simpler) in [
            ("a # é\r\n/*\n*/ b", "a             b"),
            ("[!\n{\nb = 1 }]", "[! {\nb = 1 }]"),
            ("{ # c\nb = 1 # d\n}", "{    \nb = 1    \n}"),
            ("[<<E\nE\n,\n]", "[<<E\nE , ]"),
            ("\"# 1e400\"", "\"# 1e400\""),
            ("1e400 + 1e308 + 1.e3 + 1.5e3", "00000 + 1e308 + 0000 + 1.5e3"),
            ("a.99 + 1E+9999", "a.99 + 0000000"),
        ] {
            assert_eq!(simplified(text), simpler, "{text}");
        }
    }
}
