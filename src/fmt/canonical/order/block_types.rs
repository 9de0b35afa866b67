//! Collects the block types of files, to find the entries of `[fmt.attribute-order]` that have no effect.

use super::{BodyOrder, GeneralOrder};
use crate::config::FmtStyle;
use crate::fmt::document::TokenDocument;
use crate::source::file_types::{FileType, Form};
use crate::syntax::native::Reader;
use std::collections::BTreeSet;

/// The blocks in some files.
#[derive(Default)]
pub(crate) struct BlockTypes {
    /// The types of all blocks, at any depth.
    pub(crate) all: BTreeSet<String>,
    /// The first labels of `resource` and `data` blocks.
    pub(crate) resource_types: BTreeSet<String>,
    /// The blocks that a list names although they can't move, each after the type of its parent.
    pub(crate) listed_in_vain: BTreeSet<(String, String)>,
}

impl BlockTypes {
    /// Returns the blocks in a `text`. It has none if it's invalid, or in a language that no list applies to.
    pub(crate) fn of(text: &str, file_type: FileType, style: &FmtStyle) -> Self {
        let mut types = Self::default();
        if file_type.is_json || file_type == FileType::MARKDOWN {
            return types;
        }
        let order = match file_type.kind.form {
            Form::Rootform => return types,
            Form::Terraform => GeneralOrder::of_terraform(style),
            Form::General => GeneralOrder::of_other_file(style),
        };

        let mut reader = Reader::default();
        if reader.read(text).is_empty() {
            types.add_body(&TokenDocument::new(text, &reader), None, Some(order));
        }
        types
    }

    pub(crate) fn merge(&mut self, other: Self) {
        self.all.extend(other.all);
        self.resource_types.extend(other.resource_types);
        self.listed_in_vain.extend(other.listed_in_vain);
    }

    fn add_body(
        &mut self,
        doc: &TokenDocument,
        parent: Option<usize>,
        order: Option<GeneralOrder>,
    ) {
        for block in doc.outline.body(parent).filter(|&item| doc.is_block(item)) {
            let (name, first_label) = (doc.name(block), doc.labels(block).next());
            let block_type = if name == "dynamic" { first_label.unwrap_or(name) } else { name };

            self.all.insert(block_type.to_owned());
            if matches!(name, "resource" | "data") {
                self.resource_types.extend(first_label.map(str::to_owned));
            }
            if let (Some(parent), Some(order)) = (parent, order)
                && let Some(listed) = [name, block_type].iter().find(|it| order.lists_in_vain(it))
            {
                self.listed_in_vain.insert((doc.name(parent).to_owned(), (*listed).to_owned()));
            }

            self.add_body(doc, Some(block), order.and_then(|order| order.inside(doc, block)));
        }
    }
}
