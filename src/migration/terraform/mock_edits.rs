//! The edits that rename an attribute in one mock or override of a test.
//!
//! ```hcl
//! defaults = { db_name = "shop" }                # the key is renamed
//! defaults = { db_name = "shop", name = "shop" } # in a shared mock, the old key stays
//! ```

use super::patch::EditsByFile;
use super::test_files::MockFile;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::TestProblem;
use crate::languages::terraform::pass::is_written_by_hand;
use crate::migration::error::MigrationResult;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::edit::{NewItems, Spacing};
use crate::syntax::parse::{key_name, unwrapped};
use hcl_edit::expr::{Expression, Object};

/// A mock or an override that gives values to a resource.
pub(super) struct ResourceMock<'t> {
    pub(super) file: &'t MockFile,
    pub(super) block: Node<'t>,
    /// Whether the block may also apply to other resources, which may still need the old names.
    pub(super) is_shared: bool,
}

impl<'t> ResourceMock<'t> {
    /// Returns the `defaults` of a mock, or the `values` of an override.
    pub(super) fn values(&self) -> Option<Node<'t>> {
        self.block.attribute("defaults").or_else(|| self.block.attribute("values"))
    }

    /// Returns the edits that rename the key at `path` in `value`. There are no edits if the mock lacks the key.
    /// Returns `None` if it is not clear what the mock sets.
    pub(super) fn rename_key(
        &self,
        tree: &ValueTree<'_>,
        value: &Expression,
        path: &[String],
        new_name: &str,
    ) -> Option<Vec<Edit>> {
        match unwrapped(value) {
            Expression::Object(object) => self.rename_key_in_object(tree, object, path, new_name),
            // Nested blocks are mocked as `rule = [{ … }, { … }]`.
            Expression::Array(blocks) => {
                let mut edits = Vec::new();
                for block in blocks {
                    edits.extend(self.rename_key(tree, block, path, new_name)?);
                }
                Some(edits)
            }
            _ => None,
        }
    }

    fn rename_key_in_object(
        &self,
        tree: &ValueTree<'_>,
        object: &Object,
        path: &[String],
        new_name: &str,
    ) -> Option<Vec<Edit>> {
        let entry = |name: &str| object.iter().find(|(key, _)| key_name(key) == Some(name));

        let Some((old_key, old_value)) = entry(&path[0]) else { return Some(Vec::new()) };
        if path.len() > 1 {
            return self.rename_key(tree, old_value.expr(), &path[1..], new_name);
        }

        // A mock that sets both names needs no edit, but only if their values agree.
        let value_span = tree.span_of(old_value.expr());
        if let Some((_, new_value)) = entry(new_name) {
            let new_source = self.block.text(tree.span_of(new_value.expr()));
            if new_source != self.block.text(value_span) {
                return None;
            }
            return Some(Vec::new());
        }

        let key_span = tree.span_of(old_key);
        if self.is_shared {
            Some(vec![self.copy_entry(key_span, value_span, new_name)?])
        } else {
            Some(vec![Edit::replace(key_span, new_name)])
        }
    }

    /// Returns the edit that writes a copy of the entry `key = value` before it, with `new_name` as its key.
    fn copy_entry(&self, key: Span, value: Span, new_name: &str) -> Option<Edit> {
        let document = self.block.document();
        let entry = document.edit(key.to(value));
        let copy = document.attribute_code(new_name, &document.edit(value).code());

        // The edit covers the value that it copies, so that a secret in the value is not shown.
        entry.replace(NewItems::new([copy, entry.code()], Spacing::None))
    }

    /// Adds edits in the file of the mock. Refuses if that file is generated.
    pub(super) fn add_edits(
        &self,
        edits: &mut EditsByFile,
        new_edits: Vec<Edit>,
    ) -> MigrationResult<()> {
        if new_edits.is_empty() {
            return Ok(());
        }
        if !is_written_by_hand(self.block.document()) {
            return Err(self.file.error(TestProblem::GeneratedMock));
        }

        edits.entry(self.file.path.clone()).or_default().extend(new_edits);
        Ok(())
    }
}
