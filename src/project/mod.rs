//! Checking, fixing, and formatting a set of files.
//!
//! A [`Project`] finds the requested files, and checks each of them with its *unit*: the files that belong together,
//! like a Terraform module or a Rootform source root. The command line and the language server are built on it.

// The layers, from bottom to top. They are private, so this is not a doc comment.
//
// Of its siblings, a module may only import those listed before it. `docs/dev/architecture.md` says what it may import from
// the rest of the crate, and a test enforces both.
// Only `init` and this file may import `terraform` and `rootform`, which keeps their commands out of the core.
//
// | Layer | Job |
// | --- | --- |
// | `options` | Holds the options of a whole run |
// | `threads` | Does work in parallel, and counts the progress |
// | `pinned` | Recognizes the schemas that must not change, because a checksum pins them |
// | `schema_users` | Finds the files that a schema may apply to |
// | `analyzers` | Lists the languages, and picks the analyzer of a file |
// | `usage` | Says whether other code renders or embeds a file |
// | `not_hcl` | Recognizes the files to skip, such as HCL 1, templates, and encrypted text (`source::decode` recognizes binary formats) |
// | `discovery` | Searches directories, and applies `exclude` and ignore files |
// | `stored_baseline` | Defines the format of `rf-baseline.jsonl`, and the keys of its entries |
// | `secrets` | Finds the text of a file that no output may show |
// | `formatter` | Formats one text |
// | `results` | Computes and caches the results of one file |
// | `graph` | Follows the dependencies between units and files |
// | `mod.rs` | Defines `Project`, which the layers before it don't see; those after it add methods to it |
// | `file` | Keeps the files of a run, and the state of each |
// | `repair` | Decides which files with syntax errors are repaired |
// | `affected` | Adds the files that a change can break |
// | `engine` | Answers the analyzers' questions about other files |
// | `check` | Schedules the checks of all files |
// | `format` | Formats all files, for `rf fmt` |
// | `diagnostics` | Decides what is reported: applies suppressions and levels, reads and writes the baseline, and lists what wasn't checked |
// | `report` | Prints the diagnostics, for users of the library |
// | `fix` | Applies fixes, makes sure that they cause no errors, and writes the files |
// | `open` | Opens a project from paths, texts, or standard input |
// | `editor` | Answers the language server |
// | `catalog` | Lists the built-in and custom lints, for `rf lints` |
// | `manual` | Provides the pages of `rf explain` |
// | `schemas` | Does the work of `rf schema` |
// | `settings` | Describes the settings of a file, for `--show-settings` |
// | `terraform` | Does the work of `rf environments`, `rf eval`, `rf providers`, and `rf upgrade`, and converts tflint's configuration |
// | `rootform` | Does the work of `rf graph` and `rf migrate` |
// | `init` | Does the work of `rf init` |

mod affected;
mod analyzers;
pub(crate) mod catalog;
mod check;
mod diagnostics;
mod discovery;
mod editor;
mod engine;
mod file;
mod fix;
mod format;
mod formatter;
mod graph;
pub(crate) mod init;
pub(crate) mod manual;
#[cfg(test)]
#[path = "../../tests/migrations/rows.rs"]
mod migration_tests;
mod not_hcl;
mod open;
mod options;
mod pinned;
mod repair;
mod report;
mod results;
pub(crate) mod rootform;
mod schema_users;
pub(crate) mod schemas;
mod secrets;
mod settings;
mod stored_baseline;
pub(crate) mod terraform;
#[cfg(test)]
mod tests;
mod threads;
mod usage;

pub use crate::config::ConfigError;
pub use crate::schema::find::SchemaFailure;
pub use crate::source::atomic_write::ReplaceError;
pub(crate) use diagnostics::baseline::{BaselineChanges, BaselineEdit};
pub(crate) use discovery::UncheckedReason;
pub use discovery::error::Problem;
pub(crate) use editor::FileOccurrences;
pub(crate) use editor::{CausedDiagnostic, FileEdits};
pub use file::FileDiagnostics;
pub use file::SkippedFile;
pub use file::change::{Change, Text};
pub use fix::Fixes;
pub use format::{FormatFailure, FormatMode, FormatOutcome};
pub use options::Overrides;
pub(crate) use rootform::migrate::{Conflict, Migrated};
pub(crate) use secrets::secrets_in_configuration;
pub(crate) use settings::FileSettings;
pub(crate) use terraform::copied_files::CopiedFileHint;

use crate::db::{Storage, Workspace, parent};
use affected::ChangeIndex;
use diagnostics::baseline::Baselines;
use discovery::RunScope;
use file::list::FileList;
use file::{CheckState, FileDiscovery, FilePurpose, ProjectFile};
use fix::write::WriteGroups;
use foldhash::HashMap;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicU64;
use std::sync::{Arc, OnceLock};
use threads::{MAX_SEQUENTIAL_ITEMS, Threads};

/// A set of HCL files and the results of checking them.
pub struct Project {
    scope: RunScope,
    workspace: Workspace,
    files: FileList,
    baselines: Baselines,
    change_index: OnceLock<ChangeIndex>,
    write_groups: WriteGroups,
    /// For each unsaved text that was set through a symlink: maps the real path to the path that was given.
    opened_as: HashMap<PathBuf, PathBuf>,
    threads: Threads,
}

impl Project {
    /// Sets the text of the file at `path`; `None` restores the file on the disk.
    pub(crate) fn set_text(&mut self, path: &Path, text: Option<&str>) {
        self.set_document(path, text);
        if text.is_some() {
            self.workspace.users_texts.insert(self.workspace.key(path));
        }
        self.mark_outdated_files();
    }

    /// Like [`Project::set_text`], but does not mark the outdated results yet.
    ///
    /// With symlinks, a file has up to three paths, and gets the text under each of them. If `live` links to
    /// `envs/prod`, and `main.tf` in it links to `shared/main.tf`, they are:
    ///
    /// - the given `path`: `live/main.tf`,
    /// - its key, in which only the directories are resolved: `/repo/envs/prod/main.tf`,
    /// - its real path: `/repo/shared/main.tf`.
    fn set_document(&mut self, path: &Path, text: Option<&str>) {
        let key = self.workspace.key(path);
        let real_path = self.workspace.files().real_path(&key);
        self.workspace.set_text(&key, text);
        self.workspace.users_texts.remove(&key);

        let has_symlink = real_path != self.workspace.finder.absolute(path);
        if has_symlink {
            self.set_linked_document(path, real_path, text);
        }
    }

    /// Sets the text under a `given_path` with a symlink, and under the `real_path` that it leads to.
    fn set_linked_document(&mut self, given_path: &Path, real_path: PathBuf, text: Option<&str>) {
        self.workspace.set_text(&real_path, text);
        self.workspace.documents.set(given_path, text);

        if text.is_some() {
            self.opened_as.insert(real_path, given_path.to_owned());
        } else {
            self.opened_as.remove(&real_path);
        }
    }

    /// Returns the index of the file at `path`.
    fn position(&self, path: &Path) -> Option<usize> {
        self.files.position(&self.workspace.key(path))
    }

    /// Returns the file at `path`, if it is a part of the project.
    fn file_at(&self, path: &Path) -> Option<&ProjectFile> {
        Some(&self.files[self.position(path)?])
    }

    /// Checks whether the other files of the units are known, unlike for standard input without a path.
    fn has_whole_units(&self) -> bool {
        self.workspace.storage != Storage::Excerpt
    }

    fn is_on_disk(&self) -> bool {
        self.workspace.storage == Storage::Disk
    }

    /// Returns the parts of the project that are needed to add and remove files.
    const fn discovery(&mut self) -> FileDiscovery<'_> {
        FileDiscovery {
            scope: &mut self.scope,
            workspace: &mut self.workspace,
            files: &mut self.files,
        }
    }

    /// Returns the text that was set for the file at `path`.
    pub(crate) fn text(&self, path: &Path) -> Option<Arc<str>> {
        self.workspace.documents.get(path)
    }

    /// Returns the paths of the requested files.
    pub(crate) fn paths(&self) -> impl Iterator<Item = &Path> {
        self.files.requested().map(|file| &*file.entry.path)
    }

    /// Like [`Self::paths`], but includes the files that a change affects and broken ignored files, unless they are
    /// skipped.
    pub(crate) fn checked_paths(&self) -> impl Iterator<Item = &Path> {
        let is_added = |file: &&ProjectFile| {
            matches!(file.purpose, FilePurpose::Affected(_) | FilePurpose::Ignored(_))
                && file.checked().is_some()
        };
        self.paths().chain(self.files.iter().filter(is_added).map(|file| &*file.entry.path))
    }

    /// Returns the requested files and directories that could not be read.
    pub fn problems(&self) -> &[Problem] {
        &self.files.problems
    }

    /// Returns the requested files that the last check has skipped, like templates.
    pub(crate) fn skipped_paths(&self) -> impl Iterator<Item = &Path> {
        let skipped =
            self.files.requested().filter(|file| matches!(file.state, CheckState::Skipped(..)));
        skipped.map(|file| &*file.entry.path)
    }

    /// Returns other files of the units that could not be read.
    pub(crate) fn root_problems(&self) -> &[Problem] {
        &self.files.root_problems
    }

    /// Checks whether the run also reports unformatted files, as `rf check` does.
    pub(crate) const fn checks_format(&self) -> bool {
        self.scope.options.checks_format
    }

    /// Checks whether an `rf-lint.toml` applies to any requested file.
    pub(crate) fn has_configured_file(&self) -> bool {
        self.files.requested().any(|file| file.entry.config.path.is_some())
    }

    /// Returns the files that look like a configuration, but have no effect because of their names.
    pub(crate) fn misnamed_configs(&self) -> Vec<PathBuf> {
        self.workspace.finder.misnamed()
    }

    /// Returns the configurations whose `line-width` has no effect.
    pub(crate) fn configs_with_unused_line_width(&self) -> BTreeSet<PathBuf> {
        let (unused, others): (Vec<_>, Vec<_>) = self
            .workspace
            .finder
            .loaded_configs()
            .into_iter()
            .partition(|config| config.has_unused_line_width());

        // A configuration can use the width of one that it extends.
        let paths = unused.iter().filter_map(|config| config.origin_of("fmt.line-width"));
        paths.filter(|path| !others.iter().any(|config| config.extended.contains(path))).collect()
    }

    /// Checks whether a changed `path` only makes sense from the root of the repository. Even in a subdirectory, Git
    /// lists paths from there.
    pub(crate) fn starts_at_repository_root(&self, path: &Path) -> bool {
        let current = self.workspace.key(Path::new("."));
        !parent(&current.join(path)).exists()
            && self.workspace.files().repository(&current).join(path).exists()
    }

    /// Returns what has hidden files from a search that found none. This searches again, without the ignore files.
    pub(crate) fn why_empty(&self) -> impl Iterator<Item = UncheckedReason> {
        let has_ignored_files =
            !self.scope.options.no_ignore && self.scope.has_ignored_files(&self.workspace);
        let reasons = self.files.skip_reasons.iter().copied();
        reasons.chain(has_ignored_files.then_some(UncheckedReason::Ignored))
    }

    #[cfg(test)]
    pub(crate) fn workspace(&self) -> &Workspace {
        &self.workspace
    }

    /// Returns the counter of processed files, for showing progress.
    pub(crate) fn progress(&self) -> Arc<AtomicU64> {
        Arc::clone(&self.threads.progress)
    }

    /// Checks whether it has enough files for their cleanup to take noticeable time.
    pub(crate) fn is_large(&self) -> bool {
        self.files.len() > MAX_SEQUENTIAL_ITEMS
    }

    /// Applies `work` to all `items`, with the requested number of threads.
    pub(crate) fn map_in_parallel<I: Sync, T: Send>(
        &self,
        items: &[I],
        work: impl Fn(&I) -> T + Sync,
    ) -> Vec<T> {
        self.threads.map(items, work)
    }
}

/// Standard input as a file of a run.
pub(crate) enum Stdin {
    /// A project with the text as its only file.
    Project(Box<Project>),
    /// The text, if the configuration excludes its path.
    Excluded(Vec<u8>),
}

/// Reason why a project cannot be opened.
pub(crate) enum OpenError {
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
