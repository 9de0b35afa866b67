//! A unit or a nested stack that a Terragrunt stack generates.
//!
//! ```hcl
//! unit "db" {
//!   source = "../units/db"
//!   path   = "data/db" # Terragrunt copies the source to `.terragrunt-stack/data/db`, and runs it there
//!   values = { size = 2 }
//! }
//! ```
//!
//! `rf` writes no copy. Paths start in the generated directory, and are mapped back to the source to read a file.

use crate::db::{Files, parent};
use crate::semantic::types::Type;
use crate::source::absolute;
use crate::source::path::relative_path;
use crate::span::Span;
use crate::text::PathText;
use std::iter::successors;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The copy that one `unit` or `stack` block generates.
#[derive(PartialEq)]
pub(crate) struct StackInstance {
    /// The directory in which Terragrunt would generate it.
    pub(crate) directory: PathBuf,
    /// The `terragrunt.hcl` or `terragrunt.stack.hcl` in its source.
    pub(crate) config: PathBuf,
    /// Whether the source map has given its source, or the source of a stack around it.
    pub(crate) is_mapped: bool,
    /// What `config` reads as `values`. Its secrets are not marked.
    pub(crate) values: Type,
    /// The entries of `values` whose keys are written out, in its own block or in a block that hands them on.
    pub(crate) written_values: Vec<WrittenValue>,
    /// The file with its block.
    pub(crate) stack_file: PathBuf,
    /// The span of the type and the label of its block.
    pub(crate) header: Span,
    /// The span of its whole block.
    pub(crate) extent: Span,
    /// The labels from the outermost block to its own block, such as `east.db`.
    pub(crate) labels: String,
    /// The instance of the stack with its block, unless that stack runs in its own directory.
    pub(crate) parent: Option<Arc<Self>>,
}

/// The place where a person would change an entry of `values`.
#[derive(Clone, PartialEq)]
pub(crate) struct WrittenValue {
    /// The name under which the instance gets the value.
    pub(crate) name: String,
    pub(crate) stack_file: PathBuf,
    pub(crate) name_span: Span,
    pub(crate) value_span: Span,
}

impl StackInstance {
    /// Returns the directory that is copied.
    pub(crate) fn source(&self) -> &Path {
        parent(&self.config)
    }

    /// Returns this instance, followed by the instances of the stacks around it.
    pub(crate) fn chain(&self) -> impl Iterator<Item = &Self> {
        successors(Some(self), |instance| instance.parent.as_deref())
    }

    /// Returns the instance in the chain whose stack runs in its own directory.
    pub(crate) fn outermost(&self) -> &Self {
        self.chain().last().unwrap_or(self)
    }

    /// Returns the files of the stacks that lead to it.
    pub(crate) fn stack_files(&self) -> impl Iterator<Item = &PathBuf> {
        self.chain().map(|instance| &instance.stack_file)
    }

    /// Returns a name such as `live/terragrunt.stack.hcl (east.db)`. Baselines store it, so it must not change.
    pub(crate) fn name(&self, files: Files<'_>) -> String {
        self.spell_name(&|path| relative_path(&files.repository(parent(path)), path))
    }

    /// Like [`Self::name`], but lets `shorten` make the path of the stack relative.
    pub(crate) fn spell_name(&self, shorten: &dyn Fn(&Path) -> PathBuf) -> String {
        format!("{} ({})", shorten(&self.outermost().stack_file).with_slashes(), self.labels)
    }

    /// Returns the path in its source that is copied to `path`, if `path` is in its directory.
    pub(crate) fn original_of(&self, path: &Path) -> Option<PathBuf> {
        Some(absolute(self.source(), path.strip_prefix(&self.directory).ok()?))
    }

    /// Returns the path to which `original` is copied, if it is in its source.
    pub(crate) fn copy_of(&self, original: &Path) -> Option<PathBuf> {
        Some(absolute(&self.directory, original.strip_prefix(self.source()).ok()?))
    }

    pub(crate) fn written_value(&self, name: &str) -> Option<&WrittenValue> {
        self.written_values.iter().rfind(|value| value.name == name)
    }
}
