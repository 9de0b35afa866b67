//! Messages of `quoted-literal`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;

/// Reports the string at `span`, which becomes a `noun` such as "number". Neither the message nor the fix repeats it,
/// since it might be a secret that nothing marks.
pub(crate) fn quoted(span: Span, noun: &str) -> Diagnostic {
    let quotes = [Span { end: span.start + 1, ..span }, Span { start: span.end - 1, ..span }];
    Diagnostic::new(NAME, span, format!("this {noun} does not need quotes"))
        .fix(Fix::safe("remove the quotes", quotes.map(Edit::delete)))
}
