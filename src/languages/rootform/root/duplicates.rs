//! Checks that no two blocks of one type in a source root have the same name.

use super::{FileIndex, FileSpan, Root, RootChecker, RootKind, SpannedName};
use crate::id::{FileId, Id};
use crate::messages::duplicate_definition;
use crate::span::Span;
use foldhash::{HashMap, HashMapExt};
use std::collections::hash_map::Entry;

/// A top-level block with a valid name.
struct NamedBlock<'a> {
    block_type: &'static str,
    name: &'a str,
    header: Span,
}

impl RootChecker<'_> {
    pub(super) fn check_unique_names(&mut self) {
        let root = self.root;
        let capacity =
            root.files.iter().map(|index| index.definitions.len() + index.rules.len()).sum();
        let mut first_headers = HashMap::with_capacity(capacity);

        for (file, index) in FileId::enumerate(&root.files) {
            for NamedBlock { block_type, name, header } in named_blocks(index, root) {
                match first_headers.entry((block_type, name)) {
                    Entry::Vacant(entry) => {
                        entry.insert(FileSpan { file, span: header });
                    }
                    Entry::Occupied(entry) => {
                        let first = self.location(file, *entry.get());
                        self.push(
                            file,
                            duplicate_definition::duplicate(header, block_type, name, first)
                                .code(duplicate_definition::CODE),
                        );
                    }
                }
            }
        }
    }
}

/// Returns the blocks of a file in their written order, without misplaced blocks, which are already reported.
fn named_blocks<'a>(file: &'a FileIndex, root: &Root) -> Vec<NamedBlock<'a>> {
    let mut blocks = Vec::new();
    let mut add = |block_type, name: &'a Option<SpannedName>, header| {
        if let Some(name) = name {
            blocks.push(NamedBlock { block_type, name: &name.name, header });
        }
    };

    if file.is_of_dialect() && !root.refuses(RootKind::Dialect) {
        for definition in &file.definitions {
            add(definition.kind.word(), &definition.name, definition.header);
        }
        for rule in &file.rules {
            add("rule", &rule.name, rule.header);
        }
    }
    if file.is_of_pack() && !root.refuses(RootKind::Pack) {
        for policy in &file.policies {
            add("policy", &policy.name, policy.header);
        }
    }

    blocks.sort_by_key(|block| block.header);
    blocks
}
