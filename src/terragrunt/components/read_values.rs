//! Finds the names that a configuration reads from `values`, as in `values.region`. The block of a stack that
//! copies the configuration has to provide them.

use super::Component;
use crate::db::{Files, ParsedFile};
use crate::syntax::document::{Document, Node};
use crate::syntax::parse::{keys, step_name, unwrapped};
use crate::terragrunt::evaluation::tree_of;
use crate::terragrunt::unit::has_only_literal_keys;
use crate::terragrunt::unit::merged_parts;
use foldhash::HashSet;
use hcl_edit::expr::{BinaryOp, Conditional, Expression, ForExpr, FuncCall, Traversal};
use hcl_edit::template::Directive;
use hcl_edit::visit::{self, Visit};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const VALUES: &str = "values";

/// The names after `values.` in a configuration or a stack.
#[derive(Default)]
pub(crate) struct ReadValues {
    pub(crate) names: BTreeSet<String>,
    /// The names that are always evaluated, so that the file fails without them.
    pub(crate) required: BTreeSet<String>,
    /// The number of conditions and calls of `try` around the expression that is visited.
    guard_depth: usize,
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
                self.visit_expr(tree.expression());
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

    /// Visits expressions that may not be evaluated, or may fail without harm. Their names are not required.
    fn visit_guarded(&mut self, visit: impl FnOnce(&mut Self)) {
        self.guard_depth += 1;
        visit(self);
        self.guard_depth -= 1;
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

impl Visit for ReadValues {
    fn visit_traversal(&mut self, traversal: &Traversal) {
        let name = traversal.operators.first().and_then(|step| step_name(step));

        if let Some(name) = name
            && is_all_values(&traversal.expr)
        {
            self.names.insert(name.to_owned());
            if self.guard_depth == 0 {
                self.required.insert(name.to_owned());
            }
        }

        visit::visit_traversal(self, traversal);
    }

    fn visit_func_call(&mut self, call: &FuncCall) {
        let function = call.name.name.as_str();
        if matches!(function, "try" | "can") {
            return self.visit_guarded(|this| visit::visit_func_call(this, call));
        }

        if function == "lookup"
            && call.args.get(0).is_some_and(is_all_values)
            && let Some(name) = call.args.get(1).and_then(Expression::as_str)
        {
            self.names.insert(name.to_owned());
        }

        visit::visit_func_call(self, call);
    }

    fn visit_conditional(&mut self, conditional: &Conditional) {
        self.visit_expr(&conditional.cond_expr);
        self.visit_guarded(|this| {
            this.visit_expr(&conditional.true_expr);
            this.visit_expr(&conditional.false_expr);
        });
    }

    fn visit_binary_op(&mut self, operation: &BinaryOp) {
        self.visit_expr(&operation.lhs_expr);
        self.visit_guarded(|this| this.visit_expr(&operation.rhs_expr));
    }

    fn visit_for_expr(&mut self, expression: &ForExpr) {
        self.visit_expr(&expression.intro.collection_expr);
        self.visit_guarded(|this| visit::visit_for_expr(this, expression));
    }

    fn visit_directive(&mut self, directive: &Directive) {
        self.visit_guarded(|this| visit::visit_directive(this, directive));
    }
}
