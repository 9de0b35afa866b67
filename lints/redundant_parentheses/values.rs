//! Parentheses around the values that are not conditions.
//!
//! ```hcl
//! type       = ("acme_queue")
//! via        = (source.queue_id)
//! attributes = (["id", ("name")])
//! ```

use super::{OuterPair, check_nested_pairs, expressions};
use crate::diagnostic::Diagnostic;
use crate::languages::rootform::expression::{parse_json, parse_native};
use crate::languages::rootform::typing::{Report, static_native};
use crate::schema::Value;
use crate::semantic::condition::expr::Kind;
use crate::semantic::condition::signs::spans_lines;
use crate::syntax::document::ValueRef;
use crate::syntax::literal::layers;
use crate::syntax::token::Token;

/// Reports the redundant parentheses in a value, if it has the form that the grammar `expected`.
pub(super) fn check(value: ValueRef<'_>, expected: &Value, text: &str, out: &mut Vec<Diagnostic>) {
    match expected {
        Value::Static | Value::Enum(_) => {
            if let ValueRef::Native(tokens) = value
                && is_constant_string(tokens, text)
            {
                out.extend(check_outer_pairs(tokens, text));
            }
        }
        Value::Reference | Value::Traversal => check_reference(value, text, out),
        Value::List(expected_element) | Value::OneOrList(expected_element) => {
            if let Some(elements) = value.elements(text) {
                if let ValueRef::Native(tokens) = value {
                    out.extend(check_outer_pairs(tokens, text));
                }
                for element in elements {
                    check(element, expected_element, text, out);
                }
            } else if matches!(expected, Value::OneOrList(_)) {
                check(value, expected_element, text, out);
            }
        }
        _ => {}
    }
}

fn is_constant_string(tokens: &[Token], text: &str) -> bool {
    // The errors in the value were reported when the file was decoded.
    let mut discarded = Report { text, diagnostics: &mut Vec::new() };
    static_native(text, tokens, format_args!(""), &mut discarded).is_some()
}

/// Reports the parentheses around a reference or a path.
fn check_reference(value: ValueRef<'_>, text: &str, out: &mut Vec<Diagnostic>) {
    let parsed = match value {
        ValueRef::Native(tokens) => parse_native(text, tokens),
        ValueRef::Json(value) => parse_json(text, value),
    };
    if matches!(parsed.expr.bare().kind, Kind::Traversal(_)) {
        expressions::check(&parsed, text, out);
    }
}

/// Checks the outermost parentheses around a constant string or a list, which may be inside of `"${…}"`.
fn check_outer_pairs(tokens: &[Token], text: &str) -> Option<Diagnostic> {
    let layers = layers(tokens);
    let parentheses =
        layers.iter().skip_while(|layer| layer.is_wrapper).take_while(|layer| !layer.is_wrapper);

    let mut pairs = Vec::new();
    for layer in parentheses {
        let parenthesized = &tokens[layer.tokens.clone()];
        let content = &tokens[layer.inside.clone()];
        pairs.push(parenthesized.first()?.span.to(parenthesized.last()?.span));

        // A comment separates this pair from the pairs inside it, as in `(/* why */ ("a"))`.
        if count_comments(parenthesized) > count_comments(content) {
            break;
        }
    }

    // A value needs parentheses to continue on the next line.
    let outer_pair =
        if spans_lines(text, *pairs.first()?) { OuterPair::Needed } else { OuterPair::Redundant };
    check_nested_pairs(&pairs, outer_pair, text)
}

fn count_comments(tokens: &[Token]) -> usize {
    tokens.iter().filter(|token| token.kind.is_comment()).count()
}
