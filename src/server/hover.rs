//! Hover: types, definitions of symbols, what a schema says about an item, and pages of lints.

use super::cursor_context::CursorContext;
use super::session::{DocumentContext, Session};
use super::syntax::DocumentSyntax;
use crate::diagnostic::HIDDEN;
use crate::eval;
use crate::lint::{Group, LintDeclaration};
use crate::project::FileOccurrences;
use crate::schema::docs::{description, sentences};
use crate::schema::evaluate::value_of;
use crate::schema::{Attribute, Block, ExampleSyntax, Item, SchemaItemKind, Value};
use crate::span::Span;
use crate::symbol::Symbol;
use crate::syntax::document::ValueRef;
use crate::syntax::literal::span_of;
use crate::syntax::token::Token;
use crate::types::{Marks, Type};
use gen_lsp_types::{Contents, Hover, HoverParams, MarkupContent, MarkupKind};

/// Maximum number of characters of a type or a default that are shown.
const MAX_LENGTH: usize = 1000;

/// Returns the documentation of the code at a position.
pub(super) fn hover(session: &mut Session, params: &HoverParams) -> Option<Hover> {
    let params = &params.text_document_position_params;
    let document = session.checked_document(&params.text_document)?;
    let offset = document.positions.offset(params.position);
    let syntax = DocumentSyntax::or_empty(&document);
    let context = CursorContext::new(&document, &syntax, offset);

    let mut hover_text = describe_cursor(&context);
    if let Some((addition, span)) = context.editor.hover(&context.cursor) {
        match &mut hover_text {
            Some(text) => text.markdown.extend(["\n\n", &addition]),
            None => hover_text = Some(HoverText { markdown: addition, span }),
        }
    }
    let HoverText { markdown, span } = hover_text?;

    let markup = MarkupContent { kind: MarkupKind::Markdown, value: markdown };
    let range = document.positions.range(span);
    Some(Hover { contents: Contents::MarkupContent(markup), range: Some(range) })
}

/// A text to show, with the code that it is about.
struct HoverText {
    markdown: String,
    span: Span,
}

/// Returns the most specific text about the code at the cursor.
fn describe_cursor(context: &CursorContext<'_>) -> Option<HoverText> {
    let typed_code = context.editor.type_at(&context.cursor).filter(|(_, of)| !of.is_unknown());
    let inferred_type = typed_code.as_ref().map(|(_, of)| of);

    let description = describe_symbol(context, inferred_type)
        .or_else(|| describe_lint(context))
        .or_else(|| describe_declared_item(context))
        .or_else(|| describe_function(context));
    if description.is_some() {
        return description;
    }

    let (span, inferred_type) = typed_code?;
    Some(HoverText { markdown: code_block(&type_name(&inferred_type)), span })
}

/// Returns the definition of the symbol at the cursor, with its type, default and description.
fn describe_symbol(context: &CursorContext<'_>, inferred_type: Option<&Type>) -> Option<HoverText> {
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
/// An emission of Rootform only names its symbol, so the first definition with a description is preferred.
fn best_definition(files: &[FileOccurrences]) -> Option<(&FileOccurrences, Span)> {
    let mut first = None;
    for file in files {
        for extent in file.occurrences.iter().filter_map(|occurrence| occurrence.role.definition())
        {
            if file.text[extent.range()].contains("description") {
                return Some((file, extent));
            }
            first.get_or_insert((file, extent));
        }
    }
    first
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

        let inferred_type = inferred_type.map(type_name);
        if let Some(shown_type) = inferred_type.as_deref().or_else(|| self.property("type")) {
            lines.push(format!("type: {}", abridged(shown_type)));
        }
        if let Some(default) = self.property("default") {
            let shown_default = if self.has_secret_default() { HIDDEN } else { default };
            lines.push(format!("default: {}", abridged(shown_default)));
        }

        let mut markdown = code_block(&lines.join("\n"));
        if let Some(tokens) = self.value("description")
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
    fn property(&self, name: &str) -> Option<&str> {
        // In a block with a type label or a source, `type` and `default` are ordinary arguments.
        if self.symbol.type_name.is_some() || self.value("source").is_some() {
            return None;
        }
        self.value_code(name)
    }

    fn has_secret_default(&self) -> bool {
        self.value_code("sensitive").is_some_and(|code| code != "false")
            || self.value("default").is_some_and(|default| self.is_secret(span_of(default)))
    }

    fn is_secret(&self, span: Span) -> bool {
        self.secrets.iter().any(|secret| secret.overlaps(span.shifted(self.start_in_file)))
    }

    /// Returns the value of an attribute in the definition, if the definition is a block.
    fn value(&self, name: &str) -> Option<&[Token]> {
        if !self.syntax.item(self.index).is_block() {
            return None;
        }
        self.syntax.value(self.index, name)
    }

    fn value_code(&self, name: &str) -> Option<&str> {
        Some(&self.syntax.text[span_of(self.value(name)?).range()])
    }
}

/// Returns the page of the lint or group whose name is at the cursor in `# rf-lint: allow(…)`.
fn describe_lint(context: &CursorContext<'_>) -> Option<HoverText> {
    let CursorContext { document, syntax, cursor, .. } = context;
    let token = syntax.token_at(cursor.offset)?;
    let comment = token.text(syntax.text);
    if !token.kind.is_comment() || !comment.contains("rf-lint:") {
        return None;
    }

    let name_span = word_at(comment, cursor.offset - token.span.start as usize)?;
    let name = &comment[name_span.range()];

    let page = if let Some(lint) = LintDeclaration::named(name) {
        lint.page.to_owned()
    } else if let Some(group) = Group::from_name(name) {
        group.about().to_owned()
    } else {
        let custom_lints = document.project.custom_lints_of(&document.path);
        custom_lints.iter().find(|lint| lint.name == name)?.page()
    };
    Some(HoverText { markdown: page, span: name_span.shifted(token.span.start) })
}

/// Returns the span of the letters, digits, `-` and `_` around `offset`.
fn word_at(text: &str, offset: usize) -> Option<Span> {
    let is_word_char = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
    let (before, after) = text.split_at_checked(offset)?;

    let start = before.trim_end_matches(is_word_char).len();
    let end = text.len() - after.trim_start_matches(is_word_char).len();
    Some(Span::new(start, end))
}

/// Returns what the schema says about the attribute or block whose name is at the cursor.
fn describe_declared_item(context: &CursorContext<'_>) -> Option<HoverText> {
    let CursorContext { syntax, cursor, .. } = context;
    let item = syntax.item(syntax.item_at(cursor.offset)?);
    let name_span = syntax.tokens()[item.name].span;
    if cursor.offset > name_span.end as usize {
        return None;
    }

    let kind = SchemaItemKind::block_if(item.is_block());
    let name = syntax.name(item);
    let declared = context.declared_items().into_iter().find(|declared| declared.is(kind, name))?;
    let markdown = match declared {
        Item::Attribute(attribute) => attribute_docs(&attribute),
        Item::Block(block) => block_docs(&block),
    };
    Some(HoverText { markdown, span: name_span })
}

/// Returns the signature of the function whose name is at the cursor.
fn describe_function(context: &CursorContext<'_>) -> Option<HoverText> {
    let name_span = context.syntax.token_at(context.cursor.offset)?.span;
    let next_token = context.syntax.tokens_before(name_span.end as usize).len();
    let signature = context.called_function(next_token)?;
    Some(HoverText { markdown: code_block(signature.label), span: name_span })
}

/// Returns the documentation of an attribute in Markdown.
pub(super) fn attribute_docs(attribute: &Attribute) -> String {
    let name = &attribute.name;
    let mut signature = if let Some(rules) = &attribute.rules {
        format!("{name}: {}", rules.of)
    } else if let Value::Enum(values) = &attribute.value {
        format!("{name}: {}", values.join(" | "))
    } else {
        name.to_string()
    };
    if attribute.required {
        signature.push_str(" (required)");
    }

    let description = attribute.rules.as_deref().map(description).unwrap_or_default();
    format!("{}\n\n{description}", code_block(&signature))
}

/// Returns the documentation of a block in Markdown.
pub(super) fn block_docs(block: &Block) -> String {
    let example = block.example(ExampleSyntax::Native);
    format!("{}\n\n{}", code_block(&example), sentences(block).join(" "))
}

/// Returns the name of a type, without the keys of a secret value.
fn type_name(value: &Type) -> String {
    let is_secret = value.all_marks().has(Marks::HIDDEN);
    if is_secret && value.is_keyed() {
        "object".to_owned()
    } else if is_secret && value.is_sequence() {
        "list".to_owned()
    } else {
        abridged(&value.to_string())
    }
}

/// Cuts a text off after [`MAX_LENGTH`] characters.
pub(super) fn abridged(text: &str) -> String {
    match text.char_indices().nth(MAX_LENGTH) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}

fn code_block(code: &str) -> String {
    format!("```hcl\n{code}\n```")
}
