//! The `kind` of a `match` block, and the edit that changes it.

use crate::diagnostic::edit::Edit;
use crate::providers::DefinitionKind;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::edit::Comments;

/// Returns the types that the `kind` of a `match` block selects, unless that kind has no instances.
pub(crate) fn type_kind(kind: Option<&str>) -> Option<DefinitionKind> {
    match kind {
        None | Some("resource") => Some(DefinitionKind::Resource),
        Some("data") => Some(DefinitionKind::Data),
        Some(_) => None,
    }
}

/// Returns the edits that give another `kind` to the `match` block whose type is at `type_span`.
/// There is none for JSON and for a block in one line.
pub(crate) fn with_kind(
    document: Document<'_>,
    type_span: Span,
    kind: DefinitionKind,
) -> Option<Vec<Edit>> {
    let (type_attribute, siblings) = document.top_level().attribute_around(type_span)?;

    match (kind, siblings.attribute("kind")) {
        // `resource` is the default.
        (DefinitionKind::Resource, attribute) => {
            Some(vec![attribute?.edit().remove(Comments::Refuse)?])
        }
        (_, Some(attribute)) => Some(vec![Edit::replace(attribute.literal()?.span, "\"data\"")]),
        (_, None) => {
            type_attribute.edit().insert_before(document.attribute_code("kind", "\"data\""))
        }
    }
}
