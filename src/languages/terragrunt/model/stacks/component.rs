//! A `unit` or a `stack` block, and the configuration that it copies.

use crate::db::Files;
use crate::languages::terragrunt::STACK_FILE;
use crate::languages::terragrunt::model::evaluation::{CertainText, native_tree};
use crate::languages::terragrunt::model::unit::{UnitPlace, is_local_source};
use crate::source::file_types::UNIT_FILE;
use crate::syntax::document::{Document, Node};
use std::path::{Path, PathBuf};

/// A `unit` or a `stack` block.
#[derive(Clone, Copy)]
pub(crate) struct StackComponent<'a> {
    pub(crate) block: Node<'a>,
    /// The file that contains the block.
    pub(crate) stack: &'a Path,
}

impl<'a> StackComponent<'a> {
    /// Returns the `unit` blocks of a stack, followed by its `stack` blocks.
    pub(crate) fn all(stack: &'a Path, document: Document<'a>) -> impl Iterator<Item = Self> {
        let items = document.top_level();
        let blocks = items.blocks("unit", 1).chain(items.blocks("stack", 1));
        blocks.map(move |block| Self { block, stack })
    }

    /// Returns the name of the file that the source of the block must contain.
    pub(crate) fn file_name(self) -> &'static str {
        if self.block.is("stack") { STACK_FILE } else { UNIT_FILE }
    }

    /// Returns the text of an attribute when the stack runs at `place`, if it is certain.
    pub(crate) fn evaluate_text(
        self,
        name: &str,
        place: UnitPlace<'_>,
        files: Files<'_>,
    ) -> Option<String> {
        let tree = native_tree(self.block.attribute(name)?)?;
        Some(CertainText::evaluate(&tree, tree.expression(), self.stack, place, files)?.text)
    }

    /// Returns the `source`, if it is a local path.
    pub(crate) fn local_source(self, place: UnitPlace<'_>, files: Files<'_>) -> Option<String> {
        self.evaluate_text("source", place, files).filter(|source| is_local_source(source))
    }

    /// Returns the configuration that the block copies, if its source is local.
    pub(crate) fn configuration(self, place: UnitPlace<'_>, files: Files<'_>) -> Option<PathBuf> {
        let source = self.local_source(place, files)?;
        place.file(Path::new(&source).join(self.file_name()), files)
    }
}
