//! The files of a change, and the edges that lead to them.

use crate::config::FILE_NAME;
use crate::db::{Files, parent};
use crate::languages::interface::{EdgeReason, UnitEdge};
use crate::languages::terraform::model::FileDefinitions;
use crate::semantic::types::{is_gap, known_parts};
use crate::source::file_types::{LOCK_FILE, Role, is_loaded_automatically, is_mise_file};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Maximum number of names of one changed file. Symlinks can form cycles.
const MAX_ALIASES: usize = 4096;

/// The files that apply to all roots in and below their directory, in addition to mise's.
const SETTINGS: [&str; 5] =
    [FILE_NAME, ".opentofu-version", ".terraform-version", ".terragrunt-version", ".tool-versions"];

/// The first words in the names of plain texts for people.
const DOCUMENTS: [&str; 7] =
    ["changelog", "codeowners", "copying", "licence", "license", "notice", "readme"];

/// What the name of a file says about it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum FileCategory {
    Documentation,
    /// A part of a module, or the configuration of a unit or a stack.
    Code,
    /// Any other HCL, which includes variable files and the settings of backends.
    Hcl,
    /// One of the [`SETTINGS`], or a configuration file of mise.
    Settings,
    /// Anything else, such as a template or a script.
    Data,
}

impl FileCategory {
    pub(super) fn of(path: &Path) -> Self {
        let name = path.file_name().unwrap_or_default().to_string_lossy().to_lowercase();
        if SETTINGS.contains(&name.as_str()) || is_mise_file(path) {
            return Self::Settings;
        }

        // The stem and the extension, which are the same for `main.tf` and `main.tf.json`.
        match name.trim_end_matches(".json").rsplit_once('.') {
            Some((_, "tf" | "tofu") | ("terragrunt" | "terragrunt.stack", "hcl")) => Self::Code,
            Some((_, "hcl" | "tfbackend" | "tfvars")) => Self::Hcl,
            Some((_, "adoc" | "markdown" | "md" | "rst")) => Self::Documentation,
            _ if is_plain_document(&name) && !path.is_dir() => Self::Documentation,
            _ => Self::Data,
        }
    }
}

/// Checks for a name in lower case such as `readme` or `license-mit.txt`.
fn is_plain_document(name: &str) -> bool {
    let has_other_extension = name.trim_end_matches(".txt").contains('.');
    DOCUMENTS.iter().any(|word| name.starts_with(word)) && !has_other_extension
}

/// A changed file, which may be removed. The path can also be that of a submodule or of a symlink to a directory.
pub(super) struct ChangedFile {
    pub(super) path: PathBuf,
    pub(super) category: FileCategory,
    /// Its own path, and its paths through symlinks.
    pub(super) aliases: Vec<PathBuf>,
    /// The variables that it sets, if it is a variable file.
    pub(super) variables: Arc<BTreeSet<String>>,
}

/// The files of a change. They are indexed by path, so that an edge is not compared with each of them.
pub(super) struct ChangedFiles {
    pub(super) files: Vec<ChangedFile>,
    /// For each alias, the positions of its files.
    by_alias: BTreeMap<String, Vec<usize>>,
}

impl ChangedFiles {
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
    pub(super) fn targets_of(&self, edge: &UnitEdge) -> BTreeSet<usize> {
        let mut reached = BTreeSet::new();

        // A changed submodule or symlink can contain the target.
        for ancestor in edge.to.ancestors() {
            if let Some(positions) = self.by_alias.get(&*ancestor.to_string_lossy()) {
                reached.extend(positions);
            }
        }

        // The other candidates start with the text before the first gap in the target.
        let target = edge.to.to_string_lossy();
        let prefix = known_parts(&target).next().unwrap_or_default();
        let candidates = self
            .by_alias
            .range(prefix.to_owned()..)
            .take_while(|(alias, _)| alias.starts_with(prefix));
        for (alias, positions) in candidates {
            if leads_to(edge, Path::new(alias)) {
                reached.extend(positions);
            }
        }
        reached
    }
}

impl ChangedFile {
    fn new(path: PathBuf, links: &[(PathBuf, PathBuf)], files: Files<'_>) -> Self {
        let aliases = find_aliases(&path, links);

        let mut variables = BTreeSet::new();
        if Role::of_file(&path) == Role::Values {
            let definitions = files.get::<FileDefinitions>(&path);
            variables.extend(definitions.values.iter().map(|value| value.name.name.to_string()));
        }
        Self { category: FileCategory::of(&path), path, aliases, variables: Arc::new(variables) }
    }
}

/// Returns `path`, followed by the other paths that lead to it through `links`, which are given with their targets.
fn find_aliases(path: &Path, links: &[(PathBuf, PathBuf)]) -> Vec<PathBuf> {
    let mut aliases = vec![path.to_owned()];

    // The list grows while it is searched.
    let mut next = 0;
    while next < aliases.len() && aliases.len() < MAX_ALIASES {
        let current = aliases[next].clone();
        next += 1;

        for (link, target) in links {
            // A link to a directory around itself only repeats that directory.
            if current.starts_with(link) {
                continue;
            }
            let Ok(below_target) = current.strip_prefix(target) else { continue };

            let alias: PathBuf = link.iter().chain(below_target).collect();
            if !aliases.contains(&alias) {
                aliases.push(alias);
            }
        }
    }
    aliases
}

/// Checks whether an edge leads to a path that starts like its target.
fn leads_to(edge: &UnitEdge, path: &Path) -> bool {
    let is_in_directory = edge.fits(parent(path));
    let is_for_root = path.ends_with(LOCK_FILE) || is_loaded_automatically(path);
    let category = FileCategory::of(path);

    match edge.reason {
        EdgeReason::Runs if is_for_root => is_in_directory,
        EdgeReason::Runs | EdgeReason::Calls => {
            is_in_directory && Role::of_file(path).is_configuration()
        }
        EdgeReason::Searches => {
            is_in_directory && matches!(category, FileCategory::Hcl | FileCategory::Data)
        }
        // The target can be a directory above the file.
        reason if reason == EdgeReason::Lists || category == FileCategory::Data => {
            path.ancestors().any(|ancestor| edge.fits(ancestor))
        }
        // A path such as `"../${var.name}"` is no sign that a plan reads a README, or the code of another root.
        _ => edge.fits(path) && !edge.to.to_string_lossy().ends_with(is_gap),
    }
}
