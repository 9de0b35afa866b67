//! Writing the fixed files. Files whose fixes depend on each other are written together, or not at all.

use super::round::PendingFile;
use crate::project::Change;
use crate::source::Source;
use crate::source::atomic_write::{ReplaceError, ReplaceErrorKind, Replacer};
use foldhash::HashMap;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The units whose fixed files have to be written together.
#[derive(Default)]
pub(crate) struct WriteGroups {
    /// The units in which a fix may depend on fixes in other files. Each is a group.
    interdependent_units: BTreeSet<PathBuf>,
    /// The units that share a fix with another unit. All of them are one group.
    linked_units: BTreeSet<PathBuf>,
    /// For each file, the other files that the fixes of its diagnostics change. All paths are as they are shown.
    prerequisites: HashMap<PathBuf, BTreeSet<PathBuf>>,
    /// The files that an upgrade has changed, by their paths as they are shown. They have groups of their own.
    pub(crate) upgraded_files: HashMap<PathBuf, UpgradedFile>,
}

/// A file that an upgrade has changed.
pub(crate) struct UpgradedFile {
    /// The directory of one of the modules that are written with it.
    pub(crate) group: PathBuf,
    /// Its text before any constraint was raised, if its code has changed.
    pub(crate) migrated_text: Option<String>,
}

/// The identity of a group of files that are written together.
#[derive(PartialEq, Eq, Hash)]
enum WriteGroupKey<'a> {
    /// The single group of all [linked units](WriteGroups::linked_units).
    LinkedUnits,
    /// The group that is named after a module, a unit or a single file.
    Path(&'a Path),
}

/// Whether fixes of earlier rounds were kept.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum RoundPosition {
    First,
    /// Any fix may rely on earlier fixes in other files.
    Later,
}

impl WriteGroups {
    /// Records what the fixes of a round in one file depend on.
    pub(super) fn add(&mut self, path: &Path, pending: &PendingFile, position: RoundPosition) {
        let PendingFile { unit, origin_units, origin_files, .. } = pending;
        for origin in origin_files {
            self.prerequisites.entry(origin.clone()).or_default().insert(path.to_owned());
        }

        let has_fix_of_other_unit = origin_units.iter().any(|origin| origin != unit);
        if has_fix_of_other_unit {
            self.linked_units.extend(origin_units.iter().cloned());
            self.linked_units.insert(unit.clone());
        } else if position == RoundPosition::Later || !origin_units.is_empty() {
            self.interdependent_units.insert(unit.clone());
        }
    }

    /// Writes the changes, and returns an error for each file that was not written.
    pub(super) fn write<'a>(
        &self,
        changes: &'a [Change],
        unit_of: &dyn Fn(&Path) -> Option<&'a Path>,
    ) -> Vec<ReplaceError> {
        let mut groups: IndexMap<WriteGroupKey<'_>, Vec<&Change>> = IndexMap::new();
        for change in changes {
            let key = self.group_key(change, unit_of(&change.path));
            groups.entry(key).or_default().push(change);
        }

        let replacer = Replacer::default();
        groups
            .values()
            .flat_map(|group| write_group(group, &self.replacements(group), &replacer))
            .collect()
    }

    /// Returns the group of a change, given the `unit` of its file.
    fn group_key<'a>(&'a self, change: &'a Change, unit: Option<&'a Path>) -> WriteGroupKey<'a> {
        if let Some(file) = self.upgraded_files.get(&change.path) {
            return WriteGroupKey::Path(&file.group);
        }

        match unit {
            Some(unit) if self.linked_units.contains(unit) => WriteGroupKey::LinkedUnits,
            // A file that was only formatted does not depend on the fixes in other files.
            Some(unit) if change.fixes > 0 && self.interdependent_units.contains(unit) => {
                WriteGroupKey::Path(unit)
            }
            _ => WriteGroupKey::Path(&change.path),
        }
    }

    /// Returns the writes for a group, in order. Constraints come after all code, even if that takes two writes to a file.
    /// If the process is killed, the old constraints then still tell the next run what is left to do.
    fn replacements<'a>(&'a self, group: &[&'a Change]) -> Vec<(Source, &'a str)> {
        let (mut code, mut constraints) = (Vec::new(), Vec::new());
        for Change { path, before, after, .. } in self.in_writing_order(group) {
            let migrated = match self.upgraded_files.get(path) {
                Some(file) => file.migrated_text.as_ref().unwrap_or(&before.text),
                None => &after.text,
            };

            let source = |text: &String| Source { path: path.clone(), text: text.clone() };
            if *migrated != before.text {
                code.push((source(&before.text), migrated.as_str()));
            }
            if *migrated != after.text {
                constraints.push((source(migrated), after.text.as_str()));
            }
        }
        code.append(&mut constraints);
        code
    }

    /// Puts the file with a diagnostic after the other files that its fix changes. If the process is killed between
    /// them, the next run still finds the diagnostic, and finishes the fix.
    fn in_writing_order<'a>(&self, group: &[&'a Change]) -> Vec<&'a Change> {
        let mut unvisited: HashMap<&Path, &Change> =
            group.iter().map(|it| (&*it.path, *it)).collect();
        let mut ordered = Vec::with_capacity(group.len());

        // A change is on the stack a second time once its prerequisites are above it.
        let mut stack: Vec<(&Change, bool)> = group.iter().rev().map(|it| (*it, false)).collect();
        while let Some((change, is_ready)) = stack.pop() {
            if is_ready {
                ordered.push(change);
            } else if unvisited.remove(&*change.path).is_some() {
                stack.push((change, true));
                let earlier = self.prerequisites.get(&change.path).into_iter().flatten().rev();
                stack.extend(earlier.filter_map(|path| Some((*unvisited.get(&**path)?, false))));
            }
        }
        ordered
    }
}

/// Writes all files of a group, or returns an error for each of them.
fn write_group(
    group: &[&Change],
    replacements: &[(Source, &str)],
    replacer: &Replacer,
) -> Vec<ReplaceError> {
    if let [(source, new_text)] = replacements {
        return match replacer.replace(source, new_text) {
            Ok(()) => Vec::new(),
            Err(error) => vec![error],
        };
    }

    match replacer.replace_together(replacements) {
        Ok(()) => Vec::new(),
        Err(errors) => errors_for_whole_group(group, errors),
    }
}

/// Turns the `errors` of [`Replacer::replace_together`] into one error for each file of the group.
fn errors_for_whole_group(group: &[&Change], mut errors: Vec<ReplaceError>) -> Vec<ReplaceError> {
    // The first error is the cause. The other errors are for files that could not be restored.
    let cause = errors[0].path.clone();
    for change in group.iter().filter(|change| change.path != cause) {
        let failed_restore = errors.iter().position(|error| error.path == change.path);
        let is_restored = failed_restore.map(|position| errors.remove(position)).is_none();

        let kind = ReplaceErrorKind::DependsOnUnwritten { file: cause.clone(), is_restored };
        errors.push(ReplaceError { path: change.path.clone(), kind });
    }
    errors
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::Safety;
    use crate::project::{Overrides, Project, Text};
    use std::collections::BTreeMap;

    /// Returns the writes of `--fix --unsafe-fixes`, in their order.
    fn writes_for(files: &BTreeMap<PathBuf, String>) -> Vec<(PathBuf, String)> {
        let mut project = Project::in_memory(files.clone(), Overrides::default()).unwrap();
        project.check();
        let outcome = project.fix(Safety::Unsafe);

        let writes = project.write_groups.replacements(&Vec::from_iter(&outcome.changes));
        writes.into_iter().map(|(source, text)| (source.path, text.to_owned())).collect()
    }

    #[test]
    fn a_run_that_is_killed_after_any_write_can_be_finished() {
        let terraform = "terraform {\n  required_version = \">= 1.5\"\n}\n";
        let template = "data \"template_file\" \"boot\" {\n  template = file(\"${path.module}/boot.tpl\")\n  vars     = { name = \"web\" }\n}\n";
        let reader = |name| {
            format!("output \"{name}\" {{\n  value = data.template_file.boot.rendered\n}}\n")
        };
        let original = BTreeMap::from([
            ("a.tf".into(), reader("first")),
            ("boot.tpl".into(), "hello ${name}\n".to_owned()),
            ("data.tf".into(), template.to_owned()),
            ("main.tf".into(), format!("{terraform}\n{}", reader("second"))),
        ]);

        let writes = writes_for(&original);
        assert_eq!(writes.len(), 3);
        let mut finished = original.clone();
        finished.extend(writes.clone());

        for count in 1..writes.len() {
            let mut files = original.clone();
            files.extend(writes[..count].iter().cloned());
            files.extend(writes_for(&files));
            assert_eq!(files, finished, "after {count} writes");
        }
    }

    #[test]
    fn constraints_are_written_after_all_code() {
        let text = |text: &str| Text { text: text.to_owned(), sensitive: Vec::new() };
        let mut groups = WriteGroups::default();
        let mut changes = Vec::new();
        for (name, migrated, after) in [
            ("a.tf", None, "raised"),
            ("b.tf", Some("migrated"), "migrated and raised"),
            ("c.tf", Some("migrated"), "migrated"),
        ] {
            let file =
                UpgradedFile { group: PathBuf::new(), migrated_text: migrated.map(str::to_owned) };
            groups.upgraded_files.insert(name.into(), file);
            changes.push(Change {
                path: name.into(),
                fixes: 1,
                before: text("old"),
                after: text(after),
            });
        }

        let writes: Vec<_> = groups
            .replacements(&Vec::from_iter(&changes))
            .iter()
            .map(|(source, new_text)| {
                format!("{}: {} -> {new_text}", source.path.display(), source.text)
            })
            .collect();
        let expected = [
            "b.tf: old -> migrated",
            "c.tf: old -> migrated",
            "a.tf: old -> raised",
            "b.tf: migrated -> migrated and raised",
        ];
        assert_eq!(writes, expected);
    }
}
