//! Choosing the fixes that can be applied together, in one text or in several files.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Safety, apply};
use crate::span::Span;
use std::cmp::Reverse;
use std::collections::BTreeMap;

/// The index of the file of a fix, if all fixes are for the same text.
const ONLY_FILE: usize = 0;

/// A text with fixes applied.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct Fixed {
    /// The new text.
    pub(crate) text: String,
    /// The number of fixes of each lint, by their safety.
    pub(crate) lints: BTreeMap<(&'static str, Safety), usize>,
}

/// Applies the fixes of `diagnostics` that do not overlap, the enclosing ones first. Others have to
/// wait until the new text has been checked. Returns `None` if there is nothing to apply.
///
/// Only safe fixes are applied, unless `allowed` is [`Safety::Unsafe`].
pub(crate) fn apply_fixes<'d>(
    text: &str,
    diagnostics: impl IntoIterator<Item = &'d Diagnostic>,
    allowed: Safety,
) -> Option<Fixed> {
    let mut candidates = Vec::new();
    for diagnostic in diagnostics {
        if let Some(fix) = &diagnostic.fix
            && fix.safety <= allowed
        {
            let candidate = FixCandidate::new((), diagnostic.lint, fix.safety);
            candidates.push(candidate.with_part(ONLY_FILE, text, &fix.edits));
        }
    }

    let mut edits = Vec::new();
    let mut lints = BTreeMap::new();
    for fix in choose_compatible(candidates) {
        edits.extend_from_slice(fix.parts[0].edits);
        *lints.entry((fix.lint, fix.safety)).or_default() += 1;
    }

    let fixed = apply(text, &edits)?;
    if fixed == text { None } else { Some(Fixed { text: fixed, lints }) }
}

/// Returns the candidates that do not conflict with an earlier candidate. Fixes in several files come first, and a
/// fix comes before the fixes that it encloses.
pub(crate) fn choose_compatible<T>(
    mut candidates: Vec<FixCandidate<'_, T>>,
) -> Vec<FixCandidate<'_, T>> {
    candidates.retain(|candidate| !candidate.parts.is_empty());
    candidates.sort_by_key(|candidate| {
        let is_in_one_file = candidate.parts.len() == 1;
        let FixPart { file, extent, .. } = candidate.parts[0];
        (is_in_one_file, file, extent.start, Reverse(extent.end), candidate.lint)
    });

    let mut chosen = ChosenParts::default();
    candidates.retain(|candidate| {
        if candidate.parts.iter().any(|part| chosen.conflict_with(part)) {
            return false;
        }
        chosen.add(&candidate.parts);
        true
    });
    candidates
}

/// A fix that is applied unless it conflicts with an earlier fix.
pub(crate) struct FixCandidate<'d, T> {
    /// The caller's own data about the fix, such as its diagnostic.
    pub(crate) source: T,
    pub(crate) lint: &'static str,
    pub(crate) safety: Safety,
    /// One part for each file that the fix changes.
    pub(crate) parts: Vec<FixPart<'d>>,
}

impl<'d, T> FixCandidate<'d, T> {
    /// Creates a candidate without edits.
    pub(crate) const fn new(source: T, lint: &'static str, safety: Safety) -> Self {
        Self { source, lint, safety, parts: Vec::new() }
    }

    /// Adds the edits in the file with this index and text.
    pub(crate) fn with_part(mut self, file: usize, text: &str, edits: &'d [Edit]) -> Self {
        if !edits.is_empty() {
            let extent = extent(edits, text);
            self.parts.push(FixPart { file, edits, lint: self.lint, extent, is_exclusive: false });
        }
        self
    }

    /// Keeps all other fixes out of `span`, which contains the edits that were added last.
    pub(crate) fn reserve(&mut self, span: Span) {
        if let Some(part) = self.parts.last_mut() {
            part.extent = span;
            part.is_exclusive = true;
        }
    }
}

/// The edits of a fix in one file.
#[derive(Clone, Copy)]
pub(crate) struct FixPart<'d> {
    /// The index of the file.
    pub(crate) file: usize,
    pub(crate) edits: &'d [Edit],
    lint: &'static str,
    /// The span that the edits take up together; see [`extent`].
    extent: Span,
    /// Whether even the fixes of its own lint have to stay out of `extent`.
    is_exclusive: bool,
}

/// The parts of the fixes that were chosen so far, by file and lint.
#[derive(Default)]
struct ChosenParts(BTreeMap<usize, BTreeMap<&'static str, TakenText>>);

/// The text that the chosen fixes of one lint take up in one file.
#[derive(Default)]
struct TakenText {
    extents: SpanSet,
    /// The extents of the exclusive parts.
    reserved: SpanSet,
    edits: SpanSet,
}

impl ChosenParts {
    fn add(&mut self, parts: &[FixPart<'_>]) {
        for part in parts {
            let taken = self.0.entry(part.file).or_default().entry(part.lint).or_default();
            taken.extents.insert(part.extent);
            if part.is_exclusive {
                taken.reserved.insert(part.extent);
            }
            for edit in part.edits {
                taken.edits.insert(edit.span);
            }
        }
    }

    fn conflict_with(&self, part: &FixPart<'_>) -> bool {
        self.0.get(&part.file).into_iter().flatten().any(|(&lint, taken)| {
            if lint != part.lint || part.is_exclusive {
                return taken.extents.touches(part.extent);
            }

            // Fixes of the same lint may enclose each other, as long as their edits do not touch.
            taken.reserved.touches(part.extent)
                || part.edits.iter().any(|edit| taken.edits.touches(edit.span))
        })
    }
}

/// Spans that don't touch each other, as their starts by their ends. Thousands of fixes can enclose each other, so a
/// search must not visit them all.
#[derive(Default)]
struct SpanSet(BTreeMap<u32, u32>);

impl SpanSet {
    fn insert(&mut self, mut span: Span) {
        while let Some(touching) = self.first_touching(span) {
            self.0.remove(&touching.end);
            span = Span { start: span.start.min(touching.start), end: span.end.max(touching.end) };
        }
        self.0.insert(span.end, span.start);
    }

    fn touches(&self, span: Span) -> bool {
        self.first_touching(span).is_some()
    }

    fn first_touching(&self, span: Span) -> Option<Span> {
        let (&end, &start) = self.0.range(span.start..).next()?;
        Some(Span { start, end }).filter(|next| next.touches(span))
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::Fix;

    /// Returns the text after fixes of these lints, each of which replaces one span.
    fn fixed(fixes: &[(&'static str, Safety, (usize, usize), &str)]) -> Option<String> {
        let diagnostics = fixes.iter().map(|(lint, safety, (start, end), text)| {
            let span = Span::new(*start, *end);
            let edits = vec![Edit::replace(span, *text)];
            Diagnostic::new(lint, span, "").fix(Fix::new(String::new(), *safety, edits))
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
