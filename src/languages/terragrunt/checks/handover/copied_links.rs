//! Finds the symlinks that Terragrunt has to copy, and that `rf` cannot follow. A broken one stops the run.

use crate::db::{AllEntries, Derived, EntryKind, Files};
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::source::path::relative_path;
use crate::source::tool_directories::DirectoryTrait;
use std::path::{Path, PathBuf};

/// Checks whether the source or the unit has such a symlink, at any depth.
pub(super) fn has_unreadable_link(UnitFiles { unit, files, .. }: UnitFiles<'_>) -> bool {
    let Some(root) = unit.copy.root.as_deref() else { return false };

    [root, unit.home()].into_iter().any(|directory| {
        let UnreadableLinks(links) = &*files.get::<UnreadableLinks>(directory);
        links.iter().any(|link| unit.copy.may_copy(&relative_path(directory, link)))
    })
}

/// The symlinks below a directory that are broken or leave the repository.
#[derive(PartialEq, Eq)]
struct UnreadableLinks(Vec<PathBuf>);

impl Derived for UnreadableLinks {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut links = Vec::new();

        let mut pending = vec![root.to_owned()];
        while let Some(directory) = pending.pop() {
            for (name, &kind) in &files.get::<AllEntries>(&directory).0 {
                match kind {
                    EntryKind::Unreadable => {
                        let target = files.locate(&directory, name.as_ref());
                        if target.is_none_or(|(_, kind)| kind == EntryKind::Unreadable) {
                            links.push(directory.join(name));
                        }
                    }
                    // An ignored directory, such as `build`, differs from machine to machine.
                    EntryKind::Directory => {
                        let path = directory.join(name);
                        let is_of_tool = DirectoryTrait::Foreign.matches_name(name);
                        if !is_of_tool && !files.is_ignored(&path, kind) {
                            pending.push(path);
                        }
                    }
                    EntryKind::File => {}
                }
            }
        }
        Self(links)
    }
}
