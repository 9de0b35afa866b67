//! An item with a name that may change, and a piece of code that may mean it.

use super::address::{Address, Segment, Step};
use crate::span::Span;
use foldhash::HashSet;
use std::path::Path;
use std::sync::Arc;

/// An attribute or a block in a file.
pub(super) struct WrittenItem {
    pub(super) address: Address,
    pub(super) is_block: bool,
    /// The absolute path of the schema document that declares it.
    pub(super) declared_in: Arc<Path>,
    /// The names that the schema allows in it, if it's a block without labels.
    pub(super) declared_members: Arc<HashSet<String>>,
    /// The names of the items in such a block, or the keys in the value of an attribute.
    pub(super) written_members: Vec<String>,
}

impl WrittenItem {
    /// Returns its name as it's written.
    pub(super) fn name(&self) -> &str {
        &self.segment().written_name
    }

    pub(super) fn segment(&self) -> &Segment {
        self.address.0.last().expect("the address of an item ends with that item")
    }

    /// Returns the blocks around it, from the inside to the outside.
    fn ancestors(&self) -> impl Iterator<Item = &Arc<Segment>> {
        self.address.0.iter().rev().skip(1)
    }

    fn has_member(&self, name: &String) -> bool {
        self.declared_members.contains(name) || self.written_members.contains(name)
    }
}

/// The kind of code that a mention is in.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum MentionForm {
    /// `cache.ttl`
    Reference,
    /// `"cache.ttl"` as a native string, or as a label or a key.
    Dotted,
    /// `"cache.ttl"` as a JSON value, which is how JSON spells a reference in `depends_on`.
    JsonAddress,
    /// `"ttl"`
    Word,
    /// `dynamic "cache"`
    DynamicLabel,
    /// A name next to a dot in code that can't be parsed.
    Unparsed,
}

/// A name in code that is written like an address.
pub(super) struct Mention {
    pub(super) form: MentionForm,
    pub(super) steps: Arc<[Step]>,
    /// The index of the name in `steps`.
    pub(super) position: usize,
    /// The span of the name in a reference, and otherwise that of the code around it.
    pub(super) span: Span,
    pub(super) line: u32,
    /// The item that the steps lead to, if they spell the path from the top level.
    pub(super) address: Option<Address>,
    /// The variables of the loops around a reference that starts with the name.
    pub(super) loop_variables: Vec<String>,
}

impl Mention {
    pub(super) fn name(&self) -> &str {
        self.steps[self.position].as_deref().unwrap_or_default()
    }

    /// Checks whether it may mean an `item` with its name.
    pub(super) fn concerns(&self, item: &WrittenItem) -> bool {
        match self.form {
            MentionForm::Unparsed => true,
            MentionForm::DynamicLabel => item.is_block,
            MentionForm::Reference => self.has_labels_of(item),
            MentionForm::Dotted | MentionForm::JsonAddress | MentionForm::Word => {
                self.has_labels_of(item) && self.continues_into(item)
            }
        }
    }

    /// Checks for `backend.api`, if the `item` that it concerns is the top-level `backend "api"`.
    pub(super) fn moves_with(&self, item: &WrittenItem) -> bool {
        let labels = &item.segment().labels;
        self.form == MentionForm::Reference
            && self.position == 0
            && item.ancestors().next().is_none()
            && !labels.is_empty()
            && self.steps_after().starts_with(labels)
    }

    /// Checks whether it's almost certainly a reference to an `item` that it concerns, and that item is a block.
    pub(super) fn prevents_rename_of(&self, item: &WrittenItem) -> bool {
        let is_parent = |name: &str| {
            item.ancestors().next().is_some_and(|it| name == "self" || it.is_named(name))
        };
        let is_direct = || {
            self.position == 0
                || self.address.as_ref().is_some_and(|address| item.address.matches(address))
                || self.steps_before().iter().flatten().any(|name| is_parent(name))
        };

        item.is_block
            && matches!(self.form, MentionForm::Reference | MentionForm::JsonAddress)
            && is_direct()
    }

    /// Checks that none of its labels is that of another block.
    fn has_labels_of(&self, item: &WrittenItem) -> bool {
        if let Some(address) = self.address.as_ref().filter(|address| address.has_known_label()) {
            return item.address.ends_with(address);
        }

        // `group.web.count` can start anywhere.
        let before = self.steps_before();
        let is_in_other_block =
            item.ancestors().find(|it| !it.labels.is_empty()).is_some_and(|block| {
                let is_type =
                    |step: &Step| step.as_deref().is_some_and(|name| block.is_named(name));
                before.iter().rposition(is_type).is_some_and(|it| !block.admits(&before[it + 1..]))
            });
        !is_in_other_block && item.segment().admits(self.steps_after())
    }

    /// Tells an address in a string from a tag like `"server"` or a file name like `"ssl.crt"`.
    fn continues_into(&self, item: &WrittenItem) -> bool {
        let has_labels = !item.segment().labels.is_empty();
        match self.steps_after().first() {
            None => !has_labels,
            Some(None) => true,
            Some(Some(next)) => has_labels || item.has_member(next),
        }
    }

    fn steps_before(&self) -> &[Step] {
        &self.steps[..self.position]
    }

    fn steps_after(&self) -> &[Step] {
        &self.steps[self.position + 1..]
    }
}
