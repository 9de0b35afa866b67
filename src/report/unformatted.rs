//! Files that are not formatted. `rf check` reports each like an error of a lint, but the level cannot be set.

use crate::diagnostic::Diagnostic;
use crate::fmt::canonical::Rejection;
use crate::span::Span;

pub(crate) const NAME: &str = "unformatted-file";

pub(super) const PAGE: &str = include_str!("unformatted.md");

/// Reports the first line of `text` that is not like that of the `formatted` text.
pub(crate) fn changed(text: &str, formatted: &str) -> Diagnostic {
    let lines = text.split_inclusive('\n');
    let mut pairs = lines.clone().zip(formatted.split_inclusive('\n'));
    let number = pairs.position(|(old, new)| old != new).unwrap_or(formatted.lines().count());
    let start: usize = lines.take(number).map(str::len).sum();
    let line = text[start..].lines().next().unwrap_or_default();
    let span = Span::new(start + line.len() - line.trim_start().len(), start + line.len());
    Diagnostic::new(NAME, span, "the file is not formatted")
        .label("first difference")
        .help("run `rf check --fix` or `rf fmt`")
}

pub(crate) fn rejected(reason: &Rejection) -> Diagnostic {
    Diagnostic::new(NAME, Span::default(), format!("cannot format the file: {reason}"))
}

/// Checks whether a diagnostic is from [`changed`]. It has no edits, but `rf check --fix` resolves it.
pub(super) fn is_fixable(diagnostic: &Diagnostic) -> bool {
    diagnostic.lint == NAME && diagnostic.help.is_some()
}
