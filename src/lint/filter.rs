//! Selecting the diagnostics of a file that are reported: those of enabled lints that are not
//! suppressed.

use super::settings::FileLintSettings;
use super::{Directives, UnusedSuppression};
use crate::diagnostic::edit::Safety;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::messages::{duplicate_attribute, duplicate_object_key, unknown_directive};
use crate::span::{Span, merged, overlapping};
use foldhash::HashMap;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// Appends the diagnostics that the check of a unit found in a file to the other `diagnostics` of the file.
pub(crate) fn add_from_unit(diagnostics: &mut Vec<Diagnostic>, from_unit: &[Diagnostic]) {
    // In JSON, only a schema shows that an object is a block, and so its keys are attributes. A duplicate
    // attribute then replaces the duplicate key at the same span.
    let duplicate_attributes: BTreeSet<Span> = diagnostics
        .iter()
        .chain(from_unit)
        .filter(|diagnostic| diagnostic.lint == duplicate_attribute::NAME)
        .map(|diagnostic| diagnostic.span)
        .collect();
    diagnostics.retain(|Diagnostic { lint, span, .. }| {
        *lint != duplicate_object_key::NAME || !duplicate_attributes.contains(span)
    });

    diagnostics.extend_from_slice(from_unit);
}

/// The criteria for reporting the diagnostics of a file.
pub(crate) struct ReportFilter<'a> {
    pub(crate) directives: &'a Directives,
    pub(crate) settings: &'a FileLintSettings,
    /// Checks whether the lint with a name is reported.
    pub(crate) is_wanted: &'a dyn Fn(&str) -> bool,
    /// Checks whether the lint with a name had all that it needs. If not, its suppressions are not
    /// reported as unused.
    pub(crate) is_conclusive: &'a dyn Fn(&str) -> bool,
    /// Checks whether a run with other inputs may report the lint with a name in a span.
    pub(crate) depends_on_inputs: &'a dyn Fn(&str, Span) -> bool,
    /// The assumptions that do not hold. A diagnostic that makes one of them is dropped.
    pub(crate) refuted: Assumptions,
}

impl ReportFilter<'_> {
    /// Returns the diagnostics that are reported, including those of `unused-allow`.
    pub(crate) fn apply(&self, mut diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
        // An answer can take a search of all diagnostics, and each unused suppression asks again.
        let answers: RefCell<HashMap<String, bool>> = RefCell::default();
        let has_run = |lint: &str| {
            *answers.borrow_mut().entry(lint.to_owned()).or_insert_with(|| self.has_run(lint))
        };

        diagnostics.retain(|diagnostic| (self.is_wanted)(diagnostic.lint));
        let overruled = self.overruled_comments(&diagnostics);
        let overruled_names = merged(overruled.iter().map(|error| error.span).collect());
        diagnostics.extend(overruled);

        let (mut reported, unused) =
            self.directives.suppress(diagnostics, &self.settings.levels, has_run);

        // These are only dropped now, so that their suppressions count as used.
        reported.retain(|diagnostic| {
            !diagnostic.assumptions.intersects(self.refuted) && !diagnostic.is_superseded()
        });

        for suppression in unused {
            let Diagnostic { lint, span, .. } = suppression.diagnostic;
            if (self.is_wanted)(lint) && overlapping(&overruled_names, span).is_empty() {
                reported.push(self.report_unused(suppression));
            }
        }
        reported
    }

    /// Returns the errors for the comments that try to suppress a forbidden lint.
    fn overruled_comments(&self, diagnostics: &[Diagnostic]) -> Vec<Diagnostic> {
        let levels = &self.settings.levels;
        let forbidden = diagnostics.iter().filter(|diagnostic| {
            levels.forbids(diagnostic) && !diagnostic.assumptions.intersects(self.refuted)
        });
        let is_forbidden = |lint: &str| levels.forbids_lint(lint) && (self.is_wanted)(lint);

        self.directives
            .forbidden_suppressions(forbidden, is_forbidden)
            .into_iter()
            .map(|found| {
                unknown_directive::forbidden(
                    found.span,
                    found.lint,
                    self.settings.forbidding_setting(found.lint),
                )
            })
            .filter(|error| (self.is_wanted)(error.lint))
            .collect()
    }

    /// Checks whether a lint would have reported its diagnostics, if there were any.
    fn has_run(&self, lint: &str) -> bool {
        (self.is_wanted)(lint) && (self.is_conclusive)(lint)
    }

    /// Returns the diagnostic for an unused suppression. A hook must not remove a suppression that CI needs, so
    /// the fix is unsafe if other inputs may cause a diagnostic.
    fn report_unused(&self, mut unused: UnusedSuppression) -> Diagnostic {
        if unused.affects_any_lint(self.depends_on_inputs)
            && let Some(fix) = &mut unused.diagnostic.fix
        {
            fix.safety = Safety::Unsafe;
            fix.message.push_str(", unless a run with other inputs needs it");
        }
        unused.diagnostic
    }
}
