//! Finds the keys of `inputs` without evaluating any expression.
//!
//! ```hcl
//! inputs = merge(
//!   local.common,     # a computed part
//!   { name = "vpc" }, # a literal key
//! )
//! ```

use super::model::evaluation::native_tree;
use super::model::experiments::{VARIABLES_BLOCK, find_block};
use super::model::objects::{has_only_literal_keys, merged_parts};
use super::model::possible_names::PossibleNames;
use crate::db::{Derived, Files, ParsedFile};
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::keys;
use hcl_edit::expr::Expression;
use std::path::Path;

/// The keys of the `inputs` of one configuration.
#[derive(Default)]
pub(super) struct InputKeys {
    pub(super) literal_keys: Vec<InputKey>,
    /// The first part of `inputs` whose keys are not all written out.
    pub(super) computed_part: Option<Span>,
}

/// A key that is written out in `inputs`.
pub(super) struct InputKey {
    pub(super) name: String,
    pub(super) span: Span,
}

impl InputKeys {
    pub(super) fn collect(document: Document<'_>) -> Self {
        let mut input_keys = Self::default();
        if let Some(inputs) = document.top_level().find("inputs") {
            match native_tree(inputs) {
                Some(tree) => input_keys.add_object(&tree, tree.expression()),
                None => input_keys.computed_part = Some(inputs.key().span),
            }
        }
        if let Some(block) = find_block(document, VARIABLES_BLOCK) {
            input_keys.computed_part.get_or_insert(block.key().span);
        }
        input_keys
    }

    /// Adds the keys of an object, also in the arguments of `merge` and the branches of a conditional.
    fn add_object(&mut self, tree: &ValueTree<'_>, object: &Expression) {
        for part in merged_parts(object) {
            if let Expression::Conditional(conditional) = part {
                self.add_object(tree, &conditional.true_expr);
                self.add_object(tree, &conditional.false_expr);
                continue;
            }

            for key in keys(part) {
                let span = tree.span_in_file(key.span);
                self.literal_keys.push(InputKey { name: key.name.to_owned(), span });
            }
            if !has_only_literal_keys(part) {
                self.computed_part.get_or_insert(tree.span_of(part));
            }
        }
    }
}

/// The inputs that the configuration at a path may set.
pub(super) struct PossibleInputs {
    pub(super) names: PossibleNames,
}

impl Derived for PossibleInputs {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.valid_document() else {
            return Self { names: PossibleNames::Any };
        };

        let input_keys = InputKeys::collect(document);
        if input_keys.computed_part.is_some() {
            return Self { names: PossibleNames::Any };
        }

        let names = input_keys.literal_keys.into_iter().map(|key| key.name).collect();
        Self { names: PossibleNames::Only(names) }
    }
}
