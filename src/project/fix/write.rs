//! Writing the fixed files. Files whose fixes depend on each other are written together, or not at all.

use super::round::PendingFile;
use crate::project::Change;
use crate::sort;
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, ReplaceErrorKind, Replacer};
use foldhash::HashMap;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::io;
use std::path::{Path, PathBuf};

/// The units whose fixed files have to be written together.
#[derive(Default)]
pub(crate) struct WriteGroups {
    /// The units in which a fix may depend on fixes in other files. Each is a group.
    interdependent: BTreeSet<PathBuf>,
    /// The units that share a fix with another unit. All of them are one group.
    linked: BTreeSet<PathBuf>,
    /// The files that an upgrade has changed, by their paths as they are shown. They have groups of their own.
    pub(crate) upgraded: HashMap<PathBuf, UpgradedFile>,
}

pub(crate) struct UpgradedFile {
    /// The directory of one of the modules that are written with it.
    pub(crate) group: PathBuf,
    pub(crate) has_constraint: bool,
}

impl WriteGroups {
    /// Records what the fixes of a round in one file depend on. After the first round, any fix may rely on earlier
    /// fixes in other files.
    pub(super) fn add(&mut self, pending: &PendingFile, is_first_round: bool) {
        if pending.origins.iter().any(|origin| *origin != pending.unit) {
            self.linked.extend(pending.origins.iter().chain([&pending.unit]).cloned());
        } else if !is_first_round || !pending.origins.is_empty() {
            self.interdependent.insert(pending.unit.clone());
        }
    }

    /// Writes the changes, and returns an error for each file that was not written.
    pub(super) fn write<'a>(
        &self,
        changes: &'a [Change],
        unit_of: &dyn Fn(&Path) -> Option<&'a Path>,
    ) -> Vec<ReplaceError> {
        let mut groups: IndexMap<&Path, Vec<&Change>> = IndexMap::new();
        for change in changes {
            let key = match unit_of(&change.path) {
                Some(unit) if self.linked.contains(unit) => Path::new(""),
                // A file that was only formatted does not depend on the fixes in other files.
                Some(unit) if change.fixes > 0 && self.interdependent.contains(unit) => unit,
                _ => &change.path,
            };
            let key = self.upgraded.get(&change.path).map_or(key, |file| &file.group);
            groups.entry(key).or_default().push(change);
        }

        // If the process is killed, the old constraints still tell the next run what is left to do.
        for group in groups.values_mut() {
            sort::by_key(group, |change| {
                self.upgraded.get(&change.path).is_some_and(|file| file.has_constraint)
            });
        }

        let replacer = Replacer::default();
        groups.values().flat_map(|group| write_group(group, &replacer)).collect()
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
