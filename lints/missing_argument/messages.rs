//! Messages of `missing-argument`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::text::listed;

/// Reports required variables without a value. `noun` is the word for a value that sets a variable, such as
/// "argument". `names` must not be empty.
pub(crate) fn missing(span: Span, noun: &str, names: &[&str]) -> Diagnostic {
    let plural = if names.len() == 1 { "" } else { "s" };
    Diagnostic::new(NAME, span, format!("missing required {noun}{plural} {}", listed(names, "and")))
        .with_subjects(names)
        .help(format!("add `{} = …`", names[0]))
}
