//! The engine that the command line and editors share.
//!
//! A [`Project`] finds the requested files ([`discover`]), checks each of them with its unit, and
//! applies fixes in memory until none remains. Unsaved texts are used everywhere.
//!
//! A unit is a set of files that are checked together, such as a Terraform module or a Rootform source root.

mod affected;
mod analyzers;
mod baseline;
mod bisection;
mod check;
mod checked;
mod conclusive;
mod diagnostics;
pub mod discover;
pub mod discovery_error;
mod duplicates;
mod editor;
pub(crate) mod environments;
mod file;
mod file_list;
mod fix;
mod fixer;
mod format;
mod guard;
mod ignore_files;
mod migrate;
#[cfg(test)]
#[path = "../../tests/migrations/rows.rs"]
mod migration_tests;
mod not_hcl;
mod omissions;
mod open;
mod options;
mod pinned;
mod providers;
mod reload;
mod round;
mod save_schemas;
mod schedule;
pub mod schemas;
mod secrets;
mod settings;
mod skipped;
mod superseded;
mod symbols;
mod unrelated;
mod walk;
mod watch;
mod write;

pub use crate::lint::settings::LintOverrides;
pub use discovery_error::Problem;
pub use file::FileDiagnostics;
pub(crate) use file::FullDiagnostics;
pub use fix::{Change, Fixes, Text};
pub use format::{FormatMode, FormatOutcome};
pub use migrate::{Conflict, Migrated, Migration};
pub use options::Overrides;
pub(crate) use options::RunOptions;
pub(crate) use secrets::in_configuration as secrets_in_configuration;
pub(crate) use settings::FileSettings;
pub(crate) use skipped::SkippedFile;
pub(crate) use symbols::FileEdits;
pub use symbols::FileOccurrences;

use crate::config::ConfigError;
use crate::db::{STACK_SIZE, Workspace, parent};
use crate::path::SharedPath;
use crate::syntax::other_format::OtherFormat;
use file::{File, State};
use foldhash::HashMap;
use rayon::prelude::*;
use rayon::{ThreadPool, ThreadPoolBuilder};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, OnceLock};

/// Up to this number of files, starting threads costs more than it saves.
const MAX_SEQUENTIAL_ITEMS: usize = 8;

/// Maximum number of items that a thread takes at once.
const MAX_ITEMS_PER_JOB: usize = 128;

/// A set of HCL files and the results of checking them.
pub struct Project {
    /// The paths that it was opened with.
    paths: Vec<PathBuf>,
    options: RunOptions,
    workspace: Workspace,
    baselines: baseline::Baselines,
    /// The files that were found, in the order of their paths, followed by those that were added.
    files: Vec<File>,
    /// The indexes of the files by their [keys](Project::key).
    positions: HashMap<SharedPath, usize>,
    /// The indexes of the files that have to be checked.
    unchecked: Vec<usize>,
    /// The keys of the files with a syntax error, and of those that are encrypted.
    broken: BTreeSet<PathBuf>,
    /// Whether a check has run before.
    has_checked: bool,
    /// The indexes of the files that were checked since an editor last asked.
    rechecked: BTreeSet<usize>,
    /// For each unsaved text that was set through a symlink: maps the real path to the path that was given.
    opened_as: HashMap<PathBuf, PathBuf>,
    searched: Vec<SearchedDirectory>,
    /// The keys of the changed files, if the project was opened with [`Project::open_changed`]. This includes
    /// removed and excluded files, which are not in `files`.
    changed: Option<Vec<PathBuf>>,
    write_groups: write::WriteGroups,
    /// The requested files and directories that could not be read.
    problems: Vec<Problem>,
    /// The files that were not requested, but are needed by a unit and could not be read.
    root_problems: Vec<Problem>,
    /// The number of files that have been checked or formatted so far.
    progress: Arc<AtomicU64>,
    /// Started on first use; `None` if that has failed.
    threads: OnceLock<Option<ThreadPool>>,
}

/// A directory among the paths that a project was opened with.
struct SearchedDirectory {
    /// The path as it was given.
    given: PathBuf,
    /// The absolute path without symlinks.
    real: PathBuf,
}

impl Project {
    /// Sets the text of the file at `path`; `None` restores the file on the disk.
    pub fn set_text(&mut self, path: &Path, text: Option<&str>) {
        self.set_document(path, text);
        self.mark_outdated_files();
    }

    /// Like [`Project::set_text`], but does not mark the outdated results yet.
    fn set_document(&mut self, path: &Path, text: Option<&str>) {
        let key = self.key(path);
        let real = self.workspace.files().real_path(&key);
        self.workspace.set_text(&key, text);

        // The file is reached through a symlink, so it has the text under each of its paths.
        if real != self.workspace.finder.absolute(path) {
            self.workspace.set_text(&real, text);
            self.workspace.documents.set(path, text);
            match text {
                Some(_) => self.opened_as.insert(real, path.to_owned()),
                None => self.opened_as.remove(&real),
            };
        }
    }

    /// Returns the key that identifies a file: its absolute path, without symlinks to directories.
    fn key(&self, path: &Path) -> PathBuf {
        let path = self.workspace.finder.absolute(path);
        self.workspace.files().real_path(parent(&path)).join(path.file_name().unwrap_or_default())
    }

    /// Returns the index of the file at `path`.
    fn position(&self, path: &Path) -> Option<usize> {
        self.positions.get(self.key(path).as_os_str()).copied()
    }

    /// Returns the text that was set for the file at `path`.
    pub fn text(&self, path: &Path) -> Option<Arc<str>> {
        self.workspace.documents.get(path)
    }

    /// Returns the paths of the requested files.
    pub fn paths(&self) -> impl Iterator<Item = &Path> {
        self.files.iter().filter(|file| file.is_requested()).map(|file| &*file.entry.path)
    }

    /// Returns the requested files and directories that could not be read.
    pub fn problems(&self) -> &[Problem] {
        &self.problems
    }

    /// Returns the requested files that are named like HCL but are written in another format. They
    /// are detected by [`Project::check`].
    pub fn other_formats(&self) -> impl Iterator<Item = (&Path, OtherFormat)> {
        let files = self.files.iter().filter(|file| file.is_requested());
        files.filter_map(|file| match file.state {
            State::Skipped(skip) => Some((&*file.entry.path, skip.cause.format())),
            _ => None,
        })
    }

    /// Returns other files of the units that could not be read.
    pub fn root_problems(&self) -> &[Problem] {
        &self.root_problems
    }

    #[cfg(test)]
    pub(crate) fn workspace(&self) -> &Workspace {
        &self.workspace
    }

    /// Returns the counter of processed files, for showing progress.
    pub fn progress(&self) -> Arc<AtomicU64> {
        Arc::clone(&self.progress)
    }

    /// Frees the memory in the background, so that a program that is about to end does not wait.
    pub(crate) fn close(self: Box<Self>) {
        if self.files.len() > MAX_SEQUENTIAL_ITEMS {
            // If no thread can be started, it is freed here.
            let _ = std::thread::Builder::new().stack_size(STACK_SIZE).spawn(|| drop(self));
        }
    }

    /// Applies `work` to all `items`, with the requested number of threads.
    pub(crate) fn map<I: Sync, T: Send>(
        &self,
        items: &[I],
        work: impl Fn(&I) -> T + Sync,
    ) -> Vec<T> {
        self.map_with(items, |(), item| work(item))
    }

    /// Like [`Project::map`], with buffers that are reused for many items.
    fn map_with<B: Default, I: Sync, T: Send>(
        &self,
        items: &[I],
        work: impl Fn(&mut B, &I) -> T + Sync,
    ) -> Vec<T> {
        let threads = self.options.overrides.threads;
        let build_pool =
            || ThreadPoolBuilder::new().num_threads(threads).stack_size(STACK_SIZE).build().ok();

        if items.len() > MAX_SEQUENTIAL_ITEMS
            && threads != 1
            && let Some(pool) = self.threads.get_or_init(build_pool)
        {
            return pool.install(|| {
                items
                    .par_iter()
                    .with_max_len(MAX_ITEMS_PER_JOB)
                    .map_init(B::default, &work)
                    .collect()
            });
        }

        let mut buffers = B::default();
        items.iter().map(|item| work(&mut buffers, item)).collect()
    }
}

/// Standard input as a file of a run.
pub enum Stdin {
    /// A project with the text as its only file.
    Project(Box<Project>),
    /// The text, if the configuration excludes its path.
    Excluded(Vec<u8>),
}

/// Reason why a project cannot be opened.
pub enum OpenError {
    /// The configuration has errors.
    Config(Vec<ConfigError>),
    /// A file or standard input cannot be read.
    Read(Problem),
}

impl From<Vec<ConfigError>> for OpenError {
    fn from(errors: Vec<ConfigError>) -> Self {
        Self::Config(errors)
    }
}

impl From<Problem> for OpenError {
    fn from(problem: Problem) -> Self {
        Self::Read(problem)
    }
}
