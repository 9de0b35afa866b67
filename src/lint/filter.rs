//! Selecting the diagnostics of a file that are reported: those of enabled lints that are not
//! suppressed.

use super::{Declaration, Directives};
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::schema::redact::hide;
use crate::span::Span;

/// Appends the diagnostics that the check of a unit found in a file to `all`, the other diagnostics of the
/// file. Hides the `sensitive` values of the file in the appended diagnostics.
pub(crate) fn add_from_unit(
    all: &mut Vec<Diagnostic>,
    from_unit: &[Diagnostic],
    sensitive: &[Span],
) {
    let first = all.len();
    all.extend_from_slice(from_unit);
    hide(&mut all[first..], sensitive);
}

/// The criteria for reporting the diagnostics of a file.
pub(crate) struct Filter<'a> {
    pub(crate) directives: &'a Directives,
    /// Checks whether the lint with a name is reported.
    pub(crate) is_wanted: &'a dyn Fn(&str) -> bool,
    /// Whether the whole unit was checked. If not, the lints that need the unit have not run, so their
    /// suppressions are not reported as unused.
    pub(crate) has_unit: bool,
    /// The assumptions that do not hold. A diagnostic that makes one of them is dropped.
    pub(crate) refuted: Assumptions,
}

impl Filter<'_> {
    /// Returns the diagnostics that are reported, with those about unused suppressions.
    pub(crate) fn apply(&self, mut diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
        let is_wanted = |found: &Diagnostic| (self.is_wanted)(found.lint);
        // A lint without a declaration, such as a custom lint, is assumed to need the unit.
        let needs_unit = |name: &str| Declaration::named(name).is_none_or(Declaration::needs_unit);
        let has_run = |name: &str| (self.is_wanted)(name) && (self.has_unit || !needs_unit(name));

        diagnostics.retain(is_wanted);
        let (mut kept, unused) = self.directives.suppress(diagnostics, has_run);
        kept.retain(|found| !found.assumptions.meet(self.refuted));
        kept.extend(unused.into_iter().filter(is_wanted));
        kept
    }
}
