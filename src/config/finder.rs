//! Finding the configuration of a file: the nearest `rf-lint.toml` in its directory or above, up to
//! the root of the repository. It only has the settings of another one if it extends that. Errors are
//! collected, so that a command can report all of them before it does anything else.

use super::loaded::{Check, Loader};
use super::{Config, ConfigError, FILE_NAME, Globs, LoadedConfig};
use crate::path::current_directory;
use crate::source::{Documents, ReadError, ReadErrorKind, Source, absolute};
use foldhash::{HashMap, HashSet};
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::{fs, io};

/// The names that the habits of other tools suggest for a configuration.
const WRONG_NAMES: [&str; 2] = [".rf-lint.toml", "rf.toml"];

/// Source of the configuration.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum ConfigChoice {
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
pub struct ConfigFinder {
    /// The current directory, for resolving and shortening paths.
    current: PathBuf,
    documents: Arc<Documents>,
    /// The configuration of all files; `None` if each directory can have its own.
    fixed: Option<Arc<LoadedConfig>>,
    check: Check,
    /// Globs that every configuration also excludes. They are relative to the current directory.
    exclude: Globs,
    found: RwLock<HashMap<OsString, Arc<LoadedConfig>>>,
    errors: Mutex<BTreeMap<PathBuf, Vec<ConfigError>>>,
}

impl ConfigFinder {
    /// Creates a finder for `choice`. `check` returns further errors in a configuration, such as
    /// unknown lints.
    ///
    /// If a file was chosen, it is read at once; see [`ConfigFinder::errors`].
    pub fn new(
        choice: ConfigChoice,
        documents: Arc<Documents>,
        check: fn(&Config) -> Vec<ConfigError>,
    ) -> Self {
        Self::with(choice, documents, Box::new(move |loaded| check(loaded)), Globs::default())
    }

    pub(crate) fn with(
        choice: ConfigChoice,
        documents: Arc<Documents>,
        check: Check,
        exclude: Globs,
    ) -> Self {
        let mut finder = Self {
            // Without a current directory, only files with an absolute path have a configuration.
            current: current_directory(),
            documents,
            fixed: None,
            check,
            exclude,
            found: RwLock::default(),
            errors: Mutex::default(),
        };
        finder.fixed = match choice {
            ConfigChoice::Nearest => None,
            ConfigChoice::None => Some(finder.completed(None)),
            ConfigChoice::File(path) => Some(finder.completed(finder.read(&path, true))),
        };
        finder
    }

    /// Returns the configuration of the file at `path`, which is absolute or relative to the
    /// current directory.
    pub fn for_file(&self, path: &Path) -> Arc<Config> {
        Arc::clone(&self.loaded_for_file(path).config)
    }

    pub(crate) fn loaded_for_file(&self, path: &Path) -> Arc<LoadedConfig> {
        let path = self.absolute(path);
        self.loaded(path.parent().unwrap_or(&path))
    }

    /// Returns the configuration of files in `directory`, an absolute path without `.` and `..`.
    ///
    /// If the configuration has errors, the defaults are returned; see [`ConfigFinder::errors`].
    pub fn for_directory(&self, directory: &Path) -> Arc<Config> {
        Arc::clone(&self.loaded(directory).config)
    }

    /// Like [`Self::for_directory`], with what is not public.
    pub(crate) fn loaded(&self, directory: &Path) -> Arc<LoadedConfig> {
        if let Some(config) = &self.fixed {
            return Arc::clone(config);
        }
        // Without a slash at the end.
        let directory = directory.components().as_path();
        if let Some(config) =
            self.found.read().unwrap_or_else(PoisonError::into_inner).get(directory.as_os_str())
        {
            return Arc::clone(config);
        }
        let config = match (self.read(&directory.join(FILE_NAME), false), directory.parent()) {
            (None, Some(parent)) if !directory.join(".git").exists() => self.loaded(parent),
            (own, _) => self.completed(own),
        };
        let mut found = self.found.write().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(found.entry(directory.into()).or_insert(config))
    }

    /// Adds the command line to a configuration, or to the defaults.
    fn completed(&self, config: Option<LoadedConfig>) -> Arc<LoadedConfig> {
        Arc::new(config.unwrap_or_default().excluding(&self.exclude, &self.current))
    }

    /// Returns the configurations that were read so far. One can occur several times.
    pub(crate) fn all(&self) -> Vec<Arc<LoadedConfig>> {
        let found = self.found.read().unwrap_or_else(PoisonError::into_inner);
        let is_own = |(directory, config): &(&OsString, &Arc<LoadedConfig>)| {
            config.is_invalid || config.directory == Path::new(directory)
        };
        found.iter().filter(is_own).map(|(_, config)| config).chain(&self.fixed).cloned().collect()
    }

    /// Returns the files with one of the [`WRONG_NAMES`] in the directories that were searched so far, unless a
    /// configuration extends them.
    pub(crate) fn misnamed(&self) -> Vec<PathBuf> {
        let configs = self.all();
        let is_extended =
            |path: &PathBuf| configs.iter().any(|config| config.inputs.contains(path));

        let found = self.found.read().unwrap_or_else(PoisonError::into_inner);
        let mut paths = Vec::new();
        for directory in found.keys().map(Path::new) {
            for path in WRONG_NAMES.map(|name| directory.join(name)) {
                // `rf-lint.toml` can be a symlink to it.
                let is_linked = || {
                    fs::canonicalize(directory.join(FILE_NAME)).ok() == fs::canonicalize(&path).ok()
                };
                if path.is_file() && !is_extended(&path) && !is_linked() {
                    paths.push(self.relative(&path).to_owned());
                }
            }
        }
        paths.sort();
        paths
    }

    /// Checks whether the configuration excludes the file or directory at the absolute `path`, or a
    /// directory above it.
    pub fn excludes(&self, path: &Path) -> bool {
        self.excludes_below(path, &[])
    }

    /// Like [`Self::excludes`], but a pattern that matches one of the `starts`, or a directory above it, does not count.
    pub(crate) fn excludes_below(&self, path: &Path, starts: &[PathBuf]) -> bool {
        let mut path = path;
        while let Some(parent) = path.parent()
            && !starts.iter().any(|start| start == path)
        {
            let config = self.for_directory(parent);
            if !config.settings.exclude.is_empty() && config.excludes_entry(config.for_globs(path))
            {
                return true;
            }
            if config.path.is_none() && self.exclude.is_empty() {
                break;
            }
            path = parent;
        }
        false
    }

    /// Returns the errors of all configurations that were read so far, sorted by file and position.
    /// A command should report them and stop.
    pub fn errors(&self) -> Vec<ConfigError> {
        let errors = self.errors.lock().unwrap_or_else(PoisonError::into_inner);
        // Several configurations can name one broken file.
        let mut seen = HashSet::default();
        let all = errors.values().flatten();
        all.filter(|&error| seen.insert((&error.path, error.span, &error.message)))
            .cloned()
            .collect()
    }

    /// Returns `path` as an absolute path. Symlinks are not resolved, so that a file has the
    /// configuration of the directory in which the user sees it.
    pub fn absolute(&self, path: &Path) -> PathBuf {
        absolute(&self.current, path)
    }

    /// Returns the absolute `path` relative to the current directory, if it is inside of it.
    pub fn relative<'p>(&self, path: &'p Path) -> &'p Path {
        path.strip_prefix(&self.current).unwrap_or(path)
    }

    /// Reads the configuration at `path`. Returns `None` if the file does not exist and does not
    /// have to. If it has errors, they are recorded and the defaults are returned.
    fn read(&self, path: &Path, must_exist: bool) -> Option<LoadedConfig> {
        // Fast path: most directories have no configuration.
        let gone = |error: io::Error| error.kind() == io::ErrorKind::NotFound;
        if !must_exist
            && fs::symlink_metadata(path).is_err_and(gone)
            && self.documents.get(path).is_none()
        {
            return None;
        }
        let absolute = self.absolute(path);
        let shown = match absolute.strip_prefix(&self.current) {
            Ok(below) if !must_exist => below,
            _ => path,
        };
        let (config, errors) = match self.documents.read(path) {
            Err(error) if !must_exist && matches!(error.kind, ReadErrorKind::NotFound) => {
                return None;
            }
            Err(error) => {
                let error = ReadError { path: shown.to_owned(), kind: error.kind };
                let invalid = LoadedConfig { is_invalid: true, ..LoadedConfig::default() };
                (invalid, vec![ConfigError::unreadable(shown, error.to_string())])
            }
            Ok(Source { text, .. }) => Loader::new(&self.current, &self.documents, &self.check)
                .load(&absolute, &Source { path: shown.to_owned(), text }),
        };
        if !errors.is_empty() {
            let mut all = self.errors.lock().unwrap_or_else(PoisonError::into_inner);
            all.insert(absolute, errors);
        }
        Some(config)
    }
}
