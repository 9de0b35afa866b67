//! Comments that explain an attribute of a Rootform source.

use super::Source;
use crate::languages::rootform::bodies::SourceBody;
use crate::span::Span;
use crate::syntax::comments::{comment_text, with_comments};
use crate::syntax::directives::{FMT_MARK, MARK};
use crate::syntax::document::{BodyRef, Document};
use crate::syntax::token::Token;

/// Returns how to add a comment that explains the attribute at `span`, or `None` if there is one.
pub(crate) fn without_comment(source: &Source<'_, '_>, span: Span) -> Option<&'static str> {
    match source.document {
        Document::Native { text, tokens, .. } => {
            if has_explaining_comment(text, tokens, span) {
                return None;
            }
            Some("add a comment on the line above or at the end of the line")
        }
        Document::Json { text, .. } => {
            let body = source.bodies().iter().find(|body| has_attribute_at(body, span))?;
            if has_explaining_property(text, body) {
                return None;
            }
            Some("add a `\"//\"` property to the same object")
        }
    }
}

/// Checks the comments on the lines of the item at `span` and directly above it.
fn has_explaining_comment(text: &str, tokens: &[Token], span: Span) -> bool {
    tokens[with_comments(tokens, span)]
        .iter()
        .filter(|token| token.kind.is_comment())
        .any(|comment| is_explanation(comment_text(comment.text(text))))
}

fn has_attribute_at(body: &SourceBody<'_>, span: Span) -> bool {
    body.attributes().any(|(attribute, _)| attribute.span == span)
}

/// Checks whether the JSON object of `body` has a comment such as `"//": "why"`.
fn has_explaining_property(text: &str, body: &SourceBody<'_>) -> bool {
    let BodyRef::Json(value) = body.body else { return false };
    value
        .as_object()
        .unwrap_or_default()
        .iter()
        .filter(|property| property.name.value(text) == "//")
        .filter_map(|property| property.value.as_string())
        .any(|comment| is_explanation(&comment.value(text)))
}

/// Checks whether the text of a comment has words, and is not a directive such as a suppression.
fn is_explanation(comment: &str) -> bool {
    let comment = comment.trim();
    let is_directive = comment.starts_with(MARK) || comment.starts_with(FMT_MARK);
    !is_directive && comment.chars().any(char::is_alphanumeric)
}
