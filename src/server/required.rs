//! The quick fix that adds the required arguments of a block. Their values are placeholders, so it is
//! not a fix of the diagnostic, which `rf lint --fix` would apply.

use super::cursor_context::CursorContext;
use super::session::DocumentContext;
use super::syntax::DocumentSyntax;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::interface::editor::CursorBlock;
use crate::messages::{
    invalid_fact, missing_argument, missing_attribute, missing_null_policy, too_few_blocks,
};
use crate::schema::types::SchemaType;
use crate::schema::{Item, Labels};
use crate::span::Span;

/// The depth up to which new blocks are filled. A schema can require a block inside of itself.
const MAX_DEPTH: usize = 10;

/// Returns the fix for a diagnostic about something that is missing in a block.
pub(super) fn fix(document: &DocumentContext<'_>, diagnostic: &Diagnostic) -> Option<Fix> {
    let is_about_missing_item = match diagnostic.lint {
        // Its own fix only adds `on_null` and `on_empty`.
        missing_null_policy::NAME => true,
        invalid_fact::NAME
        | missing_argument::NAME
        | missing_attribute::NAME
        | too_few_blocks::NAME => diagnostic.fix.is_none(),
        _ => false,
    };
    if !is_about_missing_item {
        return None;
    }

    let syntax = DocumentSyntax::if_native(document)?;
    let block = syntax.item_at(diagnostic.span.start as usize)?;
    let body = body_span(&syntax, block)?;

    let mut context = CursorContext::new(document, &syntax, body.start as usize);
    let new_items = required_items(&mut context, &|name| has_item(&syntax, block, name));
    let repeats_own_fix = diagnostic.fix.is_some()
        && new_items.iter().all(|item| item.starts_with("on_null") || item.starts_with("on_empty"));
    if new_items.is_empty() || repeats_own_fix {
        return None;
    }
    Some(Fix::risky("add the required arguments", append_items(&syntax, block, body, &new_items)))
}

/// Returns the span between the braces of a block, unless the block is not closed.
pub(super) fn body_span(syntax: &DocumentSyntax<'_>, block: usize) -> Option<Span> {
    let block = syntax.item(block);
    let start = syntax.tokens()[block.brace?].span.end as usize;
    let body = syntax.text.get(start..syntax.span(block).end as usize)?.strip_suffix('}')?;
    Some(Span::new(start, start + body.len()))
}

/// Checks whether a block contains an attribute or a block with this name.
fn has_item(syntax: &DocumentSyntax<'_>, block: usize, name: &str) -> bool {
    syntax.body(Some(block)).any(|item| {
        // A block that generates other blocks has their type as its label: `dynamic "ingress"`.
        let labels = syntax.block_header(item).labels;
        syntax.name(item) == name || labels.last().is_some_and(|label| label == name)
    })
}

/// Returns the edits that add each of `new_items` on its own line, at the end of the `body` of a block.
pub(super) fn append_items(
    syntax: &DocumentSyntax<'_>,
    block: usize,
    body: Span,
    new_items: &[String],
) -> Vec<Edit> {
    let text = syntax.text;
    let body = body.range();
    let new_line = new_line_at(text, syntax.span(syntax.item(block)).start as usize);
    let mut edits = Vec::new();

    // An attribute can only be on the line of the brace if it is alone: `block { a = 1 }`.
    if let Some(first_item) = syntax.body(Some(block)).next()
        && !text[body.start..syntax.span(first_item).start as usize].contains('\n')
    {
        edits.push(Edit::insert(body.start, format!("{new_line} ")));
    }

    let mut new_text = String::new();
    for line in new_items.iter().flat_map(|item| item.lines()) {
        new_text.extend([&new_line, "  ", line]);
    }
    new_text.push_str(&new_line);

    let trailing_space = Span::new(text[..body.end].trim_end().len(), body.end);
    edits.push(Edit::replace(trailing_space, new_text));
    edits
}

/// Returns a line break, followed by the indentation of the line at `offset`.
fn new_line_at(text: &str, offset: usize) -> String {
    let line = text[..offset].rsplit('\n').next().unwrap_or_default();
    let indentation = &line[..line.len() - line.trim_start().len()];
    let line_break = if text.contains("\r\n") { "\r\n" } else { "\n" };
    format!("{line_break}{indentation}")
}

/// Returns the code of each item that the body at the cursor requires, unless it `is_written`.
fn required_items(
    context: &mut CursorContext<'_>,
    is_written: &dyn Fn(&str) -> bool,
) -> Vec<String> {
    let mut declared = context.declared_items();
    declared.retain(|item| !is_written(item.name()));

    // Attributes come before blocks.
    declared.sort_by_key(|item| matches!(item, Item::Block(_)));
    declared.iter().filter_map(|item| placeholder(item, context)).collect()
}

/// Returns the code of a required item with empty values, such as `name = ""`.
fn placeholder(item: &Item, context: &mut CursorContext<'_>) -> Option<String> {
    if let Some(value) = context.editor.placeholder(&context.cursor, item.name()) {
        return Some(format!("{} = {value}", item.name()));
    }

    match item {
        Item::Attribute(attribute) if attribute.required => {
            Some(format!("{} = {}", attribute.name, empty_value(&attribute.rules.as_ref()?.of)))
        }
        Item::Block(block) if block.min > 0 && block.labels == Labels::Exactly(0) => {
            Some(filled_block(&block.block_type, context))
        }
        _ => None,
    }
}

/// Returns the code of each item that a new block at the cursor requires.
pub(super) fn items_of_new_block(block_type: &str, context: &mut CursorContext<'_>) -> Vec<String> {
    if context.cursor.blocks.len() >= MAX_DEPTH {
        return Vec::new();
    }

    let header = CursorBlock { block_type: block_type.to_owned(), labels: Vec::new() };
    context.cursor.blocks.push(header);
    let items = required_items(context, &|_| false);
    context.cursor.blocks.pop();
    items
}

/// Returns the code of a new block at the cursor, with the items that it requires in turn.
fn filled_block(block_type: &str, context: &mut CursorContext<'_>) -> String {
    let items = items_of_new_block(block_type, context);
    if items.is_empty() {
        return format!("{block_type} {{}}");
    }
    format!("{block_type} {{\n  {}\n}}", items.join("\n").replace('\n', "\n  "))
}

/// Returns the code of the emptiest value that has a type.
fn empty_value(value_type: &SchemaType) -> String {
    let code = match value_type {
        SchemaType::Any => "null",
        SchemaType::String => "\"\"",
        SchemaType::Number => "0",
        SchemaType::Bool => "false",
        SchemaType::List(_) | SchemaType::Set(_) | SchemaType::Tuple(_) => "[]",
        SchemaType::Object(fields) if fields.iter().any(|field| !field.optional) => {
            let required = fields.iter().filter(|field| !field.optional);
            let items: Vec<String> = required
                .map(|field| format!("{} = {}", field.name, empty_value(&field.of)))
                .collect();
            return format!("{{ {} }}", items.join(", "));
        }
        SchemaType::Map(_) | SchemaType::Object(_) => "{}",
    };
    code.to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_dynamic_block_counts_with_and_without_quotes() {
        let syntax = DocumentSyntax::new("outer {\n  dynamic \"a\" {}\n  dynamic b {}\n}\n");
        assert!(has_item(&syntax, 0, "a"));
        assert!(has_item(&syntax, 0, "b"));
        assert!(!has_item(&syntax, 0, "c"));
    }
}
