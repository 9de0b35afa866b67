//! The `kind` of a `match` block, and the edit that changes it.

use crate::diagnostic::edit::Edit;
use crate::providers::DefinitionKind;
use crate::schema::removal::removal;
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::comments::with_comments;
use crate::syntax::document::Document;

/// Returns the types that the `kind` of a `match` block selects, unless that kind has no instances.
pub(crate) fn type_kind(kind: Option<&str>) -> Option<DefinitionKind> {
    match kind {
        None | Some("resource") => Some(DefinitionKind::Resource),
        Some("data") => Some(DefinitionKind::Data),
        Some(_) => None,
    }
}

/// Returns the edit that gives another `kind` to the `match` block whose type is at `type_span`.
/// There is none for JSON and for a block in one line.
pub(crate) fn with_kind(
    document: Document<'_>,
    type_span: Span,
    kind: DefinitionKind,
) -> Option<Edit> {
    let Document::Native { text, tokens, .. } = document else { return None };
    let (type_attribute, siblings) = document.top_level().attribute_around(type_span)?;
    let kind_attribute = siblings.attribute("kind");

    // `resource` is the default.
    if kind == DefinitionKind::Resource {
        return removal(document, kind_attribute?.extent());
    }
    if let Some(attribute) = kind_attribute {
        return Some(Edit::replace(attribute.literal()?.span, "\"data\""));
    }

    // Add a line above `type` and its comments.
    let first_token = with_comments(tokens, type_attribute.extent()).start;
    let start = tokens[first_token].span.start as usize;
    let (_, indent) = text[..start].rsplit_once('\n')?;
    if !indent.trim().is_empty() {
        return None;
    }
    Some(Edit::insert(start, format!("kind = \"data\"{}{indent}", line_break(text))))
}
