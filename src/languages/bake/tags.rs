//! Variables in the tags of a target that are written as in a shell, and therefore stay text.
//!
//! ```hcl
//! target "app" {
//!   tags = ["shop:$TAG"] # means `"shop:${TAG}"`
//! }
//! ```

use super::VARIABLE;
use crate::languages::table_checker::{NameMention, TableChecker, TableItem};
use crate::messages::reference_in_string;
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::parse::calls_any;
use crate::syntax::token::TokenKind;

/// Reports each `$NAME` in `tags` that names a variable. No image reference can contain a `$`.
pub(super) fn check<'a>(checker: &mut TableChecker<'a>, tags: TableItem<'a>) {
    let strings = match tags.value() {
        Some(ValueRef::Native(tokens)) => {
            let texts = tokens.iter().filter(|token| token.kind == TokenKind::QuotedText);
            texts.map(|token| token.span).collect()
        }
        _ => vec![tags.span()],
    };

    let mut variables: Vec<_> = strings
        .into_iter()
        .flat_map(|string| names_after_dollar(tags.node.text(string), string))
        .collect();
    variables.retain(|(name, _)| !checker.names.find(&VARIABLE, name).is_empty());
    if variables.is_empty() || may_have_placeholders(tags) {
        return;
    }

    for (name, span) in variables {
        checker.intended_names.push(NameMention::new(&VARIABLE, name, tags, span));
        checker.report(tags, reference_in_string::without_braces(span, name));
    }
}

/// Returns the name and the span of each `$NAME` in the `text` of the `string`.
fn names_after_dollar(text: &str, string: Span) -> impl Iterator<Item = (&str, Span)> {
    // `$$NAME` is escaped for another program.
    let dollars = text.match_indices('$').filter(|(offset, _)| !text[..*offset].ends_with('$'));
    dollars.filter_map(move |(offset, _)| {
        let name = text[offset + 1..].split(|c: char| !c.is_alphanumeric() && c != '_').next()?;
        Some((name, Span::new(offset, offset + 1 + name.len()).shifted(string.start)))
    })
}

/// Checks for a call that gives `$NAME` a meaning of its own.
fn may_have_placeholders(tags: TableItem<'_>) -> bool {
    tags.node.tree().is_some_and(|tree| {
        calls_any(tree.expression(), &|function| matches!(function, "replace" | "regex_replace"))
    })
}
