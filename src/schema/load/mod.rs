//! Loading of schema documents in native or JSON syntax, including their imports, into body
//! schemas.
//!
//! Documents with errors are read as far as possible, so that all errors are reported at once.
//! Callers decide whether to use such a schema. Nothing is downloaded: URLs are only read if the
//! caller provides a local copy.

mod attribute;
mod block;
mod body;
mod bounds;
mod condition;
mod contradictions;
mod document;
mod expression_text;
mod files;
mod imports;
mod labels;
mod pattern;
mod refs;
mod settings;
mod tool_deprecation;
mod variants;

pub use files::{beside, digest};

use super::{BodyId, Schema};
use crate::diagnostic::redact::SecretSource;
use crate::diagnostic::{Diagnostic, Severity};
use crate::source::Documents;
use crate::span::Span;
use document::DocumentState;
use imports::ImportFailure;
use refs::PendingRef;
use std::collections::HashMap;
use std::mem;
use std::path::{Path, PathBuf};

/// Loaded schema, which is incomplete if there are errors.
#[derive(Debug)]
pub struct Loaded {
    /// Bodies of the document and its imports.
    pub schema: Schema,
    /// Root body of the document.
    pub root: Option<BodyId>,
    /// Diagnostics about the documents, each with the index of its document in [`Schema::files`].
    /// The index of the main document is 0.
    pub faults: Vec<(usize, Diagnostic)>,
    /// Draft of the schema language that the document uses.
    pub draft: Draft,
    /// ID of the document.
    pub id: Option<String>,
    /// Imports of all documents.
    pub imports: Vec<Import>,
}

/// Import of one document by another.
#[derive(Debug)]
pub struct Import {
    /// Index of the importing document.
    pub by: usize,
    /// Name of the import in the importing document.
    pub alias: String,
    /// Index of the imported document.
    pub of: usize,
}

impl Loaded {
    /// Returns the diagnostics that prevent the schema from being used.
    pub fn errors(&self) -> impl Iterator<Item = &(usize, Diagnostic)> {
        self.faults.iter().filter(|(_, diagnostic)| diagnostic.severity() == Severity::Error)
    }

    /// Returns the text of the main document.
    pub fn text(&self) -> Option<&str> {
        self.schema.files.first().map(|file| file.text.as_str())
    }

    /// Returns the spans in the main document that can reveal values of sensitive attributes, in
    /// order.
    pub fn secrets(&self) -> &[Span] {
        self.schema.files.first().map_or(&[], |file| file.hidden())
    }
}

/// Version of the schema language.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Draft {
    /// `draft/2025-10/`, which is the default.
    D2025,
    /// `draft/2026-09/`
    D2026,
}

/// Options for loading documents.
#[derive(Clone, Copy)]
pub struct Options<'a> {
    /// Whether every document is read as one of the latest draft.
    pub strict: bool,
    /// Returns the path of the local copy of a URL, if there is one.
    pub local: &'a dyn Fn(&str) -> Option<PathBuf>,
    /// Source of imported documents.
    pub documents: &'a Documents,
}

/// Loads the document `text`. Imports are resolved relative to `path`, which does not have to
/// exist.
pub fn load(path: &Path, text: &str, options: Options<'_>) -> Loaded {
    load_from(SchemaAuthor::User, path, text, options)
}

/// The source of a document.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum SchemaAuthor {
    User,
    /// A test checks such a document against the schema language, so that no run has to.
    BuiltIn,
}

/// Like [`load`], for a document of any author.
pub(super) fn load_from(
    author: SchemaAuthor,
    path: &Path,
    text: &str,
    options: Options<'_>,
) -> Loaded {
    let mut loader = SchemaLoader::new(author, options);

    let main_file = loader.load_document(path, text);
    loader.resolve_refs();
    if author == SchemaAuthor::User {
        loader.report_contradictions();
    }
    if let Some(root) = loader.documents[main_file].root {
        loader.clear_unreachable_bodies(root);
    }
    loader.hide_secrets();

    let main_document = loader.documents.swap_remove(main_file);
    Loaded {
        schema: loader.schema,
        root: main_document.root,
        faults: loader.faults,
        draft: main_document.draft,
        id: main_document.id,
        imports: loader.imports,
    }
}

/// State of loading one document and its imports.
///
/// A `file` is the index of a document, both in [`Schema::files`] and in `documents`.
struct SchemaLoader<'a> {
    author: SchemaAuthor,
    options: Options<'a>,
    schema: Schema,
    /// The diagnostics, each with its file.
    faults: Vec<(usize, Diagnostic)>,
    documents: Vec<DocumentState>,
    imports: Vec<Import>,
    /// The files that have been read, by canonical path.
    files_by_path: HashMap<PathBuf, usize>,
    /// Canonical paths of the current document and of the documents that import it.
    import_stack: Vec<PathBuf>,
    /// The reasons for the diagnostics about failed imports, by their positions in `faults`.
    import_failures: HashMap<usize, ImportFailure>,
    pending_refs: Vec<PendingRef>,
    /// Number of bodies created by merging variants.
    merged_variant_count: usize,
    /// The bytes that are left for large patterns.
    pattern_budget: usize,
}

impl<'a> SchemaLoader<'a> {
    fn new(author: SchemaAuthor, options: Options<'a>) -> Self {
        Self {
            author,
            options,
            schema: Schema::default(),
            faults: Vec::new(),
            documents: Vec::new(),
            imports: Vec::new(),
            files_by_path: HashMap::new(),
            import_stack: Vec::new(),
            import_failures: HashMap::new(),
            pending_refs: Vec::new(),
            merged_variant_count: 0,
            pattern_budget: pattern::PATTERN_BUDGET,
        }
    }

    fn report(&mut self, file: usize, diagnostic: Diagnostic) {
        self.faults.push((file, diagnostic));
    }

    /// Hides the values of sensitive attributes in the documents and in the diagnostics.
    fn hide_secrets(&mut self) {
        for (file, document) in self.schema.files.iter().zip(&mut self.documents) {
            file.hide(mem::take(&mut document.secrets));
        }
        for (file, diagnostic) in &mut self.faults {
            SecretSource::of(&self.schema.files[*file]).hide_in(diagnostic);
        }
    }
}
