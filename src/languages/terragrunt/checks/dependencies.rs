//! Finds the units that a unit depends on, and their outputs.
//!
//! ```hcl
//! dependency "vpc" { config_path = "../vpc" }
//!
//! dependencies { paths = ["../dns", "../iam"] }
//! ```

use super::paths::path_expressions;
use super::unit_module::UnitModule;
use crate::db::{Derived, Files, ParsedFile};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::evaluation::{CertainText, native_tree};
use crate::languages::terragrunt::merge_strategy::may_skip_merge;
use crate::languages::terragrunt::unit::{UnitPlace, resolve_unit};
use crate::semantic::types::constant_bool;
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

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
    /// The header of the block. It is `None` for a block in an included file, since the check of a unit
    /// only reports in the unit file.
    pub(super) header_in_unit_file: Option<Span>,
}

impl Derived for UnitDependencies {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let mut dependencies = Self::default();
        let Some((unit_file, included_files)) = unit.configs.split_first() else {
            return dependencies;
        };

        // Only one block applies for each label. The unit file overrides the included files, and a later
        // file or block overrides an earlier one. So the blocks are visited in the order of precedence.
        let mut visited_labels = HashSet::default();
        for file in [unit_file].into_iter().chain(included_files.iter().rev()) {
            // With `merge_strategy = "no_merge"`, the blocks of an included file do not apply.
            if file != unit_file && may_skip_merge(unit_file, files) {
                continue;
            }
            dependencies.add_blocks(file, &unit, &mut visited_labels, files);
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
            let label = block.label().map(|label| label.text.into_owned());
            let is_overridden = !visited_labels.insert(label.clone());
            if is_overridden {
                continue;
            }

            // This comes second, since a disabled block still overrides the other blocks with its label.
            if may_be_disabled(block) {
                continue;
            }

            let header_in_unit_file =
                if unit.is_configured_by(file) { Some(block.header()) } else { None };
            for directory in resolve_units(block, file, UnitPlace::of(unit), files) {
                self.targets.push(UnitDependency {
                    directory,
                    label: label.clone(),
                    header_in_unit_file,
                });
            }
        }
    }
}

/// Checks whether a block may have `enabled = false`.
fn may_be_disabled(block: Node<'_>) -> bool {
    block.attribute("enabled").is_some_and(|enabled| constant_bool(enabled) != Some(true))
}

/// Returns the directories of the units that a block in `file` certainly names, when it is evaluated for the
/// unit at `place`.
fn resolve_units(
    block: Node<'_>,
    file: &Path,
    place: UnitPlace<'_>,
    files: Files<'_>,
) -> Vec<PathBuf> {
    let mut directories = Vec::new();
    for name in ["paths", "config_path"] {
        let Some(tree) = block.attribute(name).and_then(native_tree) else { continue };
        for expression in path_expressions(tree.expression()) {
            if let Some(path) = CertainText::evaluate(&tree, expression, file, place, files) {
                directories.extend(resolve_unit(place, &path.text, files));
            }
        }
    }
    directories
}

/// Returns the module of the dependency with this label.
pub(crate) fn dependency_module(
    unit: &TerragruntUnit,
    label: &str,
    files: Files<'_>,
) -> Option<Arc<UnitModule>> {
    let dependencies = files.get::<UnitDependencies>(&unit.directory);
    let dependency = dependencies
        .targets
        .iter()
        .find(|dependency| dependency.label.as_deref() == Some(label))?;
    Some(files.get(&dependency.directory))
}
