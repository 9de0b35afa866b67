//! The other items in the body of a deprecated item, which may leave no room for its new name.

use super::block::label_texts;
use super::successors::{mentioned_attribute, mentioned_block};
use crate::diagnostic::refusal::{OrRefusal, Refusal, refuse_if};
use crate::schema::match_body::BodyContents;
use crate::schema::{Block as BlockSchema, SchemaItemKind};
use crate::syntax::document::{Block, BodyRef};
use foldhash::HashMap;
use std::cell::OnceCell;

/// The contents of a body, with indexes that are built for its first rename.
pub(super) struct Neighbors<'c, 't, 's> {
    pub(super) contents: &'c BodyContents<'t, 's>,
    /// The deprecated names in the body, by the name of their successor.
    old_names: OnceCell<HashMap<(SchemaItemKind, &'s str), Vec<&'s str>>>,
    /// The number of blocks with each type and labels.
    header_counts: OnceCell<HashMap<(&'s str, Vec<&'c str>), usize>>,
}

impl<'c, 't, 's> Neighbors<'c, 't, 's> {
    #[inline]
    pub(super) const fn new(contents: &'c BodyContents<'t, 's>) -> Self {
        Self { contents, old_names: OnceCell::new(), header_counts: OnceCell::new() }
    }

    /// Returns a name in the body other than `old` that `new` also replaces.
    pub(super) fn rival(&self, kind: SchemaItemKind, old: &str, new: &'s str) -> Option<&'s str> {
        let old_names = self.old_names.get_or_init(|| self.index_old_names());
        old_names.get(&(kind, new))?.iter().copied().find(|name| *name != old)
    }

    /// Refuses if the other blocks leave no room for `block` as a `successor`.
    pub(super) fn check_room_for(
        &self,
        block: &Block<'_>,
        successor: &BlockSchema,
    ) -> OrRefusal<()> {
        let (old, new) = (&*block.block_type.text, &*successor.block_type);
        let name = || new.to_owned();
        let existing = self.contents.block_count(new);

        // A JSON body must not get a second property with that name.
        let is_json = matches!(block.body, BodyRef::Json(_));
        refuse_if(is_json && existing > 0, Refusal::ReplacementIsSet { name: name() })?;

        // All blocks of the old type are renamed, so they are counted together.
        if let Some(max) = successor.max
            && existing + self.contents.block_count(old) > max
        {
            return Err(if max == 1 && existing > 0 {
                Refusal::ReplacementIsSet { name: name() }
            } else {
                Refusal::TooManyReplacements { name: name(), max }
            });
        }

        let has_duplicate = successor.unique_labels().is_some()
            && !block.labels.is_empty()
            && self.count_with_labels(old, block) + self.count_with_labels(new, block) > 1;
        refuse_if(has_duplicate, Refusal::ReplacementHasLabels { name: name() })
    }

    /// Counts the blocks of a type that have the labels of `block`.
    fn count_with_labels(&self, block_type: &str, block: &Block<'_>) -> usize {
        let counts = self.header_counts.get_or_init(|| {
            let mut counts = HashMap::default();
            for (declared, block) in &self.contents.blocks {
                let header = (&*declared.block_type, label_texts(block).collect());
                *counts.entry(header).or_default() += 1;
            }
            counts
        });
        counts.get(&(block_type, label_texts(block).collect())).copied().unwrap_or(0)
    }

    fn index_old_names(&self) -> HashMap<(SchemaItemKind, &'s str), Vec<&'s str>> {
        let BodyContents { attributes, blocks, declared: parent, .. } = self.contents;
        let attributes = attributes.iter().filter_map(|&(old, _)| {
            Some((SchemaItemKind::Attribute, &old.name, &mentioned_attribute(old, parent)?.name))
        });
        let blocks = blocks.iter().filter_map(|&(old, _)| {
            Some((
                SchemaItemKind::Block,
                &old.block_type,
                &mentioned_block(old, parent)?.block_type,
            ))
        });

        let mut old_names = HashMap::<_, Vec<&str>>::default();
        for (kind, old, new) in attributes.chain(blocks) {
            let names = old_names.entry((kind, &**new)).or_default();
            if !names.contains(&&**old) {
                names.push(old);
            }
        }
        old_names
    }
}
