//! Finds the names that a configuration reads from `values`, as in `values.region`. The block of a stack that
//! copies the configuration has to provide them.

use super::Component;
use crate::db::{Files, ParsedFile};
use crate::syntax::document::{Document, Node};
use crate::syntax::parse::{keys, step_name, unwrapped};
use crate::syntax::reach::{Reach, visit_parts};
use crate::terragrunt::evaluation::tree_of;
use crate::terragrunt::unit::{has_only_literal_keys, merged_parts};
use foldhash::HashSet;
use hcl_edit::expr::Expression;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const VALUES: &str = "values";

/// The names after `values.` in a configuration or a stack.
#[derive(Default)]
pub(crate) struct ReadValues {
    pub(crate) names: BTreeSet<String>,
    /// The names that are always evaluated, so that the file fails without them.
    pub(crate) required: BTreeSet<String>,
}

impl ReadValues {
    /// Returns the values that the file at `path` reads, also in the sources to which it passes all of them.
    pub(crate) fn of(path: &Path, files: Files<'_>) -> Self {
        Self::collect_through_stacks(path, &mut HashSet::default(), files)
    }

    /// Like [`Self::of`]. Skips the sources in `visited`, since stacks can name each other.
    fn collect_through_stacks(
        path: &Path,
        visited: &mut HashSet<PathBuf>,
        files: Files<'_>,
    ) -> Self {
        let mut read = Self::default();
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return read };

        read.visit_document(document);
        for component in Component::all(path, document) {
            read.add_forwarded_values(component, visited, files);
        }
        read
    }

    fn visit_document(&mut self, document: Document<'_>) {
        let may_read = |item: &Node<'_>| item.text(item.extent()).contains(VALUES);

        let mut pending: Vec<_> = document.top_level().iter().filter(may_read).collect();
        while let Some(item) = pending.pop() {
            if item.is_block() {
                // An `autoinclude` is evaluated in the copy, which has different values.
                if !item.is("autoinclude") {
                    pending.extend(item.items().iter().filter(may_read));
                }
            } else if let Some(tree) = tree_of(item) {
                visit_parts(tree.expression(), &mut |part, reach| self.add_use(part, reach));
            }
        }
    }

    /// Adds the values that the source of a block reads, if the block passes on all of `values`.
    fn add_forwarded_values(
        &mut self,
        component: Component<'_>,
        visited: &mut HashSet<PathBuf>,
        files: Files<'_>,
    ) {
        let Some(attribute) = component.block.attribute(VALUES) else { return };
        let Some(added) = keys_besides_all_values(attribute) else { return };
        let Some(copied) = component.configuration(files) else { return };
        if !visited.insert(copied.clone()) {
            return;
        }

        let inner = Self::collect_through_stacks(&copied, visited, files);

        // The values are not required if the block may be disabled, or if an `autoinclude` may replace the
        // expressions that read them.
        let items = component.block.items();
        if items.find("enabled").is_none() && items.find("autoinclude").is_none() {
            self.required.extend(inner.required.difference(&added).cloned());
        }
        self.names.extend(inner.names);
    }

    fn add_use(&mut self, part: &Expression, reach: Reach<'_>) {
        match part {
            Expression::Traversal(traversal) if is_all_values(&traversal.expr) => {
                let name =
                    traversal.operators.first().and_then(|step| step_name(step)).map(str::to_owned);
                let is_required =
                    !reach.is_caught && !reach.is_in_loop && reach.conditions().next().is_none();
                self.required.extend(name.clone().filter(|_| is_required));
                self.names.extend(name);
            }
            Expression::FuncCall(call)
                if call.name.name.as_str() == "lookup"
                    && call.args.get(0).is_some_and(is_all_values) =>
            {
                self.names.extend(
                    call.args.get(1).and_then(|key| unwrapped(key).as_str()).map(str::to_owned),
                );
            }
            _ => {}
        }
    }
}

/// Returns whether an expression is `values` itself.
fn is_all_values(expression: &Expression) -> bool {
    unwrapped(expression).as_variable().is_some_and(|name| name.as_str() == VALUES)
}

/// If an attribute is `values` or `merge(values, { … })`, returns the keys that it adds.
fn keys_besides_all_values(attribute: Node<'_>) -> Option<BTreeSet<String>> {
    let tree = tree_of(attribute)?;
    let parts = merged_parts(tree.expression());

    let passes_all_values = parts.iter().any(|part| is_all_values(part));
    let has_known_keys =
        parts.iter().all(|part| is_all_values(part) || has_only_literal_keys(part));
    if !passes_all_values || !has_known_keys {
        return None;
    }

    Some(parts.into_iter().flat_map(keys).map(|key| key.name.to_owned()).collect())
}
