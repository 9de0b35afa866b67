//! Messages of `too-many-blocks`, and the fix that removes a duplicate block.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::text::{counted, in_body};

/// Reports the first block that exceeds the limit of its type. If the block is identical to another
/// block, `removal` is the edit that removes it.
pub(crate) fn too_many(
    span: Span,
    block_type: &str,
    body: Option<&str>,
    (count, max): (usize, usize),
    removal: Option<Edit>,
) -> Diagnostic {
    let max = counted(max, &format!("`{block_type}` block"));
    let message = format!("expected at most {max} {}, found {count}", in_body(body));
    let diagnostic = Diagnostic::new(NAME, span, message);
    match removal {
        Some(edit) => diagnostic.fix(without_copy(edit)),
        None => diagnostic.help("remove it or merge it with another block"),
    }
}

/// Returns the fix that removes a duplicate block. It is unsafe, since the block may be a step that has to run twice.
pub(crate) fn without_copy(edit: Edit) -> Fix {
    Fix::unsafe_edits("remove this copy of the block", [edit])
}
