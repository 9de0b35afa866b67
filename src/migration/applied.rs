//! Recognizes the results of migrations in code that an earlier run, or a person, has migrated.

use super::setting::Setting;
use crate::lint_files::custom::{BlockSchema, Header, KnownBlock, nested};
use crate::lint_files::migrations::{Destination, Migration};
use crate::syntax::document::Node;
use crate::terraform::model::Sources;
use crate::version::Version;

/// Returns the first release that has the results of all those `migrations` which a module contains.
pub(crate) fn release_needed_by(
    sources: &Sources<'_>,
    migrations: &[&Migration],
) -> Option<Version> {
    let mut applied = Vec::new();
    for block_type in ["data", "provider", "resource"] {
        for block in sources.blocks(block_type, |file| file.is_own() && !file.is_broken()) {
            applied.extend(migrations.iter().filter(|migration| is_new_type(block, migration)));
            add_applied(block, &mut Vec::new(), migrations, &mut applied);
        }
    }
    applied.into_iter().map(|migration| &migration.since).max().cloned()
}

/// Checks whether a top-level block has the type that a migration renames another to, or splits from another.
fn is_new_type(block: Node<'_>, migration: &Migration) -> bool {
    let Some(label) = block.label() else { return false };
    if let Some(companion) = &migration.companion {
        return block.is("resource") && label.text == companion.resource_type;
    }

    let Destination::Paths(new_types) = &migration.change.to else { return false };
    if !migration.from.is_empty() {
        return false;
    }

    // In `to = "*_v1"`, the star stands for the old type.
    new_types.iter().any(|new_type| match new_type.strip_prefix('*') {
        Some(suffix) => label.text.strip_suffix(suffix).is_some_and(|old_type| {
            migration.is_for(&[Header::new(&block.name(), &[old_type, ""])])
        }),
        None => label.text == *new_type,
    })
}

/// Adds the migrations whose new settings are in a block, at any depth. `headers` are those of the blocks around it.
fn add_applied<'a, 'm>(
    block: Node<'a>,
    headers: &mut Vec<Header<'a>>,
    migrations: &[&'m Migration],
    applied: &mut Vec<&'m Migration>,
) {
    headers.push(Header::of(block));
    let leads_through = |migration: &&Migration| {
        migration.blocks.iter().any(|pattern| pattern.leads_through(headers))
    };
    let candidates: Vec<_> = migrations.iter().copied().filter(leads_through).collect();

    for migration in &candidates {
        if migration.is_for(headers) && has_new_setting(block, migration) {
            applied.push(migration);
        }
    }

    if !candidates.is_empty() {
        for KnownBlock { node, .. } in
            nested(block.items().iter(), BlockSchema::default(), &|_| true)
        {
            add_applied(node, headers, &candidates, applied);
        }
    }
    headers.pop();
}

fn has_new_setting(block: Node<'_>, migration: &Migration) -> bool {
    migration.from.iter().any(|name| {
        let new_paths = migration.change.paths(name).into_iter().filter(|path| path != name);
        new_paths.map(|path| path.replace('*', name)).any(|path| is_written(block, &path))
    })
}

/// Checks whether a block has the setting at a path such as `cpu_options.core_count`.
fn is_written(block: Node<'_>, path: &str) -> bool {
    match path.split_once('.') {
        Some((block_type, rest)) => {
            Setting::of(block, block_type).bodies().into_iter().any(|body| is_written(body, rest))
        }
        None => Setting::of(block, path).is_written(),
    }
}
