//! Opening a project from paths, texts or standard input.

use super::affected::RunChange;
use super::diagnostics::baseline::Baselines;
use super::discovery::unrelated::{is_foreign_json, why_unrelated};
use super::discovery::{PathFilter, RunScope, UncheckedReason, is_unrelated};
use super::file::config_errors;
use super::file::list::FileList;
use super::fix::write::WriteGroups;
use super::threads::Threads;
use super::{OpenError, Overrides, Problem, Project, Stdin};
use crate::config::{self, ConfigChoice, ConfigError, ConfigFinder};
use crate::db::{Storage, Workspace, parent};
use crate::schema::find::Schemas;
use crate::source::MAX_FILE_SIZE;
use crate::source::file_types::{PLAIN_STDIN, Semantics, UNNAMED, is_template, name_of_stdin};
use crate::source::path::by_path;
use crate::source::spelling::PathSpeller;
use crate::source::{Documents, Source};
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, OnceLock};

impl Project {
    /// Finds the files that `paths` refer to; without paths, searches the current directory.
    /// Returns the errors in the configuration if there are any.
    pub fn open(paths: &[PathBuf], options: Overrides) -> Result<Self, Vec<ConfigError>> {
        let mut project = Self::for_user_paths(paths, options);
        project.discovery().search_paths();
        project.check_config()?;
        Ok(project)
    }

    /// Like [`Project::open`] for the paths of a change, as `git diff --name-only` lists them. They
    /// can be removed, and need not be HCL.
    pub(crate) fn open_changed(
        paths: &[PathBuf],
        options: Overrides,
    ) -> Result<Self, Vec<ConfigError>> {
        let mut project = Self::for_user_paths(paths, options);
        let paths = &project.scope.paths.clone();
        project.scope.changed = Some(Vec::new());
        project.discovery().search_paths();

        // A removed file is not checked, but its configuration may name it as a variable file. The lookup only loads
        // that configuration, so that its errors are found.
        for path in paths {
            project.workspace.finder.for_file(path);
        }
        project.check_config()?;

        // A file also changes in each place that links to it.
        let files = project.workspace.files();
        let changed_keys = paths.iter().map(|path| project.workspace.key(path));
        let links = project.files.iter().flat_map(|file| files.aliases(&file.key));
        let change = RunChange::new(changed_keys.chain(links).collect(), files);
        project.workspace.set_option(change);
        Ok(project)
    }

    /// Opens texts as the files at these paths. They are the whole project: no other files of their
    /// units are read from the disk. To choose lints or other settings, include an `rf-lint.toml`.
    pub fn in_memory(
        texts: impl IntoIterator<Item = (PathBuf, String)>,
        options: Overrides,
    ) -> Result<Self, Vec<ConfigError>> {
        Self::empty(&[], options).with_texts(texts.into_iter().collect(), Storage::Memory)
    }

    /// Opens texts as the only files in the current directory. Those that a search would find are requested.
    #[cfg(target_family = "wasm")]
    pub(crate) fn in_directory(
        texts: &[(PathBuf, &str)],
        options: Overrides,
    ) -> Result<Self, Vec<ConfigError>> {
        use super::discovery::discover;

        let mut project = Self::empty(&[], options);
        project.workspace.storage = Storage::Memory;
        let here = crate::source::path::current_directory();
        project.scope.searched_directories = vec![super::discovery::scope::SearchedDirectory {
            given: PathBuf::from("."),
            real: here.clone(),
        }];
        for (path, text) in texts {
            project.set_text(path, Some(text));
        }

        for (path, text) in texts {
            let finder = &project.workspace.finder;
            let absolute = finder.absolute(path);
            let config = finder.for_file(path);
            let is_hidden = path.iter().any(|name| name.as_encoded_bytes().starts_with(b"."));
            let entry = discover::FileEntry::by_name(path.clone(), &project.workspace);
            let is_included = config.takes(config.for_globs(&absolute))
                && !super::discovery::has_other_format(&entry, &project.workspace);
            let is_source = is_included
                || discover::selected_type_with(path, &config, || Some((*text).to_owned()))
                    .is_some();
            let is_left_out = PathFilter::here(finder).why_left_out(&absolute).is_some();
            if is_source && !is_hidden && !is_left_out {
                project.discovery().add_found(path.clone(), super::file::FilePurpose::Requested);
            }
        }

        // A single file is usually an excerpt of a source root, and needs no manifest.
        if project.files.len() > 1 {
            project.workspace.given_paths.named_directories = vec![here];
        }
        project.check_config()?;
        Ok(project)
    }

    /// Reads standard input as the text of the file at `path`. Without a path, the content determines
    /// the language.
    pub(crate) fn open_stdin(path: Option<&Path>, options: Overrides) -> Result<Stdin, OpenError> {
        let name = path.unwrap_or(Path::new(UNNAMED));
        let mut project = Self::for_user_paths(&[name.to_owned()], options);
        let name = &*project.scope.paths[0].clone();
        let path = path.and(Some(name));

        if is_template(name) || project.leaves_out_stdin(path) {
            project.check_config()?;
            let bytes = Source::read_stdin_bytes(name, MAX_FILE_SIZE).map_err(Problem::from)?;
            return Ok(Stdin::Excluded(bytes));
        }

        let max_size = project.workspace.finder.for_file(name).max_size();
        let text = Source::read_stdin(name, max_size).map_err(Problem::from)?.text;
        let (name, storage) = match path {
            Some(path) => (path.to_owned(), Storage::Disk),
            None if project.scope.options.schema.is_some() => {
                (PLAIN_STDIN.into(), Storage::Excerpt)
            }
            None => (name_of_stdin(&text).into(), Storage::Excerpt),
        };
        project.scope.record_named_exclusions(&mut project.workspace);
        let mut project = project.with_texts(vec![(name, text)], storage)?;

        if project.is_stdin_unrelated() {
            let cause = why_unrelated(&project.files[0].entry);
            project.discovery().skip_last(cause);
        }
        Ok(Stdin::Project(Box::new(project)))
    }

    /// Checks whether `--force-exclude` leaves out the `path` that was given for standard input.
    fn leaves_out_stdin(&self, path: Option<&Path>) -> bool {
        if !self.scope.options.force_exclude {
            return false;
        }

        // Input without a path gets a placeholder name, which doesn't reveal its language.
        let finder = &self.workspace.finder;
        let absolute = finder.absolute(path.unwrap_or(Path::new(UNNAMED)));
        PathFilter::here(finder)
            .why_left_out(&absolute)
            .is_some_and(|reason| path.is_some() || reason != UncheckedReason::DisabledLanguage)
    }

    /// Checks whether standard input, the only file of the project, has nothing to do with HCL.
    fn is_stdin_unrelated(&self) -> bool {
        let Some(file) = self.files.first() else { return false };

        // A user who gives standard input a JSON name wants it to be read as HCL. So JSON is only skipped as
        // unrelated if a program, such as pre-commit, has chosen the path.
        if file.entry.file_type.is_json && !self.scope.is_list_of_changes() {
            return false;
        }
        is_unrelated(&file.entry, &self.scope, &self.workspace)
            || is_foreign_json(&file.entry, &self.scope, &self.workspace)
    }

    /// Sets `texts` and requests their files, except for configurations.
    fn with_texts(
        mut self,
        mut texts: Vec<(PathBuf, String)>,
        storage: Storage,
    ) -> Result<Self, Vec<ConfigError>> {
        self.workspace.storage = storage;
        texts.sort_by(|(left, _), (right, _)| by_path(left, right));
        for (path, text) in &texts {
            self.set_text(path, Some(text));
        }

        for (path, _) in texts {
            if !path.ends_with(config::FILE_NAME) {
                self.discovery().add_named(path);
            }
        }
        self.check_config()?;
        Ok(self)
    }

    /// Like [`Self::empty`], for paths in any spelling that the file system accepts.
    fn for_user_paths(paths: &[PathBuf], mut options: Overrides) -> Self {
        let mut speller = PathSpeller::new();
        let paths: Vec<_> = paths.iter().map(|path| speller.correct(path)).collect();
        if let ConfigChoice::File(config) = &mut options.config {
            *config = speller.correct_config(config, &paths);
        }
        Self::empty(&paths, options)
    }

    /// Creates a project for `paths` that has no files yet.
    pub(super) fn empty(paths: &[PathBuf], options: Overrides) -> Self {
        let documents = Arc::<Documents>::default();
        let finder = options.finder(&documents);
        let schemas =
            Schemas::new(options.schema.clone(), options.strict_schemas, Arc::clone(&documents));
        let boundaries = find_boundaries(paths, &finder);

        let mut workspace = Workspace::new(documents, finder, schemas);
        workspace.given_paths.boundaries = boundaries;
        workspace.tuning.threads = options.threads;
        workspace.set_option(options.lints.clone());
        workspace.set_option(options.clone());
        workspace.set_option(super::secrets::CarriedSecrets::default());
        super::engine::install(&mut workspace, &options);

        Self {
            threads: Threads::new(options.threads),
            scope: RunScope::new(paths, options),
            workspace,
            files: FileList::default(),
            baselines: Baselines::default(),
            change_index: OnceLock::new(),
            write_groups: WriteGroups::default(),
            opened_as: HashMap::default(),
        }
    }

    /// Returns the errors in all configurations that were read.
    pub(crate) fn config_errors(&self) -> Vec<ConfigError> {
        let mut errors = config_errors(&self.scope, &self.workspace);
        errors.extend(self.version_errors());
        errors
    }

    /// Returns the warnings about all configurations that were read.
    pub(crate) fn config_warnings(&self) -> Vec<ConfigError> {
        self.workspace.finder.warnings()
    }

    /// Returns the errors of a `--config terraform.version` if a Terraform file has no tool, or no configuration does.
    fn version_errors(&self) -> Vec<ConfigError> {
        if self.scope.options.config_flags.settings.is_empty() {
            return Vec::new();
        }

        let finder = &self.workspace.finder;
        let mut configs = finder.loaded_configs();
        if configs.iter().any(|config| config.version_errors.is_empty()) {
            let entries = self.files.iter().map(|file| &file.entry);
            let modules =
                entries.filter(|entry| entry.file_type.semantics() == Semantics::Terraform);
            configs = modules.map(|entry| finder.for_file(&entry.path)).collect();
        }

        let without_tool = configs.iter().find(|config| !config.version_errors.is_empty());
        without_tool.map_or_default(|config| config.version_errors.clone())
    }

    /// Fails if a configuration that was read has errors.
    pub(super) fn check_config(&self) -> Result<(), Vec<ConfigError>> {
        let errors = self.config_errors();
        if errors.is_empty() { Ok(()) } else { Err(errors) }
    }
}

/// Returns the directories that are treated as the root for files that are not in a repository: the current
/// directory, and the directory of each of the `paths` that is outside of it.
fn find_boundaries(paths: &[PathBuf], finder: &ConfigFinder) -> Vec<PathBuf> {
    let current = finder.absolute(Path::new("."));
    // The root of the file system is not a project.
    let is_current_a_boundary = current.parent().is_some();

    let mut boundaries = Vec::new();
    for path in paths {
        let path = finder.absolute(path);
        if !is_current_a_boundary || !path.starts_with(&current) {
            boundaries.push(directory_of(path));
        }
    }
    if is_current_a_boundary {
        boundaries.push(current);
    }

    boundaries.sort();
    boundaries.dedup();
    boundaries
}

/// Returns `path` if it is a directory, or else the directory that contains it.
pub(super) fn directory_of(path: PathBuf) -> PathBuf {
    if path.is_dir() { path } else { parent(&path).to_owned() }
}
