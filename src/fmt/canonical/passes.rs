//! Passes over the tree of a value. Each adds edits for the parsed text.
//!
//! They delete delimiters and replace constants. They never copy the source of a node, since
//! comments around an expression are not part of its node.

use super::meaning::ParsedValue;
use crate::diagnostic::edit::Edit;
use crate::semantic::condition::{has_leading_zero, has_more_than_its_value};
use crate::semantic::eval::{as_literal, static_string};
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::{decimal, group};
use crate::syntax::parse::unwrapped;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::without_delimiters;
use crate::syntax::visit::Visit;
use hcl_edit::expr::Expression;
use hcl_edit::template::Element;
use hcl_edit::{Formatted, Number, Span as _};

/// Number of digits in the largest signed integer of 64 bits.
const MAX_DIGITS: usize = 19;

/// Checks whether a string in a value starts with `"${` and ends with the matching `}"`.
pub(super) fn may_have_wrapper(value: &[Token]) -> bool {
    let is_whole_string = |start: usize| {
        value[..start].last().is_some_and(|before| before.kind == TokenKind::OpenQuote)
            && group(&value[start..])
                .and_then(|length| value.get(start + length))
                .is_some_and(|after| after.kind == TokenKind::CloseQuote)
    };

    let mut tokens = value.iter().enumerate();
    tokens
        .any(|(index, token)| token.kind == TokenKind::OpenInterpolation && is_whole_string(index))
}

/// Turns `"${a}"` into `a`, and returns the expression inside.
///
/// Returns `None` if `expr` is not a *wrapper*: a quoted template that contains a single interpolation and nothing
/// else. The line breaks next to the delimiters are deleted too.
pub(super) fn remove_wrapper<'e>(
    value: &ParsedValue,
    expr: &'e Expression,
    edits: &mut Vec<Edit>,
) -> Option<&'e Expression> {
    let Expression::StringTemplate(template) = expr else { return None };
    let Element::Interpolation(interpolation) = template.as_single_element()? else { return None };

    let wrapper = Span::from(template.span()?);
    let kept = without_delimiters(&lex(&value.text[wrapper.range()]))?;
    delete_around(wrapper, kept.shifted(wrapper.start), edits);
    Some(&interpolation.expr)
}

/// Turns a constant string such as `true ? "a" : "b"` into the literal `"a"`.
///
/// Returns `false` if `expr` is not a constant string on one line, or if a comment, an escape, or the sign of a mistake
/// would be lost.
pub(super) fn write_as_literal(
    value: &ParsedValue,
    expr: &Expression,
    edits: &mut Vec<Edit>,
) -> bool {
    let Some(span) = expr.span().map(Span::from) else { return false };
    let Ok(string) = static_string(expr, value.text) else { return false };
    if string.contains('\n') || has_more_than_its_value(expr, &value.text[span.range()]) {
        return false;
    }

    // A literal keeps its spelling.
    if let Expression::String(literal) = unwrapped(expr) {
        delete_around(span, literal.span().map_or(span, Span::from), edits);
    } else {
        let Some(literal) = as_literal(expr, value.text, &string) else { return false };
        edits.push(Edit::replace(span, literal));
    }
    true
}

/// Deletes `span` except for `kept`.
pub(super) fn delete_around(span: Span, kept: Span, edits: &mut Vec<Edit>) {
    let before = Span { start: span.start, end: kept.start };
    let after = Span { start: kept.end, end: span.end };
    edits.extend([before, after].into_iter().filter(|part| !part.is_empty()).map(Edit::delete));
}

/// Turns each number in `expr` whose value is an integer, such as `1.0` or `1e3`, into a plain integer.
pub(super) fn write_integers(value: &ParsedValue, expr: &Expression, edits: &mut Vec<Edit>) {
    IntegerPass { text: value.text, edits }.visit_expr(expr);
}

struct IntegerPass<'a> {
    text: &'a str,
    edits: &'a mut Vec<Edit>,
}

impl Visit for IntegerPass<'_> {
    fn visit_number(&mut self, number: &Formatted<Number>) {
        let Some(span) = number.span() else { return };

        // hcl-edit includes the signs before a number.
        let Some(last_token) = lex(&self.text[span.clone()]).pop() else { return };
        let unsigned = Span::new(span.start + last_token.span.start as usize, span.end);

        if let Some(integer) = as_integer(&self.text[unsigned.range()]) {
            self.edits.push(Edit::replace(unsigned, integer));
        }
    }
}

/// Returns the number literal `spelling` as a plain integer. Returns `None` if it already is one, if it has a
/// leading zero, or if its exact value is not an integer that fits into signed 64 bits.
pub(super) fn as_integer(spelling: &str) -> Option<String> {
    if has_leading_zero(spelling) || spelling.bytes().all(|byte| byte.is_ascii_digit()) {
        return None;
    }

    let (digits, exponent) = decimal(spelling)?;
    if digits.is_empty() {
        return Some("0".to_owned());
    }

    // The digits have no zero at their end, so a negative exponent leaves a fraction.
    let zeros = usize::try_from(exponent).ok()?;
    if digits.len() + zeros > MAX_DIGITS {
        return None;
    }

    let integer = digits + &"0".repeat(zeros);
    if integer.parse::<i64>().is_ok() { Some(integer) } else { None }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn integral_numbers_become_integers() {
        for (spelling, integer) in [
            ("1.0", "1"),
            ("1e3", "1000"),
            ("1E+3", "1000"),
            ("12.50e1", "125"),
            ("1000e-3", "1"),
            ("0.0", "0"),
            ("0e999999999", "0"),
            ("9223372036854775807.0", "9223372036854775807"),
            ("0.00001e5", "1"),
        ] {
            assert_eq!(as_integer(spelling).as_deref(), Some(integer), "{spelling}");
        }
    }

    #[test]
    fn other_numbers_are_not_changed() {
        for spelling in [
            "0",
            "10",
            "007",
            "0644.0",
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
