//! Finds the names that a configuration reads from `values`, as in `values.region`. The block of a stack that
//! copies the configuration has to provide them.

use super::StackComponent;
use crate::db::{Files, ParsedFile, parent};
use crate::languages::terragrunt::model::evaluation::native_tree;
use crate::languages::terragrunt::model::experiments::{VALUES_BLOCK, find_block};
use crate::languages::terragrunt::model::objects::{has_only_literal_keys, merged_parts};
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::syntax::document::{Document, Node};
use crate::syntax::parse::{builtin_call, keys, step_name, unwrapped};
use crate::syntax::reach::{ExpressionReach, visit_parts};
use foldhash::HashSet;
use hcl_edit::expr::Expression;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const VALUES: &str = "values";

/// The names after `values.` in a configuration or a stack.
#[derive(Default)]
pub(crate) struct ReadValues {
    /// Whether the file refers to `values` at all.
    pub(super) is_used: bool,
    /// All names that may be read, or that a `values` block declares.
    pub(crate) names: BTreeSet<String>,
    /// The names that are always evaluated, so that the file fails without them.
    pub(crate) required: BTreeSet<String>,
}

impl ReadValues {
    /// Returns the values that the file at `path` reads. If a block of a stack has `values = values`, the
    /// values that its source reads are included.
    pub(crate) fn of(path: &Path, files: Files<'_>) -> Self {
        Self::collect_through_stacks(path, &mut HashSet::default(), files)
    }

    /// Like [`Self::of`]. Skips the sources in `visited`, since stacks can name each other.
    fn collect_through_stacks(
        path: &Path,
        visited: &mut HashSet<PathBuf>,
        files: Files<'_>,
    ) -> Self {
        let mut values = Self::default();
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return values };

        values.visit_document(document);
        let block = find_block(document, VALUES_BLOCK);
        if block.is_some() {
            values.required.clear();
        }
        for component in StackComponent::all(path, document) {
            values.add_forwarded_values(component, visited, files);
        }

        for declaration in block.into_iter().flat_map(|block| block.items().blocks("value", 1)) {
            let Some(name) = declaration.label() else { continue };

            // A value gets its default before it's passed on.
            if declaration.attribute("default").is_some() {
                values.required.remove(&*name.text);
            }
            values.names.insert(name.text.into_owned());
        }
        values
    }

    fn visit_document(&mut self, document: Document<'_>) {
        // This search only skips the items that cannot refer to `values`.
        let may_read = |item: &Node<'_>| item.text(item.extent()).contains(VALUES);

        let mut pending: Vec<_> = document.top_level().iter().filter(may_read).collect();
        while let Some(item) = pending.pop() {
            if item.is_block() {
                // An `autoinclude` is evaluated in the copy, which has different values.
                if !item.is("autoinclude") {
                    pending.extend(item.items().iter().filter(may_read));
                }
            } else if let Some(tree) = native_tree(item) {
                visit_parts(tree.expression(), &mut |part, reach| self.add_use(part, reach));
            }
        }
    }

    /// Adds the values that the source of a block reads, if the block passes on all of `values`.
    fn add_forwarded_values(
        &mut self,
        component: StackComponent<'_>,
        visited: &mut HashSet<PathBuf>,
        files: Files<'_>,
    ) {
        let Some(attribute) = component.block.attribute(VALUES) else { return };
        let Some(added_keys) = keys_besides_all_values(attribute) else { return };
        let Some(copied_config) =
            component.configuration(UnitPlace::at(parent(component.stack)), files)
        else {
            return;
        };
        if !visited.insert(copied_config.clone()) {
            return;
        }

        let source_values = Self::collect_through_stacks(&copied_config, visited, files);

        // The values are not required if the block may be disabled, or if an `autoinclude` may replace the
        // expressions that read them.
        let items = component.block.items();
        if items.find("enabled").is_none() && items.find("autoinclude").is_none() {
            self.required.extend(source_values.required.difference(&added_keys).cloned());
        }
        self.names.extend(source_values.names);
    }

    /// Adds the name that one part of an expression reads from `values`, if it reads one.
    fn add_use(&mut self, part: &Expression, reach: ExpressionReach<'_>) {
        self.is_used |=
            is_all_values(part.as_traversal().map_or(part, |traversal| &traversal.expr));

        // `values.region`
        if let Expression::Traversal(traversal) = part
            && is_all_values(&traversal.expr)
            && let Some(first_step) = traversal.operators.first()
            && let Some(name) = step_name(first_step)
        {
            if reach.is_always_evaluated() {
                self.required.insert(name.to_owned());
            }
            self.names.insert(name.to_owned());
        }

        // `lookup(values, "region", "eu-west-1")`
        if let Some(call) = builtin_call(part, "lookup")
            && call.args.get(0).is_some_and(is_all_values)
            && let Some(key) = call.args.get(1)
            && let Some(name) = unwrapped(key).as_str()
        {
            self.names.insert(name.to_owned());
        }
    }
}

/// Checks whether an expression is `values` itself.
pub(super) fn is_all_values(expression: &Expression) -> bool {
    unwrapped(expression).as_variable().is_some_and(|name| name.as_str() == VALUES)
}

/// If an attribute is `values` or `merge(values, { … })`, returns the keys that it adds.
fn keys_besides_all_values(attribute: Node<'_>) -> Option<BTreeSet<String>> {
    let tree = native_tree(attribute)?;
    let parts = merged_parts(tree.expression());

    let passes_all_values = parts.iter().any(|part| is_all_values(part));
    let has_known_keys =
        parts.iter().all(|part| is_all_values(part) || has_only_literal_keys(part));
    if !passes_all_values || !has_known_keys {
        return None;
    }

    Some(parts.into_iter().flat_map(keys).map(|key| key.name.to_owned()).collect())
}
