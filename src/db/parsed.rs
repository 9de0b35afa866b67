//! A file with its syntax.

use super::{Derived, Files};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UnreadableCause;
use crate::messages::{nesting_too_deep, syntax_error};
use crate::schema::recover;
use crate::semantic::types::{CauseTable, TemplateFile};
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::generated::is_markdown_marked_as_generated;
use crate::syntax::named_values::named_values;
use crate::syntax::native::Reader;
use crate::syntax::{conflict, json};
use std::cell::Cell;
use std::mem;
use std::path::Path;
use std::sync::{Arc, OnceLock};

/// A file with its tokens and outline. Values are parsed on demand; see [`Document::expression`].
pub(crate) struct ParsedFile {
    /// The type, by the name and the content.
    pub(crate) file_type: FileType,
    /// The text; empty if the file cannot be read.
    pub(crate) text: Arc<str>,
    /// Why the file cannot be read, if it can't.
    pub(crate) unreadable_cause: Option<UnreadableCause>,
    /// The diagnostics that depend only on the syntax.
    pub(crate) diagnostics: Vec<Diagnostic>,
    /// The tokens and the outline, in native syntax.
    pub(crate) native: Option<Reader>,
    /// The tree, if it is valid JSON.
    pub(crate) json: Option<json::Document>,
    /// The result of its check against the grammar of its language, which equal files share.
    pub(crate) grammar_errors: OnceLock<Vec<Diagnostic>>,
}

thread_local! {
    /// The memory for tokens and outlines that a thread reuses for each file that it parses.
    static BUFFERS: Cell<Reader> = Cell::default();
}

impl Derived for ParsedFile {
    const IS_SHARED: bool = true;

    fn is_temporary(&self) -> bool {
        true
    }

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file_type = FileType::of(path);
        match files.text(path) {
            Some(text) => Self::new(text, file_type),
            None => Self {
                unreadable_cause: Some(files.why_unreadable(path)),
                ..Self::unparsed(Arc::default(), file_type)
            },
        }
    }
}

impl ParsedFile {
    /// Parses the text of a file whose name implies `file_type`.
    pub(crate) fn new(text: Arc<str>, file_type: FileType) -> Self {
        let mut file = Self::parse_in_buffers(text, file_type);

        // The file keeps a copy without spare capacity, and the buffers go back to the thread.
        if let Some(reader) = &mut file.native {
            let copy = Reader { tokens: reader.tokens.clone(), outline: reader.outline.copy() };
            BUFFERS.set(mem::replace(reader, copy));
        }
        file
    }

    /// Parses a text for one call of `read`, which is faster than keeping its syntax.
    pub(crate) fn read_once<T>(
        text: Arc<str>,
        file_type: FileType,
        read: impl FnOnce(&Self) -> T,
    ) -> T {
        let file = Self::parse_in_buffers(text, file_type);
        let result = read(&file);

        if let Some(reader) = file.native {
            BUFFERS.set(reader);
        }
        result
    }

    fn unparsed(text: Arc<str>, file_type: FileType) -> Self {
        Self {
            file_type,
            text,
            unreadable_cause: None,
            diagnostics: Vec::new(),
            native: None,
            json: None,
            grammar_errors: OnceLock::new(),
        }
    }

    /// Parses a text into the [`BUFFERS`] of this thread, which the caller has to put back.
    fn parse_in_buffers(text: Arc<str>, file_type: FileType) -> Self {
        let mut file = Self::unparsed(text, file_type);
        if file_type.is_json {
            match json::parse(&file.text) {
                Ok(tree) => file.json = Some(tree),
                Err(errors) => {
                    file.diagnostics.extend(errors);
                }
            }
        } else if file_type != FileType::MARKDOWN {
            let mut reader = BUFFERS.take();
            file.diagnostics = reader.lint(&file.text, file_type.vocabulary());
            file.file_type = file_type.with_content(&file.text, &reader);
            file.native = Some(reader);
        }
        file
    }

    /// Returns the attributes and blocks, unless the file is unreadable or invalid JSON.
    pub(crate) fn document(&self) -> Option<Document<'_>> {
        let text = &self.text;
        match &self.native {
            Some(Reader { tokens, outline }) => Some(Document::Native { text, tokens, outline }),
            None => Some(Document::Json { text, value: &self.json.as_ref()?.value }),
        }
    }

    /// Returns the attributes and blocks if all of them could be read.
    pub(crate) fn valid_document(&self) -> Option<Document<'_>> {
        if self.has_errors() {
            return None;
        }
        self.document()
    }

    /// Returns the errors after which items can be missing.
    pub(crate) fn errors(&self) -> impl Iterator<Item = &Diagnostic> {
        let lints = [syntax_error::NAME, nesting_too_deep::NAME];
        self.diagnostics.iter().filter(move |diagnostic| lints.contains(&diagnostic.lint))
    }

    fn has_errors(&self) -> bool {
        self.errors().next().is_some()
    }

    /// Checks whether its syntax errors are merge conflicts. It then contains two versions at once.
    pub(crate) fn has_conflict(&self) -> bool {
        self.has_errors() && !conflict::find(&self.text).is_empty()
    }

    /// Checks whether its first comments say that a program writes it.
    pub(crate) fn is_marked_as_generated(&self) -> bool {
        if self.file_type == FileType::MARKDOWN {
            return is_markdown_marked_as_generated(&self.text);
        }
        self.document().is_some_and(Document::is_marked_as_generated)
    }

    /// Returns the spans of all values, in order. After a syntax error, it returns everything that may be a value.
    pub(crate) fn value_spans(&self) -> Vec<Span> {
        if self.valid_document().is_none() {
            return recover::values(&self.text, self.file_type.is_json);
        }
        named_values(&self.text, |_| true).iter().map(|value| value.span).collect()
    }
}

// These types belong to a layer below the cache, which cannot implement `Derived` for them.

impl Derived for CauseTable {
    fn derive(_: &Path, _: Files<'_>) -> Self {
        Self::default()
    }
}

impl Derived for TemplateFile {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        Self::new(files.text_up_to(path, Self::MAX_SIZE))
    }
}
