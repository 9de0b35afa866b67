//! The diagnostic for an `allow` with unused names, and its fix.

use super::target::AllowTarget;
use super::{AllowedName, Suppression};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::messages::unused_allow::{self, UnusedAllowReason};
use crate::span::Span;
use std::borrow::Borrow;

/// An `allow` with names that suppress no diagnostic.
pub(crate) struct UnusedSuppression {
    /// The diagnostic of `unused-allow`, whose fix removes the names.
    pub(crate) diagnostic: Diagnostic,
    /// The targets of the removed names, unless another `allow` has them too.
    targets: Vec<AllowTarget>,
    /// The span in which the `allow` applies.
    cover: Option<Span>,
}

impl UnusedSuppression {
    /// Reports the names of `allow` at `unused_indexes`, which must be in order and not empty.
    pub(super) fn new(allow: &Suppression, unused_indexes: &[usize]) -> Self {
        let unused: Vec<_> = unused_indexes.iter().map(|&index| &allow.names[index]).collect();
        let reason = why_unused(allow, &unused);

        let diagnostic = if unused.len() == allow.names.len() {
            unused_allow::comment(allow.span, allow.removal.clone(), allow.removal_safety, reason)
        } else {
            let names: Vec<&str> =
                unused.iter().filter_map(|name| name.target).map(AllowTarget::name).collect();
            let edits = remove_names(&allow.names, unused_indexes);
            unused_allow::names(unused[0].span, &names, edits, reason)
        };

        let targets = unused
            .iter()
            .filter(|name| name.duplicate_of.is_none())
            .filter_map(|name| name.target)
            .collect();
        Self { diagnostic, targets, cover: allow.cover }
    }

    /// Checks whether the fix stops suppressing a lint that `is_match` accepts. `is_match` gets the name of the
    /// lint, and the span in which the lint is suppressed.
    pub(crate) fn affects_any_lint(&self, is_match: impl Fn(&str, Span) -> bool) -> bool {
        let Some(cover) = self.cover else { return false };
        self.targets.iter().flat_map(|target| target.lints()).any(|lint| is_match(lint, cover))
    }
}

impl Borrow<Diagnostic> for UnusedSuppression {
    fn borrow(&self) -> &Diagnostic {
        &self.diagnostic
    }
}

fn why_unused(allow: &Suppression, unused: &[&AllowedName]) -> UnusedAllowReason {
    // This is `Some` only if all unused names are duplicates.
    let originals: Option<Vec<Span>> = unused.iter().map(|name| name.duplicate_of).collect();

    match originals {
        Some(mut originals) => {
            originals.dedup();
            UnusedAllowReason::Allowed(originals)
        }
        None if allow.cover.is_some() => UnusedAllowReason::NoDiagnostic,
        None => UnusedAllowReason::NoItem,
    }
}

/// Returns the edits that remove the `names` at `indexes`, each with one comma. At least one name must be kept.
fn remove_names(names: &[AllowedName], indexes: &[usize]) -> Vec<Edit> {
    let mut edits = Vec::new();
    for (already_removed, &index) in indexes.iter().enumerate() {
        let name = names[index].span;
        let is_at_start_of_list = index == already_removed;

        let with_comma = if is_at_start_of_list {
            // allow(unused, kept)
            Span { start: name.start, end: names[index + 1].span.start }
        } else {
            // allow(kept, unused)
            Span { start: names[index - 1].span.end, end: name.end }
        };
        edits.push(Edit::delete(with_comma));
    }
    edits
}
