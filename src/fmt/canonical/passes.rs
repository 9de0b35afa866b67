//! Passes over the tree of a value. Each adds edits for the parsed text.
//!
//! They delete delimiters and replace constants. They never copy the source of a node, since
//! comments around an expression are not part of its node.

use super::meaning::Tree;
use crate::diagnostic::edit::Edit;
use crate::eval::static_string;
use crate::span::Span;
use crate::syntax::escape::in_quotes;
use crate::syntax::lexer::lex;
use crate::syntax::literal::decimal;
use crate::syntax::parse::unwrapped;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;
use hcl_edit::template::Element;
use hcl_edit::visit::Visit;
use hcl_edit::{Formatted, Number, Span as _};

/// Deletes the delimiters of `expr` if it is a wrapper: a quoted template that contains a single
/// interpolation and nothing else. Also deletes the line breaks next to them. Returns the
/// expression inside.
pub(super) fn unwrap<'e>(
    tree: &Tree,
    expr: &'e Expression,
    edits: &mut Vec<Edit>,
) -> Option<&'e Expression> {
    let Expression::StringTemplate(template) = expr else { return None };
    let Element::Interpolation(part) = template.as_single_element()? else { return None };
    let wrapper = Span::from(template.span()?);
    let tokens = lex(&tree.text[wrapper.range()]);
    let inside = tokens.get(2..tokens.len().checked_sub(2)?)?;
    let is_kept = |token: &Token| token.kind != TokenKind::Newline;
    let first = inside.iter().position(is_kept)?;
    let last = inside.iter().rposition(is_kept)?;
    // The line break after a heredoc belongs to it.
    let last = last + usize::from(inside[last].kind == TokenKind::CloseHeredoc);
    let kept = inside[first].span.to(inside.get(last)?.span);
    keep(wrapper, kept.shifted(wrapper.start), edits);
    Some(&part.expr)
}

/// Deletes `span` except for `kept`.
fn keep(span: Span, kept: Span, edits: &mut Vec<Edit>) {
    let around = [Span { end: kept.start, ..span }, Span { start: kept.end, ..span }];
    edits.extend(around.into_iter().filter(|span| !span.is_empty()).map(Edit::delete));
}

/// Turns `expr` into a direct literal. Returns false if it is not a constant string on one line, or
/// if a comment would be lost.
pub(super) fn literal(tree: &Tree, expr: &Expression, edits: &mut Vec<Edit>) -> bool {
    let Some(span) = expr.span().map(Span::from) else { return false };
    let Ok(string) = static_string(expr, tree.text) else { return false };
    if string.contains('\n') || lex(&tree.text[span.range()]).iter().any(|t| t.kind.is_comment()) {
        return false;
    }
    match unwrapped(expr) {
        // A literal in parentheses or wrappers keeps its spelling.
        Expression::String(literal) => keep(span, literal.span().map_or(span, Span::from), edits),
        _ => edits.push(Edit::replace(span, in_quotes(&string))),
    }
    true
}

/// Writes the numbers of `expr` that are integers as integers.
pub(super) fn integers(tree: &Tree, expr: &Expression, edits: &mut Vec<Edit>) {
    Integers { text: tree.text, edits }.visit_expr(expr);
}

struct Integers<'a> {
    text: &'a str,
    edits: &'a mut Vec<Edit>,
}

impl Visit for Integers<'_> {
    fn visit_number(&mut self, number: &Formatted<Number>) {
        let Some(span) = number.span() else { return };
        // hcl-edit includes the signs before a number.
        let Some(digits) = lex(&self.text[span.clone()]).pop() else { return };
        let digits = Span::new(span.start + digits.span.start as usize, span.end);
        if let Some(integer) = as_integer(&self.text[digits.range()]) {
            self.edits.push(Edit::replace(digits, integer));
        }
    }
}

/// Returns the number literal `spelling` as a plain integer. Returns `None` if it already is one,
/// or if its exact value is not an integer that fits into signed 64 bits.
pub(super) fn as_integer(spelling: &str) -> Option<String> {
    let is_plain = spelling.bytes().all(|b| b.is_ascii_digit());
    if is_plain && (spelling == "0" || !spelling.starts_with('0')) {
        return None;
    }
    let (digits, exponent) = decimal(spelling)?;
    if digits.is_empty() {
        return Some("0".to_owned());
    }
    let zeros = usize::try_from(exponent).ok().filter(|zeros| digits.len() + zeros <= 19)?;
    let written = digits + &"0".repeat(zeros);
    written.parse::<i64>().ok()?;
    Some(written)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn integral_numbers_become_integers() {
        for (spelling, written) in [
            ("1.0", "1"),
            ("1e3", "1000"),
            ("1E+3", "1000"),
            ("12.50e1", "125"),
            ("1000e-3", "1"),
            ("0.0", "0"),
            ("0e999999999", "0"),
            ("007", "7"),
            ("9223372036854775807.0", "9223372036854775807"),
            ("0.00001e5", "1"),
        ] {
            assert_eq!(as_integer(spelling).as_deref(), Some(written), "{spelling}");
        }
    }

    #[test]
    fn other_numbers_are_not_changed() {
        for spelling in [
            "0",
            "10",
            "1.5",
            "15e-1",
            "9223372036854775808",
            "9223372036854775808.0",
            "9223372036854775807.5",
            "1e19",
            "1e400",
            "1e99999999999999999999",
            "1.2.3",
        ] {
            assert_eq!(as_integer(spelling), None, "{spelling}");
        }
    }
}
