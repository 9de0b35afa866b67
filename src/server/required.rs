//! The quick fix that adds the required arguments of a block. Their values are placeholders, so it is
//! not a fix of the diagnostic, which `rf lint --fix` would apply.

use super::cursor_context::CursorContext;
use super::session::DocumentContext;
use super::syntax::DocumentSyntax;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::languages::interface::editor::CursorBlock;
use crate::messages::{
    invalid_fact, missing_argument, missing_attribute, missing_null_policy, too_few_blocks,
};
use crate::schema::types::SchemaType;
use crate::schema::{Item, Labels};
use crate::syntax::document::Node;
use crate::syntax::edit::{NewItems, Position, Spacing, block_around};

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
    let block = syntax.item_at(diagnostic.span.start as usize).filter(|item| item.is_block())?;
    let closing_brace = document.text[..block.extent().end as usize].strip_suffix('}')?.len();

    let mut context = CursorContext::new(document, &syntax, closing_brace);
    let new_items = required_items(&mut context, &|name| has_item(block, name));
    let repeats_own_fix = diagnostic.fix.is_some()
        && new_items.iter().all(|item| item.starts_with("on_null") || item.starts_with("on_empty"));
    if new_items.is_empty() || repeats_own_fix {
        return None;
    }

    let edits = block.edit().insert(NewItems::new(new_items, Spacing::None), Position::End)?;
    Some(Fix::unsafe_edits("add the required arguments", edits))
}

/// Checks whether a block contains an attribute or a block with this name.
fn has_item(block: Node<'_>, name: &str) -> bool {
    // A block that generates other blocks has their type as its label: `dynamic "ingress"`.
    let has_label = |item: Node<'_>| item.labels().last().is_some_and(|label| label.text == name);
    block.items().iter().any(|item| item.is(name) || has_label(item))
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
    block_around(block_type, &items.join("\n"))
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
        let block = syntax.item_at(0).unwrap();
        assert!(has_item(block, "a"));
        assert!(has_item(block, "b"));
        assert!(!has_item(block, "c"));
    }
}
