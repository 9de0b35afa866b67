//! The files of a project, and which of them have to be checked.

use super::{CheckState, FilePurpose, ProjectFile};
use crate::config::FmtStyle;
use crate::db::{RequestedFile, Workspace};
use crate::project::discovery::UncheckedReason;
use crate::project::discovery::discover::FileEntry;
use crate::project::discovery::error::Problem;
use crate::project::discovery::hidden::HiddenPath;
use crate::project::formatter::file_formatter::{style_of, with_flag};
use crate::source::path::SharedPath;
use foldhash::HashMap;
use std::collections::hash_map::Entry;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::{Deref, DerefMut};
use std::path::{Path, PathBuf};

/// The files of a project, with the problems of the paths that could not be read.
///
/// It dereferences to the files that a search has found, in the order of their paths, followed by the files that were
/// added later.
#[derive(Default)]
pub(crate) struct FileList {
    files: Vec<ProjectFile>,
    /// The indexes of the files by their [keys](Workspace::key).
    positions: HashMap<SharedPath, usize>,
    /// The indexes of the files that have to be checked.
    pub(crate) unchecked: Vec<usize>,
    /// Whether all files were checked at some time. Until then, `broken` can be incomplete.
    pub(crate) were_checked: bool,
    /// The indexes of the files that were checked since an editor last asked.
    pub(crate) rechecked: BTreeSet<usize>,
    /// The keys of the files with a syntax error, and of the encrypted files.
    pub(crate) broken: BTreeSet<PathBuf>,
    /// The requested files and directories that could not be read.
    pub(crate) problems: Vec<Problem>,
    /// The files that were not requested, but are needed by a unit and could not be read.
    pub(crate) root_problems: Vec<Problem>,
    /// The hidden HCL files, and hidden directories with HCL files, that the search has skipped.
    pub(crate) hidden_paths: Vec<HiddenPath>,
    /// Why the search has skipped other files.
    pub(crate) skip_reasons: BTreeSet<UncheckedReason>,
}

impl Deref for FileList {
    type Target = [ProjectFile];

    fn deref(&self) -> &[ProjectFile] {
        &self.files
    }
}

impl DerefMut for FileList {
    fn deref_mut(&mut self) -> &mut [ProjectFile] {
        &mut self.files
    }
}

impl FileList {
    /// Returns the index of the file with this `key`.
    pub(crate) fn position(&self, key: &Path) -> Option<usize> {
        self.positions.get(key.as_os_str()).copied()
    }

    pub(crate) fn requested(&self) -> impl Iterator<Item = &ProjectFile> {
        self.files.iter().filter(|file| file.is_requested())
    }

    pub(super) fn reserve(&mut self, count: usize) {
        self.positions.reserve(count);
        self.files.reserve(count);
    }

    /// Adds a file, unless its key is in the list already.
    pub(super) fn add(
        &mut self,
        key: &Path,
        entry: FileEntry,
        purpose: FilePurpose,
        workspace: &mut Workspace,
    ) {
        let key = SharedPath::from(key);
        let index = self.files.len();
        match self.positions.entry(key.clone()) {
            Entry::Occupied(_) => return,
            Entry::Vacant(position) => position.insert(index),
        };

        if entry.named {
            workspace.add_file(&key);
        }
        // Units keep treating an ignored file as one that the user hasn't asked to see.
        if !matches!(purpose, FilePurpose::Ignored(_)) {
            let request = RequestedFile { shown: entry.path.clone(), is_named: entry.named };
            workspace.set_request(&key, Some(request));
        }

        let style = if entry.config.is_default() {
            with_flag(FmtStyle::default(), workspace.files())
        } else {
            style_of(&key, &workspace.finder.for_file(&entry.path), workspace.files())
        };

        self.unchecked.push(index);
        self.files.push(ProjectFile {
            entry,
            key,
            purpose,
            style,
            state: CheckState::Unchecked,
            applied_fixes: BTreeMap::new(),
            rejected_fixes: BTreeMap::new(),
            obstacles: Vec::new(),
        });
    }

    /// Adds a problem, unless its path has a problem already.
    pub(crate) fn add_problem_once(&mut self, problem: Problem) {
        if self.problems.iter().all(|earlier| earlier.path != problem.path) {
            self.problems.push(problem);
        }
    }

    /// Removes all files, and returns them.
    pub(crate) fn take(&mut self, workspace: &mut Workspace) -> Vec<ProjectFile> {
        self.positions.clear();
        self.unchecked.clear();
        self.rechecked.clear();
        for file in &self.files {
            workspace.set_request(&file.key, None);
        }
        std::mem::take(&mut self.files)
    }

    /// Stores the result of checking the file with this `index`.
    pub(crate) fn set_state(&mut self, index: usize, state: CheckState) {
        let file = &mut self.files[index];
        if state.is_broken() {
            self.broken.insert(file.key.to_path_buf());
        } else {
            self.broken.remove(&*file.key);
        }
        file.state = state;
    }
}
