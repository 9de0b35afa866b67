//! Finds the blocks that migrations apply to.
//!
//! An *item* is an attribute or a block, and a *setting* is all items with one name in a block. A *match* is a
//! migration with one of its old names in a block that it selects. For `blocks = ["module.*"]` and
//! `from = "cpu_count"`, both of these blocks have a match:
//!
//! ```hcl
//! module "web" { cpu_count = 2 } # the setting is written
//! module "queue" {}              # the setting is not written, and only matches in `MatchedSettings::All`
//! ```

use super::setting::BlockSetting;
use crate::diagnostic::Diagnostic;
use crate::id::{FileId, Id};
use crate::languages::lint_files::custom::{
    BlockCondition, BlockHeader, BlockSchema, BlockWithSchema, RecordedValues, blocks_of_types,
};
use crate::languages::lint_files::migrations::Migration;
use crate::languages::terraform::grammar;
use crate::languages::terraform::model::ModuleSources;
use crate::languages::terraform::pass::ModuleContext;
use crate::languages::terraform::upgrade::upgrades;
use crate::providers::SchemaMember;
use crate::schema::built_in::BuiltIn;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use foldhash::HashMap;
use std::borrow::Cow;
use std::rc::Rc;

/// Returns the matches of migrations in the own files of a Terraform module.
pub(crate) fn migration_matches<'a>(
    context: &ModuleContext<'a>,
    migrations: &[&'a Migration],
) -> Vec<MigrationMatch<'a>> {
    if migrations.is_empty() {
        return Vec::new();
    }

    MatchFinder::new(migrations, Some(context), MatchedSettings::All)
        .search_module(context.sources())
}

/// Like [`migration_matches`], in any module. Only literals are known in the conditions.
pub(crate) fn matches_in_sources<'a>(
    sources: &'a ModuleSources<'a>,
    migrations: &[&'a Migration],
) -> Vec<MigrationMatch<'a>> {
    MatchFinder::new(migrations, None, MatchedSettings::All).search_module(sources)
}

/// A setting in a block that a migration applies to. The setting need not be written.
pub(crate) struct MigrationMatch<'a> {
    pub(crate) migration: &'a Migration,
    pub(crate) setting: BlockSetting<'a>,
    pub(crate) block: Node<'a>,
    top_level_header: Span,
    /// The types of the nested blocks that lead from the top-level block to `block`.
    nested_types: Vec<String>,
}

impl MigrationMatch<'_> {
    /// Records that a diagnostic is about the setting.
    pub(crate) fn attach_part(&self, diagnostic: Diagnostic) -> Diagnostic {
        let path = [&self.nested_types[..], std::slice::from_ref(&self.setting.name)].concat();
        diagnostic.about_part((self.block.file, self.top_level_header), &path)
    }
}

/// The settings that a search returns.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MatchedSettings {
    /// The settings that a block has.
    Written,
    /// The settings that a block does not have too, since their defaults may change.
    All,
}

/// The way from the top level to a block.
struct BlockPath<'a> {
    top_level_header: Span,
    /// The headers of the blocks around the block, and then its own header.
    headers: Vec<BlockHeader<'a>>,
}

impl BlockPath<'_> {
    /// Returns the types of the blocks below the top level.
    fn nested_types(&self) -> Vec<String> {
        self.headers[1..].iter().map(|header| header.block_type().to_owned()).collect()
    }
}

/// Walks the blocks of a module or a file, and collects the matches of some migrations.
pub(super) struct MatchFinder<'s, 'a> {
    migrations: &'s [&'a Migration],
    /// The migrations that may apply in a top-level block, for each block type so far.
    by_block_type: HashMap<Cow<'a, str>, Rc<[&'a Migration]>>,
    /// The source of values and schemas in Terraform.
    module: Option<&'s ModuleContext<'a>>,
    settings: MatchedSettings,
    matches: Vec<MigrationMatch<'a>>,
}

impl<'s, 'a> MatchFinder<'s, 'a> {
    pub(super) fn new(
        migrations: &'s [&'a Migration],
        module: Option<&'s ModuleContext<'a>>,
        settings: MatchedSettings,
    ) -> Self {
        Self {
            migrations,
            by_block_type: HashMap::default(),
            module,
            settings,
            matches: Vec::new(),
        }
    }

    pub(super) fn search_module(
        mut self,
        sources: &'a ModuleSources<'a>,
    ) -> Vec<MigrationMatch<'a>> {
        for (id, file) in FileId::enumerate(&sources.module.files) {
            if file.is_own() && !file.is_broken() {
                let schema =
                    BlockSchema::of(grammar::grammar_of_file(&file.path).map(BuiltIn::root));
                self.visit_top_level(&mut sources.top_level(id), schema);
            }
        }
        self.matches
    }

    pub(super) fn search_document(
        mut self,
        document: Document<'a>,
        schema: BlockSchema<'a>,
    ) -> Vec<MigrationMatch<'a>> {
        self.visit_top_level(&mut document.top_level().iter(), schema);
        self.matches
    }

    fn visit_top_level(
        &mut self,
        items: &mut dyn Iterator<Item = Node<'a>>,
        schema: BlockSchema<'a>,
    ) {
        for BlockWithSchema { node: block, mut schema, .. } in all_blocks(items, schema) {
            let candidates = self.candidates(block.name());
            if candidates.is_empty() {
                continue;
            }

            if let Some(module) = self.module
                && let Some(declaration) = module.declaration_at(block.file, block.header())
            {
                schema.member = module.schema(declaration);
            }

            let mut path = BlockPath { top_level_header: block.header(), headers: Vec::new() };
            self.visit_block(block, schema, &candidates, &mut path);
        }
    }

    /// Returns the migrations that may apply in a top-level block of this type.
    fn candidates(&mut self, block_type: Cow<'a, str>) -> Rc<[&'a Migration]> {
        let candidates = self.by_block_type.entry(block_type).or_insert_with_key(|block_type| {
            let migrations = self.migrations.iter().copied();
            migrations.filter(|migration| may_apply_in(migration, block_type)).collect()
        });
        Rc::clone(candidates)
    }

    /// Adds the matches in a block and in its nested blocks. `path` leads to its parent, and is restored at the end.
    fn visit_block(
        &mut self,
        block: Node<'a>,
        schema: BlockSchema<'a>,
        candidates: &[&'a Migration],
        path: &mut BlockPath<'a>,
    ) {
        path.headers.push(BlockHeader::of(block));
        let migrations = migrations_at_or_below(&path.headers, candidates);

        for &migration in &migrations {
            if migration.is_for(&path.headers)
                && condition_holds(migration.condition.as_ref(), block, schema.member, self.module)
            {
                self.add_matches(block, migration, path);
            }
        }

        if !migrations.is_empty() {
            for child in all_blocks(&mut block.items().iter(), schema) {
                self.visit_block(child.node, child.schema, &migrations, path);
            }
        }
        path.headers.pop();
    }

    /// Adds a match for each old name of a migration that applies to `block`.
    fn add_matches(&mut self, block: Node<'a>, migration: &'a Migration, path: &BlockPath<'a>) {
        for name in &migration.from {
            let setting = BlockSetting::new(block, name);
            if self.settings == MatchedSettings::Written && !setting.is_written() {
                continue;
            }

            self.matches.push(MigrationMatch {
                migration,
                setting,
                block,
                top_level_header: path.top_level_header,
                nested_types: path.nested_types(),
            });
        }
    }
}

/// Returns the blocks of any type among `items`.
fn all_blocks<'a>(
    items: &mut dyn Iterator<Item = Node<'a>>,
    schema: BlockSchema<'a>,
) -> Vec<BlockWithSchema<'a>> {
    blocks_of_types(items, schema, &|_block_type| true)
}

fn may_apply_in(migration: &Migration, top_level_type: &str) -> bool {
    migration.blocks.iter().any(|pattern| pattern.starts_with(top_level_type))
}

/// Returns the migrations that may apply to the block that `headers` lead to, or to a block in it.
pub(super) fn migrations_at_or_below<'m>(
    headers: &[BlockHeader<'_>],
    migrations: &[&'m Migration],
) -> Vec<&'m Migration> {
    migrations
        .iter()
        .copied()
        .filter(|migration| migration.blocks.iter().any(|pattern| pattern.leads_through(headers)))
        .collect()
}

/// Checks whether a `where` is missing, or is known to be true for a block. `member` is the definition of the
/// block by a provider.
pub(super) fn condition_holds(
    condition: Option<&BlockCondition>,
    block: Node<'_>,
    member: Option<&SchemaMember>,
    module: Option<&ModuleContext<'_>>,
) -> bool {
    let Some(condition) = condition else { return true };

    let block = BlockWithSchema::new(block, BlockSchema { grammar: None, member });
    let value_of = |attribute: Node<'_>| Some(value_in_condition(attribute, module?));
    condition.is_true(&block, &mut RecordedValues(value_of))
}

/// Returns the value that a `where` sees for an attribute in a Terraform module.
fn value_in_condition(attribute: Node<'_>, module: &ModuleContext<'_>) -> Type {
    let value = module.value_of(attribute);
    if upgrades(module.files()).is_empty() {
        return value;
    }

    // As for fixes, an upgrade assumes that a variable is set unless its default or an input says otherwise.
    match module.possible_values_at(attribute.file, attribute.value_span()) {
        Some(values) if values.iter().all(Type::is_never_null) => value.not_null(),
        _ => value,
    }
}
