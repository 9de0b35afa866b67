//! Opening a project from paths, texts or standard input, and adding the requested files to it.

use super::discover::{self, Discovered, FileEntry, LeavesOut, discover_with};
use super::file::{File, Purpose, State};
use super::{OpenError, Overrides, Problem, Project, RunOptions, SearchedDirectory, Stdin};
use crate::config::{self, ConfigError, ConfigFinder, Style};
use crate::db::{EntryKind, Request, Storage, Workspace, parent};
use crate::languages::{FileType, UNNAMED, is_template, name_of_stdin};
use crate::path::SharedPath;
use crate::rootform::analyzer::is_confined;
use crate::schema::find::Schemas;
use crate::source::{Documents, Source};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Project {
    /// Finds the files that `paths` refer to; without paths, searches the current directory.
    /// Returns the errors in the configuration if there are any.
    pub fn open(paths: &[PathBuf], overrides: Overrides) -> Result<Self, Vec<ConfigError>> {
        Self::open_with(paths, overrides.into())
    }

    pub(crate) fn open_with(
        paths: &[PathBuf],
        options: RunOptions,
    ) -> Result<Self, Vec<ConfigError>> {
        let mut project = Self::empty(paths, options);
        project.search_paths();
        project.check_config()?;
        Ok(project)
    }

    /// Like [`Project::open`] for the paths of a change, as `git diff --name-only` lists them. They
    /// can be removed, and need not be HCL.
    pub(crate) fn open_changed(
        paths: &[PathBuf],
        options: RunOptions,
    ) -> Result<Self, Vec<ConfigError>> {
        let mut project = Self::empty(paths, options);
        project.changed = Some(Vec::new());
        project.search_paths();
        project.check_config()?;
        Ok(project)
    }

    /// Opens texts as the files at these paths. They are the whole project: no other files of their
    /// units are read from the disk.
    pub fn in_memory(
        texts: impl IntoIterator<Item = (PathBuf, String)>,
        overrides: Overrides,
    ) -> Result<Self, Vec<ConfigError>> {
        Self::empty(&[], overrides.into()).with_texts(texts.into_iter().collect(), Storage::Memory)
    }

    /// Opens texts as the only files in the current directory. Those that a search would find are requested.
    #[cfg(target_family = "wasm")]
    pub(crate) fn in_directory(
        texts: &[(PathBuf, &str)],
        options: RunOptions,
    ) -> Result<Self, Vec<ConfigError>> {
        let mut project = Self::empty(&[], options);
        project.workspace.storage = Storage::Memory;
        let here = crate::path::current_directory();
        project.searched =
            vec![SearchedDirectory { given: PathBuf::from("."), real: here.clone() }];
        for (path, text) in texts {
            project.set_text(path, Some(text));
        }

        for (path, text) in texts {
            let finder = &project.workspace.finder;
            let absolute = finder.absolute(path);
            let config = finder.for_file(path);
            let is_hidden = path.iter().any(|name| name.as_encoded_bytes().starts_with(b"."));
            let is_source = config.takes(config.for_globs(&absolute))
                || discover::selected_type_with(path, &config, || Some((*text).to_owned()))
                    .is_some();
            if is_source && !is_hidden && !finder.excludes(&absolute) {
                let entry = FileEntry { named: false, ..project.named_entry(path.clone()) };
                project.add(entry, Purpose::Requested);
            }
        }

        // A single file is usually an excerpt of a source root, and needs no manifest.
        if project.files.len() > 1 {
            project.workspace.named_directories = vec![here];
        }
        project.check_config()?;
        Ok(project)
    }

    /// Reads standard input as the text of the file at `path`. Without a path, the content determines
    /// the language.
    pub fn open_stdin(path: Option<&Path>, overrides: Overrides) -> Result<Stdin, OpenError> {
        Self::open_stdin_with(path, overrides.into())
    }

    pub(crate) fn open_stdin_with(
        path: Option<&Path>,
        options: RunOptions,
    ) -> Result<Stdin, OpenError> {
        let name = path.unwrap_or(Path::new(UNNAMED));
        let project = Self::empty(&[name.to_owned()], options);

        let finder = &project.workspace.finder;
        let is_excluded = || {
            let absolute = finder.absolute(name);
            finder.excludes(&absolute)
                || discover::belongs_to_tool(finder.relative(&absolute))
                || path.is_some_and(|path| discover::is_skipped(path, &finder.for_file(path)))
        };
        if is_template(name) || (project.options.overrides.force_exclude && is_excluded()) {
            project.check_config()?;
            return Ok(Stdin::Excluded(Source::read_stdin_bytes(name).map_err(Problem::from)?));
        }

        let text = Source::read_stdin(name).map_err(Problem::from)?.text;
        let (name, storage) = match path {
            Some(path) => (path.to_owned(), Storage::Disk),
            None => (name_of_stdin(&text).into(), Storage::Excerpt),
        };
        let mut project = project.with_texts(vec![(name, text)], storage)?;

        // A user who gives standard input a JSON name wants it to be read as HCL. So JSON is only skipped as
        // unrelated if a program, such as pre-commit, has chosen the path.
        let is_unrelated = |file: &File| {
            (!file.entry.file_type.is_json || project.is_list_of_changes())
                && project.is_unrelated(&file.entry)
        };
        if project.files.first().is_some_and(is_unrelated) {
            project.skip_last_as_unrelated();
        }
        Ok(Stdin::Project(Box::new(project)))
    }

    /// Sets `texts` and requests their files, except for configurations.
    fn with_texts(
        mut self,
        mut texts: Vec<(PathBuf, String)>,
        storage: Storage,
    ) -> Result<Self, Vec<ConfigError>> {
        self.workspace.storage = storage;
        texts.sort_by(|a, b| discover::by_path(&a.0, &b.0));
        for (path, text) in &texts {
            self.set_text(path, Some(text));
        }

        for (path, _) in texts.into_iter().filter(|(path, _)| !path.ends_with(config::FILE_NAME)) {
            self.add(self.named_entry(path), Purpose::Requested);
        }
        self.check_config()?;
        Ok(self)
    }

    /// Creates a project for `paths` that has no files yet.
    #[expect(clippy::default_trait_access, reason = "the fields name the types")]
    pub(super) fn empty(paths: &[PathBuf], options: RunOptions) -> Self {
        let overrides = &options.overrides;
        let documents = Arc::<Documents>::default();
        let finder = options.finder(&documents);
        let schemas = Schemas::new(
            overrides.schema.clone(),
            overrides.strict_schemas,
            Arc::clone(&documents),
        );
        let boundaries = find_boundaries(paths, &finder);

        let mut workspace = Workspace::new(documents, finder, schemas);
        workspace.boundaries = boundaries;
        workspace.set_option(overrides.lints.clone());
        workspace.set_option(options.clone());
        super::analyzers::install(&mut workspace);

        Self {
            paths: paths.to_vec(),
            options,
            workspace,
            files: Vec::new(),
            positions: Default::default(),
            has_checked: false,
            unchecked: Vec::new(),
            rechecked: Default::default(),
            opened_as: Default::default(),
            searched: Vec::new(),
            changed: None,
            interdependent: BTreeSet::new(),
            problems: Vec::new(),
            baselines: super::baseline::Baselines::default(),
            root_problems: Vec::new(),
            progress: Arc::default(),
            threads: Default::default(),
        }
    }

    /// Replaces the files of the project with those that its paths refer to.
    pub(super) fn search_paths(&mut self) {
        self.searched = self.directories_to_search();
        if !self.paths.is_empty() {
            self.workspace.named_directories =
                self.searched.iter().map(|directory| directory.real.clone()).collect();
        }

        let (Discovered { files, mut problems, .. }, links) = self.discover(&self.paths);
        if self.changed.is_some() {
            problems.retain(|problem| !problem.is_expected_in_change());

            // The given paths are used, not the discovered files: an excluded file, such as a vendored one,
            // counts as changed too.
            let named = self.paths.iter().filter(|path| !path.is_dir());
            self.changed = Some(named.map(|path| self.key(path)).collect());
        }

        self.take_files();
        self.add_discovered(files);
        for entry in links {
            if !self.has_invalid_config(&entry) {
                self.add(entry, Purpose::Link);
            }
        }

        self.problems = problems;
        self.root_problems = Vec::new();
    }

    /// Returns the directories among the paths of the project, or the current one if it has no paths.
    fn directories_to_search(&self) -> Vec<SearchedDirectory> {
        let current = [PathBuf::from(".")];
        let paths = if self.paths.is_empty() { &current[..] } else { &self.paths };

        let mut directories = Vec::new();
        for path in paths.iter().filter(|path| path.is_dir()) {
            let real = self.workspace.files().real_path(&self.workspace.finder.absolute(path));
            directories.push(SearchedDirectory { given: path.clone(), real });
        }
        directories
    }

    /// Adds the results of a search, except for files whose configuration has errors.
    fn add_discovered(&mut self, entries: Vec<FileEntry>) {
        self.positions.reserve(entries.len());
        self.files.reserve(entries.len());
        self.workspace.reserve(entries.len());

        let has_config_errors = self.check_config().is_err();
        let roots = self.searched.iter();
        let roots_have_no_symlinks =
            roots.clone().all(|root| self.workspace.finder.absolute(&root.given) == root.real);
        let writable_roots: Vec<_> =
            roots.filter_map(|root| root.given.canonicalize().ok()).collect();

        for entry in entries {
            if has_config_errors && self.has_invalid_config(&entry) {
                continue;
            }

            if entry.named {
                if self.is_unrelated(&entry) {
                    self.add_unrelated(entry);
                } else {
                    self.add(entry, Purpose::Requested);
                }
                continue;
            }

            match &entry.target {
                // A symlink that leads out of all searched directories is checked, but not written.
                Some(target) if !writable_roots.iter().any(|root| target.starts_with(root)) => {
                    self.add(entry, Purpose::ReadOnly);
                }
                // There is no symlink to resolve, so the absolute path is the key.
                None if roots_have_no_symlinks => {
                    let key = self.workspace.finder.absolute(&entry.path);
                    self.add_with_key(&key, entry, Purpose::Requested);
                }
                _ => self.add(entry, Purpose::Requested),
            }
        }
    }

    /// Returns the files that `paths` refer to, and their further paths through symlinks.
    pub(super) fn discover(&self, paths: &[PathBuf]) -> (Discovered, Vec<FileEntry>) {
        let leaves_out = if self.options.overrides.no_ignore {
            LeavesOut::Excluded
        } else {
            LeavesOut::IgnoredAndExcluded
        };

        // A symlink may lead out of the searched directory if its target is a file in the same repository.
        // Rootform does not allow this for its sources.
        let may_leave = |path: &Path, file_type| {
            let path = self.workspace.finder.absolute(path);
            let found = self.workspace.files().locate(parent(&path), &path);
            !is_confined(file_type) && matches!(found, Some((_, EntryKind::File)))
        };
        discover_with(paths, &self.discover_options(leaves_out), &may_leave)
    }

    pub(super) fn discover_options(&self, leaves_out: LeavesOut) -> discover::Options<'_> {
        let Overrides { threads, force_exclude, .. } = self.options.overrides;
        discover::Options { threads, leaves_out, force_exclude, finder: &self.workspace.finder }
    }

    /// Creates the entry of the file at `path`, as if it was given by name.
    pub(super) fn named_entry(&self, path: PathBuf) -> FileEntry {
        let file_type = FileType::of(&path);
        let config = self.workspace.finder.for_file(&path);
        FileEntry {
            path,
            file_type,
            config,
            argument: 0,
            named: true,
            target: None,
            is_shared: false,
        }
    }

    /// Adds a file, unless it is already part of the project.
    pub(super) fn add(&mut self, entry: FileEntry, purpose: Purpose) {
        self.add_with_key(&self.key(&entry.path), entry, purpose);
    }

    fn add_with_key(&mut self, key: &Path, entry: FileEntry, purpose: Purpose) {
        let key = SharedPath::from(key);
        let at = self.files.len();
        let is_new = *self.positions.entry(key.clone()).or_insert(at) == at;
        if !is_new {
            return;
        }

        if entry.named {
            self.workspace.set_exists(&key, true);
        }
        self.workspace
            .set_request(&key, Some(Request { shown: entry.path.clone(), is_named: entry.named }));
        self.unchecked.push(at);

        let style = match entry.config.path {
            Some(_) => self.workspace.finder.loaded_for_file(&entry.path).style_for(&key),
            None => Style::default(),
        };
        self.files.push(File {
            entry,
            key,
            purpose,
            style,
            state: State::Unchecked,
            rejected_fixes: Vec::new(),
        });
    }

    /// Removes all files from the project, and returns them.
    pub(super) fn take_files(&mut self) -> Vec<File> {
        self.positions.clear();
        self.unchecked.clear();
        self.rechecked.clear();
        for file in &self.files {
            self.workspace.set_request(&file.key, None);
        }
        std::mem::take(&mut self.files)
    }

    /// Returns the errors in all configurations that were read.
    pub(crate) fn config_errors(&self) -> Vec<ConfigError> {
        self.workspace.finder.errors()
    }

    pub(super) fn check_config(&self) -> Result<(), Vec<ConfigError>> {
        let errors = self.config_errors();
        if errors.is_empty() { Ok(()) } else { Err(errors) }
    }

    pub(super) fn has_invalid_config(&self, entry: &FileEntry) -> bool {
        self.workspace.finder.loaded_for_file(&entry.path).is_invalid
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
