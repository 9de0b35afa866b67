//! Updating Rootform sources from before language 0.1.0: renames files and applies the fixes of
//! `legacy-syntax`.

use super::fixer::Fixer;
use super::{FixSelection, FixSource};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::languages::{FileType, Semantics};
use crate::messages::legacy_syntax;
use crate::project::file::File;
use crate::project::{Change, Fixes, Project, Text};
use crate::rootform::value::is_plain_reference;
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, Replacer};
use std::collections::{BTreeMap, HashSet};
use std::fs;
use std::path::PathBuf;

/// The result of updating the sources of a project.
pub struct Migration {
    /// The changed files, in the order of their new paths.
    pub files: Vec<Migrated>,
    /// Files that cannot be renamed.
    pub conflicts: Vec<Conflict>,
}

/// A changed file.
pub struct Migrated {
    /// The old path, if the file is renamed.
    pub renamed_from: Option<PathBuf>,
    /// The old and new text, with the new path.
    pub change: Change,
}

/// A file that cannot be renamed.
pub struct Conflict {
    /// The path of the file.
    pub from: PathBuf,
    /// The path of the existing file with the new name; `None` if a symlink refers to the file.
    pub existing: Option<PathBuf>,
}

impl Migrated {
    /// Writes and renames the file.
    pub(super) fn write(&self) -> Result<(), ReplaceError> {
        let Self { renamed_from, change } = self;
        let path = renamed_from.as_ref().unwrap_or(&change.path).clone();

        let source = Source { path: path.clone(), text: change.before.text.clone() };
        if change.after.text != source.text {
            Replacer::default().replace(&source, &change.after.text)?;
        }

        if renamed_from.is_some()
            && let Err(error) = fs::rename(&path, &change.path)
        {
            return Err(ReplaceError { path, kind: error.into() });
        }
        Ok(())
    }
}

/// Checks whether a diagnostic in a file with this `text` is about code for an early version of the language.
pub(super) fn is_old_syntax(diagnostic: &Diagnostic, text: &str) -> bool {
    let wraps_in_interpolation =
        diagnostic.fix.iter().flat_map(|fix| &fix.edits).any(|edit| edit.text.starts_with("\"${"));
    diagnostic.lint == legacy_syntax::NAME
        || (wraps_in_interpolation && is_plain_reference(&text[diagnostic.span.range()]))
}

/// See [`Project::migrate`].
pub(super) fn update_sources(project: &mut Project) -> Migration {
    let mut files = project.files.take(&mut project.workspace);
    files.retain(|file| {
        file.is_requested() && file.entry.file_type.semantics() == Semantics::Rootform
    });
    let (renamed, conflicts) = rename_legacy_files(project, &mut files);
    for file in files {
        project.discovery().add(file.entry, file.purpose);
    }

    let selection = FixSelection::in_all_files(FixSource::LegacySyntax, Safety::Unsafe);
    let Fixes { changes, .. } = Fixer::run(project, selection);
    let mut changes: BTreeMap<PathBuf, Change> =
        changes.into_iter().map(|change| (change.path.clone(), change)).collect();

    // A file that is only renamed needs a change too.
    for path in renamed.keys() {
        changes.entry(path.clone()).or_insert_with(|| {
            let text = Text {
                text: project.text(path).unwrap_or_default().to_string(),
                sensitive: Vec::new(),
            };
            Change { path: path.clone(), fixes: 0, before: text.clone(), after: text }
        });
    }

    let files = changes
        .into_iter()
        .map(|(path, change)| Migrated { renamed_from: renamed.get(&path).cloned(), change });
    Migration { files: files.collect(), conflicts }
}

/// Gives files with the old extension `.rf` their new paths, in memory. Returns the old paths by
/// the new ones, and the files that cannot be renamed.
fn rename_legacy_files(
    project: &mut Project,
    files: &mut [File],
) -> (BTreeMap<PathBuf, PathBuf>, Vec<Conflict>) {
    let mut renamed = BTreeMap::new();
    let mut conflicts = Vec::new();
    let taken: HashSet<PathBuf> = files.iter().map(|file| file.entry.path.clone()).collect();

    for file in files.iter_mut().filter(|file| file.entry.file_type == FileType::LEGACY_ROOTFORM) {
        let from = file.entry.path.clone();
        let to = from.with_extension("rf.hcl");
        if file.entry.target.is_some() || file.entry.is_shared {
            conflicts.push(Conflict { from, existing: None });
            continue;
        }
        if taken.contains(&to) || to.symlink_metadata().is_ok() {
            conflicts.push(Conflict { from, existing: Some(to) });
            continue;
        }

        // A file that cannot be read is reported by the check.
        if let Ok(source) = project.workspace.documents.read(&from) {
            project.set_document(&to, Some(&source.text));
            project.workspace.set_exists(&file.key, false);
            file.entry.file_type = FileType::of(&to);
            file.entry.path.clone_from(&to);
            renamed.insert(to, from);
        }
    }
    (renamed, conflicts)
}
