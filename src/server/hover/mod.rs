//! Hover: types, definitions of symbols, what a schema says about an item, and pages of lints.

mod definition;
mod type_layout;

use super::cursor_context::CursorContext;
use super::session::Session;
use super::syntax::DocumentSyntax;
use crate::lint::{Group, LintDeclaration};
use crate::quoting::code_block;
use crate::schema::docs::{block_sentences, describe_attribute};
use crate::schema::{Attribute, Block, ExampleSyntax, Item, SchemaItemKind, Value};
use crate::semantic::types::{Marks, Type};
use crate::span::Span;
use crate::syntax::directives::MARK;
use crate::text::is_ascii_name_part;
use definition::describe_symbol;
use gen_lsp_types::{Contents, Hover, HoverParams};
use type_layout::lay_out_type;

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

    // The language can add to the text, or have a text for code that has none so far.
    if let Some((addition, span)) = context.editor.hover(&context.cursor) {
        match &mut hover_text {
            Some(text) => text.markdown = format!("{}\n\n{addition}", text.markdown.trim_end()),
            None => hover_text = Some(HoverText { markdown: addition, span }),
        }
    }
    let HoverText { markdown, span } = hover_text?;

    let markup = document.view.client.hover_format.convert(markdown);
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
    let typed_code =
        context.editor.type_at(&context.cursor).filter(|(_, value)| !value.is_unknown());
    let inferred_type = typed_code.as_ref().map(|(_, value)| value);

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

/// Returns the page of the lint or group whose name is at the cursor in `# rf-lint: allow(…)`.
fn describe_lint(context: &CursorContext<'_>) -> Option<HoverText> {
    let CursorContext { document, syntax, cursor, .. } = context;
    let token = syntax.token_at(cursor.offset)?;
    let comment = token.text(syntax.text);
    if !token.kind.is_comment() || !comment.contains(MARK) {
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
    let (before, after) = text.split_at_checked(offset)?;

    let start = before.trim_end_matches(is_ascii_name_part).len();
    let end = text.len() - after.trim_start_matches(is_ascii_name_part).len();
    Some(Span::new(start, end))
}

/// Returns what the schema says about the attribute or block whose name is at the cursor.
fn describe_declared_item(context: &CursorContext<'_>) -> Option<HoverText> {
    let CursorContext { syntax, cursor, .. } = context;
    let item = syntax.item_at(cursor.offset)?;
    let name_span = item.name_span();
    if cursor.offset > name_span.end as usize {
        return None;
    }

    let kind = SchemaItemKind::block_if(item.is_block());
    let name = item.name();
    let declared =
        context.declared_items().into_iter().find(|declared| declared.is(kind, &name))?;
    let markdown = match declared {
        Item::Attribute(attribute) => attribute_docs(&attribute),
        Item::Block(block) => block_docs(&block),
    };
    Some(HoverText { markdown, span: name_span })
}

/// Returns the signature and the description of the function whose name is at the cursor.
fn describe_function(context: &CursorContext<'_>) -> Option<HoverText> {
    let name_span = context.syntax.token_at(context.cursor.offset)?.span;
    let next_token = context.syntax.tokens_before(name_span.end as usize).len();
    let signature = context.called_function(next_token)?;

    let mut markdown = code_block(signature.label);
    if let Some(description) = signature.description {
        markdown.extend(["\n\n", description]);
    }
    Some(HoverText { markdown, span: name_span })
}

/// Returns the documentation of an attribute in Markdown.
pub(super) fn attribute_docs(attribute: &Attribute) -> String {
    let name = &attribute.name;
    let mut signature = match (&attribute.value, &attribute.rules) {
        (Value::Enum(values), _) => format!("{name}: {}", values.join(" | ")),
        (Value::Any, Some(rules)) => format!("{name}: {}", lay_out_type(&rules.of.to_string())),
        _ => name.to_string(),
    };
    if attribute.required {
        signature.push_str(" (required)");
    }

    let description = attribute.rules.as_deref().map_or_default(describe_attribute);
    format!("{}\n\n{description}", code_block(&signature))
}

/// Returns the documentation of a block in Markdown.
pub(super) fn block_docs(block: &Block) -> String {
    let example = block.example(ExampleSyntax::Native);
    format!("{}\n\n{}", code_block(&example), block_sentences(block).join(" "))
}

/// Returns the name of a type, without the keys of a secret value.
fn type_name(value: &Type) -> String {
    let is_secret = value.all_marks().intersects(Marks::HIDDEN);
    if is_secret && value.is_keyed() {
        "object".to_owned()
    } else if is_secret && value.is_sequence() {
        "list".to_owned()
    } else {
        lay_out_type(&value.to_string())
    }
}

/// Cuts a text off after [`MAX_LENGTH`] characters.
pub(super) fn abridged(text: &str) -> String {
    match text.char_indices().nth(MAX_LENGTH) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
