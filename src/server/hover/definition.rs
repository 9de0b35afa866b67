//! The hover text for a symbol, which sums up its definition.
//!
//! For `var.region` and this definition, the text has the header, the type, the default and the description:
//!
//! ```hcl
//! variable "region" {
//!   type        = string
//!   default     = "eu-west-1"
//!   description = "The region of all resources."
//! }
//! ```

use super::{HoverText, abridged, type_name};
use crate::diagnostic::HIDDEN;
use crate::languages::interface::symbols::Symbol;
use crate::project::FileOccurrences;
use crate::quoting::code_block;
use crate::schema::evaluate::value_of;
use crate::semantic::eval;
use crate::semantic::types::Type;
use crate::server::cursor_context::CursorContext;
use crate::server::session::DocumentContext;
use crate::server::syntax::DocumentSyntax;
use crate::span::Span;
use crate::syntax::document::ValueRef;
use crate::syntax::literal::span_of;
use crate::syntax::token::Token;

/// Returns the definition of the symbol at the cursor, with its type, default and description.
pub(super) fn describe_symbol(
    context: &CursorContext<'_>,
    inferred_type: Option<&Type>,
) -> Option<HoverText> {
    let DocumentContext { project, path, text, .. } = context.document;
    let occurrence = project.symbol_at(path, text, context.cursor.offset)?;
    let files = project.definitions_of(path, &occurrence.symbol)?;
    let (file, extent) = best_definition(&files)?;

    let syntax = DocumentSyntax::new(&file.text[extent.range()]);
    let definition = SymbolDefinition {
        symbol: &occurrence.symbol,
        syntax: &syntax,
        index: syntax.item_indexes(None).next()?,
        start_in_file: extent.start,
        secrets: &project.secrets_seen_from(path, &file.path, &file.text),
    };
    Some(HoverText { markdown: definition.to_markdown(inferred_type), span: occurrence.name })
}

/// Returns the file and the span of the definition to show.
///
/// A symbol of Rootform can have several definitions, some of which only name it. The first definition
/// that has a description is therefore preferred.
fn best_definition(files: &[FileOccurrences]) -> Option<(&FileOccurrences, Span)> {
    let mut definitions = files.iter().flat_map(|file| {
        let extents = file.occurrences.iter().filter_map(|occurrence| occurrence.role.definition());
        extents.map(move |extent| (file, extent))
    });

    let described =
        definitions.clone().find(|(file, extent)| has_description(&file.text[extent.range()]));
    described.or_else(|| definitions.next())
}

/// Checks whether the code of a `definition` is a block with the attribute `description`.
fn has_description(definition: &str) -> bool {
    let syntax = DocumentSyntax::new(definition);
    let Some(index) = syntax.item_indexes(None).next() else { return false };
    syntax.item(index).is_block() && syntax.value(index, "description").is_some()
}

/// The attribute or block that defines a symbol.
struct SymbolDefinition<'a> {
    symbol: &'a Symbol,
    /// The syntax of only the definition. Its spans start at `start_in_file`.
    syntax: &'a DocumentSyntax<'a>,
    /// The index of the attribute or block in `syntax`.
    index: usize,
    start_in_file: u32,
    /// The spans of the secrets in the whole file.
    secrets: &'a [Span],
}

impl SymbolDefinition<'_> {
    /// Returns the header, the type, the default and the description. An inferred type replaces the declared type.
    fn to_markdown(&self, inferred_type: Option<&Type>) -> String {
        let mut lines = vec![self.headline()];

        if let Some(shown_type) =
            inferred_type.map(type_name).or_else(|| self.metadata("type").map(abridged))
        {
            lines.push(format!("type: {shown_type}"));
        }
        if let Some(default) = self.metadata("default") {
            let shown_default = if self.has_secret_default() { HIDDEN } else { default };
            lines.push(format!("default: {}", abridged(shown_default)));
        }

        let mut markdown = code_block(&lines.join("\n"));
        if let Some(tokens) = self.attribute_tokens("description")
            && let Some(eval::Value::String(description)) =
                value_of(self.syntax.text, ValueRef::Native(tokens))
        {
            markdown.extend(["\n\n", &description]);
        }
        markdown
    }

    /// Returns the header of a block, or an attribute with its value.
    fn headline(&self) -> String {
        let syntax = self.syntax;
        let item = syntax.item(self.index);

        if item.is_block() {
            syntax.text[syntax.header_span(item).range()].to_owned()
        } else if self.is_secret(syntax.span(item)) {
            format!("{} = {HIDDEN}", syntax.name(item))
        } else {
            syntax.text[syntax.span(item).range()].to_owned()
        }
    }

    /// Returns the code of an attribute that describes the symbol, such as the `type` of a variable.
    fn metadata(&self, name: &str) -> Option<&str> {
        // In a block with a type label or a source, `type` and `default` are ordinary arguments.
        if self.symbol.type_name.is_some() || self.attribute_tokens("source").is_some() {
            return None;
        }
        self.attribute_code(name)
    }

    fn has_secret_default(&self) -> bool {
        self.attribute_code("sensitive").is_some_and(|code| code != "false")
            || self
                .attribute_tokens("default")
                .is_some_and(|default| self.is_secret(span_of(default)))
    }

    fn is_secret(&self, span: Span) -> bool {
        self.secrets.iter().any(|secret| secret.overlaps(span.shifted(self.start_in_file)))
    }

    /// Returns the value of an attribute in the definition, if the definition is a block.
    fn attribute_tokens(&self, name: &str) -> Option<&[Token]> {
        if !self.syntax.item(self.index).is_block() {
            return None;
        }
        self.syntax.value(self.index, name)
    }

    fn attribute_code(&self, name: &str) -> Option<&str> {
        Some(&self.syntax.text[span_of(self.attribute_tokens(name)?).range()])
    }
}
