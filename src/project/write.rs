//! Writing the fixed files. Files whose fixes depend on each other are written together, or not at all.

use super::{Change, Fixes, Project};
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, ReplaceErrorKind, Replacer};
use foldhash::HashSet;
use indexmap::IndexMap;
use std::io;
use std::path::{Path, PathBuf};

impl Project {
    /// Writes the files that [`Project::fix`] has changed. Files that cannot be written are removed
    /// from `fixes`, and their text is read from the disk again. The same happens to files whose
    /// fixes may depend on an unwritten file. For example, a variable can only be removed together with
    /// its last use.
    pub fn write(&mut self, fixes: &mut Fixes) -> Vec<ReplaceError> {
        let mut groups: IndexMap<&Path, Vec<&Change>> = IndexMap::new();
        for change in &fixes.changes {
            groups.entry(self.group_of(change)).or_default().push(change);
        }

        let replacer = Replacer::default();
        let errors: Vec<ReplaceError> =
            groups.values().flat_map(|group| write_group(group, &replacer)).collect();

        let unwritten: HashSet<PathBuf> = errors.iter().map(|error| error.path.clone()).collect();
        fixes.changes.retain(|change| !unwritten.contains(&change.path));
        for path in &unwritten {
            self.set_text(path, None);
        }
        errors
    }

    /// Returns the key of the group that a change is written with: the path of its unit if the fixes in
    /// that unit depend on each other, or else the path of the changed file.
    fn group_of<'a>(&'a self, change: &'a Change) -> &'a Path {
        let unit = self.position(&change.path).and_then(|at| self.files[at].unit());
        if unit.is_some_and(|unit| self.linked_units.contains(unit)) {
            return Path::new("");
        }

        // A file that was only formatted does not depend on the fixes in other files.
        if change.fixes > 0
            && let Some(unit) = unit
            && self.interdependent.contains(unit)
        {
            return unit;
        }
        &change.path
    }
}

/// Writes all files of a group, or returns an error for each of them.
fn write_group(group: &[&Change], replacer: &Replacer) -> Vec<ReplaceError> {
    let mut replacements = Vec::new();
    for Change { path, before, after, .. } in group {
        let source = Source { path: path.clone(), text: before.text.clone() };
        replacements.push((source, after.text.as_str()));
    }

    if let [(source, new_text)] = &replacements[..] {
        return Vec::from_iter(replacer.replace(source, new_text).err());
    }
    match replacer.replace_together(&replacements) {
        Ok(()) => Vec::new(),
        Err(errors) => errors_for_whole_group(group, errors),
    }
}

/// Turns the `errors` of [`Replacer::replace_together`] into one error for each file of the group.
fn errors_for_whole_group(group: &[&Change], mut errors: Vec<ReplaceError>) -> Vec<ReplaceError> {
    // The first error is the cause. The others are for files that could not be restored.
    let cause = errors[0].path.clone();
    for change in group.iter().filter(|change| change.path != cause) {
        let cause = cause.display();
        let failed_restore = errors.iter().position(|error| error.path == change.path);
        let reason = if let Some(at) = failed_restore {
            errors.remove(at);
            format!("it has fixes that depend on those in `{cause}`, and could not be restored")
        } else {
            format!("its fixes depend on those in `{cause}`")
        };
        let kind = ReplaceErrorKind::Io(io::Error::other(reason));
        errors.push(ReplaceError { path: change.path.clone(), kind });
    }
    errors
}
