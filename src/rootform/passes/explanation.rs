//! Comments that explain an attribute of a Rootform source.

use super::Source;
use crate::rootform::bodies::SourceBody;
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::{BodyRef, Document};
use crate::syntax::token::Token;

/// Returns how to add a comment that explains the attribute at `span`, or `None` if there is one.
pub fn without_comment(source: &Source<'_, '_>, span: Span) -> Option<&'static str> {
    match source.document {
        Document::Native { text, tokens, .. } => (!comments(text, tokens, span).any(explains))
            .then_some("add a comment on the line above or at the end of the line"),
        Document::Json { text, .. } => {
            let contains =
                |body: &&SourceBody| body.attributes().any(|(attribute, _)| attribute.span == span);
            let body = source.bodies().iter().find(contains)?;
            (!has_comment(text, body)).then_some("add a `\"//\"` property to the same object")
        }
    }
}

/// Checks whether the JSON object of `body` has a comment.
fn has_comment(text: &str, body: &SourceBody<'_>) -> bool {
    let BodyRef::Json(value) = body.body else { return false };
    value.as_object().unwrap_or_default().iter().any(|property| {
        property.name.value(text) == "//"
            && property.value.as_string().is_some_and(|words| explains(&words.value(text)))
    })
}

/// Checks whether a comment contains an explanation, and not only a suppression.
fn explains(words: &str) -> bool {
    let words = words.trim();
    !words.starts_with("rf-lint:")
        && !words.starts_with("rf-fmt:")
        && words.chars().any(char::is_alphanumeric)
}

/// Returns the text of the comments on the lines of the item at `span` or directly above it.
fn comments<'t>(
    text: &'t str,
    tokens: &'t [Token],
    span: Span,
) -> impl Iterator<Item = &'t str> + 't {
    let comments = tokens[with_comments(tokens, span)].iter().filter(|t| t.kind.is_comment());
    comments.map(|token| {
        let comment = token.text(text);
        match comment.strip_prefix("/*") {
            Some(inside) => inside.strip_suffix("*/").unwrap_or(inside),
            None => comment.trim_start_matches(['#', '/']),
        }
    })
}
