//! Finds the units that a unit depends on, and their outputs.

use super::paths::listed_paths;
use super::unit_module::UnitModule;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::span::Span;
use crate::syntax::document::{Document, Node};
use crate::terragrunt::Unit;
use crate::terragrunt::evaluation::{CertainText, tree_of};
use crate::terragrunt::readers::{config_at, own_unit};
use crate::terragrunt::settings::may_skip_merge;
use crate::types::{Type, constant_bool};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The units that the unit in a directory certainly depends on.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct Dependencies {
    pub(crate) all: Vec<Dependency>,
}

/// A unit that a `dependency` or `dependencies` block names.
#[derive(PartialEq, Eq)]
pub(crate) struct Dependency {
    pub(crate) directory: PathBuf,
    /// The label of the block. A `dependencies` block has none.
    label: Option<String>,
    /// The header of the block, if it is in the unit's own configuration.
    pub(super) header: Option<Span>,
}

impl Derived for Dependencies {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<Unit>(directory);
        let Some((own_config, included)) = unit.configs.split_first() else {
            return Self::default();
        };

        // Of the blocks with the same label, the first in this order applies: the unit overrides what it
        // includes, and a later file or block an earlier one.
        let mut labels = HashSet::default();
        let mut all = Vec::new();
        for file in [own_config].into_iter().chain(included.iter().rev()) {
            if file != own_config && may_skip_merge(own_config, files) {
                continue;
            }

            let parsed = files.get::<ParsedFile>(file);
            let Some(items) = parsed.document().map(Document::top_level) else {
                continue;
            };
            let blocks: Vec<_> =
                items.blocks("dependencies", 0).chain(items.blocks("dependency", 1)).collect();

            for block in blocks.into_iter().rev() {
                let label = block.label().map(|label| label.text.into_owned());
                let is_enabled = block
                    .attribute("enabled")
                    .is_none_or(|enabled| constant_bool(enabled) == Some(true));
                // A disabled block still overrides the others with its label.
                let is_overridden = !labels.insert(label.clone());
                if is_overridden || !is_enabled {
                    continue;
                }

                let header = (file == own_config).then(|| block.header());
                let dependency = |directory| Dependency { directory, label: label.clone(), header };
                all.extend(
                    resolve_units(block, file, directory, files).into_iter().map(dependency),
                );
            }
        }
        Self { all }
    }
}

/// Returns the directories of the units that a block in `file` certainly names, when it is evaluated for the
/// unit in the directory `unit`.
fn resolve_units(block: Node<'_>, file: &Path, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut directories = Vec::new();
    for name in ["paths", "config_path"] {
        let Some(tree) = block.attribute(name).and_then(tree_of) else { continue };
        for path in listed_paths(tree.expression()) {
            if let Some(path) = CertainText::of(&tree, path, file, unit, files)
                && let Some(config) = config_at(unit, &path.text, files)
                && config.ends_with("terragrunt.hcl")
            {
                directories.push(parent(&config).to_owned());
            }
        }
    }
    directories
}

/// Returns the outputs of a dependency of the configuration at `path` as an object, if all are known.
pub(crate) fn dependency_outputs(path: &Path, label: &str, files: Files<'_>) -> Option<Type> {
    let dependencies = files.get::<Dependencies>(&own_unit(path, files)?.directory);
    let dependency =
        dependencies.all.iter().find(|dependency| dependency.label.as_deref() == Some(label))?;
    files.get::<UnitModule>(&dependency.directory).outputs.clone()
}
