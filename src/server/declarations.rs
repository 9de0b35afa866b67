//! The quick fix that declares a missing name, such as a variable or a concept. The name may also be a typo, so this is
//! not a fix of the diagnostic, which `rf lint --fix` would apply.

use super::cursor_context::CursorContext;
use super::expected_type::type_of_variable;
use super::session::DocumentContext;
use super::syntax::DocumentSyntax;
use crate::diagnostic::Diagnostic;
use crate::languages::interface::symbols::{Occurrence, Symbol};
use crate::messages::unknown_symbol;
use crate::project::FileEdits;
use crate::syntax::edit::{NewItems, Position, Spacing, block_around};

/// The kinds of symbols that a block declares, such as `variable "zone" {}`. The type of the block is the kind.
const BLOCK_KINDS: [&str; 4] = ["concept", "context", "relation", "variable"];

/// The kind of symbol that an attribute in `locals` declares.
const LOCAL_VALUE: &str = "local value";

/// A symbol that a document uses, but that is not declared.
pub(super) struct MissingDeclaration {
    symbol: Symbol,
    /// The offset of the end of its name in the document.
    end: usize,
}

impl MissingDeclaration {
    /// Returns the declaration that a diagnostic asks for.
    pub(super) fn of(document: &DocumentContext<'_>, diagnostic: &Diagnostic) -> Option<Self> {
        if diagnostic.lint != unknown_symbol::NAME {
            return None;
        }
        DocumentSyntax::if_native(document)?;

        let DocumentContext { project, path, text, .. } = document;
        let Occurrence { symbol, name, .. } =
            project.symbol_at(path, text, diagnostic.span.end as usize)?;
        let can_be_declared = BLOCK_KINDS.contains(&symbol.kind) || symbol.kind == LOCAL_VALUE;
        if !can_be_declared || symbol.owner.is_some() || !symbol.call_path.is_empty() {
            return None;
        }

        // `var.count` cannot be declared.
        project.check_new_name(path, &symbol, &symbol.name).ok()?;
        Some(Self { symbol, end: name.end as usize })
    }

    pub(super) fn title(&self) -> String {
        format!("Declare the {} `{}`", self.symbol.kind, self.symbol.name)
    }

    /// Returns the edits that add the declaration.
    pub(super) fn edits(&self, document: &DocumentContext<'_>) -> Option<FileEdits> {
        if self.symbol.kind == LOCAL_VALUE {
            self.declare_local_value(document)
        } else {
            self.declare_with_block(document)
        }
    }

    /// Adds a block to the file that has the other blocks of its type, or else to the document.
    fn declare_with_block(&self, document: &DocumentContext<'_>) -> Option<FileEdits> {
        let (path, text) = document
            .project
            .file_with_most_definitions(&document.path, &self.symbol)
            .unwrap_or_else(|| (document.path.clone(), document.text.into()));

        let syntax = DocumentSyntax::new(document.text);
        let value_type = type_of_variable(&CursorContext::new(document, &syntax, self.end));
        let body = value_type.map_or_default(|value_type| format!("  type = {value_type}\n"));

        let block = format!("{} \"{}\" {{\n{body}}}", self.symbol.kind, self.symbol.name);
        let edits = DocumentSyntax::new(&text).document().append(spaced(block))?;
        Some(FileEdits { path, text, edits })
    }

    /// Adds an attribute to the last `locals` block of the document, or else adds such a block.
    fn declare_local_value(&self, document: &DocumentContext<'_>) -> Option<FileEdits> {
        let syntax = DocumentSyntax::new(document.text);
        let attribute = format!("{} = null", self.symbol.name);

        let locals = syntax.document().top_level().blocks("locals", 0).last();
        let edits = locals
            .and_then(|block| block.edit().insert(&attribute, Position::End))
            .or_else(|| syntax.document().append(spaced(block_around("locals", &attribute))))?;
        Some(FileEdits { path: document.path.clone(), text: document.text.into(), edits })
    }
}

fn spaced(block: String) -> NewItems {
    NewItems::new([block], Spacing::BlankLine)
}
