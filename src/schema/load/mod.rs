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

pub(crate) use files::{beside, digest};

use super::{Body, BodyId, Schema};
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
pub(crate) struct Loaded {
    /// Bodies of the document and its imports.
    pub(crate) schema: Schema,
    /// Root body of the document.
    pub(crate) root: Option<BodyId>,
    /// Diagnostics about the documents, each with the index of its document in [`Schema::files`].
    /// The index of the main document is 0.
    pub(crate) faults: Vec<(usize, Diagnostic)>,
    /// ID of the document.
    pub(crate) id: Option<String>,
}

impl Loaded {
    /// Returns the diagnostics that prevent the schema from being used.
    pub(crate) fn errors(&self) -> impl Iterator<Item = &(usize, Diagnostic)> {
        self.faults.iter().filter(|(_, diagnostic)| diagnostic.severity == Severity::Error)
    }

    /// Returns the text of the main document.
    pub(crate) fn text(&self) -> Option<&str> {
        self.schema.files.first().map(|file| file.text.as_str())
    }

    /// Returns the spans in the main document that can reveal values of sensitive attributes, in
    /// order.
    pub(crate) fn secrets(&self) -> &[Span] {
        self.schema.files.first().map_or(&[], |file| file.hidden())
    }
}

/// Version of the schema language.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Draft {
    /// `draft/2025-10/`, which is the default.
    D2025,
    /// `draft/2026-09/`
    D2026,
}

/// Options for loading documents.
#[derive(Clone, Copy)]
pub(crate) struct Options<'a> {
    /// Whether every document is read as one of the latest draft.
    pub(crate) strict: bool,
    /// Returns the path of the local copy of a URL, if there is one.
    pub(crate) local: &'a dyn Fn(&str) -> Option<PathBuf>,
    /// Source of imported documents.
    pub(crate) documents: &'a Documents,
}

/// Loads the document `text`. Imports are resolved relative to `path`, which does not have to
/// exist.
pub(crate) fn load(path: &Path, text: &str, options: Options<'_>) -> Loaded {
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
        loader.schema.bodies_mut().for_each(Body::resolve_aliases);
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
        id: main_document.id,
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
