//! The targets of symlinks.

use super::{EntryKind, Files, parent};
use crate::source::absolute;
use std::fs;
use std::path::{Path, PathBuf};

impl Files<'_> {
    /// Returns the target of a symlink, if it is in the repository and not in its `.git`.
    pub(super) fn follow_symlink(self, link: &Path) -> Option<(PathBuf, EntryKind)> {
        let root = self.repository(parent(link));
        let target = fs::canonicalize(link).ok()?;
        let real_root = fs::canonicalize(&root).ok()?;

        let relative_target = target.strip_prefix(real_root).ok()?;
        if relative_target.starts_with(".git") {
            return None;
        }

        let kind = EntryKind::of(fs::metadata(&target).ok()?.file_type());
        Some((absolute(&root, relative_target), kind))
    }

    /// Checks whether `link` is a symlink to a path that each user sets up: Git ignores it, or it is in a submodule.
    pub(crate) fn links_to_path_of_each_user(self, link: &Path) -> bool {
        const MAX_LINKS: usize = 8;

        let directory = self.real_path(parent(link));
        let mut next_target = self.direct_target(link);
        for _ in 0..MAX_LINKS {
            let Some(target) = next_target else { return false };
            if !target.starts_with(self.repository(&directory)) {
                return false;
            }
            if self.is_build_product(&directory, &target)
                || self.is_in_missing_submodule(&directory, &target)
            {
                return true;
            }

            next_target = self.direct_target(&target);
        }
        false
    }

    /// Returns the path that a symlink names. It need not exist, and can be another symlink.
    fn direct_target(self, link: &Path) -> Option<PathBuf> {
        let directory = self.real_path(parent(link));
        let target = link.read_link().ok()?;
        Some(absolute(&directory, &target))
    }
}
