//! Fixing the files of a project. Fixes are applied in memory until none remains, and then written.

mod after_fixes;
mod attempt;
pub(super) mod bisection;
mod descriptions;
mod emptied_files;
pub(super) mod fixer;
mod guard;
mod ineffective;
mod round;
pub(super) mod write;

use super::Project;
use super::file::Change;
use super::formatter::file_formatter::FileFormatter;
use crate::config::{BlankLines, FmtStyle};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{FixPurpose, Safety};
use crate::fmt::Formatted;
use crate::languages::interface::CountsErrors;
use crate::languages::terraform::upgrade::is_about_upgrade;
use crate::messages::{invalid_version, legacy_syntax};
use crate::source::atomic_write::ReplaceError;
use crate::source::file_types::Form;
use crate::source::text::strip_bom;
use fixer::ProjectFixer;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// Result of fixing a project.
#[derive(Default, Debug)]
pub struct Fixes {
    /// The changed files, in the order of their paths.
    pub changes: Vec<Change>,
    /// Lints whose fixes caused errors and were undone, by file.
    pub(crate) undone: BTreeMap<PathBuf, BTreeSet<&'static str>>,
}

/// The fixes to apply.
#[derive(Clone, Copy)]
pub(super) struct FixSelection<'a> {
    /// The least safe kind of fix that is applied.
    pub(super) allowed: Safety,
    /// The index of the only file to fix.
    pub(super) file: Option<usize>,
    pub(super) source: FixSource<'a>,
}

/// The diagnostics whose fixes are applied.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FixSource<'a> {
    All,
    Lint(&'a str),
    /// Legacy syntax. Changed files are then always formatted, and fixes are kept even if errors
    /// increase: legacy syntax can hide errors, which only appear once it is fixed.
    LegacySyntax,
    /// The diagnostics with a migration of code to the new version of a provider.
    UpgradedCode,
    /// The version constraints that an upgrade raises.
    UpgradedConstraints,
}

impl<'a> FixSelection<'a> {
    pub(super) const fn in_all_files(source: FixSource<'a>, allowed: Safety) -> Self {
        Self { allowed, file: None, source }
    }

    /// Checks whether the fix of a diagnostic is selected.
    pub(super) fn includes(self, diagnostic: &Diagnostic, files: Files<'_>) -> bool {
        let is_upgrade = || is_about_upgrade(diagnostic, files) && diagnostic.has_migration();
        let is_selected = match self.source {
            FixSource::All => true,
            FixSource::Lint(lint) => diagnostic.lint == lint,
            FixSource::LegacySyntax => {
                diagnostic.lint == legacy_syntax::NAME
                    || diagnostic
                        .fix
                        .as_ref()
                        .is_some_and(|fix| fix.purpose == FixPurpose::NewSyntax)
            }
            FixSource::UpgradedCode => is_upgrade() && diagnostic.lint != invalid_version::NAME,
            FixSource::UpgradedConstraints => {
                is_upgrade() && diagnostic.lint == invalid_version::NAME
            }
        };
        if !is_selected {
            return false;
        }

        // If only one file is fixed, no fix may change another file.
        if self.file.is_some() && !diagnostic.other_edits().is_empty() {
            return false;
        }

        diagnostic.fix.as_ref().is_some_and(|fix| fix.safety <= self.allowed)
    }
}

impl Project {
    /// Applies fixes in memory until none remains that is allowed.
    ///
    /// After each round, the files are checked again. If a file, its unit or a unit that depends on it has more
    /// errors than before, the fixes that cause them are found and left out.
    pub fn fix(&mut self, allowed: Safety) -> Fixes {
        ProjectFixer::run(self, FixSelection::in_all_files(FixSource::All, allowed))
    }

    /// Makes checks look for errors even if their lints are off, so that errors caused by fixes are noticed.
    pub(super) fn enable_error_checks(&mut self) {
        if self.workspace.files().option::<CountsErrors>().is_none() {
            self.workspace.set_option(CountsErrors);
        }
    }

    /// Writes the files that [`Project::fix`] has changed. Files that cannot be written are removed
    /// from `fixes`, and their text is read from the disk again. The same happens to files whose
    /// fixes may depend on an unwritten file. For example, a variable can only be removed together with
    /// its last use.
    ///
    /// A file is only replaced if it still has the text from before the fix. For a project in memory, read
    /// [`Fixes::changes`] instead.
    pub fn write(&mut self, fixes: &mut Fixes) -> Vec<ReplaceError> {
        let unit_of = |path: &Path| self.file_at(path)?.unit();
        let errors = self.write_groups.write(&fixes.changes, &unit_of);

        let unwritten: BTreeSet<&Path> = errors.iter().map(|error| &*error.path).collect();
        fixes.changes.retain(|change| !unwritten.contains(&*change.path));
        for path in unwritten {
            self.set_text(path, None);
        }
        errors
    }
}

/// The condition under which a file is formatted after a fix.
#[derive(Clone, Copy)]
pub(super) enum FixFormatting<'a> {
    Always,
    /// Only if the text before the fix was formatted.
    IfFormatted {
        original: &'a str,
    },
}

/// Formats the `fixed` text of a file, if `formatting` asks for that.
pub(super) fn format_fixed(
    formatter: FileFormatter<'_>,
    formatting: FixFormatting<'_>,
    fixed: String,
) -> String {
    let styles = styles_to_keep(formatter);

    // Fast path: most fixes leave a formatted file formatted. In any other file, this check stops early.
    if let (FixFormatting::IfFormatted { .. }, Some(style)) = (formatting, styles.last())
        && (FileFormatter { style, ..formatter }).is_formatted(&fixed)
    {
        return fixed;
    }

    let had_style = |style: &&FmtStyle| match formatting {
        FixFormatting::Always => true,
        FixFormatting::IfFormatted { original } => {
            FileFormatter { style, ..formatter }.is_formatted(strip_bom(original))
        }
    };

    let Some(style) = styles.iter().take_while(had_style).last() else { return fixed };
    match (FileFormatter { style, ..formatter }).format(&fixed) {
        Formatted::Changed(text) => text,
        _ => fixed,
    }
}

/// Returns the styles that a file keeps through a fix if it had them before. Each includes the one before it.
fn styles_to_keep(formatter: FileFormatter<'_>) -> Vec<FmtStyle> {
    let style = formatter.style.clone();
    let is_rootform = formatter.file_type.kind.form == Form::Rootform;

    // A file that isn't in the canonical form yet should still pass `terraform fmt -check`.
    if !is_rootform && formatter.may_be_canonical() {
        return vec![style.clone().with_canonical(false), style];
    }
    if !is_rootform || style.blank_lines != BlankLines::InSortedBlocks {
        return vec![style];
    }

    // This style leaves most blank lines to the author. If the author has put them where the formatter would, the
    // formatter also arranges them after the fix.
    vec![style.clone(), style.with_blank_lines(BlankLines::Everywhere)]
}
