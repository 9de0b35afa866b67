//! The instances of all stacks in a repository, and the directories that may be copied without a known instance.

use super::{ReadValues, StackExpansion};
use crate::db::{Derived, Files, parent};
use crate::diagnostic::omission::UncheckedCall;
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terragrunt::model::evaluation::UNKNOWN;
use crate::languages::terragrunt::model::placement::is_below_catalog;
use crate::languages::terragrunt::model::unit::SourcePath;
use crate::languages::terragrunt::{STACK_FILE, VALUES_FILE};
use crate::source::absolute;
use crate::source::path::is_named_any;
use foldhash::{HashMap, HashSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The stacks of the repository at a root.
#[derive(Default, PartialEq)]
pub(crate) struct StackIndex {
    /// The instances of the stacks that run in their own directories.
    pub(crate) instances: Vec<Arc<StackInstance>>,
    /// The same instances, by the configurations that they copy.
    by_config: HashMap<PathBuf, Vec<Arc<StackInstance>>>,
    /// The same instances, by each stack file that leads to them.
    by_stack_file: HashMap<PathBuf, Vec<Arc<StackInstance>>>,
    /// The stack files that are templates.
    templates: HashSet<PathBuf>,
    /// The sources of all blocks.
    sources: HashSet<SourceLocation>,
    /// The number of exact sources directly in each directory.
    source_counts: HashMap<PathBuf, usize>,
}

impl Derived for StackIndex {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(root);
        let stack_files: Vec<&Path> = tree
            .files()
            .map(|entry| &*entry.path)
            .filter(|path| is_named_any(path, &[STACK_FILE]))
            .collect();

        let mut index = Self::default();
        for file in &stack_files {
            index.add_sources(root, &files.get(parent(file)));
        }
        for source in &index.sources {
            if let SourceLocation::Exact(directory) = source {
                *index.source_counts.entry(parent(directory).to_owned()).or_default() += 1;
            }
        }
        for file in stack_files {
            if index.copies(parent(file)) || looks_like_template(file, files) {
                index.templates.insert(file.to_owned());
            } else {
                index.add_instances(&files.get(parent(file)));
            }
        }
        index
    }
}

impl StackIndex {
    /// Returns the index for the repository of the file at `path`. Searches the repository.
    pub(crate) fn around(path: &Path, files: Files<'_>) -> Arc<Self> {
        files.get(&files.repository(parent(path)))
    }

    fn add_sources(&mut self, root: &Path, stack: &StackExpansion) {
        let configs = stack.instances.values().map(|instance| &instance.config);
        let configs = configs.chain(stack.unexpanded.iter().flat_map(|block| &block.config));
        self.sources.extend(configs.map(|config| SourceLocation::Exact(parent(config).to_owned())));

        for block in &stack.unexpanded {
            for source in block.sources.iter().filter_map(|source| SourcePath::parse(source)) {
                self.sources.extend(match source {
                    SourcePath::Local(path) => SourceLocation::new(parent(&block.stack_file), path),
                    // The remote repository is often this repository.
                    SourcePath::Remote(path) => SourceLocation::new(root, path),
                });
            }
        }
    }

    fn add_instances(&mut self, stack: &StackExpansion) {
        for instance in stack.instances.values() {
            self.instances.push(Arc::clone(instance));
            self.by_config.entry(instance.config.clone()).or_default().push(Arc::clone(instance));
            for file in instance.stack_files() {
                self.by_stack_file.entry(file.clone()).or_default().push(Arc::clone(instance));
            }
        }
    }

    /// Returns the copies of the unit file or the stack file at `config`.
    pub(crate) fn instances_of(&self, config: &Path) -> &[Arc<StackInstance>] {
        self.by_config.get(config).map_or(&[], Vec::as_slice)
    }

    /// Returns the instances that the blocks of a stack file generate, also through nested stacks.
    pub(crate) fn generated_by(&self, stack_file: &Path) -> &[Arc<StackInstance>] {
        self.by_stack_file.get(stack_file).map_or(&[], Vec::as_slice)
    }

    pub(crate) fn is_template(&self, stack_file: &Path) -> bool {
        self.templates.contains(stack_file)
    }

    /// Checks whether the repository has any stack that copies something.
    pub(crate) fn has_sources(&self) -> bool {
        !self.sources.is_empty()
    }

    /// Checks whether a stack copies anything from the directory or below it.
    pub(crate) fn has_source_in(&self, directory: &Path) -> bool {
        self.sources.iter().any(|source| match source {
            SourceLocation::Exact(path) => path.starts_with(directory),
            SourceLocation::Suffix(suffix) => suffix
                .ancestors()
                .any(|start| start.file_name().is_some() && directory.ends_with(start)),
        })
    }

    /// Checks whether the directory is the source of a block in a stack.
    pub(crate) fn copies(&self, directory: &Path) -> bool {
        self.sources.contains(&SourceLocation::Exact(directory.to_owned()))
    }

    /// Checks whether another directory with the same parent is the source of a block in a stack.
    pub(crate) fn copies_sibling_of(&self, directory: &Path) -> bool {
        let sources = self.source_counts.get(parent(directory)).copied().unwrap_or(0);
        sources > usize::from(self.copies(directory))
    }

    /// Checks whether a stack may copy the directory to another place.
    pub(crate) fn may_copy(&self, directory: &Path) -> bool {
        self.copies(directory) || self.sources.iter().any(|source| source.contains(directory))
    }

    /// Returns why the template at `config` has no instance. That is `if_unused` if no stack names it.
    pub(crate) fn why_without_instance(
        &self,
        config: &Path,
        if_unused: UncheckedCall,
    ) -> UncheckedCall {
        if self.may_copy(parent(config)) {
            UncheckedCall::CopiedByUnfollowedStack
        } else {
            if_unused
        }
    }
}

/// Checks for a stack file that is in a catalog, or that reads `values` without a file that has them.
fn looks_like_template(file: &Path, files: Files<'_>) -> bool {
    let directory = parent(file);
    let lacks_values =
        ReadValues::of(file, files).is_used && files.file(directory, VALUES_FILE).is_none();
    lacks_values || is_below_catalog(directory, files) || files.is_target_of_links(file)
}

/// The source of a block, whose start may not be known.
#[derive(PartialEq, Eq, Hash)]
enum SourceLocation {
    Exact(PathBuf),
    /// The last components of a path whose start is unknown, such as `units/vpc` in `${x}/units/vpc`.
    Suffix(PathBuf),
}

impl SourceLocation {
    /// Returns the location of a path relative to `start`, or `None` if none of its last components is known.
    fn new(start: &Path, path: &str) -> Option<Self> {
        let Some((_, text_after)) = path.rsplit_once(UNKNOWN) else {
            return Some(Self::Exact(absolute(start, path.as_ref())));
        };

        // The first component is only known in part.
        let names = text_after.split('/').skip(1).filter(|name| !matches!(*name, "" | "." | ".."));
        let suffix: PathBuf = names.collect();
        if suffix.is_empty() { None } else { Some(Self::Suffix(suffix)) }
    }

    /// Checks whether `path` is at this location or below it.
    fn contains(&self, path: &Path) -> bool {
        match self {
            Self::Exact(directory) => path.starts_with(directory),
            Self::Suffix(suffix) => path.ancestors().any(|ancestor| ancestor.ends_with(suffix)),
        }
    }
}
