//! Completion of the attributes and blocks that a schema allows in a body.

use super::{Completion, TextFormat};
use crate::schema::types::SchemaType;
use crate::schema::{Attribute, Block, Item, Labels, SchemaItemKind, Value};
use crate::server::cursor_context::CursorContext;
use crate::server::hover::{attribute_docs, block_docs};
use crate::server::required::items_of_new_block;
use crate::syntax::document::BodyRef;
use gen_lsp_types::CompletionItemKind;

/// Returns the attributes and blocks that can be added at `word_start`. The required items come first.
pub(super) fn complete(context: &CursorContext<'_>, word_start: usize) -> Vec<Completion> {
    let format = TextFormat::of_client(context);
    let mut required = Vec::new();
    let mut optional = Vec::new();

    for declared in &context.declared_items() {
        let count = count_written(context, declared, word_start);
        match declared {
            Item::Attribute(attribute) if count == 0 => {
                let list = if attribute.required { &mut required } else { &mut optional };
                list.push(attribute_completion(attribute, format));
            }
            Item::Block(block) if block.max.is_none_or(|max| count < max) => {
                let list = if count < block.min { &mut required } else { &mut optional };
                list.push(block_completion(block, format, context));
            }
            Item::Attribute(_) | Item::Block(_) => {}
        }
    }

    let mut completions = required;
    completions.extend(optional);

    let descriptions = context.editor.item_descriptions(&context.cursor);
    for Completion { label, docs, .. } in &mut completions {
        if let (Some(docs), Some(description)) = (docs, descriptions.get(label)) {
            *docs = format!("{}\n\n{description}", docs.trim_end());
        }
    }
    completions
}

/// Counts how often the body at the cursor already has an item. The word at `word_start` is still being
/// written, and does not count.
fn count_written(context: &CursorContext<'_>, declared: &Item, word_start: usize) -> usize {
    let syntax = context.syntax;

    syntax
        .document()
        .items_in(BodyRef::Native(context.block))
        .iter()
        .filter(|item| declared.is(SchemaItemKind::block_if(item.is_block()), &item.name()))
        .filter(|item| item.name_span().start as usize != word_start)
        .count()
}

/// Returns a completion such as `name = "$0"`.
fn attribute_completion(attribute: &Attribute, format: TextFormat) -> Completion {
    let is_string = matches!(attribute.value, Value::Static | Value::Enum(_))
        || attribute.rules.as_ref().is_some_and(|rules| rules.of == SchemaType::String);
    let value = match format {
        TextFormat::Plain => "",
        TextFormat::Snippet if is_string => "\"$0\"",
        TextFormat::Snippet => "$0",
    };

    Completion {
        label: attribute.name.to_string(),
        text: format!("{} = {value}", attribute.name),
        format,
        kind: CompletionItemKind::Property,
        docs: Some(attribute_docs(attribute)),
        detail: None,
        is_deprecated: attribute.rules.as_ref().is_some_and(|rules| rules.deprecated.is_some()),
    }
}

/// Returns a completion such as `variable "${1:name}" { $0 }`.
fn block_completion(block: &Block, format: TextFormat, context: &CursorContext<'_>) -> Completion {
    let mut header = vec![block.block_type.to_string()];
    for (index, name) in label_names(block).into_iter().enumerate() {
        header.push(match format {
            TextFormat::Plain => format!("\"{name}\""),
            TextFormat::Snippet => format!("\"${{{}:{name}}}\"", index + 1),
        });
    }

    let body = match format {
        // Some clients without snippets cannot insert several lines.
        TextFormat::Plain => "{}".to_owned(),
        TextFormat::Snippet => format!("{{\n  {}\n}}", body_snippet(block, header.len(), context)),
    };

    Completion {
        label: block.block_type.to_string(),
        text: format!("{} {body}", header.join(" ")),
        format,
        kind: CompletionItemKind::Class,
        docs: Some(block_docs(block)),
        detail: None,
        is_deprecated: block.rules.as_ref().is_some_and(|rules| rules.deprecated.is_some()),
    }
}

/// Returns the snippet for the body of a new block. Its tab stops are numbered from `first_stop`.
fn body_snippet(block: &Block, first_stop: usize, context: &CursorContext<'_>) -> String {
    let CursorContext { document, syntax, editor, cursor, .. } = context;
    if !editor.completes_required_items(cursor, &block.block_type) {
        return "$0".to_owned();
    }

    let mut context = CursorContext::new(document, syntax, cursor.offset);
    let items = items_of_new_block(&block.block_type, &mut context);
    let attributes: Vec<_> = items.iter().filter_map(|item| item.split_once(" = ")).collect();
    let width = attributes.iter().map(|(name, _)| name.len()).max().unwrap_or_default();

    let lines = (first_stop..)
        .zip(attributes)
        .map(|(stop, (name, value))| format!("{name:width$} = ${{{stop}:{value}}}"));
    lines.collect::<Vec<_>>().join("\n  ")
}

/// Returns a placeholder for each label of a block.
fn label_names(block: &Block) -> Vec<&str> {
    let labels = block.rules.iter().flat_map(|rules| &rules.labels);
    let mut names: Vec<&str> = labels.map(|label| label.name.as_str()).collect();
    if let Labels::Exactly(count) = block.labels {
        names.resize(count, "name");
    }
    names
}
