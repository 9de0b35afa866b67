//! The code and the schema that the [`BlockPart`] of a diagnostic stands for.

use crate::diagnostic::facts::BlockPart;
use crate::languages::lint_files::migrations::Migration;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::providers::BoundMember;
use crate::messages::{deprecated_attribute, deprecated_block};
use crate::migration::setting::BlockSetting;
use crate::providers::SchemaMember;
use crate::syntax::document::Node;

/// What a fix migrates: a setting at any depth of a top-level block, or the type of that block.
pub(super) struct FixTarget<'a> {
    /// The top-level block.
    pub(super) block: Node<'a>,
    /// The declaration of the block, unless the block declares no symbol.
    pub(super) declaration: Option<&'a Declaration>,
    /// The schema that the provider has for the block, if it is known.
    pub(super) schema: Option<BoundMember<'a>>,
    /// The types of nested blocks, and then the name of the setting. The path is empty for the type of the block.
    pub(super) path: Vec<String>,
    pub(super) built_in_migrations: Vec<&'static Migration>,
    /// The lint that reports the target.
    pub(super) lint: &'static str,
}

impl<'a> FixTarget<'a> {
    /// Looks up a part that `lint` has reported.
    pub(super) fn find(
        part: &BlockPart,
        lint: &'static str,
        context: &'a ModuleContext<'a>,
    ) -> Option<Self> {
        let typing = context.typing();
        let declaration = context.declaration_at(part.file, part.header);

        let mut target = Self {
            block: top_level_block(part, declaration, context)?,
            declaration,
            schema: declaration.and_then(|declaration| typing.definition(declaration)),
            path: part.path.clone(),
            built_in_migrations: Vec::new(),
            lint,
        };

        if let Some(declaration) = declaration
            && let Some(schema_fit) = typing.schema_fit(declaration)
        {
            target.built_in_migrations = schema_fit.migrations(&target.schema_path());
        }
        Some(target)
    }

    /// Checks whether the target is the type of the top-level block, such as `aws_subnet_ids`, and not a setting.
    pub(super) const fn is_block_type(&self) -> bool {
        self.path.is_empty()
    }

    /// Returns the name of the setting, which is empty for the type of the block.
    pub(super) fn name(&self) -> &str {
        self.path.last().map_or("", String::as_str)
    }

    pub(super) fn is_deprecated(&self) -> bool {
        [deprecated_attribute::NAME, deprecated_block::NAME].contains(&self.lint)
    }

    /// Returns the types of the nested blocks around the setting.
    fn parent_types(&self) -> &[String] {
        &self.path[..self.path.len().saturating_sub(1)]
    }

    /// Returns the declaration of the block, if it is a resource or a data source.
    pub(super) fn resource(&self) -> Option<&'a Declaration> {
        self.declaration.filter(|declaration| declaration.resource().is_some())
    }

    /// Returns the path with the type of the resource in front: `["aws_eip", "vpc"]`.
    pub(super) fn schema_path(&self) -> Vec<&str> {
        let type_name = self.resource().and_then(|resource| resource.symbol.type_name());

        let mut path = vec![type_name.unwrap_or_default()];
        path.extend(self.path.iter().map(String::as_str));
        path
    }

    /// Returns the schema of the blocks that contain the setting.
    pub(super) fn parent_member(&self) -> Option<&'a SchemaMember> {
        let mut member = self.schema?.member;
        for block_type in self.parent_types() {
            member = member.get(block_type)?;
        }
        Some(member)
    }

    /// Returns the setting in each block that has it.
    pub(super) fn settings(&self) -> Vec<BlockSetting<'a>> {
        let mut bodies = vec![self.block];
        for block_type in self.parent_types() {
            bodies = bodies
                .iter()
                .flat_map(|&body| BlockSetting::new(body, block_type).bodies())
                .collect();
        }

        bodies
            .into_iter()
            .map(|body| BlockSetting::new(body, self.name()))
            .filter(BlockSetting::is_written)
            .collect()
    }

    /// Returns the advice of a built-in migration for a person who has to change the code.
    pub(super) fn advice(&self) -> Option<&'static str> {
        let migrations = &self.built_in_migrations;
        let upgrade = self.schema.and_then(|schema| schema.schema_fit.upgrade.as_deref());
        let new_major = upgrade.map(|version| version.major);

        // In an upgrade, the advice for the new major version is the most useful.
        migrations
            .iter()
            .filter(|migration| Some(migration.since.major) == new_major)
            .chain(migrations)
            .find_map(|migration| migration.help.as_deref())
    }
}

/// Returns the top-level block that contains a part.
fn top_level_block<'a>(
    part: &BlockPart,
    declaration: Option<&'a Declaration>,
    context: &'a ModuleContext<'a>,
) -> Option<Node<'a>> {
    let sources = context.sources();
    if let Some(declaration) = declaration
        && let Some(node) = sources.nodes(declaration).next()
        && (node.is_block() || node.is_json())
    {
        return Some(node);
    }

    sources.top_level(part.file).find(|block| block.extent().covers(part.header))
}
