//! The directories that the stacks of a repository copy and create.
//!
//! A relative path in a copied directory may only be right for the copy, and a created directory need not
//! exist yet. Neither is reported as missing.

use super::STACK_FILE;
use super::components::StackComponent;
use super::evaluation::{UNKNOWN, UnitEvaluator};
use super::settings::may_be_true;
use super::unit::SourcePath;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::source::absolute;
use std::path::{Path, PathBuf};

/// The `unit` and `stack` blocks of all stacks in a repository.
#[derive(Default, PartialEq, Eq)]
pub(super) struct StackIndex {
    /// The directories that are copied.
    sources: Vec<StackLocation>,
    /// The paths that are generated next to a stack, and not in `.terragrunt-stack`.
    destinations: Vec<StackLocation>,
}

impl Derived for StackIndex {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut stacks = Self::default();
        for entry in files.tree(root).files().filter(|entry| entry.path.ends_with(STACK_FILE)) {
            stacks.add(root, &entry.path, files);
        }
        stacks
    }
}

impl StackIndex {
    /// Adds the blocks of the stack in `file`, in the repository at `root`.
    fn add(&mut self, root: &Path, file: &Path, files: Files<'_>) {
        let parsed = files.get::<ParsedFile>(file);
        let Some(document) = parsed.document() else { return };
        let directory = parent(file);

        for StackComponent { block, .. } in StackComponent::all(file, document) {
            let evaluator = UnitEvaluator::new(files);
            let config = evaluator.config(file, directory);
            let attribute_texts = |name| match block.attribute(name) {
                Some(attribute) => config.attribute_texts(attribute),
                None => Vec::new(),
            };

            for source in attribute_texts("source") {
                let location = match SourcePath::parse(&source) {
                    Some(SourcePath::Local(path)) => StackLocation::new(directory, path),
                    // The remote repository is often this repository.
                    Some(SourcePath::Remote(path)) => StackLocation::new(root, path),
                    None => continue,
                };
                self.sources.extend(location);
            }

            if may_be_true(block, "no_dot_terragrunt_stack") {
                for path in attribute_texts("path") {
                    self.destinations.extend(StackLocation::new(directory, &path));
                }
            }
        }
    }

    /// Checks whether the directory is the source of a block in a stack.
    pub(super) fn copies(directory: &Path, files: Files<'_>) -> bool {
        let stacks = files.get::<Self>(&files.repository(directory));
        stacks.sources.contains(&StackLocation::Exact(directory.to_owned()))
    }

    /// Checks whether a stack may copy the directory to another place.
    pub(super) fn may_copy(directory: &Path, files: Files<'_>) -> bool {
        let stacks = files.get::<Self>(&files.repository(directory));
        stacks.sources.iter().any(|source| source.contains(directory))
    }

    /// Checks whether a stack may create `path`, which the unit in `unit_directory` refers to.
    pub(super) fn may_create(unit_directory: &Path, path: &Path, files: Files<'_>) -> bool {
        let stacks = files.get::<Self>(&files.repository(unit_directory));
        stacks.destinations.iter().any(|destination| destination.contains(path))
    }
}

/// A path in a stack, whose start may not be known.
#[derive(PartialEq, Eq)]
enum StackLocation {
    Exact(PathBuf),
    /// The last components of a path whose start is unknown, such as `units/vpc` in `${x}/units/vpc`.
    Suffix(PathBuf),
}

impl StackLocation {
    /// Returns the location of a path relative to `start`, or `None` if none of its last components is known.
    fn new(start: &Path, path: &str) -> Option<Self> {
        let Some((_, text_after)) = path.rsplit_once(UNKNOWN) else {
            return Some(Self::Exact(absolute(start, path.as_ref())));
        };

        // The first component is only known in part.
        let names = text_after.split('/').skip(1).filter(|name| !matches!(*name, "" | "." | ".."));
        let suffix: PathBuf = names.collect();
        if suffix.as_os_str().is_empty() { None } else { Some(Self::Suffix(suffix)) }
    }

    /// Checks whether `path` is at this location or below it.
    fn contains(&self, path: &Path) -> bool {
        match self {
            Self::Exact(directory) => path.starts_with(directory),
            Self::Suffix(suffix) => path.ancestors().any(|ancestor| ancestor.ends_with(suffix)),
        }
    }
}

/// Returns the nearest `root.hcl` in or above a directory. By convention, every unit of a stack includes
/// that file, even a unit with a remote source.
pub(super) fn nearest_root_config(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    files.ancestors(directory).find_map(|ancestor| files.file(ancestor, "root.hcl"))
}
