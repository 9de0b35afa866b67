//! Finding the configuration of a file: the nearest `rf-lint.toml` in its directory or above, up to
//! the root of the repository. A configuration only inherits settings from a file that it extends. Errors
//! are collected, so that a command can report all of them before it does anything else.

use super::loader::{ConfigCheck, ConfigLoader};
use super::{Config, ConfigError, ConfigFlags, FILE_NAME, InlineSetting};
use crate::source::path::{current_directory, strip_directory};
use crate::source::{Documents, ReadError, ReadErrorKind, Source, absolute, is_repository_root};
use crate::sync;
use foldhash::{HashMap, HashSet};
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, RwLock, RwLockReadGuard};
use std::{fs, io};

/// The names that the habits of other tools suggest for a configuration.
const WRONG_NAMES: [&str; 2] = [".rf-lint.toml", "rf.toml"];

/// Source of the configuration.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) enum ConfigChoice {
    /// The nearest `rf-lint.toml` of each file.
    #[default]
    Nearest,
    /// This file, for all files.
    File(PathBuf),
    /// No file: the defaults apply.
    None,
}

/// Finds the configuration of files and reads each `rf-lint.toml` once. Can be shared between
/// threads.
pub(crate) struct ConfigFinder {
    /// The current directory, for resolving and shortening paths.
    current: PathBuf,
    documents: Arc<Documents>,
    /// The configuration of all files; `None` if each directory can have its own.
    fixed: Option<Arc<Config>>,
    check: ConfigCheck,
    flags: ConfigFlags,
    /// The configuration of each directory that was searched so far.
    by_directory: RwLock<HashMap<OsString, Arc<Config>>>,
    /// The errors of each configuration, by its absolute path.
    errors: Mutex<BTreeMap<PathBuf, Vec<ConfigError>>>,
}

impl ConfigFinder {
    /// Creates a finder for `choice` and the `flags` of the command line. `check` returns further errors in a configuration, such as
    /// unknown lints.
    ///
    /// If a file was chosen, it is read at once; see [`ConfigFinder::errors`].
    pub(crate) fn new(
        choice: ConfigChoice,
        documents: Arc<Documents>,
        check: ConfigCheck,
        flags: ConfigFlags,
    ) -> Self {
        let mut finder = Self {
            // Without a current directory, only files with an absolute path have a configuration.
            current: current_directory(),
            documents,
            fixed: None,
            check,
            flags,
            by_directory: RwLock::default(),
            errors: Mutex::default(),
        };

        finder.fixed = match choice {
            ConfigChoice::Nearest => None,
            ConfigChoice::None => Some(finder.apply_flags(finder.defaults_in(&finder.current))),
            ConfigChoice::File(path) => Some(finder.apply_flags(finder.read_chosen(&path))),
        };
        finder
    }

    /// Returns the configuration of the file at `path`, which is absolute or relative to the
    /// current directory.
    pub(crate) fn for_file(&self, path: &Path) -> Arc<Config> {
        let path = self.absolute(path);
        self.for_directory(path.parent().unwrap_or(&path))
    }

    /// Returns the configuration of files in `directory`, an absolute path without `.` and `..`.
    ///
    /// If the configuration has errors, the defaults are returned; see [`ConfigFinder::errors`].
    pub(crate) fn for_directory(&self, directory: &Path) -> Arc<Config> {
        if let Some(config) = &self.fixed {
            return Arc::clone(config);
        }

        if let Some(config) = self.searched_directories().get(directory.as_os_str()) {
            return Arc::clone(config);
        }

        // Directories are compared as text, so a slash at the end is removed.
        let trimmed = directory.components().as_path();
        if trimmed.as_os_str() != directory.as_os_str() {
            return self.for_directory(trimmed);
        }

        let config = self.search(directory);
        let mut by_directory = sync::write(&self.by_directory);
        Arc::clone(by_directory.entry(directory.into()).or_insert(config))
    }

    /// Finds the configuration of a directory that was not searched yet.
    fn search(&self, directory: &Path) -> Arc<Config> {
        if let Some(config) = self.read_if_exists(&directory.join(FILE_NAME)) {
            return self.apply_flags(config);
        }

        // The search ends at the root of the repository.
        if let Some(parent) = directory.parent()
            && !is_repository_root(directory)
        {
            return self.for_directory(parent);
        }
        self.apply_flags(self.defaults_in(directory))
    }

    fn searched_directories(&self) -> RwLockReadGuard<'_, HashMap<OsString, Arc<Config>>> {
        sync::read(&self.by_directory)
    }

    /// Returns the configuration of the files in and below `directory`, which has no configuration file.
    fn defaults_in(&self, directory: &Path) -> Config {
        let mut defaults = Config::default();

        // What is derived from settings is cached by their directory, which plain defaults don't need.
        if !self.flags.settings.is_empty() {
            directory.clone_into(&mut defaults.directory);
        }
        defaults
    }

    /// Applies the settings and the exclusions of the command line to a configuration.
    fn apply_flags(&self, mut config: Config) -> Arc<Config> {
        let (versions, others): (Vec<_>, Vec<_>) =
            self.flags.settings.iter().partition(|setting| setting.needs_tool());

        for setting in others.into_iter().chain(versions) {
            if config.is_invalid {
                break;
            }

            let origin = self.current.join(InlineSetting::ORIGIN);
            let loader = ConfigLoader::new(&origin, &self.current, &self.documents, self.check);
            let lacks_tool = setting.needs_tool() && config.settings.terraform.tool.is_none();
            let (changed, errors) = loader.apply(setting, config);

            if lacks_tool {
                config = Config { is_invalid: false, version_errors: errors, ..changed };
            } else {
                self.record_errors(&origin, errors);
                config = changed;
            }
        }
        Arc::new(config.excluding(&self.flags.exclude, &self.current))
    }

    /// Returns the configurations that were read so far. A configuration can occur several times.
    pub(crate) fn loaded_configs(&self) -> Vec<Arc<Config>> {
        let mut configs = Vec::new();
        for (directory, config) in self.searched_directories().iter() {
            // Subdirectories repeat a configuration. An invalid configuration may not know its own directory.
            if config.is_invalid || config.directory.as_os_str() == directory {
                configs.push(Arc::clone(config));
            }
        }

        configs.extend(self.fixed.clone());
        configs
    }

    /// Returns the warnings about the configurations that were read so far, each of them once.
    pub(crate) fn warnings(&self) -> Vec<ConfigError> {
        let configs = self.loaded_configs();
        let mut warnings: Vec<_> =
            configs.iter().flat_map(|config| &config.settings.warnings).cloned().collect();
        warnings.sort_by(|a, b| (&a.path, a.span).cmp(&(&b.path, b.span)));
        warnings.dedup();
        warnings
    }

    /// Returns the files with one of the [`WRONG_NAMES`] in the directories that were searched so far, unless a
    /// configuration extends them.
    pub(crate) fn misnamed(&self) -> Vec<PathBuf> {
        let configs = self.loaded_configs();

        let mut paths = Vec::new();
        for directory in self.searched_directories().keys().map(Path::new) {
            for path in WRONG_NAMES.map(|name| directory.join(name)) {
                if !path.is_file() {
                    continue;
                }
                if configs.iter().any(|config| config.inputs.contains(&path)) {
                    continue;
                }

                // `rf-lint.toml` can be a symlink to the file.
                let config_target = fs::canonicalize(directory.join(FILE_NAME)).ok();
                if config_target != fs::canonicalize(&path).ok() {
                    paths.push(self.relative(&path).to_owned());
                }
            }
        }

        paths.sort();
        paths
    }

    /// Checks whether the configuration excludes the file or directory at the absolute `path`, or a
    /// directory above it.
    pub(crate) fn excludes(&self, path: &Path) -> bool {
        self.excludes_below(path, &[])
    }

    /// Like [`Self::excludes`], but a pattern that matches one of the `starts`, or a directory above it, does not count.
    pub(crate) fn excludes_below(&self, path: &Path, starts: &[PathBuf]) -> bool {
        let mut entry = path;
        while let Some(parent) = entry.parent() {
            if starts.iter().any(|start| start == entry) {
                return false;
            }

            let config = self.for_directory(parent);
            if !config.settings.exclude.is_empty() && config.excludes_entry(config.for_globs(entry))
            {
                return true;
            }

            // Without a configuration, only the command line can exclude a directory further up. An invalid
            // one also has the defaults, but the configuration above it may exclude it.
            if config.is_default() && !config.is_invalid && self.flags.exclude.is_empty() {
                return false;
            }
            entry = parent;
        }
        false
    }

    /// Returns the errors of all configurations that were read so far, sorted by file and position.
    /// A command should report them and stop.
    pub(crate) fn errors(&self) -> Vec<ConfigError> {
        self.errors_where(|_| true)
    }

    /// Like [`Self::errors`], but omits an `rf-lint.toml` that was found in a directory that `is_relevant` rejects.
    pub(crate) fn errors_where(&self, is_relevant: impl Fn(&Path) -> bool) -> Vec<ConfigError> {
        // `is_relevant` may load further configurations, which takes the lock.
        let mut errors = sync::lock(&self.errors).clone();
        errors.retain(|path, _| {
            let was_found = self.fixed.is_none() && path.ends_with(FILE_NAME);
            !was_found || path.parent().is_none_or(&is_relevant)
        });

        // Several configurations can name one broken file.
        let mut seen = HashSet::default();
        let mut unique_errors = Vec::new();
        for error in errors.values().flatten() {
            if seen.insert((&error.path, error.span, &error.message)) {
                unique_errors.push(error.clone());
            }
        }
        unique_errors
    }

    /// Returns `path` as an absolute path. Symlinks are not resolved, so that a file has the
    /// configuration of the directory in which the user sees it.
    pub(crate) fn absolute(&self, path: &Path) -> PathBuf {
        absolute(&self.current, path)
    }

    pub(crate) fn current_directory(&self) -> &Path {
        &self.current
    }

    pub(crate) fn documents(&self) -> &Documents {
        &self.documents
    }

    /// Returns the absolute `path` relative to the current directory, if it is inside of it.
    pub(crate) fn relative<'p>(&self, path: &'p Path) -> &'p Path {
        strip_directory(path, &self.current).unwrap_or(path)
    }

    /// Reads the configuration that the user has chosen. Errors show its `path` as it was given.
    fn read_chosen(&self, path: &Path) -> Config {
        self.load(&self.absolute(path), path, self.documents.read(path))
    }

    /// Reads the configuration at `path`, if there is such a file.
    fn read_if_exists(&self, path: &Path) -> Option<Config> {
        // Fast path: most directories have no configuration.
        let is_missing_on_disk =
            fs::symlink_metadata(path).is_err_and(|error| error.kind() == io::ErrorKind::NotFound);
        if is_missing_on_disk && self.documents.get(path).is_none() {
            return None;
        }

        let content = self.documents.read(path);
        if matches!(content, Err(ReadError { kind: ReadErrorKind::NotFound, .. })) {
            return None;
        }

        let absolute_path = self.absolute(path);
        let shown_path = absolute_path.strip_prefix(&self.current).unwrap_or(path);
        Some(self.load(&absolute_path, shown_path, content))
    }

    /// Loads the `content` of a configuration, and records its errors. If it cannot be read or decoded, the
    /// defaults are returned.
    fn load(
        &self,
        absolute_path: &Path,
        shown_path: &Path,
        content: Result<Source, ReadError>,
    ) -> Config {
        let (config, errors) = match content {
            Ok(Source { text, .. }) => {
                let loader =
                    ConfigLoader::new(absolute_path, &self.current, &self.documents, self.check);
                loader.load(&Source { path: shown_path.to_owned(), text })
            }
            Err(ReadError { kind, .. }) => {
                let message = ReadError { path: shown_path.to_owned(), kind }.to_string();
                (Config::invalid(), vec![ConfigError::unreadable(shown_path, message)])
            }
        };

        self.record_errors(absolute_path, errors);
        config
    }

    fn record_errors(&self, absolute_path: &Path, errors: Vec<ConfigError>) {
        if !errors.is_empty() {
            let mut errors_by_path = sync::lock(&self.errors);
            errors_by_path.insert(absolute_path.to_owned(), errors);
        }
    }
}
