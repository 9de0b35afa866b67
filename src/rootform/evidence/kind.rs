//! The edit that changes the `kind` of a `match` block.

use crate::diagnostic::edit::Edit;
use crate::providers::Kind;
use crate::schema::removal::removal;
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::Document;

/// Returns the edit that gives another `kind` to the `match` block whose type is at the span `of_type`.
/// There is none for JSON and for a block in one line.
pub(crate) fn with_kind(document: Document<'_>, of_type: Span, kind: Kind) -> Option<Edit> {
    let Document::Native { text, tokens, .. } = document else { return None };
    let (attribute, siblings) = document.top_level().attribute_around(of_type)?;
    match siblings.attribute("kind") {
        Some(written) if kind == Kind::Resource => removal(document, written.extent()),
        Some(written) => written.literal().map(|value| Edit::replace(value.span, "\"data\"")),
        None if kind == Kind::Resource => None,
        None => {
            let start = tokens[with_comments(tokens, attribute.extent()).start].span.start as usize;
            let (_, indent) = text[..start].rsplit_once('\n')?;
            let line = format!("kind = \"data\"{}{indent}", line_break(text));
            indent.trim().is_empty().then(|| Edit::insert(start, line))
        }
    }
}
