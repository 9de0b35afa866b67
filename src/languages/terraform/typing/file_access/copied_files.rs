//! Decides whether a file of the repository is also there when Terragrunt runs the module in a copy.
//!
//! ```hcl
//! policy = file("${path.module}/../policies/${var.name}.json") # not there if only this module is copied
//! ```

use super::read_files::find_replacement;
use crate::db::{Derived, Files};
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::constructs::needed_paths::NeededPaths;
use crate::languages::terraform::deployment::unit_files::CopiedEntry;
use crate::languages::terraform::deployment::{CopySettings, orchestrator};
use crate::languages::terraform::model::copies::is_downloaded_module;
use crate::languages::terraform::model::{callers, reachable_directories};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::analysis::walk::WalkEvent;
use crate::source::path::{absolute, relative_path};
use crate::text::PathText;
use std::path::Path;

/// Whether the current run finds a file that the repository has.
pub(super) enum FilePresence {
    Present,
    /// See [`FileLookup::NotCopied`](crate::semantic::types::FileLookup::NotCopied).
    NotCopied {
        wider_root: Option<String>,
    },
    Unknown,
}

/// The different ways in which units copy the module in a directory, or its callers. Searches the repository.
#[derive(PartialEq, Eq)]
struct ModuleCopies(Vec<CopySettings>);

impl Derived for ModuleCopies {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut copies = Vec::new();
        if !orchestrator(files).has_deployments(directory, files) {
            return Self(copies);
        }

        for module in reachable_directories(directory, |directory| callers(directory, files)) {
            for unit in orchestrator(files).deployments_of(&module, files) {
                if unit.modules.contains(&module) && !copies.contains(&unit.copy) {
                    copies.push(unit.copy.clone());
                }
            }
        }
        Self(copies)
    }
}

/// Checks whether a unit copies the module in `directory`.
pub(super) fn is_copied(directory: &Path, files: Files<'_>) -> bool {
    files.get::<ModuleCopies>(directory).0.iter().any(|copy| copy.root.is_some())
}

/// Checks whether a hook may create files before the current run. Without a unit, all units of the module need a hook.
pub(super) fn runs_after_script(evaluator: &BlockEvaluator<'_>) -> bool {
    let ModuleFacts { module, files, .. } = *evaluator.facts;
    if let Some(copy) = evaluator.values.overlay.copy_settings(files) {
        return copy.runs_script;
    }

    let ModuleCopies(copies) = &*files.get::<ModuleCopies>(&module.directory);
    !copies.is_empty() && copies.iter().all(|copy| copy.runs_script)
}

/// Returns whether the current run finds an existing file, whose path is `relative` to `directory`.
pub(super) fn presence_in_run(
    evaluator: &mut BlockEvaluator<'_>,
    directory: &Path,
    relative: &Path,
) -> FilePresence {
    let ModuleFacts { module, files, .. } = *evaluator.facts;

    // An absolute path leads to the original.
    let ModuleCopies(copies) = &*files.get::<ModuleCopies>(&module.directory);
    if copies.is_empty() || relative.has_root() {
        return FilePresence::Present;
    }

    // If the whole directory is not copied, the call of its module is reported.
    let target = absolute(directory, relative);
    let filter = |copy: &CopySettings| {
        copy.filter_source(&target).filter(|_| copy.filter_source(directory).is_none())
    };
    if copies.iter().all(|copy| filter(copy).is_none()) || is_downloaded_module(&target) {
        return FilePresence::Present;
    }

    // The check of the unit reports a path that every plan needs, and shows where `//` belongs.
    let NeededPaths(needed_paths) = &*files.get::<NeededPaths>(&module.directory);
    if needed_paths.iter().any(|needed| needed.path == relative) {
        return FilePresence::Present;
    }

    if let Some(owner) = evaluator.owner {
        evaluator.walk.on_event(WalkEvent::ReplacedFile(owner.id));
    }
    let Some(copy) = evaluator.values.overlay.copy_settings(files) else {
        // A caller without variables is not evaluated for each of its units.
        if !evaluator.walk.read_callers().is_empty() {
            evaluator.omit(UncheckedValues::UncertainFileInCopy);
        }
        return FilePresence::Unknown;
    };
    let (Some(root), Some(entry)) = (&copy.root, filter(&copy)) else {
        return FilePresence::Present;
    };
    if find_replacement(evaluator, directory, relative).is_some() {
        return FilePresence::Present;
    }

    // The copy is three levels below the unit, so a path that climbs that far can find something again.
    let leaves_cache = relative_path(root, &target).starts_with("../../..");
    if entry == CopiedEntry::Unknown || copy.runs_script || leaves_cache {
        evaluator.omit(UncheckedValues::UncertainFileInCopy);
        return FilePresence::Unknown;
    }

    let common_root = root.ancestors().find(|ancestor| target.starts_with(ancestor));
    let wider_root = common_root
        .filter(|common| common != root)
        .and_then(|common| common.strip_prefix(files.repository(root)).ok());
    FilePresence::NotCopied { wider_root: wider_root.map(PathText::with_slashes) }
}
