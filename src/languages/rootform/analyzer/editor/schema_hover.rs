//! Hover that describes a matched type, or one of its attributes, from the schema of the provider.

use super::{SchemaPath, dialect_providers, enclosing_member, match_target};
use crate::db::parent;
use crate::languages::interface::editor::EditorCursor;
use crate::languages::rootform::evidence::{TypeDefinition, member_at};
use crate::quoting::{code_block, code_list};
use crate::span::Span;
use crate::text::is_name_part;

/// Describes `aws_subnet` in `type = "aws_subnet"`, or a path such as `source.vpc_id` up to the name at the cursor.
pub(super) fn hover(cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
    let text = cursor.files.text(&cursor.path)?;
    let (before, after) = text.split_at_checked(cursor.offset)?;
    let before = before.trim_end_matches(|c| is_name_part(c) || matches!(c, '.' | '[' | ']'));
    let span = Span::new(before.len(), text.len() - after.trim_start_matches(is_name_part).len());

    let written = &text[span.range()];
    let providers = dialect_providers(cursor)?;
    let resolve = |traversal| SchemaPath::resolve(cursor, traversal, &providers);

    if before.ends_with('"')
        && cursor.block_types().ends_with(&["match"])
        && providers.may_lack_schema_for(written)
        && match_target(cursor, enclosing_member(cursor))?.type_name.as_deref() == Some(written)
    {
        let text = format!(
            "`rf` has no schema for `{written}`. Run `rf providers` to see how to add one."
        );
        return Some((text, span));
    }

    let found = match cursor.block_types()[..] {
        _ if !before.ends_with('"') => resolve(written)?,
        [.., "identity" | "endpoint"] => SchemaPath { path: written, ..resolve("source")? },
        _ => resolve("source").filter(|matched| *matched.definition.schema.name == *written)?,
    };
    Some((describe(&found, cursor)?, span))
}

fn describe(
    SchemaPath { definition, kind, path }: &SchemaPath<'_, '_>,
    cursor: &EditorCursor<'_>,
) -> Option<String> {
    let member = member_at(&definition.schema, path)?;

    let (signature, notes) = match member.body() {
        Some(body) => {
            let names: Vec<&str> = body.members.iter().map(|member| &*member.name).collect();
            (
                member.name.to_string(),
                format!("{} Attributes: {}.", member.notes(), code_list(&names)),
            )
        }
        None => (format!("{}: {}", member.name, member.value()), member.notes()),
    };

    let names: Vec<&str> =
        path.split_terminator('.').filter_map(|step| step.split('[').next()).collect();
    let TypeDefinition { provider, schema, .. } = definition;
    let full_path = [&[&*schema.name], &names[..]].concat();
    let own = provider.descriptions(*kind, &full_path, parent(&cursor.path), cursor.files).own;
    let description = provider.describe(*kind, &schema.name, &own, notes.trim_start());
    Some(format!("{}\n\n{description}", code_block(&signature)))
}
