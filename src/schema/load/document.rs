//! Loading of a single document: its syntax and its top level.
//!
//! ```hcl
//! __schema = "https://…/draft/2026-09/.schema.hcl"
//! __id     = "local://service"
//!
//! import "network" { source = "network.schema.hcl" }
//!
//! body { … }
//! ```

use super::settings::{ParsedSchemaFile, SchemaSettings};
use super::{Draft, SchemaAuthor, SchemaLoader};
use crate::diagnostic::edit::{Edit, Fix};
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::messages::{duplicate_attribute, invalid_schema, wrong_type};
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::tolerance::Tolerances;
use crate::schema::validate::check_schema_document;
use crate::schema::{BodyId, recover};
use crate::source::file_types::FileType;
use crate::source::path::canonical_path;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json;
use crate::syntax::native::Reader;
use hcl_edit::Ident;
use std::collections::HashMap;
use std::path::Path;
use std::sync::Arc;

/// What has been read from a document so far.
pub(super) struct DocumentState {
    /// The value of `__id`.
    pub(super) id: Option<String>,
    /// `None` until the top level is read.
    pub(super) draft: Option<Draft>,
    pub(super) root: Option<BodyId>,
    /// The bodies that `ref` can refer to, by the `id` of their block.
    pub(super) shared_bodies: HashMap<String, SharedBody>,
    /// The imported files by alias, or `None` if the import failed.
    pub(super) aliases: HashMap<String, Option<usize>>,
    /// Spans that can reveal values of sensitive attributes.
    pub(super) secrets: Vec<Span>,
}

/// The body of a block with an `id`.
pub(super) struct SharedBody {
    pub(super) body: BodyId,
    pub(super) id_span: Span,
}

impl SchemaLoader<'_> {
    /// Loads a document with its imports, and returns its index.
    pub(super) fn load_document(&mut self, path: &Path, text: &str) -> usize {
        let file = self.schema.files.len();
        self.schema.files.push(Arc::new(RelatedFile::new(path, text)));
        self.documents.push(DocumentState {
            id: None,
            draft: None,
            root: None,
            shared_bodies: HashMap::new(),
            aliases: HashMap::new(),
            secrets: Vec::new(),
        });

        let canonical = canonical_path(path);
        self.files_by_path.insert(canonical.clone(), file);
        self.import_stack.push(canonical);

        let is_json = FileType::of(path).is_json;
        let result =
            if is_json { self.read_json(file, text) } else { self.read_native(file, text) };
        if let Err(syntax_errors) = result {
            if recover::may_declare_secrets(text) {
                self.documents[file].secrets = recover::values(text, is_json);
            }
            for error in syntax_errors {
                self.report(file, error);
            }
        }

        self.import_stack.pop();
        file
    }

    /// Reads a document in JSON syntax, or returns its syntax errors.
    fn read_json(&mut self, file: usize, text: &str) -> Result<(), Vec<Diagnostic>> {
        let tree = json::parse(text)?;

        self.report_duplicates(file, json::duplicates(text, &tree, json::Dialect::Hcl));
        self.read_top_level(file, Document::Json { text, value: &tree.value });
        Ok(())
    }

    /// Reads a document in native syntax, or returns its syntax errors.
    fn read_native(&mut self, file: usize, text: &str) -> Result<(), Vec<Diagnostic>> {
        let mut reader = Reader::default();
        let errors = reader.read(text);
        if !errors.is_empty() {
            return Err(errors);
        }

        self.report_duplicates(file, reader.duplicate_attributes(text));
        let Reader { tokens, outline } = &reader;
        self.read_top_level(file, Document::Native { text, tokens, outline });
        Ok(())
    }

    fn read_top_level(&mut self, index: usize, document: Document<'_>) {
        if self.author == SchemaAuthor::User {
            self.check_against_language(index, document);
        }

        // The draft is a setting of the top level, and does not change how that is read.
        let mut file = ParsedSchemaFile {
            document,
            index,
            draft: Draft::D2025,
            tolerances: Tolerances::empty(),
        };
        let settings = file.settings(document.root(), LANGUAGE.document);
        file.draft = if self.options.strict { Draft::D2026 } else { declared_draft(&settings) };
        if self.author == SchemaAuthor::BuiltIn {
            file.tolerances = settings.tolerances();
        }

        self.documents[index].draft = Some(file.draft);
        self.documents[index].id = settings.string("__id").map(|id| id.value);

        for import in settings.contents.blocks("import") {
            self.read_import(file, import);
        }
        if let Some(block) = settings.contents.blocks("body").next() {
            let body = self.read_body(file, block.body, file.origin(block.header), 0);
            self.documents[index].root = Some(self.add_body(index, body));
        }
    }

    /// Reports the attributes and keys that are set more than once, and drops other `diagnostics`.
    fn report_duplicates(&mut self, file: usize, diagnostics: Vec<Diagnostic>) {
        for diagnostic in diagnostics {
            if diagnostic.lint == duplicate_attribute::NAME {
                self.report(file, diagnostic);
            }
        }
    }

    /// Reports where a document does not match the schema language.
    fn check_against_language(&mut self, file: usize, document: Document<'_>) {
        let checked = check_schema_document(document, &LANGUAGE.schema, LANGUAGE.document);

        for mut diagnostic in checked.diagnostics {
            if diagnostic.lint == duplicate_attribute::NAME {
                // The check of the syntax finds most duplicates too.
                if self.has_reported_duplicate(file, diagnostic.span) {
                    continue;
                }
            } else {
                if diagnostic.lint == wrong_type::NAME {
                    let fix = wrap_label_name(document, diagnostic.span);
                    diagnostic = diagnostic.fix_if_any(fix);
                }

                // In a schema document, an unknown name or a wrong type makes the schema invalid.
                diagnostic.lint = invalid_schema::NAME;
            }
            self.report(file, diagnostic);
        }
    }

    fn has_reported_duplicate(&self, file: usize, span: Span) -> bool {
        self.faults.iter().any(|(fault_file, fault)| {
            *fault_file == file && fault.lint == duplicate_attribute::NAME && fault.span == span
        })
    }
}

/// Returns the fix for the value at `span`, if it is the string in `label_names = "name"`.
fn wrap_label_name(document: Document<'_>, span: Span) -> Option<Fix> {
    let name =
        document.attribute_at(span).filter(|setting| setting.is("label_names"))?.literal()?;

    // `"protocol, name"` is meant to be two labels.
    Ident::try_new(&*name.text).ok()?;
    Some(Fix::unsafe_edits(format!("write `[\"{}\"]`", name.text), Edit::around(span, "[", "]")))
}

/// Returns the draft in the URL or path of `__schema`.
fn declared_draft(top_level: &SchemaSettings<'_>) -> Draft {
    let Some(location) = top_level.string("__schema") else { return Draft::D2025 };

    // A relative path can start with `draft`.
    let is_latest = format!("/{}", location.value).contains("/draft/2026-09/");
    if is_latest { Draft::D2026 } else { Draft::D2025 }
}
