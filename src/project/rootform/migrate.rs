//! Updating Rootform sources from before language 0.1.0: renames files and applies the fixes of
//! `legacy-syntax`.

use crate::diagnostic::edit::Safety;
use crate::project::discovery::unrelated::has_other_format;
use crate::project::file::ProjectFile;
use crate::project::fix::fixer::ProjectFixer;
use crate::project::fix::{FixSelection, FixSource};
use crate::project::{Change, Fixes, Project, Text};
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, Replacer};
use crate::source::file_types::{FileType, Semantics};
use std::collections::{BTreeMap, HashSet};
use std::fs;
use std::path::{Path, PathBuf};

/// The result of updating the sources of a project.
pub(crate) struct Migration {
    /// The changed files, in the order of their new paths.
    pub(crate) files: Vec<Migrated>,
    /// Files that cannot be renamed.
    pub(crate) conflicts: Vec<Conflict>,
}

/// A changed file.
pub(crate) struct Migrated {
    /// The old path, if the file is renamed.
    pub(crate) renamed_from: Option<PathBuf>,
    /// The old and new text, with the new path.
    pub(crate) change: Change,
}

/// A file that cannot be renamed.
pub(crate) struct Conflict {
    /// The path of the file.
    pub(crate) from: PathBuf,
    /// The path of the existing file with the new name; `None` if a symlink refers to the file.
    pub(crate) existing: Option<PathBuf>,
}

impl Migrated {
    /// Writes and renames the file.
    pub(crate) fn write(&self) -> Result<(), ReplaceError> {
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

/// The result of renaming the files with the old extension `.rf`.
#[derive(Default)]
struct LegacyRenames {
    /// The old paths by the new paths.
    old_paths: BTreeMap<PathBuf, PathBuf>,
    conflicts: Vec<Conflict>,
}

/// See [`Project::migrate`].
pub(super) fn update_sources(project: &mut Project) -> Migration {
    let mut files = project.files.take(&mut project.workspace);
    files.retain(|file| {
        file.is_requested()
            && file.entry.file_type.semantics() == Semantics::Rootform
            && !has_other_format(&file.entry, &project.workspace)
    });

    let LegacyRenames { old_paths, conflicts } = rename_legacy_files(project, &mut files);
    for file in files {
        project.discovery().add(file.entry, file.purpose);
    }

    let selection = FixSelection::in_all_files(FixSource::LegacySyntax, Safety::Unsafe);
    let Fixes { changes, .. } = ProjectFixer::run(project, selection);
    let mut changes: BTreeMap<PathBuf, Change> =
        changes.into_iter().map(|change| (change.path.clone(), change)).collect();

    // A file that is only renamed needs a change too.
    for path in old_paths.keys() {
        changes.entry(path.clone()).or_insert_with(|| change_without_fixes(path, project));
    }

    let files = changes
        .into_iter()
        .map(|(path, change)| Migrated { renamed_from: old_paths.get(&path).cloned(), change })
        .collect();
    Migration { files, conflicts }
}

fn change_without_fixes(path: &Path, project: &Project) -> Change {
    let text = project.text(path).unwrap_or_default().to_string();
    let text = Text { text, sensitive: Vec::new() };
    Change { path: path.to_owned(), fixes: 0, before: text.clone(), after: text }
}

/// Gives files with the old extension `.rf` their new paths, in memory.
fn rename_legacy_files(project: &mut Project, files: &mut [ProjectFile]) -> LegacyRenames {
    let mut renames = LegacyRenames::default();
    let taken: HashSet<PathBuf> = files.iter().map(|file| file.entry.path.clone()).collect();

    for file in files.iter_mut().filter(|file| file.entry.file_type == FileType::LEGACY_ROOTFORM) {
        let from = file.entry.path.clone();
        let to = from.with_extension("rf.hcl");

        let has_symlink = file.entry.target.is_some() || file.entry.is_shared;
        if has_symlink {
            renames.conflicts.push(Conflict { from, existing: None });
            continue;
        }
        if taken.contains(&to) || to.symlink_metadata().is_ok() {
            renames.conflicts.push(Conflict { from, existing: Some(to) });
            continue;
        }

        // A file that cannot be read is reported by the check.
        let max_size = project.workspace.finder.for_file(&from).max_size();
        let Ok(source) = project.workspace.documents.read_up_to(&from, max_size) else { continue };

        project.set_document(&to, Some(&source.text));
        project.workspace.hide_file(&file.key);
        file.entry.file_type = FileType::of(&to);
        file.entry.path.clone_from(&to);
        renames.old_paths.insert(to, from);
    }
    renames
}

impl Project {
    /// Updates the requested Rootform sources in memory. Other files are removed from the project.
    pub(crate) fn migrate(&mut self) -> Migration {
        update_sources(self)
    }
}
