//! Finding the configuration of a file: the nearest `rf-lint.toml` in its directory or above, up to
//! the root of the repository. Configurations are not merged. Errors are collected, so that a
//! command can report all of them before it does anything else.

use super::{Config, ConfigError, FILE_NAME};
use crate::source::{Documents, ReadError, ReadErrorKind, absolute};
use foldhash::HashMap;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError, RwLock};
use std::{fs, io};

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
    fixed: Option<Arc<Config>>,
    check: fn(&Config) -> Vec<ConfigError>,
    found: RwLock<HashMap<OsString, Arc<Config>>>,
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
        let mut finder = Self {
            // Without a current directory, only files with an absolute path have a configuration.
            current: std::env::current_dir().unwrap_or_default(),
            documents,
            fixed: None,
            check,
            found: RwLock::default(),
            errors: Mutex::default(),
        };
        finder.fixed = match choice {
            ConfigChoice::Nearest => None,
            ConfigChoice::None => Some(Arc::default()),
            ConfigChoice::File(path) => {
                Some(Arc::new(finder.read(&path, true).unwrap_or_default()))
            }
        };
        finder
    }

    /// Returns the configuration of the file at `path`, which is absolute or relative to the
    /// current directory.
    pub fn for_file(&self, path: &Path) -> Arc<Config> {
        let path = self.absolute(path);
        self.for_directory(path.parent().unwrap_or(&path))
    }

    /// Returns the configuration of files in `directory`, an absolute path without `.` and `..`.
    ///
    /// If the configuration has errors, the defaults are returned; see [`ConfigFinder::errors`].
    pub fn for_directory(&self, directory: &Path) -> Arc<Config> {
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
        let config = match self.read(&directory.join(FILE_NAME), false) {
            Some(config) => Arc::new(config),
            None => match directory.parent() {
                Some(parent) if !directory.join(".git").exists() => self.for_directory(parent),
                _ => Arc::default(),
            },
        };
        let mut found = self.found.write().unwrap_or_else(PoisonError::into_inner);
        Arc::clone(found.entry(directory.into()).or_insert(config))
    }

    /// Checks whether the configuration excludes the file or directory at the absolute `path`, or a
    /// directory above it.
    pub fn excludes(&self, path: &Path) -> bool {
        let mut path = path;
        while let Some(parent) = path.parent() {
            let config = self.for_directory(parent);
            if config.below(path).is_some_and(|below| config.excludes_entry(below)) {
                return true;
            }
            if config.path.is_none() {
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
        errors.values().flatten().cloned().collect()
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
    fn read(&self, path: &Path, must_exist: bool) -> Option<Config> {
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
        let result = match self.documents.read(path) {
            Err(error) if !must_exist && matches!(error.kind, ReadErrorKind::NotFound) => {
                return None;
            }
            Err(error) => {
                let error = ReadError { path: shown.to_owned(), kind: error.kind };
                Err(vec![ConfigError::unreadable(shown, error.to_string())])
            }
            Ok(source) => {
                let directory = absolute.parent().unwrap_or(&absolute);
                Config::parse(shown, directory, &source.text)
            }
        };
        let (config, errors) = match result {
            Ok(config) => {
                let errors = (self.check)(&config);
                (config, errors)
            }
            Err(errors) => (Config::default(), errors),
        };
        if !errors.is_empty() {
            let mut all = self.errors.lock().unwrap_or_else(PoisonError::into_inner);
            all.insert(absolute, errors);
        }
        Some(config)
    }
}
