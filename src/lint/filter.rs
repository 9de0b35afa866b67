//! Selecting the diagnostics of a file that are reported: those of enabled lints that are not
//! suppressed.

use super::Directives;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::messages::{duplicate_attribute, duplicate_object_key};
use crate::schema::redact::hide;
use crate::span::Span;
use foldhash::HashMap;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// Appends the diagnostics that the check of a unit found in a file to `all`, the other diagnostics of the
/// file. Hides the `sensitive` values of the file in the appended diagnostics.
pub(crate) fn add_from_unit(
    all: &mut Vec<Diagnostic>,
    from_unit: &[Diagnostic],
    sensitive: &[Span],
) {
    // In JSON, only a schema shows that an object is a block, and so its keys are attributes.
    let repeated =
        all.iter().chain(from_unit).filter(|found| found.lint == duplicate_attribute::NAME);
    let repeated: BTreeSet<Span> = repeated.map(|found| found.span).collect();
    all.retain(|found| found.lint != duplicate_object_key::NAME || !repeated.contains(&found.span));

    let first = all.len();
    all.extend_from_slice(from_unit);
    hide(&mut all[first..], sensitive);
}

/// The criteria for reporting the diagnostics of a file.
pub(crate) struct Filter<'a> {
    pub(crate) directives: &'a Directives,
    /// Checks whether the lint with a name is reported.
    pub(crate) is_wanted: &'a dyn Fn(&str) -> bool,
    /// Checks whether the lint with a name had all that it needs. If not, its suppressions are not
    /// reported as unused.
    pub(crate) is_conclusive: &'a dyn Fn(&str) -> bool,
    /// The assumptions that do not hold. A diagnostic that makes one of them is dropped.
    pub(crate) refuted: Assumptions,
}

impl Filter<'_> {
    /// Returns the diagnostics that are reported, with those about unused suppressions.
    pub(crate) fn apply(&self, mut diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
        let is_wanted = |found: &Diagnostic| (self.is_wanted)(found.lint);

        // An answer can take a search of all diagnostics, and each unused suppression asks for one.
        let answers: RefCell<HashMap<String, bool>> = RefCell::default();
        let has_run = |name: &str| {
            let ask = || (self.is_wanted)(name) && (self.is_conclusive)(name);
            *answers.borrow_mut().entry(name.to_owned()).or_insert_with(ask)
        };

        diagnostics.retain(is_wanted);
        let (mut kept, unused) = self.directives.suppress(diagnostics, has_run);
        kept.retain(|found| !found.assumptions.meet(self.refuted) && !found.is_superseded());
        kept.extend(unused.into_iter().filter(is_wanted));
        kept
    }
}
