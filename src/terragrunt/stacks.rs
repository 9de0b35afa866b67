//! The directories that the stacks of a repository copy and create.
//!
//! A relative path in a copied directory may only be right for the copy, and a created directory need not
//! exist yet. Neither is reported as missing.

use super::components::Component;
use super::evaluation::{Evaluator, UNKNOWN};
use super::settings::may_be_on;
use super::unit::SourcePath;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::source::absolute;
use std::path::{Path, PathBuf};

pub(super) const STACK_FILE: &str = "terragrunt.stack.hcl";

/// A path of which the start may not be known.
#[derive(PartialEq, Eq)]
enum Location {
    Exact(PathBuf),
    /// The last components of a path whose start is unknown.
    End(PathBuf),
}

impl Location {
    /// Returns the location of a path relative to `start`, or `None` if none of its last components is known.
    fn new(start: &Path, path: &str) -> Option<Self> {
        let Some((_, after)) = path.rsplit_once(UNKNOWN) else {
            return Some(Self::Exact(absolute(start, path.as_ref())));
        };

        // The first component is only known in part.
        let names = after.split('/').skip(1).filter(|name| !matches!(*name, "" | "." | ".."));
        let end: PathBuf = names.collect();
        if end.as_os_str().is_empty() { None } else { Some(Self::End(end)) }
    }

    /// Checks whether `path` is at this location or below it.
    fn contains(&self, path: &Path) -> bool {
        match self {
            Self::Exact(directory) => path.starts_with(directory),
            Self::End(end) => path.ancestors().any(|above| above.ends_with(end)),
        }
    }
}

/// The `unit` and `stack` blocks of all stacks in a repository.
#[derive(Default, PartialEq, Eq)]
pub(super) struct Stacks {
    /// The directories that are copied.
    sources: Vec<Location>,
    /// The paths that are generated next to a stack, and not in `.terragrunt-stack`.
    targets: Vec<Location>,
}

impl Derived for Stacks {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut stacks = Self::default();
        for entry in files.tree(root).files().filter(|entry| entry.path.ends_with(STACK_FILE)) {
            stacks.add(root, &entry.path, files);
        }
        stacks
    }
}

impl Stacks {
    /// Adds the blocks of the stack in `file`. `root` is that of the repository.
    fn add(&mut self, root: &Path, file: &Path, files: Files<'_>) {
        let parsed = files.get::<ParsedFile>(file);
        let Some(document) = parsed.document() else { return };
        let directory = parent(file);

        for Component { block, .. } in Component::all(file, document) {
            let evaluator = Evaluator::new(files);
            let config = evaluator.config(file, directory);
            let texts = |name| match block.attribute(name) {
                Some(attribute) => config.texts_of(attribute),
                None => Vec::new(),
            };

            for source in texts("source") {
                let Some(SourcePath { is_remote, path }) = SourcePath::of(&source) else {
                    continue;
                };
                // A remote source is often this repository.
                let start = if is_remote { root } else { directory };
                self.sources.extend(Location::new(start, path));
            }

            if may_be_on(block, "no_dot_terragrunt_stack") {
                for path in texts("path") {
                    self.targets.extend(Location::new(directory, &path));
                }
            }
        }
    }

    /// Checks whether the directory is the source of a block in a stack.
    pub(super) fn copies(directory: &Path, files: Files<'_>) -> bool {
        let stacks = files.get::<Self>(&files.repository(directory));
        stacks.sources.contains(&Location::Exact(directory.to_owned()))
    }

    /// Checks whether a stack may copy the directory to another place.
    pub(super) fn may_copy(directory: &Path, files: Files<'_>) -> bool {
        let stacks = files.get::<Self>(&files.repository(directory));
        stacks.sources.iter().any(|source| source.contains(directory))
    }

    /// Checks whether a stack may create `path`, which the unit in the directory `unit` refers to.
    pub(super) fn may_create(unit: &Path, path: &Path, files: Files<'_>) -> bool {
        let stacks = files.get::<Self>(&files.repository(unit));
        stacks.targets.iter().any(|target| target.contains(path))
    }
}
