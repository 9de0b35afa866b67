//! Reports a module or a file that Terraform needs, and that Terragrunt does not copy.
//!
//! ```hcl
//! terraform {
//!   source = "../modules/shop" # calls `../labels`, so it has to be `../modules//shop`
//! }
//! ```

use super::unit_failures::place_in;
use crate::db::EntryKind;
use crate::diagnostic::Location;
use crate::messages::{invalid_source, missing_file};
use crate::path::{relative_path, with_slashes};
use crate::source::absolute;
use crate::terraform::copies::is_downloaded_module;
use crate::terraform::model::{ModuleFile, Role};
use crate::terraform::needed_paths::{NeededPath, NeededPaths, PathUsage};
use crate::terraform::unit_files::{CopiedEntry, LeftOut, UnitFiles};
use crate::terragrunt::TerragruntUnit;
use crate::terragrunt::evaluation::ConfigFailure;
use indexmap::IndexSet;
use std::path::{Path, PathBuf};

/// A path that the copy lacks.
struct LackingPath {
    needed: NeededPath,
    /// What it names in the repository.
    target: PathBuf,
    reason: LeftOut,
}

/// Returns the failure for the first path that the `copy` of a unit lacks.
pub(super) fn check(unit: &TerragruntUnit, copy: UnitFiles<'_>) -> Option<ConfigFailure> {
    let files = copy.files;
    let root = unit.copy.root.as_ref()?;
    let lacking_paths = find_lacking_paths(copy, root);
    let LackingPath { needed, target, reason } = lacking_paths.first()?;

    // An override file of the unit may replace the path. Most generated ones are only about providers or the backend.
    let mut added_files = copy
        .copied_files()
        .into_iter()
        .chain(copy.generated_files().map(|source| ModuleFile::generated(source, files)));
    if added_files.any(|file| {
        file.role == Role::Override
            && file.definitions.iter().any(|definition| definition.provider().is_none())
    }) {
        return None;
    }

    let repository = files.repository(root);
    let shown = |path: &Path| with_slashes(&relative_path(&repository, path));
    let help = match reason {
        LeftOut::Outside => {
            let has_all = |directory: &&Path| {
                lacking_paths.iter().all(|path| path.target.starts_with(directory))
            };
            let new_root = root.ancestors().find(has_all)?;
            let module = with_slashes(copy.module.strip_prefix(new_root).ok()?);
            if unit.source_location.is_some() {
                let name =
                    if new_root == repository { "".as_ref() } else { new_root.file_name()? };
                format!(
                    "only the part before `//` is copied; end the source with `{}//{module}`",
                    name.display()
                )
            } else {
                let start = with_slashes(&relative_path(&unit.directory, new_root));
                format!(
                    "only the unit is copied; add `terraform {{ source = \"{start}//{module}\" }}`"
                )
            }
        }
        LeftOut::Hidden => {
            let glob = with_slashes(target.strip_prefix(root).ok()?);
            format!("hidden files are not copied; add `{glob}` to `include_in_copy`")
        }
        LeftOut::Excluded => "`exclude_from_copy` leaves it out".to_owned(),
    };

    let (file, span) = unit.source_location.clone().unwrap_or_else(|| {
        let unit_file = &unit.configs[0];
        (unit_file.clone(), place_in(unit_file, "terraform", files).span)
    });
    let diagnostic = match needed.usage {
        PathUsage::Module => invalid_source::not_copied(span, &shown(target)),
        PathUsage::FileOfModule | PathUsage::FileOfRoot => {
            missing_file::not_copied(span, &shown(target))
        }
    };
    let place = Location { file: Some(files.get(&needed.file)), span: needed.span };
    Some(ConfigFailure::new(&file, diagnostic.help(help).related_at(place, "needed here")))
}

/// Follows the calls of the module, and returns the paths that exist in the repository but not in the `copy`.
fn find_lacking_paths(copy: UnitFiles<'_>, root: &Path) -> Vec<LackingPath> {
    let files = copy.files;
    let mut lacking_paths = Vec::new();

    // The set grows during the loop, so it cannot be iterated.
    let mut modules = IndexSet::from([copy.module.to_owned()]);
    let mut position = 0;
    while let Some(module) = modules.get_index(position).cloned() {
        position += 1;
        for needed in
            files.get::<NeededPaths>(&module).0.iter().filter(|needed| !copy.lacks(&needed.file))
        {
            let start = if needed.usage == PathUsage::FileOfRoot { copy.module } else { &module };
            let target = absolute(start, &needed.path);
            if !matches!(
                files.locate(root, &target),
                Some((_, EntryKind::File | EntryKind::Directory))
            ) {
                continue;
            }

            // In the copy, a symlink is a directory, so the paths in its module start elsewhere.
            if needed.usage == PathUsage::Module && files.real_path(&target) == target {
                modules.insert(target.clone());
            }

            if let CopiedEntry::LeftOut(reason) = copy.entry(&relative_path(copy.module, &target))
                && !is_provided_otherwise(&target, copy, root)
            {
                lacking_paths.push(LackingPath { needed: needed.clone(), target, reason });
            }
        }
    }
    lacking_paths
}

/// Checks for a path that `init` creates, or that leads so far out of the cache that it finds something again.
fn is_provided_otherwise(target: &Path, copy: UnitFiles<'_>, root: &Path) -> bool {
    let cache = copy.unit.directory.join(".terragrunt-cache/unit/source");
    is_downloaded_module(target)
        || copy.files.locate(root, &absolute(&cache, &relative_path(root, target))).is_some()
}
