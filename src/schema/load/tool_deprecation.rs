//! Loading of the settings that make a [`ToolDeprecation`]. Only built-in schemas are read this way.

use super::settings::{ParsedSchemaFile, SchemaSettings};
use crate::schema::Item;
use crate::schema::meta_schema::LANGUAGE;
use crate::schema::tool_deprecation::{
    EquivalentAttribute, ToolDeprecation, ToolRelease, ValueConversion,
};
use crate::syntax::document::Block;

/// Reads the deprecation in the `declaration` of an item, if it has `deprecated_since`.
pub(super) fn read<'t>(
    file: ParsedSchemaFile<'t>,
    declaration: &Block<'t>,
    item: &Item,
) -> Option<ToolDeprecation> {
    let (text, language_body) = match item {
        Item::Attribute(attribute) => (attribute.deprecation()?, LANGUAGE.attribute),
        Item::Block(block) => (block.deprecation()?, LANGUAGE.block_header),
    };
    let settings = file.settings(declaration.body, language_body);

    let releases = settings.strings("deprecated_since")?.value;
    let since = releases
        .iter()
        .map(|release| ToolRelease::parse(release).expect("a built-in schema has valid releases"))
        .collect();

    Some(ToolDeprecation {
        kind: item.kind(),
        name: item.name().to_string(),
        text: text.value.clone(),
        since,
        replacement: read_replacement(&settings),
    })
}

fn read_replacement(settings: &SchemaSettings<'_>) -> Option<EquivalentAttribute> {
    let path = settings.string("replaced_by")?.value;
    let (name, key) = match path.split_once('.') {
        Some((name, key)) => (name.to_owned(), Some(key.to_owned())),
        None => (path, None),
    };

    let conversion = settings.string("converted_to").map(|word| match word.value.as_str() {
        "list" => ValueConversion::List,
        "negation" => ValueConversion::Negation,
        "seconds" => ValueConversion::Seconds,
        other => unreachable!("unknown conversion `{other}` in a built-in schema"),
    });
    let moves_with = settings.string("moves_with").map(|sibling| sibling.value);

    Some(EquivalentAttribute { name, key, conversion, moves_with })
}
