//! Hover that describes a resource type, an argument or an attribute from the schema of its provider.
//!
//! The code may still be incomplete, so the name at the cursor is read from the text.

use super::module_of;
use super::resource_schema::{ResourceSchema, nested_block_types};
use crate::languages::interface::editor::EditorCursor;
use crate::languages::terraform::model::{FileDefinitions, FileReferences, WrittenDefinition};
use crate::languages::terraform::providers::ModuleProviders;
use crate::providers::{DefinitionKind, Flags};
use crate::quoting::code_span;
use crate::span::Span;
use crate::text::is_name_part;

/// Describes the resource type, argument or attribute whose name is at the cursor.
pub(super) fn hover(cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
    let text = cursor.files.text(&cursor.path)?;
    let word = word_at(&text, cursor.offset)?;

    let file = cursor.files.get::<FileDefinitions>(&cursor.path);
    let header_at_cursor =
        file.definitions.iter().find(|definition| definition.header.contains(cursor.offset));
    let description = match header_at_cursor {
        Some(definition) => match ResourceSchema::of_definition(cursor, definition) {
            Some(schema) => schema.describe(cursor, &[], &schema.member.notes()),
            None => explain_missing_schema(cursor, definition)?,
        },
        None if starts_item(&text, word) => {
            describe_item(cursor, &text[word.range()]).or_else(|| {
                let mut definitions = file.definitions.iter();
                let block =
                    definitions.find(|definition| definition.span.contains(cursor.offset))?;
                explain_missing_schema(cursor, block)
            })?
        }
        None => describe_reference(cursor, &text, word)?,
    };
    Some((description, word))
}

/// Says why the provider of a resource or a `provider` block has no schema, if it has none.
fn explain_missing_schema(
    cursor: &EditorCursor<'_>,
    definition: &WrittenDefinition,
) -> Option<String> {
    let module = module_of(cursor);
    let name = definition.provider_name()?;
    let reason = ModuleProviders::new(&module, cursor.files)
        .schema_fit(name, DefinitionKind::Resource)
        .err()?;

    let provider = code_span(&module.requirements.shown_name(name));
    Some(format!(
        "`rf` has no schema for {provider}, so it does not check the arguments: {reason}.\n\n\
         To add one, run `terraform providers schema -json | rf providers --save -` after `terraform init`."
    ))
}

/// Checks whether `word` can be the name of an argument or a block. Such a name is the first word on its line, or
/// follows the `{` of a block on one line.
fn starts_item(text: &str, word: Span) -> bool {
    let before = text[..word.start as usize].trim_end_matches([' ', '\t']);
    before.ends_with(['\n', '{']) && !text[word.end as usize..].starts_with('.')
}

/// Returns the span of the identifier that contains or touches `offset`.
pub(super) fn word_at(text: &str, offset: usize) -> Option<Span> {
    let (before, after) = text.split_at_checked(offset)?;
    let start = before.trim_end_matches(is_name_part).len();
    let end = text.len() - after.trim_start_matches(is_name_part).len();
    if start == end {
        return None;
    }
    Some(Span::new(start, end))
}

/// Describes the resource or the attribute that a reference selects with `word`.
fn describe_reference(cursor: &EditorCursor<'_>, text: &str, word: Span) -> Option<String> {
    let module = module_of(cursor);
    let file = cursor.files.get::<FileReferences>(&cursor.path);

    // All earlier references are tried, nearest first. For `id` in `aws_instance.a[var.n].id`, the nearest
    // reference is `var.n`, but `aws_instance.a` selects `id`.
    let earlier_references =
        file.references.iter().filter(|reference| reference.span.start <= word.start);
    earlier_references.rev().find_map(|reference| {
        let traversal = text.get(reference.span.end as usize..word.end as usize);
        let names = attribute_names(traversal.unwrap_or_default())?;

        let declaration = module.symbol(&reference.symbol.address)?;
        let Some(schema) = ResourceSchema::of_definition(cursor, declaration) else {
            return explain_missing_schema(cursor, declaration);
        };
        let member = schema.nested_member(&names)?;
        Some(schema.describe(cursor, &names, &member.notes()))
    })
}

/// Describes the argument or the block with this name in the body at the cursor.
fn describe_item(cursor: &EditorCursor<'_>, name: &str) -> Option<String> {
    let schema = ResourceSchema::around_cursor(cursor)?;
    let mut names = nested_block_types(cursor)?;
    names.push(name);
    let member = schema.nested_member(&names)?;

    // The editor already shows the notes of a member that can be set, as the description of its completion item.
    let notes = if member.is(Flags::READ_ONLY) { member.notes() } else { String::new() };
    Some(schema.describe(cursor, &names, &notes))
}

/// Returns the names in a traversal such as `[0].a[*].b`, or `None` if the text is not a traversal.
fn attribute_names(mut rest: &str) -> Option<Vec<&str>> {
    let mut names = Vec::new();
    while !rest.is_empty() {
        if let Some(index) = rest.strip_prefix('[') {
            (_, rest) = index.split_once(']')?;
            continue;
        }

        let step = rest.strip_prefix('.')?;
        rest = step.trim_start_matches(|c: char| c.is_alphanumeric() || "_-*".contains(c));
        // `.0` and `.*` select elements, not attributes.
        if step.starts_with(char::is_alphabetic) {
            names.push(&step[..step.len() - rest.len()]);
        }
    }
    Some(names)
}
