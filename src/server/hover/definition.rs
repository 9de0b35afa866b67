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
use crate::syntax::document::Node;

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
        item: syntax.document().top_level().iter().next()?,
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
    syntax.document().top_level().iter().any(|item| item.attribute("description").is_some())
}

/// The attribute or block that defines a symbol.
struct SymbolDefinition<'a> {
    symbol: &'a Symbol,
    /// The definition, which is parsed by itself. Its spans start at `start_in_file`.
    item: Node<'a>,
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
        if let Some(value) = self.item.attribute("description").and_then(Node::value)
            && let Some(eval::Value::String(description)) =
                value_of(self.item.document().text(), value)
        {
            markdown.extend(["\n\n", &description]);
        }
        markdown
    }

    /// Returns the header of a block, or an attribute with its value.
    fn headline(&self) -> String {
        let item = self.item;
        if item.is_block() {
            item.text(item.header()).to_owned()
        } else if self.is_secret(item.extent()) {
            format!("{} = {HIDDEN}", item.name())
        } else {
            item.text(item.extent()).to_owned()
        }
    }

    /// Returns the code of an attribute that describes the symbol, such as the `type` of a variable.
    fn metadata(&self, name: &str) -> Option<&str> {
        // In a block with a type label or a source, `type` and `default` are ordinary arguments.
        if self.symbol.type_name.is_some() || self.item.attribute("source").is_some() {
            return None;
        }
        self.attribute_code(name)
    }

    fn has_secret_default(&self) -> bool {
        self.attribute_code("sensitive").is_some_and(|code| code != "false")
            || self.item.attribute("default").is_some_and(|it| self.is_secret(it.value_span()))
    }

    fn is_secret(&self, span: Span) -> bool {
        self.secrets.iter().any(|secret| secret.overlaps(span.shifted(self.start_in_file)))
    }

    fn attribute_code(&self, name: &str) -> Option<&str> {
        Some(self.item.text(self.item.attribute(name)?.value_span()))
    }
}
