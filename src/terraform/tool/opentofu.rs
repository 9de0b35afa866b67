//! Evidence that a module with `*.tf` files is run with OpenTofu.

use crate::config::terraform::Tool;
use crate::db::{Derived, Files, ParsedFile, SMALL_FILE};
use crate::terraform::deployment::orchestrator;
use crate::terraform::model::{Module, Role, callers, label_count, module_paths, reachable};
use crate::terraform::providers::LOCK_FILE;
use std::path::{Path, PathBuf};

/// Files that show the use of OpenTofu, each with the text that it then contains.
const EVIDENCE: [(&str, &str); 7] = [
    (LOCK_FILE, "registry.opentofu.org/"),
    (".opentofu-version", ""),
    (".tofu-version", ""),
    (".tofuswitchrc", ""),
    (".tool-versions", "opentofu"),
    (".mise.toml", "opentofu"),
    ("mise.toml", "opentofu"),
];

/// The items that only OpenTofu has: the types of the top-level blocks that can have one, and the names that lead to it.
const OWN_SYNTAX: [(&[&str], &[&str]); 5] = [
    (&["data", "ephemeral", "module", "resource"], &["lifecycle", "enabled"]),
    (&["language"], &["compatible_with"]),
    (&["provider"], &["for_each"]),
    (&["symbols"], &["source"]),
    (&["terraform"], &["encryption"]),
];

/// The kinds of evidence, from the weakest. Syntax does not outweigh a version file, since it can be a mistake.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Evidence {
    Syntax,
    File,
}

/// Checks for evidence of OpenTofu that is as strong as `least`. Searches the repository.
pub(super) fn runs(module: &Module, least: Evidence, files: Files<'_>) -> bool {
    // The evidence can be in or above the module, a module that calls it, or a Terragrunt unit that runs it.
    let modules = reachable(&module.directory, |directory| callers(directory, files));
    let units = orchestrator(files).deployments_of(&module.directory, files);
    let mut users = modules.chain(units.iter().map(|unit| unit.directory.clone()));

    let has_evidence = |directory: &Path| {
        files.get::<HasOwnFile>(directory).0
            || (least == Evidence::Syntax && files.get::<HasOwnSyntax>(directory).0)
    };
    users.any(|user| files.ancestors(&user).any(has_evidence))
}

/// Whether a directory has [`Evidence::File`]. Many modules share their callers and the directories above them.
#[derive(PartialEq, Eq)]
struct HasOwnFile(bool);

impl Derived for HasOwnFile {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let is_tofu = |path: &PathBuf| Role::of_file(path) == Role::OpenTofu;
        Self(has_marker(directory, files) || module_paths(directory, files).iter().any(is_tofu))
    }
}

/// The same for [`Evidence::Syntax`], which takes much longer to find.
#[derive(PartialEq, Eq)]
struct HasOwnSyntax(bool);

impl Derived for HasOwnSyntax {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self(module_paths(directory, files).iter().any(|path| has_own_syntax(path, files)))
    }
}

/// Checks whether the configuration or a file in `directory` shows the use of OpenTofu.
fn has_marker(directory: &Path, files: Files<'_>) -> bool {
    for (name, marker) in EVIDENCE {
        if let Some(path) = files.file(directory, name)
            && let Some(text) = files.text_up_to(&path, SMALL_FILE)
            && text.contains(marker)
        {
            return true;
        }
    }

    let config = files.config_in(directory);
    config.more.terraform.tool.as_ref().is_some_and(|pin| pin.tool == Tool::OpenTofu)
}

/// Checks whether a file has one of the items that only OpenTofu has.
fn has_own_syntax(path: &Path, files: Files<'_>) -> bool {
    let may_contain = |name: &&str| files.may_contain(path, name);

    OWN_SYNTAX.iter().any(|(block_types, inner_names)| {
        if !inner_names.iter().all(may_contain) || !block_types.iter().any(may_contain) {
            return false;
        }

        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return false };
        let mut blocks = block_types
            .iter()
            .flat_map(|name| document.top_level().blocks(name, label_count(name)));
        blocks.any(|block| {
            inner_names.iter().try_fold(block, |outer, name| outer.items().find(name)).is_some()
        })
    })
}
