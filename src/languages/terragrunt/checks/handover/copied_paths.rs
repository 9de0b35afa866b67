//! Reports a module or a file that Terraform needs, and that Terragrunt does not copy.
//!
//! ```hcl
//! terraform {
//!   source = "../modules/shop" # calls `../labels`, so it has to be `../modules//shop`
//! }
//! ```

use super::copied_links::has_unreadable_link;
use super::generated_secrets::shown_path;
use super::lacking_paths::{LackingPath, find_lacking_paths};
use super::unit_code::{CodeFile, UnitCode};
use super::{HandoverMistakes, place_of_source};
use crate::db::Files;
use crate::diagnostic::Location;
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::constructs::needed_paths::{
    NeededPath, NeededPaths, PathUsage, may_read_files,
};
use crate::languages::terraform::deployment::ValueSource;
use crate::languages::terraform::deployment::unit_files::{
    CopiedEntry, LeftOut, UnitFiles, is_hidden,
};
use crate::languages::terraform::model::ModuleFile;
use crate::languages::terraform::model::copies::is_downloaded_module;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::arguments::ExtraValues;
use crate::languages::terragrunt::model::evaluation::{ConfigFailure, UnitEvaluator};
use crate::languages::terragrunt::model::unit::COPY_OF_EVERY_UNIT;
use crate::messages::{invalid_source, missing_file};
use crate::source::absolute;
use crate::source::file_types::Role;
use crate::source::path::relative_path;
use crate::text::PathText;
use std::path::Path;
use std::sync::Arc;

/// Checks that the copy of a unit has all paths that its `code` needs.
pub(super) fn check(unit: &TerragruntUnit, code: &UnitCode<'_>, mistakes: &mut HandoverMistakes) {
    let copy = code.copy;

    // Most units can share the paths of their module.
    let changes: Vec<_> =
        code.files.iter().filter(|file| may_change_paths(file, copy.files)).collect();
    let needed_paths = if changes.is_empty() && !code.loses_definitions {
        copy.files.get::<NeededPaths>(copy.module)
    } else {
        Arc::new(NeededPaths::of(code.module(), copy.files))
    };

    if needs_to_run_in_place(unit, &needed_paths, copy.files) {
        mistakes.omissions.push(UncheckedValues::UnknownRelease);
    }

    // A module that runs in place has the paths that its own check sees.
    if unit.runs_own_files() && unit.copy.root.is_none() && changes.is_empty() {
        return;
    }

    // Generated code with an unknown condition may add a path, or override it.
    let is_code_certain =
        changes.iter().all(|file| file.only_version().is_some() && file.is_certainly_loaded(copy));

    let lacking_paths = find_lacking_paths(needed_paths, copy);
    for path in &lacking_paths {
        let failure = match path.entry {
            // If the inputs complete such a path, the evaluation of the module reports its file.
            _ if path.needed.known_part() != path.needed.path => None,
            CopiedEntry::LeftOut(reason) => {
                diagnose_left_out(path, reason, &lacking_paths, unit, copy)
            }
            CopiedEntry::Absent => Some(diagnose_absent(&path.needed, unit, copy)),
            _ => None,
        };
        match failure {
            Some(failure) if is_code_certain => mistakes.failures.push(failure),
            _ => mistakes.omissions.push(UncheckedValues::UncertainFileInCopy),
        }
    }

    if has_unreadable_link(copy) {
        mistakes.omissions.push(UncheckedValues::UnreadableFileInCopy);
    }
}

/// Returns the failure for a variable file in `extra_arguments` that only exists from the directory of the unit.
pub(super) fn check_variable_files(
    unit: &TerragruntUnit,
    files: Files<'_>,
) -> Option<ConfigFailure> {
    let values = ExtraValues::of(unit, &UnitEvaluator::new(files))?;
    let path = values
        .arguments
        .iter()
        .find(|source| matches!(source, ValueSource::Unavailable { .. }))?
        .path()?;

    let (file, span) = place_of_source(unit, files);
    let name = relative_path(&files.repository(unit.home()), path).with_slashes();
    Some(ConfigFailure::new(&file, missing_file::variable_file_not_copied(span, &name)))
}

/// Checks whether a unit without a `source` would lack a path in a copy, although its release may make one.
fn needs_to_run_in_place(
    unit: &TerragruntUnit,
    needed_paths: &NeededPaths,
    files: Files<'_>,
) -> bool {
    let is_left_out = |needed: &NeededPath| {
        let target = absolute(unit.home(), needed.known_part());
        target.strip_prefix(unit.home()).map_or(true, is_hidden) && !is_downloaded_module(&target)
    };

    unit.source_location.is_none()
        && unit.copy.root.is_none()
        && !unit.copy.is_turned_off
        && needed_paths.0.iter().any(is_left_out)
        && !unit.allowed_releases(files).is_before(COPY_OF_EVERY_UNIT)
}

/// Checks whether a file that the unit adds may have a path, or override one. Most only configure providers.
fn may_change_paths(file: &CodeFile<'_>, files: Files<'_>) -> bool {
    let has_path = |version: &ModuleFile| {
        version.definitions.iter().any(|definition| {
            definition.call().is_some()
                || (version.role == Role::Override && definition.provider().is_none())
        }) || may_read_files(version, files)
    };
    file.is_added() && file.versions.iter().any(has_path)
}

/// Returns the failure for a path that finds nothing from the module, not even in the repository.
fn diagnose_absent(
    needed: &NeededPath,
    unit: &TerragruntUnit,
    copy: UnitFiles<'_>,
) -> ConfigFailure {
    let files = copy.files;
    let (file, span) = place_of_source(unit, files);
    let path = if needed.is_generated {
        shown_path(&needed.path, &needed.file, needed.span, copy)
    } else {
        needed.path.with_slashes()
    };

    let diagnostic = match needed.usage {
        PathUsage::Module => invalid_source::missing(span, &path, None),
        PathUsage::FileOfModule | PathUsage::FileOfRoot => missing_file::missing(span, &path),
    };
    let diagnostic = diagnostic
        .label("the path is relative to this module, which also receives the unit's files");
    ConfigFailure::new(&file, diagnostic.related_at(place_of(needed, &file, files), "needed here"))
}

/// Returns the failure for a path that is not copied. The source that it suggests brings all `lacking_paths` along.
fn diagnose_left_out(
    LackingPath { needed, target, .. }: &LackingPath,
    reason: LeftOut,
    lacking_paths: &[LackingPath],
    unit: &TerragruntUnit,
    copy: UnitFiles<'_>,
) -> Option<ConfigFailure> {
    let files = copy.files;
    let root = unit.copy.root.as_ref()?;
    let repository = files.repository(root);
    let shown = |path: &Path| relative_path(&repository, path).with_slashes();
    let help = match reason {
        LeftOut::Outside => {
            let has_all = |directory: &&Path| {
                lacking_paths.iter().all(|path| path.target.starts_with(directory))
            };
            let new_root = root.ancestors().find(has_all)?;
            let module = copy.module.strip_prefix(new_root).ok()?.with_slashes();
            if unit.source_location.is_some() {
                let name =
                    if new_root == repository { "".as_ref() } else { new_root.file_name()? };
                format!(
                    "only the part before `//` is copied; end the source with `{}//{module}`",
                    name.with_slashes()
                )
            } else {
                let start = relative_path(&unit.directory, new_root).with_slashes();
                format!(
                    "only the unit is copied; add `terraform {{ source = \"{start}//{module}\" }}`"
                )
            }
        }
        LeftOut::Hidden => {
            let glob = target.strip_prefix(root).ok()?.with_slashes();
            format!("hidden files are not copied; add `{glob}` to `include_in_copy`")
        }
        LeftOut::Excluded => "`exclude_from_copy` leaves it out".to_owned(),
    };

    let (file, span) = place_of_source(unit, files);
    let diagnostic = match needed.usage {
        PathUsage::Module => invalid_source::not_copied(span, &shown(target)),
        PathUsage::FileOfModule | PathUsage::FileOfRoot => {
            missing_file::not_copied(span, &shown(target))
        }
    };
    let place = place_of(needed, &file, files);
    Some(ConfigFailure::new(&file, diagnostic.help(help).related_at(place, "needed here")))
}

/// Returns the place of a path, for a note on a diagnostic in `config`.
fn place_of(needed: &NeededPath, config: &Path, files: Files<'_>) -> Location {
    Location { file: (needed.file != config).then(|| files.get(&needed.file)), span: needed.span }
}
