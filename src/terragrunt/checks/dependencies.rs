//! Finds the units that a unit depends on, and their outputs.
//!
//! ```hcl
//! dependency "vpc" { config_path = "../vpc" }
//!
//! dependencies { paths = ["../dns", "../iam"] }
//! ```

use super::paths::listed_paths;
use super::unit_module::UnitModule;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terragrunt::evaluation::{CertainText, tree_of};
use crate::terragrunt::reads::config_at;
use crate::terragrunt::settings::may_skip_merge;
use crate::terragrunt::unit::own_unit;
use crate::terragrunt::{TerragruntUnit, UNIT_FILE};
use crate::types::{Type, constant_bool};
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// The units that the unit in a directory certainly depends on.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct UnitDependencies {
    pub(crate) targets: Vec<UnitDependency>,
}

/// A unit that a `dependency` or `dependencies` block names.
#[derive(PartialEq, Eq)]
pub(crate) struct UnitDependency {
    pub(crate) directory: PathBuf,
    /// The label of the block. A `dependencies` block has none.
    label: Option<String>,
    /// The header of the block, if it is in the unit's own configuration.
    pub(super) header: Option<Span>,
}

impl Derived for UnitDependencies {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let mut dependencies = Self::default();
        let Some((own_config, included)) = unit.configs.split_first() else { return dependencies };

        // Of the blocks with the same label, the first that is visited applies. The unit overrides what it
        // includes, and a later file or block overrides an earlier one.
        let mut visited_labels = HashSet::default();
        for file in [own_config].into_iter().chain(included.iter().rev()) {
            if file == own_config || !may_skip_merge(own_config, files) {
                dependencies.add_blocks(file, &unit, &mut visited_labels, files);
            }
        }
        dependencies
    }
}

impl UnitDependencies {
    /// Adds the blocks in one configuration of a unit, unless their labels are visited already.
    fn add_blocks(
        &mut self,
        file: &Path,
        unit: &TerragruntUnit,
        visited_labels: &mut HashSet<Option<String>>,
        files: Files<'_>,
    ) {
        let parsed = files.get::<ParsedFile>(file);
        let Some(document) = parsed.document() else { return };
        let items = document.top_level();
        let blocks: Vec<_> =
            items.blocks("dependencies", 0).chain(items.blocks("dependency", 1)).collect();

        for block in blocks.into_iter().rev() {
            // A disabled block still overrides the other blocks with its label.
            let label = block.label().map(|label| label.text.into_owned());
            let is_overridden = !visited_labels.insert(label.clone());
            if is_overridden || may_be_disabled(block) {
                continue;
            }

            let header = unit.is_configured_by(file).then(|| block.header());
            for directory in resolve_units(block, file, &unit.directory, files) {
                self.targets.push(UnitDependency { directory, label: label.clone(), header });
            }
        }
    }
}

fn may_be_disabled(block: Node<'_>) -> bool {
    block.attribute("enabled").is_some_and(|enabled| constant_bool(enabled) != Some(true))
}

/// Returns the directories of the units that a block in `file` certainly names, when it is evaluated for the
/// unit in the directory `unit`.
fn resolve_units(block: Node<'_>, file: &Path, unit: &Path, files: Files<'_>) -> Vec<PathBuf> {
    let mut directories = Vec::new();
    for name in ["paths", "config_path"] {
        let Some(tree) = block.attribute(name).and_then(tree_of) else { continue };
        for path in listed_paths(tree.expression()) {
            if let Some(path) = CertainText::evaluate(&tree, path, file, unit, files)
                && let Some(config) = config_at(unit, &path.text, files)
                && config.ends_with(UNIT_FILE)
            {
                directories.push(parent(&config).to_owned());
            }
        }
    }
    directories
}

/// Returns the outputs of a dependency of the configuration at `path` as an object, if all are known.
pub(crate) fn dependency_outputs(path: &Path, label: &str, files: Files<'_>) -> Option<Type> {
    let dependencies = files.get::<UnitDependencies>(&own_unit(path, files)?.directory);
    let dependency = dependencies
        .targets
        .iter()
        .find(|dependency| dependency.label.as_deref() == Some(label))?;
    files.get::<UnitModule>(&dependency.directory).outputs.clone()
}
