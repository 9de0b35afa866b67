//! Finds the files that functions such as `file` and `templatefile` read, and decides whether a file that
//! does not exist is reported as missing.

use super::checker::Checker;
use super::context::Section;
use super::directories::{ROOT, split_path};
use crate::db::{EntryKind, SMALL_FILE};
use crate::terraform::model::{Module, callers, reachable};
use crate::types::{File, FileRequest, Scope, Type};
use std::path::{Path, PathBuf};

impl Checker<'_> {
    /// Returns the file that a function such as `file` or `templatefile` reads from `path`, or `None` if
    /// nothing is known about it. Records the files that it reads in [`Checker::read_files`].
    pub(super) fn find_file(&mut self, path: &Type, request: FileRequest) -> Option<File> {
        let (base, relative) = split_path(path)?;
        if self.context.section == Section::Test {
            return None;
        }

        // In a called module, a path without `path.module` starts in the directory of whichever root module
        // runs it. Without a scenario, that is not known, so the file cannot be read.
        let Some(directory) = &self.directory_of(base) else {
            // A scenario only reports a missing file in a directory that is known to exist; see below.
            let is_missing =
                base == ROOT && !self.is_planning() && self.is_missing_in_all_roots(relative);
            return is_missing.then_some(File::Missing);
        };

        let Some(located) = self.files.locate(directory, relative) else {
            // A scenario only reports a missing file if its directory exists. Otherwise a build may create
            // the directory, or the module may be run from a different working directory.
            if self.is_planning() && self.files.directory(directory, relative.parent()?).is_none() {
                return None;
            }
            if self.is_created_later(directory, relative) {
                return None;
            }
            return Some(File::Missing);
        };

        let (path, EntryKind::File) = located else { return None };
        match request {
            FileRequest::Text => {
                self.add_read_file(&path);
                let text = self.files.text_up_to(&path, File::MAX_TEXT_SIZE);
                if text.is_none() {
                    self.record_skipped_file("a data file is too large, or cannot be read");
                }
                text.map(File::Text)
            }
            FileRequest::Template => {
                self.add_read_file(&path);
                Some(File::Template(self.files.get(&path)))
            }
            FileRequest::Existence => None,
        }
    }

    /// Records that the current declaration reads a file. Files that only a scenario reads are left out.
    fn add_read_file(&mut self, path: &Path) {
        if !self.is_planning()
            && let Some(owner) = self.context.owner
        {
            self.read_files.push((owner.id, path.to_owned()));
        }
    }

    /// Returns whether a file is missing in every root module that runs this module.
    fn is_missing_in_all_roots(&self, relative: &Path) -> bool {
        if self.may_be_in_git_submodule(relative) {
            return false;
        }

        let files = self.files;
        let is_root = |directory: &PathBuf| {
            callers(directory, files).is_empty()
                || files.get::<Module>(directory).has_backend()
                || (self.module.is_deployed && *directory == self.module.directory)
        };
        let is_missing = |root: PathBuf| {
            files.locate(&root, relative).is_none() && !self.is_created_later(&root, relative)
        };

        let users = reachable(&self.module.directory, |directory| callers(directory, files));
        users.filter(is_root).all(is_missing)
    }

    /// Returns whether a component of a path has the name of a Git submodule, which is empty until it is
    /// checked out.
    fn may_be_in_git_submodule(&self, relative: &Path) -> bool {
        let repository = self.files.repository(&self.module.directory);
        let Some(path) = self.files.file(&repository, ".gitmodules") else { return false };
        let Some(text) = self.files.text_up_to(&path, SMALL_FILE) else { return false };

        text.lines()
            .filter_map(|line| line.trim().strip_prefix("path = "))
            .filter_map(|submodule| Path::new(submodule).file_name())
            .any(|submodule| relative.iter().any(|name| name == submodule))
    }

    /// Checks whether a file that does not exist is a product of a build or of `terraform init`.
    fn is_created_later(&self, directory: &Path, relative: &Path) -> bool {
        relative.iter().any(|name| name == ".terraform")
            || self.files.is_build_product(directory, relative)
    }
}
