//! Selection of the schema for a file, and validation against it. The schema is set on the command
//! line, in the configuration or in the file itself. Each document is loaded once per run and
//! shared between threads. Nothing is downloaded.

mod own;

use super::load::{self, Loaded, beside, digest};
use super::meta_schema::LANGUAGE;
use super::rules::Origin;
use super::validate::{Checked, check_document};
use super::{BodyId, Schema, recover};
use crate::config::Config;
use crate::diagnostic::Diagnostic;
use crate::languages::{FileType, Semantics};
use crate::messages::{invalid_schema, unresolved_schema};
use crate::path::{current_directory, in_current_directory};
use crate::source::raw_bytes::encode;
use crate::source::{Documents, is_url};
use crate::span::Span;
use crate::syntax::document::Document;
use own::SchemaReference;
use std::collections::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// Schemas of a run.
#[derive(Default)]
pub struct Schemas {
    /// Schema for all files except schema documents and Rootform sources.
    given: Option<PathBuf>,
    /// Whether every schema is read as one of the latest draft.
    strict: bool,
    documents: Arc<Documents>,
    loaded: Mutex<HashMap<Key, Arc<OnceLock<Entry>>>>,
}

/// Path of a document, and directory of the configuration that maps URLs to local files.
type Key = (PathBuf, PathBuf);

enum Entry {
    Loaded {
        loaded: Box<Loaded>,
        digest: String,
    },
    /// Reason why the document cannot be read.
    Unreadable(String),
}

/// File that is checked in a run.
#[derive(Clone, Copy)]
pub struct Subject<'a> {
    /// Schemas of the run.
    pub schemas: &'a Schemas,
    /// Path of the file as displayed.
    pub path: &'a Path,
    /// Type of the file.
    pub file_type: FileType,
    /// Configuration that applies to the file.
    pub config: &'a Config,
}

impl Schemas {
    /// Creates the schemas of a run. `given` is the schema for all files. If `strict` is set, every
    /// schema is read as one of the latest draft.
    pub fn new(given: Option<PathBuf>, strict: bool, documents: Arc<Documents>) -> Self {
        Self { given, strict, documents, loaded: Mutex::default() }
    }

    /// Checks whether the file at `path` was loaded as a schema or imported by one.
    pub fn has_loaded(&self, path: &Path) -> bool {
        self.loaded_paths().contains(&in_current_directory(path))
    }

    /// Returns the absolute paths of the documents that were loaded or imported, or that were missing.
    pub(crate) fn loaded_paths(&self) -> Vec<PathBuf> {
        let loaded = self.loaded.lock().unwrap_or_else(PoisonError::into_inner);
        let mut paths = Vec::new();
        for ((document, _), entry) in loaded.iter() {
            paths.push(in_current_directory(document));
            if let Some(Entry::Loaded { loaded, .. }) = entry.get() {
                paths.extend(
                    loaded.schema.files.iter().map(|file| in_current_directory(&file.path)),
                );
            }
        }
        paths
    }

    /// Checks whether the file at `path` was loaded, or can be a document that was missing.
    pub(crate) fn may_depend_on(&self, path: &Path) -> bool {
        FileType::of(path).semantics() == Semantics::Schema || self.has_loaded(path)
    }

    /// Discards all loaded documents, so that they are loaded again when needed.
    pub fn reload(&mut self) {
        self.loaded = Mutex::default();
    }

    fn entry(&self, path: &Path, config: &Config) -> Arc<OnceLock<Entry>> {
        self.entry_of(path, config, || {
            let source = self.documents.read(path);
            source.map(|source| source.text).map_err(|error| error.to_string())
        })
    }

    /// Returns the document at `path`. Calls `read` for its text if it is not loaded yet.
    fn entry_of(
        &self,
        path: &Path,
        config: &Config,
        read: impl FnOnce() -> Result<String, String>,
    ) -> Arc<OnceLock<Entry>> {
        let key = (path.to_owned(), config.directory.clone());
        let slot = {
            let mut loaded = self.loaded.lock().unwrap_or_else(PoisonError::into_inner);
            Arc::clone(loaded.entry(key).or_default())
        };

        // Load outside of the lock, so that other threads can load other documents.
        slot.get_or_init(|| match read() {
            Ok(text) => Entry::Loaded {
                loaded: Box::new(self.load(path, &text, config)),
                digest: digest(&encode(&text)),
            },
            Err(reason) => Entry::Unreadable(reason),
        });
        slot
    }

    /// Loads the document `text`, whose path is `path`.
    pub fn load(&self, path: &Path, text: &str, config: &Config) -> Loaded {
        let local = |url: &str| config.local_schema(url);
        load::load(
            path,
            text,
            load::Options { strict: self.strict, local: &local, documents: &self.documents },
        )
    }
}

/// Schema that applies to a file, and the span in the file where it is set.
struct SelectedSchema {
    path: PathBuf,
    span: Span,
    /// Whether the schema is set in the file itself.
    by_file: bool,
}

impl Subject<'_> {
    /// Checks a document without syntax errors against the schema that applies to it, if there is
    /// one. Schema documents are checked against the schema language.
    pub fn check(&self, document: Document<'_>) -> Checked {
        if self.file_type.semantics() == Semantics::Schema {
            return self.check_schema(document.text());
        }

        let mut out = Checked::default();
        let own = SchemaReference::of(document);
        for selected in self.select(document, &own, &mut out.diagnostics) {
            out.has_schema = true;
            let trusted = self.is_trusted(document, &own, &selected, &mut out.diagnostics);
            self.check_against(document, &selected, trusted, &mut out);
        }
        out
    }

    /// Checks whether a schema of the document is the file at the absolute `path`, or imports it.
    pub(crate) fn uses(&self, document: Document<'_>, path: &Path) -> bool {
        let own = SchemaReference::of(document);
        self.select(document, &own, &mut Vec::new()).into_iter().any(|selected| {
            let entry = self.schemas.entry(&selected.path, self.config);
            let imported = match entry.get() {
                Some(Entry::Loaded { loaded, .. }) => &loaded.schema.files[..],
                _ => &[],
            };
            let mut documents = imported.iter().map(|file| &file.path).chain([&selected.path]);
            documents.any(|document| in_current_directory(document) == path)
        })
    }

    /// Calls `read` with the schema that applies to the document, if there is one, and its top level.
    pub fn with_schema<T>(
        &self,
        document: Document<'_>,
        read: impl FnOnce(&Schema, BodyId) -> T,
    ) -> Option<T> {
        if self.file_type.semantics() == Semantics::Schema {
            return Some(read(&LANGUAGE.schema, LANGUAGE.document));
        }

        let own = SchemaReference::of(document);
        let selected = self.select(document, &own, &mut Vec::new()).into_iter().next()?;
        match self.schemas.entry(&selected.path, self.config).get()? {
            Entry::Loaded { loaded, .. } => Some(read(&loaded.schema, loaded.root?)),
            Entry::Unreadable(_) => None,
        }
    }

    /// Checks whether the command line or the configuration gives the file a schema.
    pub(crate) fn has_given_schema(&self) -> bool {
        self.given().next().is_some()
    }

    /// Returns the path of the schema that the document itself refers to, and the span of the
    /// reference.
    pub fn schema_link(&self, document: Document<'_>) -> Option<(Span, PathBuf)> {
        let (name, span) = SchemaReference::of(document).name(document)?;
        Some((span, self.path_of(&name?)?))
    }

    /// Returns the spans of possibly sensitive values in `text`, which has syntax errors, in order.
    /// These are all values if the schema of the file has sensitive attributes.
    pub fn secrets_of_unread(&self, text: &str) -> Vec<Span> {
        let json = self.file_type.is_json;
        let has_secrets = if self.file_type.semantics() == Semantics::Schema {
            text.contains("sensitive")
        } else {
            let given: Vec<_> = self.given().collect();
            let is_set_by_file = given.is_empty();
            let mut paths: Vec<PathBuf> = given.into_iter().filter_map(Result::ok).collect();
            if is_set_by_file {
                paths.extend(own::name_in(text, json).and_then(|name| self.path_of(&name)));
            }
            paths.iter().any(|path| match self.schemas.entry(path, self.config).get() {
                Some(Entry::Loaded { loaded, .. }) => loaded.schema.has_secrets(),
                _ => false,
            })
        };
        if has_secrets { recover::values(text, json) } else { Vec::new() }
    }

    fn check_schema(&self, text: &str) -> Checked {
        let entry = self.schemas.entry_of(self.path, self.config, || Ok(text.to_owned()));
        match entry.get() {
            Some(Entry::Loaded { loaded, .. }) if loaded.text() == Some(text) => own_faults(loaded),
            // The text differs from the loaded one while fixes are applied, or if the file was
            // changed.
            _ => own_faults(&self.schemas.load(self.path, text, self.config)),
        }
    }

    /// Returns the schemas that the command line or the configuration sets for the file. URLs
    /// without a local copy are returned as errors.
    fn given(&self) -> impl Iterator<Item = Result<PathBuf, String>> {
        let is_rootform = self.file_type.semantics() == Semantics::Rootform;
        let by_flag = self.schemas.given.clone().filter(|_| !is_rootform);
        let mut by_config = Vec::new();
        if by_flag.is_none() && !self.config.settings.schemas.is_empty() {
            let path = in_current_directory(self.path);
            by_config.extend(self.config.schemas_for(&path).map(|path| shown(&path.value)));
        }

        let local = |path: PathBuf| match path.to_str() {
            Some(url) if is_url(url) => self.path_of(url).ok_or_else(|| url.to_owned()),
            _ => Ok(path),
        };
        // Several entries can select the same schema.
        let mut seen = HashSet::new();
        let paths = by_flag.into_iter().chain(by_config).map(local);
        paths.filter(move |path| seen.insert(path.clone()))
    }

    /// Returns the schemas that the document must be checked against.
    fn select(
        &self,
        document: Document<'_>,
        own: &SchemaReference<'_>,
        out: &mut Vec<Diagnostic>,
    ) -> Vec<SelectedSchema> {
        let start = Span::new(0, document.text().chars().next().map_or(0, char::len_utf8));
        let mut selected = Vec::new();
        let given: Vec<_> = self.given().collect();
        if given.is_empty()
            && let Some((name, span)) = own.name(document)
        {
            match name.map(|name| self.path_of(&name).ok_or(name)) {
                Some(Ok(path)) => selected.push(SelectedSchema { path, span, by_file: true }),
                Some(Err(name)) => out.push(unresolved_schema::no_copy(span, &name)),
                None => out.push(unresolved_schema::not_constant(span)),
            }
        }

        for path in given {
            match path {
                Ok(path) => selected.push(SelectedSchema { path, span: start, by_file: false }),
                Err(url) => out.push(unresolved_schema::no_copy(start, &url)),
            }
        }
        selected
    }

    /// Returns the path of the schema that a file refers to as `name`.
    fn path_of(&self, name: &str) -> Option<PathBuf> {
        if is_url(name) {
            return self.config.local_schema(name).filter(|path| path.is_file()).map(|p| shown(&p));
        }
        Some(beside(self.path.parent().unwrap_or(Path::new("")), name))
    }

    /// Checks whether the schema matches the digest in the file, if there is one. If the file also
    /// sets a schema, the digest only applies to that schema.
    fn is_trusted(
        &self,
        document: Document<'_>,
        own: &SchemaReference<'_>,
        selected: &SelectedSchema,
        out: &mut Vec<Diagnostic>,
    ) -> bool {
        let Some((wanted, span)) = own.digest(document) else { return true };
        if !selected.by_file && own.name(document).is_some() {
            return true;
        }

        let entry = self.schemas.entry(&selected.path, self.config);
        let Some(Entry::Loaded { digest, .. }) = entry.get() else { return true };
        if wanted.trim().eq_ignore_ascii_case(digest) {
            return true;
        }

        out.push(unresolved_schema::wrong_digest(span, &selected.path.to_string_lossy(), digest));
        false
    }

    fn check_against(
        &self,
        document: Document<'_>,
        selected: &SelectedSchema,
        trusted: bool,
        out: &mut Checked,
    ) {
        let entry = self.schemas.entry(&selected.path, self.config);
        let path = selected.path.to_string_lossy();
        let loaded = match entry.get() {
            Some(Entry::Loaded { loaded, .. }) => loaded,
            Some(Entry::Unreadable(reason)) => {
                return out.diagnostics.push(unresolved_schema::unreadable(selected.span, reason));
            }
            None => return,
        };

        let checked = loaded.root.map(|root| check_document(document, &loaded.schema, root));
        let Checked { diagnostics, sensitive, .. } = checked.unwrap_or_default();
        // Hide sensitive values even if no other diagnostics are reported.
        out.sensitive.extend(sensitive);
        if !trusted {
            return;
        }

        let is_unresolved =
            |(_, diagnostic): &&(usize, Diagnostic)| diagnostic.lint == unresolved_schema::NAME;
        if let Some(first) = loaded.errors().next() {
            let diagnostic = if loaded.errors().all(|error| is_unresolved(&error)) {
                unresolved_schema::not_checked(selected.span, &path)
            } else {
                invalid_schema::not_checked(selected.span, &path)
            };
            out.diagnostics.push(with_cause(diagnostic, &loaded.schema, first));
            return;
        }

        if let Some(cause @ (_, fault)) = loaded.faults.iter().find(is_unresolved) {
            let help = fault.help.as_deref();
            let diagnostic = unresolved_schema::partly_checked(selected.span, &path, help);
            out.diagnostics.push(with_cause(diagnostic, &loaded.schema, cause));
        }
        out.diagnostics.extend(diagnostics);
    }
}

/// Returns `diagnostic` with a reference to its cause, which is one of [`Loaded::faults`].
fn with_cause(diagnostic: Diagnostic, schema: &Schema, cause: &(usize, Diagnostic)) -> Diagnostic {
    let (file, fault) = cause;
    schema.pointed(diagnostic, Some(Origin { file: *file, span: fault.span }), &fault.message)
}

/// Returns the diagnostics about a schema document itself.
fn own_faults(loaded: &Loaded) -> Checked {
    let own = loaded.faults.iter().filter(|(file, _)| *file == 0);
    let diagnostics = own.map(|(_, diagnostic)| diagnostic.clone()).collect();
    Checked { diagnostics, sensitive: loaded.secrets().to_vec(), has_schema: true }
}

/// Returns the absolute `path` as displayed: relative if it is inside of the current directory.
fn shown(path: &Path) -> PathBuf {
    path.strip_prefix(current_directory()).map_or_else(|_| path.to_owned(), Path::to_owned)
}
