//! Loading of schema documents in native or JSON syntax, including their imports, into body
//! schemas.
//!
//! Documents with errors are read as far as possible, so that all errors are reported at once.
//! Callers decide whether to use such a schema. Nothing is downloaded: URLs are only read if the
//! caller provides a local copy.

mod attribute;
mod block;
mod body;
mod condition;
mod contradictions;
mod imports;
mod reading;
mod refs;

use super::match_body::check;
use super::meta_schema::{LANGUAGE, Language};
use super::rules::Origin;
use super::validate::check_document;
use super::{BodyId, Schema, recover};
use crate::diagnostic::redact::SecretSource;
use crate::diagnostic::{Diagnostic, RelatedFile, Severity};
use crate::languages::FileType;
use crate::messages::{duplicate_attribute, invalid_schema};
use crate::source::Documents;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::native::Reader;
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

pub use imports::{beside, digest};

/// Maximum depth of nested imports.
const MAX_DEPTH: usize = 16;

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
    load_from(Author::User, path, text, options)
}

/// The source of a document.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Author {
    User,
    /// A test checks such a document against the schema language, so that no run has to.
    BuiltIn,
}

pub(super) fn load_from(author: Author, path: &Path, text: &str, options: Options<'_>) -> Loaded {
    let mut loader = Loader {
        author,
        options,
        schema: Schema::default(),
        faults: Vec::new(),
        documents: Vec::new(),
        known: HashMap::new(),
        stack: Vec::new(),
        pending: Vec::new(),
        merged: 0,
        pattern_budget: block::PATTERN_BUDGET,
        imports: Vec::new(),
        secrets: Vec::new(),
        import_failures: HashMap::new(),
    };

    let first = loader.document(path, text);
    loader.resolve_refs();
    if author == Author::User {
        loader.report_contradictions();
    }
    loader.drop_unused(first);

    for (at, file) in loader.schema.files.iter().enumerate() {
        let of_file = loader.secrets.iter().filter(|(of, _)| *of == at);
        file.hide(of_file.map(|(_, span)| *span).collect());
    }
    for (file, diagnostic) in &mut loader.faults {
        SecretSource::of(&loader.schema.files[*file]).hide_in(diagnostic);
    }

    let document = loader.documents.swap_remove(first);
    Loaded {
        schema: loader.schema,
        root: document.root,
        faults: loader.faults,
        draft: document.draft,
        id: document.id,
        imports: loader.imports,
    }
}

/// State of a document that is being loaded.
struct Loading {
    draft: Draft,
    /// ID of the document.
    id: Option<String>,
    root: Option<BodyId>,
    /// Bodies that can be shared, by ID, with the span of the ID.
    ids: HashMap<String, (BodyId, Span)>,
    /// Indexes of imported documents by alias, or `None` if the import failed.
    aliases: HashMap<String, Option<usize>>,
}

/// Block that refers to the body of another block.
struct Pending {
    /// Placeholder until the reference is resolved.
    body: BodyId,
    document: usize,
    /// Reference as written, such as `block_header.node`.
    names: String,
    span: Span,
}

struct Loader<'a> {
    author: Author,
    options: Options<'a>,
    schema: Schema,
    faults: Vec<(usize, Diagnostic)>,
    documents: Vec<Loading>,
    /// Indexes of documents by canonical path.
    known: HashMap<PathBuf, usize>,
    /// Canonical paths of the current document and those that import it.
    stack: Vec<PathBuf>,
    pending: Vec<Pending>,
    /// Number of bodies created by merging variants.
    merged: usize,
    /// The bytes that are left for large patterns.
    pattern_budget: usize,
    imports: Vec<Import>,
    /// Spans that can reveal values of sensitive attributes, with the index of the document.
    secrets: Vec<(usize, Span)>,
    /// The reasons for those of `faults` that are at an `import` block, by their positions.
    import_failures: HashMap<usize, imports::Failure>,
}

impl Loader<'_> {
    /// Loads a document with its imports, and returns its index.
    fn document(&mut self, path: &Path, text: &str) -> usize {
        let file = self.schema.files.len();
        let related = RelatedFile::new(path, text);
        self.schema.files.push(Arc::new(related));
        self.documents.push(Loading {
            draft: Draft::D2025,
            id: None,
            root: None,
            ids: HashMap::new(),
            aliases: HashMap::new(),
        });

        let canonical = std::fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
        self.known.insert(canonical.clone(), file);
        self.stack.push(canonical);

        if FileType::of(path).is_json {
            match json::parse(text) {
                Ok(tree) => {
                    self.report_duplicates(file, json::duplicates(text, &tree, json::Dialect::Hcl));
                    self.read(file, Document::Json { text, value: &tree.value });
                }
                Err(diagnostics) => self.unreadable(file, text, diagnostics),
            }
        } else {
            let mut reader = Reader::default();
            let errors = reader.read(text);
            if errors.is_empty() {
                self.report_duplicates(file, reader.duplicate_attributes(text));
                let Reader { tokens, outline } = &reader;
                self.read(file, Document::Native { text, tokens, outline });
            } else {
                self.unreadable(file, text, errors);
            }
        }
        self.stack.pop();
        file
    }

    /// Reports the syntax errors of a document, and hides its values if any could be sensitive.
    fn unreadable(&mut self, file: usize, text: &str, diagnostics: Vec<Diagnostic>) {
        if text.contains("sensitive") {
            let json = FileType::of(&self.schema.files[file].path).is_json;
            let values = recover::values(text, json);
            self.secrets.extend(values.into_iter().map(|span| (file, span)));
        }
        self.faults.extend(diagnostics.into_iter().map(|diagnostic| (file, diagnostic)));
    }

    /// Reports attributes and keys that are set more than once.
    fn report_duplicates(&mut self, file: usize, diagnostics: Vec<Diagnostic>) {
        let twice = diagnostics
            .into_iter()
            .filter(|diagnostic| diagnostic.lint == duplicate_attribute::NAME);
        self.faults.extend(twice.map(|diagnostic| (file, diagnostic)));
    }

    /// Reports where a document does not match the schema language.
    fn check_language(&mut self, file: usize, document: Document<'_>, language: &Language) {
        let checked = check_document(document, &language.schema, language.document);
        for mut diagnostic in checked.diagnostics {
            if diagnostic.lint == duplicate_attribute::NAME {
                let same = |(of, other): &(usize, Diagnostic)| {
                    *of == file
                        && other.lint == duplicate_attribute::NAME
                        && other.span == diagnostic.span
                };
                if self.faults.iter().any(same) {
                    continue;
                }
            } else {
                diagnostic.lint = invalid_schema::NAME;
                diagnostic.code = None;
            }
            self.faults.push((file, diagnostic));
        }
    }

    fn read(&mut self, file: usize, document: Document<'_>) {
        let language = &*LANGUAGE;
        if self.author == Author::User {
            self.check_language(file, document, language);
        }

        let found = check(document, document.root(), &language.schema, language.document);
        let mut reading = reading::Reading { document, file, draft: Draft::D2025 };
        let newest = reading
            .text(&found, "__schema")
            .is_some_and(|text| format!("/{}", text.value).contains("/draft/2026-09/"));
        if newest || self.options.strict {
            reading.draft = Draft::D2026;
        }
        self.documents[file].draft = reading.draft;
        self.documents[file].id = reading.text(&found, "__id").map(|text| text.value);

        for block in found.blocks("import") {
            self.import(&reading, block);
        }
        if let Some(block) = found.blocks("body").next() {
            let origin = Origin { file, span: block.header };
            let raw = self.raw_body(&reading, block.body, origin, 0);
            let root = self.finish(file, raw);
            self.documents[file].root = Some(root);
        }
    }

    /// Adds a diagnostic for the document with the index `file`.
    fn fault(&mut self, file: usize, diagnostic: Diagnostic) {
        self.faults.push((file, diagnostic));
    }
}
