//! The files of a change, and the edges that lead to them.

use crate::analysis::{Edge, Reason};
use crate::config::FILE_NAME;
use crate::db::{Files, parent};
use crate::terraform::environments::value_files::is_loaded_automatically;
use crate::terraform::model::{FileDefinitions, Role};
use crate::types::{is_gap, known_parts};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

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
    /// The variables that it sets, if it is a variable file.
    pub(super) variables: Arc<BTreeSet<String>>,
}

/// The files of a change. They are indexed by path, so that an edge is not compared with each of them.
pub(super) struct Changes {
    pub(super) files: Vec<ChangedFile>,
    /// For each alias, the positions of its files.
    by_alias: BTreeMap<String, Vec<usize>>,
}

impl Changes {
    pub(super) fn new(paths: BTreeSet<PathBuf>, repository: &Path, files: Files<'_>) -> Self {
        let links = files.symlinks_below(repository);
        let changed: Vec<_> =
            paths.into_iter().map(|path| ChangedFile::new(path, &links, files)).collect();

        let mut by_alias: BTreeMap<String, Vec<usize>> = BTreeMap::new();
        for (position, file) in changed.iter().enumerate() {
            for alias in &file.aliases {
                by_alias.entry(alias.to_string_lossy().into_owned()).or_default().push(position);
            }
        }
        Self { files: changed, by_alias }
    }

    /// Returns the positions of the files that an edge leads to.
    pub(super) fn reached_by(&self, edge: &Edge) -> BTreeSet<usize> {
        // A changed submodule or symlink can contain the target.
        let around =
            edge.to.ancestors().filter_map(|path| self.by_alias.get(&*path.to_string_lossy()));
        let mut reached: BTreeSet<usize> = around.flatten().copied().collect();

        let target = edge.to.to_string_lossy();
        let start = known_parts(&target).next().unwrap_or_default();
        let candidates = self.by_alias.range(start.to_owned()..);
        for (alias, positions) in candidates.take_while(|(alias, _)| alias.starts_with(start)) {
            if leads_to(edge, Path::new(alias)) {
                reached.extend(positions);
            }
        }
        reached
    }
}

impl ChangedFile {
    fn new(path: PathBuf, links: &[(PathBuf, PathBuf)], files: Files<'_>) -> Self {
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

        let mut variables = BTreeSet::new();
        if Role::of_file(&path) == Role::Values {
            let definitions = files.get::<FileDefinitions>(&path);
            variables.extend(definitions.values.iter().map(|value| value.name.name.to_string()));
        }
        Self { kind: Kind::of(&path), path, aliases, variables: Arc::new(variables) }
    }
}

/// Checks whether an edge leads to a path that starts like its target.
fn leads_to(edge: &Edge, path: &Path) -> bool {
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
        _ => edge.fits(path) && !edge.to.to_string_lossy().ends_with(is_gap),
    }
}
