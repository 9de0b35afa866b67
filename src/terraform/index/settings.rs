//! Indexing of the `terraform` block.

use super::super::file_index::Requirement;
use super::values::is_built_in;
use super::{Indexer, name_of};
use crate::syntax::document::{Block, Item};

impl<'t> Indexer<'t> {
    pub(super) fn settings(&mut self, block: &Block<'t>) {
        self.connections.settings.push(block.header);
        for item in self.items(block.body, false) {
            match (name_of(&item), &item) {
                ("required_version", _) => {
                    self.index.has_required_version = true;
                    self.connections.required_versions.extend(self.literal(&item));
                }
                ("required_providers", Item::Block(block)) => self.requirements(block),
                ("backend" | "cloud", Item::Block(block)) => {
                    self.index.backend.get_or_insert(block.header);
                    self.body(block.body, 0);
                }
                _ => self.item(&item, 0),
            }
        }
    }

    fn requirements(&mut self, block: &Block<'t>) {
        for item in self.items(block.body, false) {
            let (name, has_version) = match &item {
                Item::Attribute(attribute) => (&attribute.name, self.requirement(attribute.value)),
                Item::Block(block) => {
                    let items = self.items(block.body, false);
                    for item in &items {
                        if let Item::Attribute(aliases) = item
                            && aliases.name.text == "configuration_aliases"
                        {
                            self.passed_in_json(aliases.value);
                        }
                    }
                    let is_pinned = |item: &Item<'t>| match (name_of(item), item) {
                        ("source", Item::Attribute(source)) => self
                            .string(source.value)
                            .is_some_and(|source| is_built_in(&source.name)),
                        (name, _) => name == "version",
                    };
                    (&block.block_type, items.iter().any(is_pinned))
                }
            };
            let name = self.place(name);
            if self.lacks_source(&item) {
                self.connections.without_source.push(name.clone());
            }
            self.index.requirements.push(Requirement { name, has_version });
        }
    }

    /// Checks whether a required provider is a version, or an object without `source`.
    fn lacks_source(&self, item: &Item<'t>) -> bool {
        match item {
            Item::Attribute(attribute) => self.lacks_key(attribute.value, "source"),
            Item::Block(block) => {
                self.items(block.body, false).iter().all(|it| name_of(it) != "source")
            }
        }
    }
}
