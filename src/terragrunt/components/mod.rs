//! The `unit` and `stack` blocks of a stack: which configuration each block copies, and where to.
//!
//! ```hcl
//! unit "vpc" {
//!   source = "../units/vpc"
//!   path   = "vpc" # copied to `.terragrunt-stack/vpc`
//!   values = { region = "eu-west-1" }
//! }
//! ```

mod read_values;

pub(super) use read_values::ReadValues;

use super::evaluation::{CertainText, tree_of};
use super::{STACK_FILE, UNIT_FILE};
use crate::db::{Files, ParsedFile, parent};
use crate::syntax::document::{Document, Node};
use crate::types::constant_bool;
use std::path::{Path, PathBuf};

/// A `unit` or a `stack` block.
#[derive(Clone, Copy)]
pub(super) struct StackComponent<'a> {
    pub(super) block: Node<'a>,
    /// The file that contains it.
    pub(super) stack: &'a Path,
}

impl<'a> StackComponent<'a> {
    /// Returns the `unit` blocks of a stack, followed by its `stack` blocks.
    pub(super) fn all(stack: &'a Path, document: Document<'a>) -> impl Iterator<Item = Self> {
        let items = document.top_level();
        let blocks = items.blocks("unit", 1).chain(items.blocks("stack", 1));
        blocks.map(move |block| Self { block, stack })
    }

    /// Returns the name of the file that its source must contain.
    pub(super) fn file_name(self) -> &'static str {
        if self.block.is("stack") { STACK_FILE } else { UNIT_FILE }
    }

    /// Returns the text of an attribute, if it is certain.
    pub(super) fn evaluate_text(self, name: &str, files: Files<'_>) -> Option<String> {
        let tree = tree_of(self.block.attribute(name)?)?;
        let value =
            CertainText::evaluate(&tree, tree.expression(), self.stack, parent(self.stack), files)?;
        Some(value.text)
    }

    /// Returns its `source`, if that is a local path without a query such as `?ref=v1`.
    pub(super) fn local_source(self, files: Files<'_>) -> Option<String> {
        let source = self.evaluate_text("source", files)?;
        let is_local = source.starts_with('.') || Path::new(&source).has_root();
        if is_local && !source.contains('?') { Some(source) } else { None }
    }

    /// Returns the configuration that it copies, if that is local.
    pub(super) fn configuration(self, files: Files<'_>) -> Option<PathBuf> {
        let directory = files.directory(parent(self.stack), self.local_source(files)?)?;
        files.file(&directory, self.file_name())
    }

    /// Returns the directory of its copy. If `path` is not known, the name `unit` takes its place, which
    /// keeps the depth of the usual case.
    pub(super) fn destination(self, files: Files<'_>) -> PathBuf {
        let path = self.evaluate_text("path", files).unwrap_or_else(|| "unit".to_owned());
        let is_beside_stack =
            self.block.attribute("no_dot_terragrunt_stack").and_then(constant_bool) == Some(true);

        let directory = parent(self.stack);
        if is_beside_stack {
            directory.join(path)
        } else {
            directory.join(".terragrunt-stack").join(path)
        }
    }
}

/// Returns the local configuration that each block of a stack copies, or `None` for a block without one.
/// The result is empty unless `path` is a stack.
pub(super) fn copied_configurations(path: &Path, files: Files<'_>) -> Vec<Option<PathBuf>> {
    let file = files.get::<ParsedFile>(path);
    match file.document() {
        Some(document) if path.ends_with(STACK_FILE) => StackComponent::all(path, document)
            .map(|component| component.configuration(files))
            .collect(),
        _ => Vec::new(),
    }
}
