//! The unit that a migration changes: an attribute of a block, or all its nested blocks of one type.

use super::body_edits::append_to_body;
use super::error::{MigrationError, MigrationResult};
use super::item::{comments_in, extent_with_comments, setting_name};
use crate::diagnostic::edit::Edit;
use crate::diagnostic::refusal::ItemProblem;
use crate::lint::comment_allows;
use crate::syntax::document::{BodyItems, Document, Node};
use crate::syntax::edit::{Spacing, block_around};

/// The meta-arguments that come first in a block by convention.
const FIRST_ITEMS: [&str; 3] = ["count", "for_each", "provider"];

/// The items of a block that have the same name. Here, the setting `rule` has two items:
///
/// ```hcl
/// resource "firewall" "main" {
///   rule { port = 22 }
///   dynamic "rule" { … }
/// }
/// ```
pub(crate) struct BlockSetting<'a> {
    pub(crate) name: String,
    pub(super) parent: SettingParent<'a>,
    /// The attribute, or the blocks and `dynamic` blocks. The list is empty if the setting is not written.
    pub(crate) items: Vec<Node<'a>>,
}

/// What contains a setting.
#[derive(Clone, Copy)]
pub(super) enum SettingParent<'a> {
    Block(Node<'a>),
    File(Document<'a>),
}

impl<'a> From<Node<'a>> for SettingParent<'a> {
    fn from(block: Node<'a>) -> Self {
        Self::Block(block)
    }
}

impl<'a> SettingParent<'a> {
    pub(super) fn items(self) -> BodyItems<'a> {
        match self {
            Self::Block(block) => block.items(),
            Self::File(document) => document.top_level(),
        }
    }

    pub(super) fn document(self) -> Document<'a> {
        match self {
            Self::Block(block) => block.document(),
            Self::File(document) => document,
        }
    }

    /// Returns the node that an error about its layout points at: the block, or the first item of the file.
    pub(super) fn first_node(self) -> Node<'a> {
        match self {
            Self::Block(block) => block,
            Self::File(_) => self.items().iter().next().expect("a file's setting is written"),
        }
    }
}

impl<'a> BlockSetting<'a> {
    pub(super) fn new(parent: impl Into<SettingParent<'a>>, name: &str) -> Self {
        let parent = parent.into();
        let items = parent.items().iter().filter(|item| setting_name(*item) == name).collect();
        Self { name: name.to_owned(), parent, items }
    }

    /// Returns the setting with only some of its items.
    pub(super) fn with_items(&self, items: Vec<Node<'a>>) -> Self {
        Self { name: self.name.clone(), parent: self.parent, items }
    }

    pub(super) fn is_written(&self) -> bool {
        !self.items.is_empty()
    }

    /// Returns the blocks of the setting. A `dynamic` block is replaced with its `content`.
    pub(super) fn bodies(&self) -> Vec<Node<'a>> {
        let mut bodies = Vec::new();
        for item in self.items.iter().filter(|item| item.is_block()) {
            match item.dynamic_blocks().next() {
                Some(dynamic) => bodies.extend(dynamic.generated()),
                None => bodies.push(*item),
            }
        }
        bodies
    }

    /// Refuses if a comment at any item suppresses a lint. The items can only change together.
    pub(super) fn check_not_suppressed(&self, lint: &str) -> MigrationResult<()> {
        for &item in &self.items {
            let comments = comments_in(item, extent_with_comments(item));
            if comments.into_iter().any(|comment| comment_allows(comment, lint)) {
                return Err(MigrationError::for_item(item, ItemProblem::PartlySuppressed));
            }
        }
        Ok(())
    }

    /// Returns the edits that write a missing setting as a block with one attribute.
    pub(crate) fn block_insertion(&self, attribute: &str, value: &str) -> Option<Vec<Edit>> {
        let block = block_around(&self.name, &format!("{attribute} = {value}"));
        append_to_body(self.parent, &block, Spacing::BlankLine)
    }

    /// Returns the edits that write a missing setting as an attribute, after the plain attributes at the start
    /// of its block.
    pub(crate) fn attribute_insertion(&self, value: &str) -> Option<Vec<Edit>> {
        let attribute = format!("{} = {value}", self.name);

        let last_plain_attribute = self
            .parent
            .items()
            .iter()
            .skip_while(|item| FIRST_ITEMS.contains(&&*item.name()))
            .take_while(|item| is_plain_attribute(*item))
            .last();
        match last_plain_attribute {
            Some(previous) => previous.edit().insert_after(attribute),
            None => append_to_body(self.parent, &attribute, Spacing::None),
        }
    }
}

/// Refuses if a block already has the setting `name`.
pub(super) fn check_not_set<'a>(
    parent: impl Into<SettingParent<'a>>,
    name: &str,
) -> MigrationResult<()> {
    match BlockSetting::new(parent, name).items.first() {
        Some(&item) => Err(MigrationError::for_item(item, ItemProblem::AlsoSet)),
        None => Ok(()),
    }
}

/// Checks whether an item is an attribute of one line, other than `tags`.
fn is_plain_attribute(item: Node<'_>) -> bool {
    !item.is_block() && !item.is("tags") && !item.text(item.extent()).contains('\n')
}
