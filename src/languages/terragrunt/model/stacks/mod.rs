//! Stacks, and the [instances](StackInstance) that their `unit` and `stack` blocks generate.
//!
//! An instance is found by its generated directory, so that it can be used like any other unit. A *template* is a
//! stack that is only meant to be copied by other stacks.

mod component;
mod expansion;
mod index;
mod read_values;
mod written_values;

pub(crate) use component::StackComponent;
pub(crate) use expansion::{ExpansionFault, MAX_INSTANCES, StackExpansion, doubt_about_stack};
pub(crate) use index::StackIndex;
pub(crate) use read_values::ReadValues;
pub(crate) use written_values::forwarded_values;

use crate::db::{Derived, Files, Listing, parent};
use crate::languages::terraform::deployment::stack_instance::StackInstance;
use crate::languages::terragrunt::STACK_FILE;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The directory next to a stack file that gets the copies.
const GENERATED_DIRECTORY: &str = ".terragrunt-stack";

/// The directories with a stack file at or above a directory, starting with the outermost.
#[derive(PartialEq, Eq)]
struct StacksAbove(Vec<PathBuf>);

impl Derived for StacksAbove {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut stacks = match files.ancestors(directory).nth(1) {
            Some(above) => files.get::<Self>(above).0.clone(),
            None => Vec::new(),
        };

        if find_stack_file(directory, files).is_some() {
            stacks.push(directory.to_owned());
        }
        Self(stacks)
    }
}

/// Returns the expansions of the stacks that can generate something at `path`.
fn expansions_around(path: &Path, files: Files<'_>) -> Vec<Arc<StackExpansion>> {
    files.get::<StacksAbove>(parent(path)).0.iter().map(|stack| files.get(stack)).collect()
}

/// Checks whether a path is in a `.terragrunt-stack`. Whatever the disk has there may be out of date.
pub(crate) fn is_generated(path: &Path) -> bool {
    path.iter().any(|name| name == GENERATED_DIRECTORY)
}

/// Returns the instance that a stack generates in `directory`.
pub(crate) fn instance_at(directory: &Path, files: Files<'_>) -> Option<Arc<StackInstance>> {
    expansions_around(directory, files)
        .iter()
        .find_map(|stack| stack.instances.get(directory).cloned())
}

/// Checks whether a stack may create something at an absolute `path`.
pub(super) fn may_create(path: &Path, files: Files<'_>) -> bool {
    let stacks = expansions_around(path, files);
    if stacks.is_empty() {
        // The stack file may be generated itself.
        return is_generated(path);
    }
    stacks.iter().any(|stack| stack.may_create(path, files))
}

/// Returns the nearest `root.hcl` in or above a directory. By convention, every unit of a stack includes
/// that file, even a unit with a remote source.
pub(crate) fn nearest_root_config(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    files.ancestors(directory).find_map(|ancestor| files.file(ancestor, "root.hcl"))
}

/// Returns the stack file in `directory`, unless Terragrunt has generated it.
pub(crate) fn find_stack_file(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
    let path = directory.join(STACK_FILE);
    (files.get::<Listing>(directory).entry(&path).is_some() && !is_generated(directory))
        .then_some(path)
}
