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

use super::evaluation::{CertainText, native_tree};
use super::{STACK_FILE, UNIT_FILE};
use crate::db::{Files, ParsedFile, parent};
use crate::syntax::document::{Document, Node};
use crate::types::constant_bool;
use std::path::{Path, PathBuf};

/// A `unit` or a `stack` block.
#[derive(Clone, Copy)]
pub(super) struct StackComponent<'a> {
    pub(super) block: Node<'a>,
    /// The file that contains the block.
    pub(super) stack: &'a Path,
}

impl<'a> StackComponent<'a> {
    /// Returns the `unit` blocks of a stack, followed by its `stack` blocks.
    pub(super) fn all(stack: &'a Path, document: Document<'a>) -> impl Iterator<Item = Self> {
        let items = document.top_level();
        let blocks = items.blocks("unit", 1).chain(items.blocks("stack", 1));
        blocks.map(move |block| Self { block, stack })
    }

    /// Returns the name of the file that the source of the block must contain.
    pub(super) fn file_name(self) -> &'static str {
        if self.block.is("stack") { STACK_FILE } else { UNIT_FILE }
    }

    /// Returns the text of an attribute, if it is certain.
    pub(super) fn evaluate_text(self, name: &str, files: Files<'_>) -> Option<String> {
        let tree = native_tree(self.block.attribute(name)?)?;
        let value =
            CertainText::evaluate(&tree, tree.expression(), self.stack, parent(self.stack), files)?;
        Some(value.text)
    }

    /// Returns the `source`, if it is a local path without a query such as `?ref=v1`.
    pub(super) fn local_source(self, files: Files<'_>) -> Option<String> {
        let source = self.evaluate_text("source", files)?;
        let is_local = source.starts_with('.') || Path::new(&source).has_root();
        if is_local && !source.contains('?') { Some(source) } else { None }
    }

    /// Returns the configuration that the block copies, if its source is local.
    pub(super) fn configuration(self, files: Files<'_>) -> Option<PathBuf> {
        let directory = files.directory(parent(self.stack), self.local_source(files)?)?;
        files.file(&directory, self.file_name())
    }

    /// Returns the directory of the copy.
    ///
    /// If `path` is not known, the name `unit` takes its place. Most paths are a single name, so this keeps
    /// the usual depth.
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

/// The configurations that the blocks of a stack copy.
#[derive(Default)]
pub(super) struct CopiedConfigs {
    pub(super) local_paths: Vec<PathBuf>,
    /// Whether the source of a block is remote, unknown or missing.
    pub(super) has_unresolved_source: bool,
}

impl CopiedConfigs {
    /// Finds the configurations that the file at `path` copies. Only a stack copies any.
    pub(super) fn find(path: &Path, files: Files<'_>) -> Self {
        let mut configs = Self::default();
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return configs };
        if !path.ends_with(STACK_FILE) {
            return configs;
        }

        for component in StackComponent::all(path, document) {
            match component.configuration(files) {
                Some(config) => configs.local_paths.push(config),
                None => configs.has_unresolved_source = true,
            }
        }
        configs
    }
}
