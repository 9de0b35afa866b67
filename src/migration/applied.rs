//! Recognizes the results of migrations in code that an earlier run, or a person, has migrated.

use super::matching::migrations_at_or_below;
use super::setting::BlockSetting;
use crate::languages::lint_files::custom::{BlockHeader, BlockSchema, blocks_of_types};
use crate::languages::lint_files::migrations::{ItemDestination, Migration};
use crate::languages::terraform::model::ModuleSources;
use crate::syntax::document::Node;
use crate::version::Version;

/// Returns the first release that accepts every result of the `migrations` that a module contains.
pub(crate) fn release_needed_by(
    sources: &ModuleSources<'_>,
    migrations: &[&Migration],
) -> Option<Version> {
    let mut applied = Vec::new();
    for block_type in ["data", "provider", "resource"] {
        for block in sources.blocks(block_type, |file| file.is_own() && !file.is_broken()) {
            applied.extend(migrations.iter().filter(|migration| has_new_type(block, migration)));
            add_applied(block, &mut Vec::new(), migrations, &mut applied);
        }
    }

    applied.into_iter().map(|migration| &migration.since).max().cloned()
}

/// Checks whether a top-level block has the type that a migration creates, by a rename or by a split.
fn has_new_type(block: Node<'_>, migration: &Migration) -> bool {
    let Some(label) = block.label() else { return false };
    if let Some(companion) = &migration.companion {
        return block.is("resource") && label.text == companion.resource_type;
    }

    let ItemDestination::Paths(new_types) = &migration.change.to else { return false };
    let renames_type = migration.from.is_empty();
    if !renames_type {
        return false;
    }

    new_types.iter().any(|new_type| {
        // In `to = "*_v1"`, the star stands for the old type.
        let Some(suffix) = new_type.strip_prefix('*') else { return label.text == *new_type };
        let Some(old_type) = label.text.strip_suffix(suffix) else { return false };
        migration.is_for(&[BlockHeader::new(&block.name(), &[old_type, ""])])
    })
}

/// Adds the migrations whose new settings are in `block`, at any depth. `headers` belong to the blocks around it.
fn add_applied<'a, 'm>(
    block: Node<'a>,
    headers: &mut Vec<BlockHeader<'a>>,
    migrations: &[&'m Migration],
    applied: &mut Vec<&'m Migration>,
) {
    headers.push(BlockHeader::of(block));
    let candidates = migrations_at_or_below(headers, migrations);

    for migration in &candidates {
        if migration.is_for(headers) && has_new_setting(block, migration) {
            applied.push(migration);
        }
    }

    if !candidates.is_empty() {
        for child in blocks_of_types(block.items().iter(), BlockSchema::default(), &|_| true) {
            add_applied(child.node, headers, &candidates, applied);
        }
    }
    headers.pop();
}

/// Checks whether a block has a setting that the migration writes under a new name.
fn has_new_setting(block: Node<'_>, migration: &Migration) -> bool {
    for old_name in &migration.from {
        for new_path in migration.change.paths(old_name) {
            if new_path != old_name && is_written(block, &new_path.replace('*', old_name)) {
                return true;
            }
        }
    }
    false
}

/// Checks whether a block has the setting at a path such as `cpu_options.core_count`.
fn is_written(block: Node<'_>, path: &str) -> bool {
    let Some((block_type, rest)) = path.split_once('.') else {
        return BlockSetting::new(block, path).is_written();
    };

    let bodies = BlockSetting::new(block, block_type).bodies();
    bodies.into_iter().any(|body| is_written(body, rest))
}
