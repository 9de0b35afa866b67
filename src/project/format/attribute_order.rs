//! Finds the entries of `[fmt.attribute-order]` that have no effect.
//!
//! A configuration is often shared, so an entry that matches nothing in a run is fine. It takes evidence from the files
//! to show that an entry was meant for them.

use crate::fmt::BlockTypes;
use crate::project::{Project, analyzers};
use crate::suggest::SuggestionBudget;
use std::collections::BTreeSet;
use thiserror::Error;

/// An entry of `[fmt.attribute-order]` that has no effect.
#[derive(Debug, Error)]
pub(crate) enum IneffectiveOrder {
    #[error(
        "`{name}` in `attribute-order.{key}` is a block, and blocks are never sorted; remove it, or use `\"*\"` to place all blocks"
    )]
    ListedBlock { key: String, name: String },
    #[error(
        "`attribute-order.{key}` has no effect, because `{key}` is a label; lists are for block types like `resource`"
    )]
    Label { key: String },
    #[error("`attribute-order.{key}` matches no block; did you mean `{block_type}`?")]
    Misspelled { key: String, block_type: String },
}

impl Project {
    /// Checks whether a configuration has an `attribute-order`, although no file can get the canonical form.
    pub(crate) fn has_unused_attribute_order(&self) -> bool {
        let configs = self.workspace.finder.loaded_configs();
        configs.iter().any(|config| config.ordered_block_types().next().is_some())
            && !self.may_be_canonical()
    }

    /// Returns the entries of `[fmt.attribute-order]` that the requested files show to be mistakes.
    pub(crate) fn ineffective_orders(&self) -> Vec<IneffectiveOrder> {
        let configs = self.workspace.finder.loaded_configs();
        let keys: BTreeSet<&str> =
            configs.iter().flat_map(|config| config.ordered_block_types()).collect();
        if keys.is_empty() || !self.may_be_canonical() {
            return Vec::new();
        }

        let BlockTypes { all, resource_types, listed_in_vain } = self.block_types();
        let mut budget = SuggestionBudget::default();
        let check_key = |key: &str| {
            let mistake = if resource_types.contains(key) {
                IneffectiveOrder::Label { key: key.to_owned() }
            } else {
                let similar = budget.similar_name(key, all.iter().map(String::as_str))?;
                IneffectiveOrder::Misspelled { key: key.to_owned(), block_type: similar.to_owned() }
            };
            (!analyzers::is_built_in_block(key)).then_some(mistake)
        };

        let unmatched = keys.into_iter().filter(|key| !all.contains(*key));
        let listed_blocks = listed_in_vain
            .into_iter()
            .map(|(key, name)| IneffectiveOrder::ListedBlock { key, name });
        unmatched.filter_map(check_key).chain(listed_blocks).collect()
    }

    fn block_types(&self) -> BlockTypes {
        let files: Vec<_> = self.files_to_format().collect();
        let by_file = self.map_in_parallel(&files, |file| {
            // The command itself reports a file that can't be read.
            let source = self
                .workspace
                .documents
                .read_regular(&file.entry.path, String::new(), file.entry.config.max_size())
                .ok()?;
            let style = self.formatter(file).decided_style();
            Some(BlockTypes::of(&source.text, file.entry.file_type, &style))
        });

        let mut types = BlockTypes::default();
        for of_file in by_file.into_iter().flatten() {
            types.merge(of_file);
        }
        types
    }
}
