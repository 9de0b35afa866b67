//! Parses the expression that a user passes to `rf eval`.

use crate::db::ParsedFile;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::{FileReferences, Reference};
use crate::messages::syntax_error;
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::Node;
use std::path::Path;

/// A Terraform file around an expression, so that the expression is read like any other value.
pub(super) struct ExpressionFile {
    parsed: ParsedFile,
    expression_length: usize,
}

impl ExpressionFile {
    /// The text before the expression.
    const PREFIX: &str = "locals {\nvalue = ";

    pub(crate) fn new(expression: &str) -> Self {
        let text = format!("{}{expression}\n}}\n", Self::PREFIX);
        Self {
            parsed: ParsedFile::new(text.into(), FileType::TERRAFORM),
            expression_length: expression.len(),
        }
    }

    /// Returns the attribute with the expression, or the first syntax error.
    pub(crate) fn attribute(&self) -> Result<Node<'_>, Box<Diagnostic>> {
        if let Some(error) = self.parsed.errors().next() {
            return Err(error.clone().into());
        }

        // A line break in the expression can start another item, and a brace can start another block.
        let items: Vec<_> = self
            .parsed
            .document()
            .into_iter()
            .flat_map(|document| document.top_level().iter())
            .flat_map(|block| block.items().iter())
            .collect();
        if let [attribute] = items[..]
            && attribute.tree().is_some()
        {
            return Ok(attribute);
        }

        let whole_file = Span::new(0, self.parsed.text.len());
        Err(Diagnostic::new(syntax_error::NAME, whole_file, "expected one expression").into())
    }

    /// Returns the references in the expression.
    pub(crate) fn references(&self) -> Vec<Reference> {
        FileReferences::new(self.parsed.document(), Path::new("main.tf")).references
    }

    /// Moves the span of a diagnostic from the file to the text of the expression.
    pub(super) fn relocate(&self, mut diagnostic: Diagnostic) -> Diagnostic {
        let offset_in_expression = |offset: u32| {
            (offset as usize).saturating_sub(Self::PREFIX.len()).min(self.expression_length)
        };

        let Span { start, end } = diagnostic.span;
        diagnostic.span = Span::new(offset_in_expression(start), offset_in_expression(end));
        diagnostic
    }
}
