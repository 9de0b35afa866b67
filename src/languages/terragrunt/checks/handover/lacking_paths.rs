//! Follows the calls of the module of a unit, and looks for each needed path in the copy.

use crate::db::{EntryKind, parent};
use crate::languages::terraform::constructs::needed_paths::{NeededPath, NeededPaths, PathUsage};
use crate::languages::terraform::deployment::overlay::Replacements;
use crate::languages::terraform::deployment::unit_files::{CopiedEntry, UnitFiles};
use crate::languages::terraform::model::copies::is_downloaded_module;
use crate::source::absolute;
use crate::source::path::relative_path;
use foldhash::HashSet;
use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// A path that the copy lacks, or may lack.
pub(super) struct LackingPath {
    pub(super) needed: NeededPath,
    /// What it names in the repository.
    pub(super) target: PathBuf,
    /// What the copy has in its place.
    pub(super) entry: CopiedEntry,
}

/// Returns the lacking paths among those `of_root`, and those of the modules that the root module calls.
pub(super) fn find_lacking_paths(
    of_root: Arc<NeededPaths>,
    copy: UnitFiles<'_>,
) -> Vec<LackingPath> {
    let files = copy.files;
    let mut lacking_paths = Vec::new();

    let mut seen_modules = HashSet::from_iter([copy.module.to_owned()]);
    let mut pending = VecDeque::from([(copy.module.to_owned(), of_root)]);
    while let Some((module, needed_paths)) = pending.pop_front() {
        for needed in
            needed_paths.0.iter().filter(|needed| needed.is_generated || !copy.lacks(&needed.file))
        {
            let start = if needed.usage == PathUsage::FileOfRoot { copy.module } else { &module };
            let target = absolute(start, needed.known_part());
            let kind = files.locate(copy.module, &target).map(|(_, kind)| kind);

            // In the copy, a symlink is a directory, so the paths in its module start elsewhere.
            if needed.usage == PathUsage::Module
                && kind == Some(EntryKind::Directory)
                && files.real_path(&target) == target
                && seen_modules.insert(target.clone())
            {
                pending.push_back((target.clone(), files.get(&target)));
            }

            let entry = copy.entry(&relative_path(copy.module, &target));
            let is_lacking = match entry {
                CopiedEntry::LeftOut(_) | CopiedEntry::Unknown => {
                    matches!(kind, Some(EntryKind::File | EntryKind::Directory))
                }
                CopiedEntry::Absent => is_left_to_unit(needed, &target, copy),
                CopiedEntry::FromSource(_) | CopiedEntry::FromUnit(_) | CopiedEntry::Generated => {
                    false
                }
            };
            if is_lacking && !is_provided_otherwise(&target, copy) {
                lacking_paths.push(LackingPath { needed: needed.clone(), target, entry });
            }
        }
    }
    lacking_paths
}

/// Checks whether the unit has to report a path whose `target` does not exist. Usually the check of its file does.
fn is_left_to_unit(needed: &NeededPath, target: &Path, copy: UnitFiles<'_>) -> bool {
    let (files, home) = (copy.files, copy.unit.home());
    if files.why_created_locally(copy.module, target).is_some()
        || files.is_in_missing_submodule(copy.module, target)
    {
        return false;
    }

    let exists_from_unit =
        parent(&needed.file) == home && files.locate(home, &needed.path).is_some();
    let is_module_of_other_unit =
        || needed.usage == PathUsage::Module && !files.get::<Replacements>(target).is_empty();
    needed.is_generated || exists_from_unit || is_module_of_other_unit()
}

/// Checks for a path that `init` creates, or that leads so far out of the cache that it finds something again.
fn is_provided_otherwise(target: &Path, copy: UnitFiles<'_>) -> bool {
    let root = copy.unit.copy.root.as_deref().unwrap_or(copy.module);
    let cache = copy.unit.directory.join(".terragrunt-cache/unit/source");
    is_downloaded_module(target)
        || copy.files.locate(root, &absolute(&cache, &relative_path(root, target))).is_some()
}
