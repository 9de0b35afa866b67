//! Updating Rootform sources from before language 0.1.0: renames files and applies the fixes of
//! `legacy-syntax`.

use super::file::File;
use super::fix::{FixSelection, FixSource};
use super::{Change, Fixes, Project, Text};
use crate::edit::Safety;
use crate::languages::{FileType, Semantics};
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, Replacer};
use std::collections::{BTreeMap, HashSet};
use std::fs;
use std::path::{Path, PathBuf};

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

impl Project {
    /// Updates the requested Rootform sources in memory. Other files are removed from the project.
    pub fn migrate(&mut self) -> Migration {
        let mut files = self.take_files();
        files.retain(|file| {
            file.is_requested() && file.entry.file_type.semantics() == Semantics::Rootform
        });
        let (renamed, conflicts) = self.rename_legacy_files(&mut files);
        for file in files {
            self.add(file.entry, file.purpose);
        }

        let Fixes { changes, .. } = self.fix_selected(FixSelection {
            allowed: Safety::Unsafe,
            file: None,
            source: FixSource::LegacySyntax,
        });
        let mut changes: BTreeMap<PathBuf, Change> =
            changes.into_iter().map(|change| (change.path.clone(), change)).collect();

        // A file that is only renamed needs a change too.
        for path in renamed.keys() {
            changes.entry(path.clone()).or_insert_with(|| self.empty_change(path));
        }

        let mut files = Vec::new();
        for (path, change) in changes {
            files.push(Migrated { renamed_from: renamed.get(&path).cloned(), change });
        }
        Migration { files, conflicts }
    }

    /// Returns a change that keeps the text of the file at `path`.
    fn empty_change(&self, path: &Path) -> Change {
        let text = self.workspace.documents.get(path).unwrap_or_default().to_string();
        let text = Text { text, sensitive: Vec::new() };
        Change { path: path.to_owned(), fixes: 0, before: text.clone(), after: text }
    }

    /// Writes and renames a file of a migration.
    pub fn write_migrated(&self, file: &Migrated) -> Result<(), ReplaceError> {
        let Migrated { renamed_from, change } = file;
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

    /// Gives files with the old extension `.rf` their new paths, in memory. Returns the old paths by
    /// the new ones, and the files that cannot be renamed.
    fn rename_legacy_files(
        &mut self,
        files: &mut [File],
    ) -> (BTreeMap<PathBuf, PathBuf>, Vec<Conflict>) {
        let mut renamed = BTreeMap::new();
        let mut conflicts = Vec::new();
        let taken: HashSet<PathBuf> = files.iter().map(|file| file.entry.path.clone()).collect();

        for file in files {
            if file.entry.file_type != FileType::LEGACY_ROOTFORM {
                continue;
            }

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
            if let Ok(source) = self.workspace.documents.read(&from) {
                self.set_document(&to, Some(&source.text));
                self.workspace.set_exists(&file.key, false);
                file.entry.file_type = FileType::of(&to);
                file.entry.path.clone_from(&to);
                renamed.insert(to, from);
            }
        }
        (renamed, conflicts)
    }
}
