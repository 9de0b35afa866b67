//! Finds the numbers and Booleans that are written in quotes, although their type converts them back.
//!
//! ```hcl
//! # With the type `object({ port = number, tag = string })`, only the first loses its quotes.
//! server = { port = "80", tag = "2" }
//! ```

use super::{Type, TypeShape};
use crate::diagnostic::Diagnostic;
use crate::messages::quoted_literal;
use crate::span::Span;
use crate::syntax::document::{Document, ValueRef, ValueTree};
use crate::syntax::parse::key_name;
use crate::syntax::secret_names::is_named_like_secret;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;

/// Maximum length of a number that loses its quotes. Some readers of HCL round longer ones.
const MAX_LENGTH: usize = 15;

/// Returns a diagnostic for each such literal in the `value` of the attribute or variable `name`, which has a type
/// `constraint`.
pub(crate) fn find_quoted_literals(
    document: Document<'_>,
    name: &str,
    value: ValueRef<'_>,
    constraint: &Type,
) -> Vec<Diagnostic> {
    let mut diagnostics = Vec::new();
    if let ValueRef::Native(tokens) = value
        && !constraint.is_unknown()
        && *constraint != Type::STRING
        && quoted_literal_spans(document.text(), tokens).next().is_some()
        && let Some(tree) = document.tree(value)
    {
        let search = LiteralSearch { text: document.text(), tree: &tree, is_secret: false };
        search.under(Some(name)).check(tree.expression(), constraint, &mut diagnostics);
    }
    diagnostics
}

/// Returns the spans of the texts among `tokens` that spell a number or a Boolean. This only serves to skip work.
pub(crate) fn quoted_literal_spans(text: &str, tokens: &[Token]) -> impl Iterator<Item = Span> {
    let texts = tokens.iter().filter(|token| token.kind == TokenKind::QuotedText);
    texts
        .filter(|token| is_bool(token.text(text)) || is_number(token.text(text)))
        .map(|token| token.span)
}

#[derive(Clone, Copy)]
struct LiteralSearch<'a> {
    text: &'a str,
    tree: &'a ValueTree<'a>,
    /// Whether the value has a name like `password`. Output only masks it as long as it's a string.
    is_secret: bool,
}

impl LiteralSearch<'_> {
    /// Returns the search for the value of a `name`.
    fn under(self, name: Option<&str>) -> Self {
        Self { is_secret: self.is_secret || name.is_some_and(is_named_like_secret), ..self }
    }

    /// Checks the literals in `value` against the matching parts of `constraint`.
    fn check(&self, value: &Expression, constraint: &Type, out: &mut Vec<Diagnostic>) {
        match (value, constraint.shape()) {
            (Expression::String(_), TypeShape::Bool(_)) => {
                out.extend(self.diagnose(value, is_bool, "Boolean"));
            }
            (Expression::String(_), TypeShape::Number(_)) if !self.is_secret => {
                out.extend(self.diagnose(value, is_number, "number"));
            }
            (Expression::Array(items), TypeShape::Collection(kind, elements))
                if !kind.is_keyed() =>
            {
                for item in items {
                    self.check(item, &elements.element_type, out);
                }
            }
            (Expression::Array(items), _) => {
                for (item, item_type) in items.iter().zip(constraint.items().unwrap_or_default()) {
                    self.check(item, item_type, out);
                }
            }
            (Expression::Object(object), TypeShape::Collection(kind, elements))
                if kind.is_keyed() =>
            {
                for (key, element) in object {
                    self.under(key_name(key)).check(element.expr(), &elements.element_type, out);
                }
            }
            (Expression::Object(object), TypeShape::Object(_)) => {
                for (key, element) in object {
                    if let Some(field) = key_name(key).and_then(|name| constraint.field(name)) {
                        self.under(key_name(key)).check(element.expr(), field, out);
                    }
                }
            }
            _ => {}
        }
    }

    /// Returns the diagnostic for a `string`, if its source `is_literal`. So one with an escape stays.
    fn diagnose(
        &self,
        string: &Expression,
        is_literal: fn(&str) -> bool,
        noun: &str,
    ) -> Option<Diagnostic> {
        let span = self.tree.span_of(string);
        let content = self.text[span.range()].strip_circumfix('"', '"')?;
        is_literal(content).then(|| quoted_literal::quoted(span, noun))
    }
}

fn is_bool(text: &str) -> bool {
    matches!(text, "true" | "false")
}

/// Checks whether a number prints as exactly this `text`. Then it doesn't even matter if a release expects a string.
fn is_number(text: &str) -> bool {
    if text.len() > MAX_LENGTH || text == "-0" {
        return false;
    }

    let is_digits = |part: &str| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_digit());
    let is_whole = |part: &str| is_digits(part) && (part == "0" || !part.starts_with('0'));
    let magnitude = text.trim_prefix('-');
    match magnitude.split_once('.') {
        Some((whole, fraction)) => {
            is_whole(whole) && is_digits(fraction) && !fraction.ends_with('0')
        }
        None => is_whole(magnitude),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_the_printed_form_of_a_number_counts() {
        for text in ["0", "300", "-1", "0.5", "-12.25"] {
            assert!(is_number(text), "{text}");
        }
        for text in ["", "-", "-0", "010", "1.10", "1.0", "1.", ".5", "+1", "1e2", " 1", "1.2.3"] {
            assert!(!is_number(text), "{text}");
        }
    }
}
