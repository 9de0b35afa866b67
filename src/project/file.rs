//! A requested file, with the results of its checks.

use super::Project;
use super::bisection::FixId;
use super::checked::{CheckedFile, Linted};
use super::discover::FileEntry;
use super::skipped::Skip;
use crate::config::Style;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::edit::Safety;
use crate::lint::{Filter, Level, add_from_unit, is_error};
use crate::messages::{skipped_file, unknown_argument, unknown_attribute, unknown_symbol};
use crate::path::SharedPath;
use crate::schema::find::{Schemas, Subject};
use crate::span::Span;
use crate::suggest::{are_siblings, is_plural_of};
use std::collections::BTreeSet;
use std::panic::AssertUnwindSafe;
use std::path::Path;
use std::sync::Arc;

/// A file whose diagnostics are reported.
pub(super) struct File {
    pub(super) entry: FileEntry,
    /// The absolute path that identifies it in the workspace.
    pub(super) key: SharedPath,
    pub(super) purpose: Purpose,
    pub(super) style: Style,
    pub(super) state: State,
    /// The fixes that caused errors in this file and are not applied again.
    pub(super) rejected_fixes: BTreeSet<FixId>,
}

/// The reason why a file is part of a project.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Purpose {
    Requested,
    /// It was requested, but is a symlink that leaves the searched directories. It is not written.
    ReadOnly,
    /// It is a second path of a requested file, through a symlink. The file is checked again under this path,
    /// because it can belong to a different unit there.
    Link,
    /// A requested file can break it. Only its errors are reported, and the warnings whose cause is in a
    /// changed file.
    Affected,
}

/// The progress of the check of a file.
pub(super) enum State {
    Unchecked,
    Checked(AssertUnwindSafe<Arc<CheckedFile>>),
    /// It is not HCL 2.
    Skipped(Skip),
    /// The check has panicked.
    Failed,
}

/// The diagnostics of one file.
pub struct FileDiagnostics<'p> {
    /// The path, as it is shown.
    pub path: &'p Path,
    /// The text that the diagnostics refer to.
    pub text: &'p str,
    /// The diagnostics that are reported, with their levels.
    pub diagnostics: Vec<(Level, Diagnostic)>,
    /// The spans of sensitive values, in order.
    pub sensitive: &'p [Span],
}

impl File {
    pub(super) fn is_requested(&self) -> bool {
        matches!(self.purpose, Purpose::Requested | Purpose::ReadOnly)
    }

    /// Returns the file as the subject of a schema.
    pub(super) fn subject<'a>(&'a self, schemas: &'a Schemas) -> Subject<'a> {
        let FileEntry { path, file_type, config, .. } = &self.entry;
        Subject { schemas, path, file_type: *file_type, config }
    }

    /// Returns the result of the last check, unless it is outdated, skipped or has failed.
    pub(super) fn checked(&self) -> Option<&CheckedFile> {
        match &self.state {
            State::Checked(checked) => Some(checked),
            _ => None,
        }
    }

    /// Returns the text of the last check.
    pub(super) fn text(&self) -> Option<&str> {
        Some(&self.checked()?.linted.report.text)
    }

    /// Returns the path of the unit that the file was checked with.
    pub(super) fn unit(&self) -> Option<&Path> {
        Some(&self.checked()?.unit.as_ref()?.unit)
    }

    /// Like [`Self::unit`], with the file itself if it has none.
    pub(super) fn unit_or_self(&self) -> &Path {
        self.unit().unwrap_or(&self.key)
    }

    /// Returns the diagnostic for a requested file that is not formatted, if the run checks that.
    pub(super) fn unformatted(&self) -> Option<&Diagnostic> {
        if !self.is_requested() {
            return None;
        }
        self.checked()?.linted.unformatted.as_deref()
    }

    pub(super) fn may_have_diagnostics(&self) -> bool {
        match &self.state {
            State::Checked(checked) => checked.may_be_reported,
            State::Skipped(_) => true,
            State::Unchecked | State::Failed => false,
        }
    }

    /// Returns the diagnostics, if there may be any. Secrets are not redacted yet, so the result must not
    /// be shown to the user.
    pub(super) fn diagnostics(&self, project: &Project) -> Option<FileDiagnostics<'_>> {
        if let State::Skipped(skip) = self.state {
            return self.skip_diagnostic(skip);
        }
        if !self.may_have_diagnostics() {
            return None;
        }
        let checked = self.checked()?;
        let Linted { report, directives, settings, .. } = &*checked.linted;

        let mut found = report.diagnostics.clone();
        add_from_unit(&mut found, &checked.from_unit, &report.sensitive);
        for only in
            found.iter_mut().filter(|found| project.is_superseded_outside_of_run(found, self))
        {
            only.assumptions = Assumptions::NONE;
        }
        if checked.needs_newer_tool {
            let from_tables =
                found.iter_mut().filter(|found| found.assumptions.meet(Assumptions::KNOWN_RELEASE));
            from_tables.for_each(Diagnostic::doubt);
        }

        let filter = Filter {
            directives,
            is_wanted: &|name| settings.reports(name),
            is_conclusive: &|name| project.is_conclusive(name, self),
            refuted: checked.refuted,
        };
        let mut found = filter.apply(found);
        found.retain(|found| {
            !project.superseded_by(found, self).is_some_and(|other| other.is_suppressed())
        });

        let mut diagnostics: Vec<_> =
            found.into_iter().map(|found| (settings.levels.of(&found), found)).collect();

        for (_, diagnostic) in &mut diagnostics {
            self.limit_fix(diagnostic, checked);
            if diagnostic.other_fixed_files().any(|other| project.writable(other).is_none()) {
                diagnostic.fix_in_words();
            }
        }
        Some(FileDiagnostics {
            path: &self.entry.path,
            text: &report.text,
            diagnostics,
            sensitive: &checked.sensitive,
        })
    }

    /// Makes the fix of a diagnostic unsafe, or replaces it with a help message, if it may harm this file.
    fn limit_fix(&self, diagnostic: &mut Diagnostic, checked: &CheckedFile) {
        let Some(fix) = &mut diagnostic.fix else { return };
        if checked.may_be_for_old_terraform {
            fix.safety = Safety::Unsafe;
        }

        let text = &checked.linted.report.text;
        let is_writable = self.purpose == Purpose::Requested && !checked.is_pinned;
        let is_rejected = !self.rejected_fixes.is_empty()
            && self.rejected_fixes.contains(&FixId::of(diagnostic, text));
        if suggests_other_thing(diagnostic, text) || !is_writable || is_rejected {
            diagnostic.fix_in_words();
        }
    }

    /// Returns the `skipped-file` diagnostic, if it is reported.
    fn skip_diagnostic(&self, Skip { cause, level }: Skip) -> Option<FileDiagnostics<'_>> {
        if !self.is_requested() || level == Level::Allow {
            return None;
        }
        Some(FileDiagnostics {
            path: &self.entry.path,
            text: "",
            diagnostics: vec![(level, skipped_file::skipped(&cause))],
            sensitive: &[],
        })
    }

    /// Returns the errors that the check of its unit has found in this file.
    pub(super) fn unit_errors(&self) -> impl Iterator<Item = &Diagnostic> {
        self.checked()
            .into_iter()
            .flat_map(|checked| &checked.from_unit)
            .filter(|found| is_error(found))
    }
}

/// Checks whether the fix for a supposed typo writes a name that probably means something else, as `zone_b` for
/// `zone_a`. That would turn a visible error into valid code that is wrong.
fn suggests_other_thing(diagnostic: &Diagnostic, text: &str) -> bool {
    let Some([edit]) = diagnostic.fix.as_ref().map(|fix| &fix.edits[..]) else { return false };
    if !diagnostic.assumptions.meet(Assumptions::TYPO) {
        return false;
    }

    let names_value = match diagnostic.lint {
        unknown_argument::NAME | unknown_attribute::NAME => true,
        // The symbols of Rootform, whose diagnostics have codes, have no values.
        unknown_symbol::NAME => diagnostic.code.is_none(),
        _ => false,
    };
    let may_be_one_value = names_value && !text[edit.span.end as usize..].starts_with('[');

    let [written, suggestion] =
        [&text[edit.span.range()], &edit.text].map(|name| name.trim_matches('"'));
    let changes_number = (may_be_one_value && is_plural_of(suggestion, written))
        || (diagnostic.lint == unknown_argument::NAME && is_plural_of(written, suggestion));
    are_siblings(written, suggestion) || changes_number
}
