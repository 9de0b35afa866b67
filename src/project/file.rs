//! A requested file, with the results of its checks.

use super::Project;
use super::check::results::{CheckedFile, Linted};
use super::diagnostics::coverage::Coverage;
use super::diagnostics::superseded;
use super::discovery::discover::FileEntry;
use super::fix::bisection::FixId;
use super::skipped::Skip;
use crate::config::Style;
use crate::db::parent;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::omission::SkipCause;
use crate::diagnostic::refusal::Refusal;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::lint::{Declaration, Filter, Level, add_from_unit, is_error, is_syntax_error};
use crate::messages::{skipped_file, unknown_argument, unknown_attribute, unknown_symbol};
use crate::path::SharedPath;
use crate::schema::find::{Schemas, Subject};
use crate::span::Span;
use crate::suggest::{are_siblings, is_plural_of};
use std::collections::BTreeMap;
use std::panic::AssertUnwindSafe;
use std::path::Path;
use std::sync::Arc;

/// A file whose diagnostics are reported.
pub(crate) struct File {
    pub(super) entry: FileEntry,
    /// The absolute path that identifies it in the workspace.
    pub(super) key: SharedPath,
    pub(super) purpose: Purpose,
    pub(super) style: Style,
    pub(super) state: State,
    /// The fixes that are not applied again, each with an error that it has caused.
    pub(super) rejected_fixes: BTreeMap<FixId, String>,
    /// The diagnostics that an upgrade has for its installed modules and generated files.
    pub(super) obstacles: Vec<FullDiagnostic>,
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
    /// A changed file can break it. It is not written.
    Affected(Effect),
    /// A requested module or unit needs it for an upgrade. It is reported, but not written.
    Dependency,
}

/// The way in which a change affects another file. It decides which diagnostics of that file are reported.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Effect {
    /// The file uses changed code, or gets inputs from it. Its errors are reported, and the warnings that the
    /// change may cause.
    Dependent,
    /// A baseline or an ignore file may have hidden it before. Its format is checked too.
    Uncovered,
    /// Its configuration has changed, so everything is reported.
    Reconfigured,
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

impl State {
    /// Checks whether the file has code that could not be read.
    pub(super) fn is_broken(&self) -> bool {
        match self {
            Self::Checked(checked) => checked.linted.report.diagnostics.iter().any(is_syntax_error),
            Self::Skipped(skip) => {
                matches!(skip.cause, SkipCause::Encrypted { .. } | SkipCause::LfsPointer)
            }
            Self::Unchecked | Self::Failed => true,
        }
    }
}

/// The diagnostics of one file.
pub struct FileDiagnostics<'p, D = Diagnostic> {
    /// The path, as it is shown.
    pub path: &'p Path,
    /// The text that the diagnostics refer to.
    pub text: &'p str,
    /// The diagnostics that are reported, with their levels.
    pub diagnostics: Vec<(Level, D)>,
    /// The spans of sensitive values, in order.
    pub sensitive: &'p [Span],
}

/// The diagnostics of one file, with all that the engine knows about them.
pub(crate) type FullDiagnostics<'p> = FileDiagnostics<'p, FullDiagnostic>;

/// Returns the diagnostics of a file as the library has them.
pub(super) fn into_public(file: FullDiagnostics<'_>) -> FileDiagnostics<'_> {
    let FileDiagnostics { path, text, diagnostics, sensitive } = file;
    let diagnostics =
        diagnostics.into_iter().map(|(level, found)| (level, found.into_public())).collect();
    FileDiagnostics { path, text, diagnostics, sensitive }
}

impl File {
    pub(super) fn is_requested(&self) -> bool {
        matches!(self.purpose, Purpose::Requested | Purpose::ReadOnly)
    }

    /// Checks whether the file only reports the warnings that a change may cause.
    pub(super) const fn hides_unrelated_warnings(&self) -> bool {
        matches!(self.purpose, Purpose::Affected(Effect::Dependent | Effect::Uncovered))
    }

    /// Checks whether it is reported if the file is skipped, or is not formatted.
    pub(super) fn is_checked_as_a_whole(&self) -> bool {
        self.is_requested()
            || matches!(self.purpose, Purpose::Affected(Effect::Uncovered | Effect::Reconfigured))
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

    fn is_generated(&self) -> bool {
        self.checked().is_some_and(|checked| checked.linted.is_generated)
    }

    /// Returns the text of the last check.
    pub(super) fn text(&self) -> Option<&str> {
        Some(&self.checked()?.linted.report.text)
    }

    /// See [`Secrets::values`](super::secrets::Secrets::values).
    pub(super) fn secret_values(&self) -> &[Span] {
        self.checked().map_or(&[], |checked| &checked.secrets.values)
    }

    /// Returns the path of the unit that the file was checked with.
    pub(super) fn unit(&self) -> Option<&Path> {
        Some(&self.checked()?.unit.as_ref()?.unit)
    }

    /// Like [`Self::unit`], with the file itself if it has none.
    pub(super) fn unit_or_self(&self) -> &Path {
        self.unit().unwrap_or(&self.key)
    }

    /// Returns the diagnostic for a file that is not formatted, if the run checks that.
    pub(super) fn unformatted(&self) -> Option<&FullDiagnostic> {
        if !self.is_checked_as_a_whole() {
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
    pub(super) fn diagnostics(&self, project: &Project) -> Option<FullDiagnostics<'_>> {
        if let State::Skipped(skip) = self.state {
            return self.skip_diagnostic(skip);
        }
        if !self.may_have_diagnostics() {
            return None;
        }
        let checked = self.checked()?;
        let Linted { report, directives, settings, .. } = &*checked.linted;

        let mut found = report.full_diagnostics();
        add_from_unit(&mut found, &checked.from_unit);
        superseded::restore_outside_of_run(&mut found, project);
        found.extend_from_slice(&self.obstacles);

        if checked.needs_newer_tool {
            let from_tables =
                found.iter_mut().filter(|found| found.assumptions.meet(Assumptions::KNOWN_RELEASE));
            from_tables.for_each(|found| found.text_mut().doubt());
        }

        let coverage = Coverage::of(self, project);
        let filter = Filter {
            directives,
            is_wanted: &|name| settings.reports(name) || settings.unselected.contains(&name),
            is_conclusive: &|name| coverage.is_conclusive(name),
            depends_on_inputs: &|name, span| coverage.depends_on_inputs(name, span),
            refuted: checked.refuted,
        };
        let mut found = filter.apply(found);
        found.retain(|found| {
            !settings.unselected.contains(&found.lint)
                && !superseded::by(found, self, project).is_some_and(|other| other.is_suppressed())
        });

        let mut diagnostics: Vec<_> =
            found.into_iter().map(|found| (settings.levels.of(&found), found)).collect();

        let obstacle = self.state.is_broken().then_some(Refusal::SyntaxErrors);
        for (level, diagnostic) in &mut diagnostics {
            if !settings.allows_fix(diagnostic.lint, *level) {
                diagnostic.withhold_fix(Refusal::TurnedOff);
            }
            self.limit_fix(diagnostic, checked, project);
            if diagnostic.fix.is_none()
                && let Some(lint) = Declaration::named(diagnostic.lint)
            {
                lint.explain_missing_fix(diagnostic, obstacle.clone());
            }
        }
        Some(FileDiagnostics {
            path: &self.entry.path,
            text: &report.text,
            diagnostics,
            sensitive: &checked.secrets.hidden,
        })
    }

    /// Makes the fix of a diagnostic unsafe, or withholds it, if it may do harm.
    fn limit_fix(&self, diagnostic: &mut FullDiagnostic, checked: &CheckedFile, project: &Project) {
        let Some(fix) = &mut diagnostic.text_mut().fix else { return };
        if checked.may_be_for_old_terraform {
            fix.safety = Safety::Unsafe;
        }

        // These keep the title of the fix as their help, which says all that there is to say.
        let text = &checked.linted.report.text;
        if suggests_other_thing(diagnostic, text) {
            return diagnostic.refuse_fix_quietly(Refusal::DoubtfulSuggestion);
        }
        if matches!(self.purpose, Purpose::Link | Purpose::Affected(_)) {
            return diagnostic.refuse_fix_quietly(Refusal::PathNotRequested);
        }

        if let Some(refusal) = self.why_not_fixed(diagnostic, checked, project) {
            diagnostic.withhold_fix(refusal);
        }
    }

    /// Returns the reason why the fix of a diagnostic must not be applied, if there is one.
    fn why_not_fixed(
        &self,
        diagnostic: &FullDiagnostic,
        checked: &CheckedFile,
        project: &Project,
    ) -> Option<Refusal> {
        if self.purpose == Purpose::ReadOnly {
            return Some(Refusal::SymlinkToOutside);
        }
        if self.purpose == Purpose::Dependency {
            let directory = parent(&self.key);
            if project.files.requested().any(|file| parent(&file.key) == directory) {
                return Some(Refusal::ExcludedFile);
            }
            let directory =
                project.workspace.files().shown_directory(directory).display().to_string();
            return Some(Refusal::DirectoryNotRequested { directory });
        }

        if self.is_generated() {
            return Some(Refusal::MarkedAsGenerated);
        }
        if checked.is_pinned {
            return Some(Refusal::PinnedByHash);
        }
        if checked.linted.template.is_some() {
            return Some(Refusal::Placeholders);
        }

        let is_writable = |path| {
            let Some(position) = project.position(path) else { return false };
            let file = &project.files[position];
            file.purpose == Purpose::Requested && !file.is_generated()
        };
        let mut edited = diagnostic.other_edits().iter().map(|other| &*other.file.path);
        if let Some(other) = edited.find(|path| !is_writable(path)) {
            return Some(Refusal::OtherFileNotRequested { path: other.display().to_string() });
        }

        // The id of a fix is costly, and fixes are rarely rejected.
        if self.rejected_fixes.is_empty() {
            return None;
        }
        let error = self.rejected_fixes.get(&FixId::of(diagnostic, &checked.linted.report.text))?;
        Some(Refusal::CausesError { error: error.clone() })
    }

    /// Returns the `skipped-file` diagnostic, if it is reported.
    fn skip_diagnostic(&self, Skip { cause, level }: Skip) -> Option<FullDiagnostics<'_>> {
        if !self.is_checked_as_a_whole() || level == Level::Allow {
            return None;
        }
        Some(FileDiagnostics {
            path: &self.entry.path,
            text: "",
            diagnostics: vec![(level, skipped_file::skipped(&cause).into())],
            sensitive: &[],
        })
    }

    /// Returns the errors that the check of its unit has found in this file.
    pub(super) fn unit_errors(&self) -> impl Iterator<Item = &FullDiagnostic> {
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
