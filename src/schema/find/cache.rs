//! The schema documents of a run. Each document is loaded once and shared between threads.

use crate::config::Config;
use crate::schema::load::{self, Loaded, digest};
use crate::source::Documents;
use crate::source::file_types::{FileType, Semantics};
use crate::source::path::in_current_directory;
use crate::source::raw_bytes::encode;
use crate::sync::lock;
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};

/// Schemas of a run.
#[derive(Default)]
pub(crate) struct Schemas {
    /// Schema for all files except schema documents and Rootform sources.
    pub(super) given: Option<PathBuf>,
    /// Whether every schema is read as one of the latest draft.
    strict: bool,
    documents: Arc<Documents>,
    cache: Mutex<SchemaCache>,
}

/// The documents that were requested. A cell is empty while its document is being loaded.
type SchemaCache = HashMap<SchemaCacheKey, Arc<OnceLock<SchemaOrReason>>>;

/// A schema, or the reason why its document cannot be read.
type SchemaOrReason = Result<Arc<CachedSchema>, String>;

#[derive(PartialEq, Eq, Hash)]
struct SchemaCacheKey {
    path: PathBuf,
    /// Directory of the configuration, which maps the URLs of imports to local files.
    config_directory: PathBuf,
}

/// A schema whose document could be read. It can still have errors.
pub(super) struct CachedSchema {
    pub(super) loaded: Loaded,
    /// SHA-256 digest of the document.
    pub(super) digest: String,
}

impl Schemas {
    /// Creates the schemas of a run. `given` is the schema for all files. If `strict` is set, every
    /// schema is read as one of the latest draft.
    pub(crate) fn new(given: Option<PathBuf>, strict: bool, documents: Arc<Documents>) -> Self {
        Self { given, strict, documents, cache: Mutex::default() }
    }

    /// Loads the document `text`, whose path is `path`.
    pub(crate) fn load(&self, path: &Path, text: &str, config: &Config) -> Loaded {
        let options = load::Options {
            strict: self.strict,
            local: &|url| config.local_schema(url),
            documents: &self.documents,
        };
        load::load(path, text, options)
    }

    /// Discards all loaded documents, so that they are loaded again when needed.
    pub(crate) fn reload(&mut self) {
        self.cache = Mutex::default();
    }

    /// Checks whether the file at `path` was loaded as a schema or imported by a schema.
    pub(crate) fn has_loaded(&self, path: &Path) -> bool {
        self.loaded_paths().contains(&in_current_directory(path))
    }

    /// Returns the absolute paths of the documents that were loaded or imported, or that were missing.
    pub(crate) fn loaded_paths(&self) -> Vec<PathBuf> {
        let mut paths = Vec::new();
        for (key, cell) in self.lock_cache().iter() {
            paths.push(in_current_directory(&key.path));

            if let Some(Ok(cached)) = cell.get() {
                let files = &cached.loaded.schema.files;
                paths.extend(files.iter().map(|file| in_current_directory(&file.path)));
            }
        }
        paths
    }

    /// Checks whether the file at `path` was loaded, or can be a document that was missing.
    pub(crate) fn may_depend_on(&self, path: &Path) -> bool {
        FileType::of(path).semantics() == Semantics::Schema || self.has_loaded(path)
    }

    /// Returns the schema at `path`, which is read on first use.
    pub(super) fn get(&self, path: &Path, config: &Config) -> SchemaOrReason {
        self.get_or_load(path, config, || {
            match self.documents.read_up_to(path, config.max_size()) {
                Ok(source) => Ok(source.text),
                Err(error) => Err(error.to_string()),
            }
        })
    }

    /// Returns the schema at `path`. Calls `read_text` if it is not loaded yet.
    pub(super) fn get_or_load(
        &self,
        path: &Path,
        config: &Config,
        read_text: impl FnOnce() -> Result<String, String>,
    ) -> SchemaOrReason {
        let key =
            SchemaCacheKey { path: path.to_owned(), config_directory: config.directory.clone() };
        let cell = Arc::clone(self.lock_cache().entry(key).or_default());

        // The lock is already released, so that other threads can load other documents.
        let schema = cell.get_or_init(|| {
            let text = read_text()?;
            let loaded = self.load(path, &text, config);
            Ok(Arc::new(CachedSchema { loaded, digest: digest(&encode(&text)) }))
        });
        schema.clone()
    }

    fn lock_cache(&self) -> MutexGuard<'_, SchemaCache> {
        lock(&self.cache)
    }
}
