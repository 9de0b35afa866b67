//! Choosing the fixes that can be applied together, in one text or in several files.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Safety, apply};
use crate::sort;
use crate::span::Span;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// A text with fixes applied.
#[derive(PartialEq, Eq, Debug)]
pub struct Fixed {
    /// The new text.
    pub text: String,
    /// The number of fixes of each lint, by their safety.
    pub lints: BTreeMap<(&'static str, Safety), usize>,
}

/// Applies the fixes of `diagnostics` that do not overlap, the enclosing ones first. Others have to
/// wait until the new text has been checked. Returns `None` if there is nothing to apply.
///
/// Only safe fixes are applied, unless `allowed` is [`Safety::Unsafe`].
pub fn apply_fixes<'d>(
    text: &str,
    diagnostics: impl IntoIterator<Item = &'d Diagnostic>,
    allowed: Safety,
) -> Option<Fixed> {
    let mut candidates = Vec::new();
    for diagnostic in diagnostics {
        if let Some(fix) = diagnostic.fix.as_ref().filter(|fix| fix.safety <= allowed) {
            candidates.push(
                Candidate::new((), diagnostic.lint, fix.safety).with_part(0, text, &fix.edits),
            );
        }
    }

    let chosen = choose(candidates);
    let edits: Vec<Edit> = chosen.iter().flat_map(|fix| fix.parts[0].edits).cloned().collect();
    let mut lints = BTreeMap::new();
    for fix in chosen {
        *lints.entry((fix.lint, fix.safety)).or_default() += 1;
    }

    let fixed = apply(text, &edits)?;
    if fixed == text { None } else { Some(Fixed { text: fixed, lints }) }
}

/// Returns the candidates that do not conflict with an earlier one. Those in several files come first, and then the
/// enclosing ones.
pub(crate) fn choose<T>(mut candidates: Vec<Candidate<'_, T>>) -> Vec<Candidate<'_, T>> {
    candidates.retain(|candidate| !candidate.parts.is_empty());
    sort::by_key(&mut candidates, |Candidate { parts, lint, .. }| {
        let Part { file, extent, .. } = parts[0];
        (parts.len() == 1, file, extent.start, Reverse(extent.end), *lint)
    });

    // The parts of the chosen fixes with their lints, by their files and ends. The last number only keeps them apart.
    let mut taken: BTreeMap<(usize, u32, usize), (&str, Part<'_>)> = BTreeMap::new();
    candidates.retain(|candidate| {
        let has_conflict = candidate.parts.iter().any(|part| {
            let mut reaching =
                taken.range((part.file, part.extent.start, 0)..(part.file + 1, 0, 0));
            reaching.any(|(_, (lint, other))| part.conflicts_with(other, *lint == candidate.lint))
        });
        if !has_conflict {
            for part in &candidate.parts {
                taken.insert((part.file, part.extent.end, taken.len()), (candidate.lint, *part));
            }
        }
        !has_conflict
    });
    candidates
}

/// A fix that is applied unless it conflicts with an earlier one.
pub(crate) struct Candidate<'d, T> {
    /// What the caller needs to know about it.
    pub(crate) source: T,
    pub(crate) lint: &'static str,
    pub(crate) safety: Safety,
    pub(crate) parts: Vec<Part<'d>>,
}

impl<'d, T> Candidate<'d, T> {
    pub(crate) const fn new(source: T, lint: &'static str, safety: Safety) -> Self {
        Self { source, lint, safety, parts: Vec::new() }
    }

    /// Adds the edits in the file with this index and text.
    pub(crate) fn with_part(mut self, file: usize, text: &str, edits: &'d [Edit]) -> Self {
        if !edits.is_empty() {
            self.parts.push(Part { file, edits, extent: extent(edits, text) });
        }
        self
    }
}

/// The edits of a fix in one file.
#[derive(Clone, Copy)]
pub(crate) struct Part<'d> {
    pub(crate) file: usize,
    pub(crate) edits: &'d [Edit],
    extent: Span,
}

impl Part<'_> {
    /// Checks whether the two cannot be applied together.
    fn conflicts_with(&self, other: &Self, is_same_lint: bool) -> bool {
        if !touch(self.extent, other.extent) {
            return false;
        }

        // Fixes of the same lint may enclose each other, as long as their edits do not touch.
        !is_same_lint
            || self.edits.iter().any(|a| other.edits.iter().any(|b| touch(a.span, b.span)))
    }
}

/// Returns the span from the first edit of a fix to the last.
fn extent(edits: &[Edit], text: &str) -> Span {
    // A fix that only changes line endings takes up the whole text, so that it is applied
    // before any other text is inserted.
    if edits.iter().all(|edit| matches!(edit.text.as_str(), "\n" | "\r\n")) {
        return Span::new(0, text.len());
    }

    edits.iter().map(|edit| edit.span).reduce(Span::to).unwrap_or_default()
}

/// Checks whether two spans overlap or are adjacent.
fn touch(a: Span, b: Span) -> bool {
    a.start <= b.end && b.start <= a.end
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::Fix;

    /// Returns the text after fixes of these lints, each of which replaces one span.
    fn fixed(fixes: &[(&'static str, Safety, (usize, usize), &str)]) -> Option<String> {
        let diagnostics = fixes.iter().map(|(lint, safety, (start, end), text)| {
            let span = Span::new(*start, *end);
            let edits = vec![Edit::replace(span, *text)];
            Diagnostic::new(lint, span, "").fix(Fix {
                message: String::new(),
                safety: *safety,
                edits,
            })
        });
        let diagnostics: Vec<_> = diagnostics.collect();
        apply_fixes("abcdefgh", &diagnostics, Safety::Safe).map(|fixed| fixed.text)
    }

    #[test]
    fn overlapping_and_unsafe_fixes_are_skipped() {
        use Safety::{Safe, Unsafe};
        let fixes =
            [("x", Safe, (1, 4), "-"), ("y", Safe, (2, 3), "+"), ("z", Unsafe, (6, 7), "!")];
        assert_eq!(fixed(&fixes).as_deref(), Some("a-efgh"));
        assert_eq!(fixed(&fixes[1..]).as_deref(), Some("ab+defgh"));
        assert_eq!(fixed(&fixes[2..]), None);
    }

    #[test]
    fn fix_without_changes_is_not_applied() {
        assert_eq!(fixed(&[("x", Safety::Safe, (1, 2), "b")]), None);
    }
}
