//! The files of a run: why each is a part of it, and how far its check has come.

pub(crate) mod change;
mod discovery;
mod fix_id;
pub(crate) mod list;
mod secrets;
pub(crate) mod skip;

pub(crate) use change::Change;
pub(crate) use discovery::{FileDiscovery, config_errors};
pub(crate) use fix_id::FixId;
pub(crate) use skip::FileSkip;
pub use skip::SkippedFile;

use super::Project;
use super::discovery::RunScope;
use super::discovery::discover::FileEntry;
use super::results::checked_file::CheckedFile;
use crate::config::FmtStyle;
use crate::diagnostic::omission::SkipCause;
use crate::diagnostic::refusal::Refusal;
use crate::diagnostic::{Diagnostic, Level};
use crate::languages::interface::Loading;
use crate::lint::{is_error, is_syntax_error};
use crate::messages::{duplicate_attribute, unknown_block};
use crate::schema::find::{Schemas, Subject};
use crate::source::file_types::is_backend_file;
use crate::source::path::SharedPath;
use crate::span::Span;
use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

/// A file whose diagnostics are reported.
pub(crate) struct ProjectFile {
    pub(super) entry: FileEntry,
    /// The absolute path that identifies it in the workspace.
    pub(super) key: SharedPath,
    pub(super) purpose: FilePurpose,
    pub(super) style: FmtStyle,
    pub(super) state: CheckState,
    /// The number of fixes that were applied for each lint.
    pub(super) applied_fixes: BTreeMap<&'static str, usize>,
    /// The fixes that are not applied again, each with the reason.
    pub(super) rejected_fixes: BTreeMap<FixId, Refusal>,
    /// The diagnostics of an upgrade about code that `rf` cannot change, such as an installed module that the file calls.
    pub(super) obstacles: Vec<Diagnostic>,
}

/// The reason why a file is part of a project.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FilePurpose {
    /// The user has named it, or a directory that contains it.
    Requested,
    /// It was requested, but is a symlink that leaves the searched directories. It is not written.
    ReadOnly,
    /// It is a second path of a requested file, through a symlink. The file is checked again under this path,
    /// because it can belong to a different unit there.
    Link,
    /// A changed file can break it. It is not written.
    Affected(ChangeEffect),
    /// A requested module or unit needs it for an upgrade. It is reported, but not written.
    Dependency,
    /// Git ignores it, but a unit loads it. It only reports [what prevents that](prevents_loading), and isn't written.
    Ignored(Loading),
}

/// The way in which a change affects another file. It decides which diagnostics of that file are reported.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ChangeEffect {
    /// The file uses changed code, or gets inputs from it. Its errors are reported, and the warnings that the
    /// change may cause.
    Dependent,
    /// A baseline or an ignore file may have hidden it before. Its format is checked too.
    Uncovered,
    /// Its schema has changed, and with it the canonical order. Its format is checked too.
    Reordered,
    /// Its configuration has changed, so everything is reported.
    Reconfigured,
}

/// The progress of the check of a file.
pub(super) enum CheckState {
    /// It was not checked yet, or the result is outdated.
    Unchecked,
    Checked(Arc<CheckedFile>),
    /// It is not HCL 2, so it isn't linted. The result is kept if the formatter can still read it, and would change it.
    Skipped(FileSkip, Option<Arc<CheckedFile>>),
    /// The check has panicked.
    Failed,
}

impl CheckState {
    /// Checks whether the file has code that could not be read.
    pub(super) fn is_broken(&self) -> bool {
        match self {
            Self::Checked(checked) => {
                checked.file_check.report.diagnostics.iter().any(is_syntax_error)
            }
            Self::Skipped(skip, _) => {
                matches!(skip.cause, SkipCause::Encrypted { .. } | SkipCause::LfsPointer)
            }
            Self::Unchecked | Self::Failed => true,
        }
    }
}

/// Checks whether a diagnostic means that a tool can't load the file. In a variable file, a block usually lacks its `=`.
pub(super) fn prevents_loading(diagnostic: &Diagnostic) -> bool {
    is_syntax_error(diagnostic)
        || (is_error(diagnostic)
            && [duplicate_attribute::NAME, unknown_block::NAME].contains(&diagnostic.lint))
}

/// The diagnostics of one file.
#[non_exhaustive]
pub struct FileDiagnostics<'p> {
    /// The path, as it is shown.
    pub path: &'p Path,
    /// The text that the diagnostics refer to.
    pub text: &'p str,
    /// The diagnostics that are reported, with their levels.
    pub diagnostics: Vec<(Level, Diagnostic)>,
    /// The spans of sensitive values, in order.
    pub(crate) sensitive: &'p [Span],
}

impl ProjectFile {
    pub(super) fn is_requested(&self) -> bool {
        matches!(self.purpose, FilePurpose::Requested | FilePurpose::ReadOnly)
    }

    pub(super) const fn is_ignored(&self) -> bool {
        matches!(self.purpose, FilePurpose::Ignored(_))
    }

    /// Checks whether the file is only checked because of a change that leaves its text and its settings as they are.
    pub(super) fn is_indirectly_affected(&self) -> bool {
        matches!(self.purpose, FilePurpose::Affected(effect) if effect != ChangeEffect::Reconfigured)
    }

    /// Checks whether the file gets a diagnostic if it is skipped or not formatted.
    pub(super) fn is_checked_as_a_whole(&self) -> bool {
        self.is_requested()
            || matches!(self.purpose, FilePurpose::Affected(effect) if effect != ChangeEffect::Dependent)
    }

    /// Returns the file as the subject of a schema.
    pub(super) fn subject<'a>(&'a self, schemas: &'a Schemas) -> Subject<'a> {
        let FileEntry { path, file_type, config, .. } = &self.entry;
        Subject { schemas, path, file_type: *file_type, config }
    }

    /// Returns the result of the last check, unless it is outdated, skipped or has failed.
    pub(super) fn checked(&self) -> Option<&CheckedFile> {
        match &self.state {
            CheckState::Checked(checked) => Some(checked),
            _ => None,
        }
    }

    /// Like [`Self::checked`], but includes a skipped file that is not formatted.
    pub(super) fn checked_for_format(&self) -> Option<&CheckedFile> {
        match &self.state {
            CheckState::Skipped(_, Some(checked)) => Some(checked),
            _ => self.checked(),
        }
    }

    /// Returns the text of the last check.
    pub(super) fn text(&self) -> Option<&str> {
        Some(&self.checked()?.file_check.report.text)
    }

    /// See [`FileSecrets::values`](super::secrets::FileSecrets::values).
    pub(super) fn secret_values(&self) -> &[Span] {
        match self.checked() {
            Some(checked) => &checked.secrets.values,
            None => &[],
        }
    }

    /// Returns the path of the unit that the file was checked with.
    pub(super) fn unit(&self) -> Option<&Path> {
        Some(&self.checked()?.unit.as_ref()?.unit)
    }

    /// Returns the path of the unit, or the path of the file if it has no unit.
    pub(super) fn unit_or_self(&self) -> &Path {
        self.unit().unwrap_or(&self.key)
    }

    /// Checks for a `*.tfbackend` file that neither the user nor the configuration has asked to format.
    pub(super) fn is_only_linted(&self, scope: &RunScope) -> bool {
        let FileEntry { config, named, .. } = &self.entry;
        let is_named_by_user = *named && scope.changed_files().is_empty();
        is_backend_file(&self.key)
            && !is_named_by_user
            && !config.takes(config.for_globs(&self.key))
    }

    /// Returns the diagnostic for a file that `rf fmt` would change, if the run checks that.
    pub(super) fn unformatted(&self, project: &Project) -> Option<&Diagnostic> {
        self.formatting_difference(&project.scope).filter(|_| !self.is_kept_for_embedding(project))
    }

    /// Like [`Self::unformatted`], but also for an embedded file, which `rf fmt` leaves alone.
    pub(super) fn formatting_difference(&self, scope: &RunScope) -> Option<&Diagnostic> {
        if !self.is_checked_as_a_whole() || self.is_only_linted(scope) {
            return None;
        }
        self.checked_for_format()?.file_check.unformatted.as_deref()
    }

    pub(super) fn may_have_diagnostics(&self) -> bool {
        match &self.state {
            CheckState::Checked(checked) => checked.may_be_reported,
            CheckState::Skipped(..) => true,
            CheckState::Unchecked | CheckState::Failed => false,
        }
    }

    /// Returns the errors that the check of its unit has found in this file.
    pub(super) fn unit_errors(&self) -> impl Iterator<Item = &Diagnostic> {
        self.checked()
            .into_iter()
            .flat_map(|checked| &checked.from_unit)
            .filter(|diagnostic| is_error(diagnostic))
    }
}
