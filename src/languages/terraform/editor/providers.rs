//! Completion from the schemas of providers: resource types, arguments and functions.

use super::module_of;
use super::resource_schema::{ResourceSchema, nested_block_types};
use crate::languages::interface::editor::{CursorBlock, EditorCursor, PluginFunction};
use crate::languages::terraform::providers::ModuleProviders;
use crate::providers::{DefinitionKind, Flags};
use crate::schema::Item;
use foldhash::HashMap;

/// Returns the arguments and blocks that the provider defines for the body at the cursor.
pub(super) fn complete_items(cursor: &EditorCursor<'_>) -> Option<Vec<Item>> {
    let schema = ResourceSchema::around_cursor(cursor)?;
    Some(schema.member_at_cursor(cursor)?.described_items())
}

/// Returns what the provider says about the arguments and blocks of the body at the cursor.
pub(super) fn item_descriptions(cursor: &EditorCursor<'_>) -> Option<HashMap<String, String>> {
    let schema = ResourceSchema::around_cursor(cursor)?;
    Some(schema.descriptions(cursor, &nested_block_types(cursor)?).of_members)
}

/// Returns the completions for the first label of a block: the types of resources or of `dynamic`
/// blocks, or the names of providers.
pub(super) fn complete_label(
    cursor: &EditorCursor<'_>,
    header: &CursorBlock,
) -> Option<Vec<String>> {
    if !header.labels.is_empty() {
        return None;
    }

    if header.block_type == "dynamic" {
        return declared_block_types(cursor);
    }

    match DefinitionKind::of_block(&header.block_type)? {
        DefinitionKind::Configuration => Some(provider_names(cursor)),
        kind => resource_types(cursor, kind),
    }
}

/// Returns the types of the blocks that the provider defines for the body at the cursor.
fn declared_block_types(cursor: &EditorCursor<'_>) -> Option<Vec<String>> {
    let block_type = |item| match item {
        Item::Block(block) => Some(block.block_type.to_string()),
        Item::Attribute(_) => None,
    };
    Some(complete_items(cursor)?.into_iter().filter_map(block_type).collect())
}

/// Returns the local names of the providers of the module.
fn provider_names(cursor: &EditorCursor<'_>) -> Vec<String> {
    let module = module_of(cursor);
    let names = ModuleProviders::new(&module, cursor.files).names();
    names.into_iter().filter(|name| !name.is_empty()).collect()
}

/// Returns the types of resources of one `kind` that the providers of the module have.
fn resource_types(cursor: &EditorCursor<'_>, kind: DefinitionKind) -> Option<Vec<String>> {
    let module = module_of(cursor);
    let mut providers = ModuleProviders::new(&module, cursor.files);
    let mut names = providers.names();

    // A provider need not be declared: the start of the type selects it, such as `aws` in `"aws_s3`.
    let text = cursor.files.text(&cursor.path)?;
    let typed_label = text.get(..cursor.offset)?.rsplit('"').next()?;
    let prefix = typed_label.split('_').next()?;
    names.extend([prefix, "terraform"].map(str::to_owned));

    let mut types = Vec::new();
    for provider in names.iter().filter_map(|name| providers.get(name)) {
        types.extend(provider.names(kind).into_iter().map(str::to_owned));
    }
    types.sort();
    types.dedup();
    Some(types)
}

/// Returns the functions of the providers that the module requires.
pub(super) fn provider_functions(cursor: &EditorCursor<'_>) -> Vec<PluginFunction> {
    let module = module_of(cursor);
    let mut providers = ModuleProviders::new(&module, cursor.files);

    let mut functions = Vec::new();
    for local_name in module.requirements.provider_addresses.keys() {
        let Some(provider) = providers.get(local_name) else { continue };
        let names = provider.names(DefinitionKind::Function).into_iter();
        for function in names.filter_map(|name| provider.get(DefinitionKind::Function, name)) {
            let name = format!("provider::{local_name}::{}", function.name);
            // The first member is the result.
            let parameters: Vec<&str> =
                function.members().iter().skip(1).map(|member| &*member.name).collect();
            let label = format!("{name}({})", parameters.join(", "));
            functions.push(PluginFunction { name, label });
        }
    }

    functions.sort_by(|a, b| a.name.cmp(&b.name));
    functions
}

/// Returns the completions for `ignore_changes`: `all`, and the names that the resource can set.
pub(super) fn ignore_changes_values(cursor: &EditorCursor<'_>) -> Vec<String> {
    let mut names = vec!["all".to_owned()];
    if let Some(schema) = ResourceSchema::around_cursor(cursor) {
        let arguments =
            schema.member.members().iter().filter(|member| !member.is(Flags::READ_ONLY));
        names.extend(arguments.map(|member| member.name.to_string()));
    }
    names
}
