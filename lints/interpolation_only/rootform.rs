//! Wrappers in Rootform sources.
//!
//! A wrapper around a whole attribute value or list item has no meaning there. Templates elsewhere in an
//! expression are reported as errors.
//!
//! ```hcl
//! as = "${concept.subnet}"
//! by = ["${target.id}", target.name]
//! ```

use super::diagnostic;
use crate::diagnostic::Diagnostic;
use crate::fmt::{WrapperAnalysis, WrapperRules};
use crate::languages::rootform::passes::Source;
use crate::languages::rootform::typing::refers_to_name;
use crate::schema::Value;
use crate::syntax::document::{Document, ValueRef};
use crate::syntax::literal::{elements, group, layers, span_of};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::{ValuePosition, innermost};

pub(super) fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let Document::Native { text, tokens, outline } = source.document else { return };
    // This search only saves time.
    if !source.document.may_hold("${") {
        return;
    }

    let mut diagnostics = Vec::new();
    for body in source.bodies() {
        for (attribute, expected) in body.attributes() {
            let ValueRef::Native(value) = attribute.value else { continue };

            let next = tokens.partition_point(|token| token.span.start < attribute.span.end);
            let position = match tokens.get(next) {
                Some(token) if token.kind == TokenKind::Newline => ValuePosition::EndOfLine,
                _ => ValuePosition::WithinLine,
            };
            check_value(text, expected, value, position, &mut diagnostics);
        }
    }

    // A bare name is an error with or without its wrapper, and only the wrapper lets another program fill it in.
    let analysis = WrapperAnalysis::new(text, tokens, outline, WrapperRules::Hcl2);
    let placeholders = analysis.placeholders();
    out.extend(diagnostics.into_iter().filter(|it| placeholders.binary_search(&it.span).is_err()));
}

/// Checks a value and, if the schema expects a list, its items.
fn check_value(
    text: &str,
    expected: &Value,
    value: &[Token],
    position: ValuePosition,
    out: &mut Vec<Diagnostic>,
) {
    if let Value::List(expected_item) | Value::OneOrList(expected_item) = expected
        && let Some(items) = elements(text, value)
    {
        out.extend(check_wrapper(text, expected, value, position));
        for item in items {
            check_value(text, expected_item, &value[item], ValuePosition::InBrackets, out);
        }
    } else if !matches!(expected, Value::Any | Value::List(_)) {
        out.extend(check_wrapper(text, expected, value, position));
    }
}

/// Reports the outermost wrapper around a whole value. It can be inside of parentheses.
fn check_wrapper(
    text: &str,
    expected: &Value,
    value: &[Token],
    position: ValuePosition,
) -> Option<Diagnostic> {
    let layers = layers(value);
    let depth = layers.iter().position(|layer| layer.is_wrapper)?;
    let wrapper = &value[layers[depth].tokens.clone()];
    let is_in_parentheses = depth > 0;

    // Without its quotes, `"${name}"` would look like a text that only lacks quotes.
    if matches!(expected, Value::Static) && refers_to_name(&text[span_of(wrapper).range()]) {
        return None;
    }

    // The formatter replaces a constant with its value, so it cannot keep a comment in parentheses there.
    let is_constant = matches!(expected, Value::Static | Value::Enum(_));
    let position = if is_constant && !is_string(innermost(wrapper)) {
        ValuePosition::InConstant
    } else if is_in_parentheses {
        ValuePosition::InBrackets
    } else {
        position
    };
    Some(diagnostic(text, wrapper, position, None))
}

/// Checks whether the expression is a single quoted string or heredoc.
fn is_string(tokens: &[Token]) -> bool {
    tokens
        .first()
        .is_some_and(|first| matches!(first.kind, TokenKind::OpenQuote | TokenKind::OpenHeredoc))
        && group(tokens) == Some(tokens.len())
}
