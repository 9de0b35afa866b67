//! Evidence that a module with `*.tf` files is run with OpenTofu.

use crate::db::{Derived, Files, Listing, ParsedFile, SMALL_FILE, VersionFiles};
use crate::diagnostic::program::TerraformTool;
use crate::languages::terraform::deployment::orchestrator;
use crate::languages::terraform::model::{
    callers, label_count, module_paths, reachable_directories,
};
use crate::source::file_types::{LOCK_FILE, Role};
use crate::syntax::document::Node;
use std::path::{Path, PathBuf};

/// The files of the version managers that are only for OpenTofu.
const VERSION_FILES: [&str; 3] = [".opentofu-version", ".tofu-version", ".tofuswitchrc"];

/// An item that only OpenTofu has, such as `enabled` in `resource "a" "b" { lifecycle { enabled = true } }`.
struct ExclusiveItem {
    /// The types of the top-level blocks that can contain it.
    block_types: &'static [&'static str],
    /// The names that lead from such a block to the item.
    names: &'static [&'static str],
}

const EXCLUSIVE_ITEMS: [ExclusiveItem; 5] = [
    ExclusiveItem {
        block_types: &["data", "ephemeral", "module", "resource"],
        names: &["lifecycle", "enabled"],
    },
    ExclusiveItem { block_types: &["language"], names: &["compatible_with"] },
    ExclusiveItem { block_types: &["provider"], names: &["for_each"] },
    ExclusiveItem { block_types: &["symbols"], names: &["source"] },
    ExclusiveItem { block_types: &["terraform"], names: &["encryption"] },
];

/// The evidence that is searched for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum EvidenceSearch {
    /// A `*.tofu` file, OpenTofu's registry in a lock file, the file of a version manager, or the configuration.
    Files,
    /// One of the [`EXCLUSIVE_ITEMS`] counts too.
    FilesAndSyntax,
}

/// Checks for evidence that the module in `directory` is run with OpenTofu. Searches the repository.
pub(super) fn has_evidence(directory: &Path, search: EvidenceSearch, files: Files<'_>) -> bool {
    // The evidence can be in or above the module, a module that calls it, or a Terragrunt unit that runs it.
    let modules = reachable_directories(directory, |child| callers(child, files));
    let units = orchestrator(files).deployments_of(directory, files);
    let mut directories = modules
        .chain(units.iter().flat_map(|unit| [unit.home().to_owned(), unit.directory.clone()]));

    directories.any(|start| {
        files.ancestors(&start).any(|directory| directory_has_evidence(directory, search, files))
    })
}

/// Returns the program to suggest for the module in `directory`. Unlike a check, advice can do without a search for
/// syntax.
pub(crate) fn program_for(directory: &Path, files: Files<'_>) -> TerraformTool {
    let is_opentofu = match &files.config_in(directory).settings.terraform.tool {
        Some(pin) => pin.tool == TerraformTool::OpenTofu,
        None => has_evidence(directory, EvidenceSearch::Files, files),
    };
    if is_opentofu { TerraformTool::OpenTofu } else { TerraformTool::Terraform }
}

fn directory_has_evidence(directory: &Path, search: EvidenceSearch, files: Files<'_>) -> bool {
    if files.get::<FileEvidence>(directory).exists {
        return true;
    }
    search == EvidenceSearch::FilesAndSyntax && files.get::<SyntaxEvidence>(directory).exists
}

/// The evidence in the files of a directory, without parsing them. It is cached, since many modules share their
/// callers and the directories above them.
#[derive(PartialEq, Eq)]
struct FileEvidence {
    exists: bool,
}

impl Derived for FileEvidence {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let is_tofu_file = |path: &PathBuf| Role::of_file(path) == Role::OpenTofu;
        let exists =
            has_marker(directory, files) || module_paths(directory, files).iter().any(is_tofu_file);
        Self { exists }
    }
}

/// The evidence in the syntax of the module in a directory, which takes much longer to find.
#[derive(PartialEq, Eq)]
struct SyntaxEvidence {
    exists: bool,
}

impl Derived for SyntaxEvidence {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let paths = module_paths(directory, files);
        Self { exists: paths.iter().any(|path| has_exclusive_item(path, files)) }
    }
}

/// Checks whether the configuration or a file in `directory` shows the use of OpenTofu.
fn has_marker(directory: &Path, files: Files<'_>) -> bool {
    // The listing rules out most directories. Looking up each missing file would cache its absence.
    if files.get::<Listing>(directory).any_entry(&directory.join(LOCK_FILE)).is_some()
        && let Some(path) = files.file(directory, LOCK_FILE)
        && let Some(text) = files.text_up_to(&path, SMALL_FILE)
        && text.contains("registry.opentofu.org/")
    {
        return true;
    }

    if let Some(version_files) = VersionFiles::of(directory, files)
        && (VERSION_FILES.iter().any(|name| files.file(directory, name).is_some())
            || version_files.in_shared_file("opentofu").is_some())
    {
        return true;
    }

    let config = files.config_in(directory);
    config.settings.terraform.tool.as_ref().is_some_and(|pin| pin.tool == TerraformTool::OpenTofu)
}

/// Checks whether a file has one of the items that only OpenTofu has.
fn has_exclusive_item(path: &Path, files: Files<'_>) -> bool {
    EXCLUSIVE_ITEMS.iter().any(|item| item.occurs_in(path, files))
}

impl ExclusiveItem {
    fn occurs_in(&self, path: &Path, files: Files<'_>) -> bool {
        // The search of the text only avoids parsing a file that lacks one of the names.
        let may_contain = |name: &&str| files.may_contain(path, name);
        if !self.names.iter().all(may_contain) || !self.block_types.iter().any(may_contain) {
            return false;
        }

        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return false };
        self.block_types
            .iter()
            .flat_map(|block_type| document.top_level().blocks(block_type, label_count(block_type)))
            .any(|block| self.find_in_block(block).is_some())
    }

    fn find_in_block<'t>(&self, block: Node<'t>) -> Option<Node<'t>> {
        self.names.iter().try_fold(block, |outer, name| outer.items().find(name))
    }
}
