//! Completion and hover from the schemas of providers: resource types, arguments and functions.

use super::module_of;
use crate::analysis::editor::{CursorBlock, EditorCursor, PluginFunction};
use crate::providers::{DefinitionKind, ProviderSchema, SchemaMember, flag};
use crate::schema::Item;
use crate::sort;
use crate::span::Span;
use crate::terraform::model::{FileDefinitions, FileReferences, SymbolKind, WrittenDefinition};
use crate::terraform::providers::ModuleProviders;
use std::sync::Arc;

/// Returns the arguments and blocks that the provider defines for the body at the cursor.
pub(super) fn items(cursor: &EditorCursor<'_>) -> Option<Vec<Item>> {
    let schema = ResourceSchema::around_cursor(cursor)?;
    Some(schema.member_at_cursor(cursor)?.described_items())
}

/// Returns the completions for the first label of a block: the types of resources or of `dynamic`
/// blocks, or the names of providers.
pub(super) fn labels(cursor: &EditorCursor<'_>, header: &CursorBlock) -> Option<Vec<String>> {
    if !header.labels.is_empty() {
        return None;
    }

    if header.block_type == "dynamic" {
        return nested_block_types(cursor);
    }

    match DefinitionKind::of_block(&header.block_type)? {
        DefinitionKind::Configuration => Some(provider_names(cursor)),
        kind => resource_types(cursor, kind),
    }
}

/// Returns the types of the blocks that the provider defines for the body at the cursor.
fn nested_block_types(cursor: &EditorCursor<'_>) -> Option<Vec<String>> {
    let block_type = |item| match item {
        Item::Block(block) => Some(block.block_type.to_string()),
        Item::Attribute(_) => None,
    };
    Some(items(cursor)?.into_iter().filter_map(block_type).collect())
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
pub(super) fn functions(cursor: &EditorCursor<'_>) -> Vec<PluginFunction> {
    let module = module_of(cursor);
    let mut providers = ModuleProviders::new(&module, cursor.files);

    let mut functions = Vec::new();
    for local_name in module.requirements.declared.keys() {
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

    sort::by(&mut functions, |a, b| a.name.cmp(&b.name));
    functions
}

/// Returns the completions for `ignore_changes`: `all`, and the names that the resource can set.
pub(super) fn ignore_changes_values(cursor: &EditorCursor<'_>) -> Vec<String> {
    let mut names = vec!["all".to_owned()];
    if let Some(schema) = ResourceSchema::around_cursor(cursor) {
        let settable = schema.member.members().iter().filter(|member| !member.is(flag::READ_ONLY));
        names.extend(settable.map(|member| member.name.to_string()));
    }
    names
}

/// Describes the resource type, argument or attribute whose name is at the cursor.
pub(super) fn hover(cursor: &EditorCursor<'_>) -> Option<(String, Span)> {
    let text = cursor.files.text(&cursor.path)?;
    let word = word_at(&text, cursor.offset)?;

    let file = cursor.files.get::<FileDefinitions>(&cursor.path);
    let header_at_cursor =
        file.definitions.iter().find(|definition| definition.header.contains(cursor.offset));
    let description = match header_at_cursor {
        Some(definition) => {
            let schema = ResourceSchema::of_definition(cursor, definition)?;
            schema.describe(&schema.member.notes())
        }
        None => describe_reference(cursor, &text, word)
            .or_else(|| describe_item(cursor, &text, word))?,
    };
    Some((description, word))
}

/// Returns the span of the identifier that contains or touches `offset`.
fn word_at(text: &str, offset: usize) -> Option<Span> {
    let is_name_part = |c: char| c.is_alphanumeric() || matches!(c, '_' | '-');
    let (before, after) = text.split_at_checked(offset)?;
    let start = before.trim_end_matches(is_name_part).len();
    let end = text.len() - after.trim_start_matches(is_name_part).len();
    (start < end).then_some(Span::new(start, end))
}

/// Describes the resource or the attribute that a reference selects with `word`.
fn describe_reference(cursor: &EditorCursor<'_>, text: &str, word: Span) -> Option<String> {
    let module = module_of(cursor);
    let file = cursor.files.get::<FileReferences>(&cursor.path);

    // All earlier references are tried, nearest first. For `id` in `aws_instance.a[var.n].id`, the nearest
    // reference is `var.n`, but `aws_instance.a` selects `id`.
    let earlier = file.references.iter().filter(|reference| reference.span.start <= word.start);
    earlier.rev().find_map(|reference| {
        let traversal = text.get(reference.span.end as usize..word.end as usize);
        let names = attribute_names(traversal.unwrap_or_default())?;

        let declaration = module.symbol(&reference.symbol.address)?;
        let schema = ResourceSchema::of_definition(cursor, declaration)?;
        let member = schema.nested_member(&names)?;
        Some(schema.describe(&member.notes()))
    })
}

/// Describes the argument or the block whose name is `word`.
fn describe_item(cursor: &EditorCursor<'_>, text: &str, word: Span) -> Option<String> {
    let schema = ResourceSchema::around_cursor(cursor)?;
    let member = schema.member_at_cursor(cursor)?.get(&text[word.range()])?;

    let before = text[..word.start as usize].trim_end_matches([' ', '\t']);
    let starts_item = before.ends_with(['\n', '{']);
    if !starts_item {
        return None;
    }

    // If the member can be set, `items` has its notes as a description, which the hover already shows.
    let notes = if member.is(flag::READ_ONLY) { member.notes() } else { String::new() };
    Some(schema.describe(&notes))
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

/// The schema of a resource type, or of the configuration of a provider.
struct ResourceSchema {
    provider: Arc<ProviderSchema>,
    kind: DefinitionKind,
    member: Arc<SchemaMember>,
}

impl ResourceSchema {
    /// Looks up the type `label` in the provider that the module calls `local_name`.
    fn new(
        cursor: &EditorCursor<'_>,
        local_name: &str,
        kind: DefinitionKind,
        label: &str,
    ) -> Option<Self> {
        let provider = ModuleProviders::new(&module_of(cursor), cursor.files).get(local_name)?;
        let type_name = if kind == DefinitionKind::Configuration { "" } else { label };
        let member = provider.get(kind, type_name)?;
        Some(Self { provider, kind, member })
    }

    /// Returns the schema of a resource, a data source or a `provider` block.
    fn of_definition(cursor: &EditorCursor<'_>, definition: &WrittenDefinition) -> Option<Self> {
        let kind = match definition.symbol.kind {
            SymbolKind::Data => DefinitionKind::Data,
            SymbolKind::Ephemeral => DefinitionKind::Ephemeral,
            SymbolKind::Provider => DefinitionKind::Configuration,
            _ => DefinitionKind::Resource,
        };
        let type_name = definition.symbol.type_name().unwrap_or_default();
        Self::new(cursor, definition.provider_name()?, kind, type_name)
    }

    /// Returns the schema of the resource or `provider` block around the cursor.
    fn around_cursor(cursor: &EditorCursor<'_>) -> Option<Self> {
        let block = cursor.blocks.get(resource_position(cursor))?;
        let kind = DefinitionKind::of_block(&block.block_type)?;
        let label = block.labels.first()?;

        // A block that is not closed yet can end before the cursor. Then the prefix of its type names
        // the provider.
        let file = cursor.files.get::<FileDefinitions>(&cursor.path);
        let definition =
            file.definitions.iter().find(|definition| definition.span.contains(cursor.offset));
        let local_name = definition
            .and_then(|definition| definition.provider_name())
            .or(label.split('_').next())?;

        Self::new(cursor, local_name, kind, label)
    }

    /// Returns the member that defines the body at the cursor: the resource itself, or a block in it.
    fn member_at_cursor(&self, cursor: &EditorCursor<'_>) -> Option<&SchemaMember> {
        let block_types = cursor.generated_block_types();
        let nested_types = block_types.get(resource_position(cursor) + 1..)?;
        self.nested_member(nested_types)
    }

    /// Returns the member that a path of nested blocks and attributes leads to.
    fn nested_member(&self, names: &[&str]) -> Option<&SchemaMember> {
        let mut member = &self.member;
        for name in names {
            member = member.get(name)?;
        }
        Some(member)
    }

    /// Returns `notes`, followed by the name of the schema with a link to the documentation.
    fn describe(&self, notes: &str) -> String {
        let url = self.provider.documentation(self.kind, &self.member.name);
        let link = url.map(|url| format!(": [documentation]({url})")).unwrap_or_default();
        format!("{notes}\n\n`{}`{link}", self.provider.label).trim_start().to_owned()
    }
}

/// Returns the index of the resource or `provider` block in [`EditorCursor::blocks`]. It is the outermost block,
/// except for a data source in a `check` block.
fn resource_position(cursor: &EditorCursor<'_>) -> usize {
    match cursor.blocks.first() {
        Some(outermost) if outermost.block_type == "check" => 1,
        _ => 0,
    }
}
