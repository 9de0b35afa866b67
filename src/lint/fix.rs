//! Applying the fixes of diagnostics to a text.

use crate::diagnostic::Diagnostic;
use crate::edit::{Edit, Fix, Safety, apply};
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
/// Only safe fixes are applied, unless `allowed` is [`Safety::Unsafe`]. A fix that also changes other files is
/// left out.
pub fn apply_fixes<'d>(
    text: &str,
    diagnostics: impl IntoIterator<Item = &'d Diagnostic>,
    allowed: Safety,
) -> Option<Fixed> {
    let mut candidates = Vec::new();
    for diagnostic in diagnostics {
        if let Some(fix) = &diagnostic.fix
            && fix.safety <= allowed
            && !fix.edits.is_empty()
            && !diagnostic.fixes_other_files()
        {
            let extent = Extent::of_fix(&fix.edits, text);
            candidates.push(Candidate { lint: diagnostic.lint, fix, extent });
        }
    }
    candidates
        .sort_by_key(|Candidate { extent, lint, .. }| (extent.start, Reverse(extent.end), *lint));

    let mut edits: Vec<Edit> = Vec::new();
    let mut lints = BTreeMap::new();
    // The fixes that were chosen and may reach as far as the next one.
    let mut active: Vec<Candidate<'_>> = Vec::new();
    for candidate in candidates {
        active.retain(|chosen| chosen.extent.end >= candidate.extent.start);
        if active.iter().any(|chosen| chosen.conflicts_with(&candidate)) {
            continue;
        }

        edits.extend_from_slice(&candidate.fix.edits);
        *lints.entry((candidate.lint, candidate.fix.safety)).or_default() += 1;
        active.push(candidate);
    }

    let fixed = apply(text, &edits)?;
    if fixed == text { None } else { Some(Fixed { text: fixed, lints }) }
}

/// A fix that is applied unless it conflicts with an earlier one.
struct Candidate<'d> {
    lint: &'static str,
    fix: &'d Fix,
    extent: Extent,
}

impl Candidate<'_> {
    /// Checks whether the two fixes cannot be applied together.
    fn conflicts_with(&self, other: &Self) -> bool {
        if !self.extent.touches(other.extent) {
            return false;
        }
        if self.lint != other.lint {
            return true;
        }

        // Fixes of the same lint may enclose each other, as long as their edits do not touch.
        self.fix.edits.iter().map(Extent::of_edit).any(|edit| {
            other.fix.edits.iter().any(|other_edit| edit.touches(Extent::of_edit(other_edit)))
        })
    }
}

/// The bytes of an edit, or those from the first edit of a fix to the last.
#[derive(Clone, Copy)]
struct Extent {
    start: u32,
    end: u32,
}

impl Extent {
    fn of_edit(edit: &Edit) -> Self {
        Self { start: edit.span.start, end: edit.span.end }
    }

    fn of_fix(edits: &[Edit], text: &str) -> Self {
        // A fix that only changes line endings takes up the whole text, so that it is applied
        // before any other text is inserted.
        if edits.iter().all(|edit| matches!(edit.text.as_str(), "\n" | "\r\n")) {
            return Self { start: 0, end: text.len() as u32 };
        }

        let start = edits.iter().map(|edit| edit.span.start).min().unwrap_or(0);
        let end = edits.iter().map(|edit| edit.span.end).max().unwrap_or(0);
        Self { start, end }
    }

    /// Checks whether the two overlap or are adjacent.
    fn touches(self, other: Self) -> bool {
        self.start <= other.end && other.start <= self.end
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::span::Span;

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
