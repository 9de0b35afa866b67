//! Finds the schema of the resource or `provider` block that an editor asks about.

use super::module_of;
use crate::db::parent;
use crate::languages::interface::editor::EditorCursor;
use crate::languages::terraform::model::{FileDefinitions, SymbolKind, WrittenDefinition};
use crate::languages::terraform::providers::{ModuleProviders, PROVIDER_BLOCK};
use crate::providers::saved::Descriptions;
use crate::providers::{DefinitionKind, ProviderSchema, SchemaMember};
use std::sync::Arc;

/// The schema of a resource type, or of the configuration of a provider.
pub(super) struct ResourceSchema {
    provider: Arc<ProviderSchema>,
    kind: DefinitionKind,
    /// The definition of the whole block.
    pub(super) member: Arc<SchemaMember>,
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
        let type_name = if kind == DefinitionKind::Configuration { PROVIDER_BLOCK } else { label };
        let member = provider.get(kind, type_name)?;
        Some(Self { provider, kind, member })
    }

    /// Returns the schema of a resource, a data source or a `provider` block.
    pub(super) fn of_definition(
        cursor: &EditorCursor<'_>,
        definition: &WrittenDefinition,
    ) -> Option<Self> {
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
    pub(super) fn around_cursor(cursor: &EditorCursor<'_>) -> Option<Self> {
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
    pub(super) fn member_at_cursor(&self, cursor: &EditorCursor<'_>) -> Option<&SchemaMember> {
        self.nested_member(&nested_block_types(cursor)?)
    }

    /// Returns the member that a path of nested blocks and attributes leads to.
    pub(super) fn nested_member(&self, names: &[&str]) -> Option<&SchemaMember> {
        let mut member = &self.member;
        for name in names {
            member = member.get(name)?;
        }
        Some(member)
    }

    /// Returns what the provider says about the member that `names` lead to.
    pub(super) fn descriptions(&self, cursor: &EditorCursor<'_>, names: &[&str]) -> Descriptions {
        let path = [&[&*self.member.name], names].concat();
        self.provider.descriptions(self.kind, &path, parent(&cursor.path), cursor.files)
    }

    /// See [`ProviderSchema::describe`].
    pub(super) fn describe(
        &self,
        cursor: &EditorCursor<'_>,
        names: &[&str],
        notes: &str,
    ) -> String {
        let description = self.descriptions(cursor, names).own;
        self.provider.describe(self.kind, &self.member.name, &description, notes)
    }
}

/// Returns the types of the blocks around the cursor that are inside of the resource or `provider` block.
pub(super) fn nested_block_types<'c>(cursor: &'c EditorCursor<'_>) -> Option<Vec<&'c str>> {
    Some(cursor.generated_block_types().get(resource_position(cursor) + 1..)?.to_vec())
}

/// Returns the index of the resource or `provider` block in [`EditorCursor::blocks`]. It is the outermost block,
/// except for a data source in a `check` block.
fn resource_position(cursor: &EditorCursor<'_>) -> usize {
    match cursor.blocks.first() {
        Some(outermost) if outermost.block_type == "check" => 1,
        _ => 0,
    }
}
