//! Messages of `too-few-blocks`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::{counted, in_body};

/// Reports a body at `span` with too few blocks of a type: `count` instead of at least `min`.
/// `example` shows how to write one.
pub(crate) fn too_few(
    span: Span,
    block_type: &str,
    body: Option<&str>,
    (count, min): (usize, usize),
    example: &str,
) -> Diagnostic {
    let body = in_body(body);
    let message = if min == 1 {
        format!("missing required block `{block_type}` {body}")
    } else {
        let min = counted(min, &format!("`{block_type}` block"));
        format!("expected at least {min} {body}, found {count}")
    };
    Diagnostic::new(NAME, span, message)
        .with_subjects([block_type])
        .help(format!("add `{example}`"))
}
