//! A file of a change, and the edges that lead to it.

use crate::analysis::{Edge, Reason};
use crate::config::FILE_NAME;
use crate::db::parent;
use crate::path::is_within;
use crate::terraform::environments::value_files::is_loaded_automatically;
use crate::terraform::model::Role;
use crate::types::{is_gap, known_parts};
use std::path::{Path, PathBuf};

/// Maximum number of names of one changed file. Symlinks can form cycles.
const MAX_ALIASES: usize = 4096;

/// The files that apply to all roots in and below their directory.
const SETTINGS: [&str; 7] = [
    FILE_NAME,
    ".mise.toml",
    ".opentofu-version",
    ".terraform-version",
    ".terragrunt-version",
    ".tool-versions",
    "mise.toml",
];

/// The first words in the names of plain texts for people.
const DOCUMENTS: [&str; 7] =
    ["changelog", "codeowners", "copying", "licence", "license", "notice", "readme"];

/// What the name of a file says about it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Documentation,
    /// A part of a module, or the configuration of a unit or a stack.
    Code,
    /// Any other HCL, which includes variable files and the settings of backends.
    Hcl,
    Settings,
    Data,
}

impl Kind {
    pub(super) fn of(path: &Path) -> Self {
        let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
        let is_document = |stem: &str| DOCUMENTS.iter().any(|word| stem.starts_with(word));

        match name.trim_end_matches(".json").rsplit_once('.') {
            _ if SETTINGS.contains(&&*name) => Self::Settings,
            Some((_, "tf" | "tofu") | ("terragrunt" | "terragrunt.stack", "hcl")) => Self::Code,
            Some((_, "hcl" | "tfbackend" | "tfvars")) => Self::Hcl,
            Some((_, "adoc" | "markdown" | "md" | "rst")) => Self::Documentation,
            _ if is_document(&name)
                && !name.trim_end_matches(".txt").contains('.')
                && !path.is_dir() =>
            {
                Self::Documentation
            }
            _ => Self::Data,
        }
    }
}

/// A changed file, which may be removed. The path can also be that of a submodule or of a symlink to a directory.
pub(super) struct ChangedFile {
    pub(super) path: PathBuf,
    pub(super) kind: Kind,
    /// Its own path, and those through symlinks.
    pub(super) aliases: Vec<PathBuf>,
}

impl ChangedFile {
    pub(super) fn new(path: PathBuf, links: &[(PathBuf, PathBuf)]) -> Self {
        let mut aliases = vec![path.clone()];
        let mut next = 0;
        while let Some(known) = aliases.get(next).filter(|_| aliases.len() < MAX_ALIASES).cloned() {
            // A link to a directory around itself only repeats that directory.
            for (link, target) in links.iter().filter(|(link, _)| !known.starts_with(link)) {
                let alias =
                    known.strip_prefix(target).map(|rest| link.iter().chain(rest).collect());
                aliases.extend(alias.ok().filter(|alias| !aliases.contains(alias)));
            }
            next += 1;
        }
        Self { kind: Kind::of(&path), path, aliases }
    }

    pub(super) fn is_reached_by(&self, edge: &Edge) -> bool {
        self.aliases.iter().any(|path| is_within(&edge.to, path) || leads_to(edge, path))
    }
}

fn leads_to(edge: &Edge, path: &Path) -> bool {
    let target = edge.to.to_string_lossy();
    if !path.to_string_lossy().starts_with(known_parts(&target).next().unwrap_or_default()) {
        return false;
    }

    let is_in_directory = edge.fits(parent(path));
    let is_for_root = path.ends_with(".terraform.lock.hcl") || is_loaded_automatically(path);
    match (edge.reason, Kind::of(path)) {
        (Reason::Runs, _) if is_for_root => is_in_directory,
        (Reason::Runs | Reason::Calls, _) => {
            is_in_directory && Role::of_file(path).is_configuration()
        }
        (Reason::Searches, kind) => is_in_directory && matches!(kind, Kind::Hcl | Kind::Data),
        (Reason::Lists, _) | (_, Kind::Data) => path.ancestors().any(|path| edge.fits(path)),
        // A path such as `"../${var.name}"` is no sign that a plan reads a README, or the code of another root.
        _ => edge.fits(path) && !target.ends_with(is_gap),
    }
}
