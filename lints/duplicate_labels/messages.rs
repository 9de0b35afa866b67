//! Messages of `duplicate-labels`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::too_many_blocks::without_copy;
use crate::span::Span;

/// Reports a block with the same type and labels as the block at `first`. `header` is the type with the labels.
/// `removal` is the edit that removes the block, if it is identical to the first block.
pub(crate) fn duplicate(
    header: &str,
    first: Span,
    span: Span,
    removal: Option<Edit>,
) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, span, format!("block `{header}` is already defined"))
        .related(first, "first defined here");
    match removal {
        Some(edit) => diagnostic.fix(without_copy(edit)),
        None => diagnostic.help("change the labels of one of the blocks, or merge them"),
    }
}
