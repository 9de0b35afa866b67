//! The `unit` and `stack` blocks of a stack: what they copy, and which values the copy reads.

use super::STACK_FILE;
use super::evaluation::{CertainText, tree_of};
use crate::db::{Files, ParsedFile, parent};
use crate::syntax::document::{Document, Node};
use crate::syntax::parse::{keys, unwrapped};
use foldhash::HashSet;
use hcl_edit::expr::{
    BinaryOp, Conditional, Expression, ForExpr, FuncCall, Traversal, TraversalOperator,
};
use hcl_edit::template::Directive;
use hcl_edit::visit::{self, Visit};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

const VALUES: &str = "values";

/// A `unit` or a `stack` block.
#[derive(Clone, Copy)]
pub(super) struct Component<'a> {
    pub(super) block: Node<'a>,
    /// The file that contains it.
    pub(super) stack: &'a Path,
}

impl<'a> Component<'a> {
    pub(super) fn all(stack: &'a Path, document: Document<'a>) -> impl Iterator<Item = Self> {
        let items = document.top_level();
        items
            .blocks("unit", 1)
            .chain(items.blocks("stack", 1))
            .map(move |block| Self { block, stack })
    }

    /// Returns the name of the file that its source must contain.
    pub(super) fn file_name(self) -> &'static str {
        if self.block.is("stack") { STACK_FILE } else { "terragrunt.hcl" }
    }

    /// Returns the text of an attribute, if it is certain.
    pub(super) fn text(self, name: &str, files: Files<'_>) -> Option<String> {
        let tree = tree_of(self.block.attribute(name)?)?;
        Some(CertainText::of(&tree, tree.expression(), self.stack, parent(self.stack), files)?.text)
    }

    pub(super) fn local_source(self, files: Files<'_>) -> Option<String> {
        let is_local = |source: &String| source.starts_with('.') || Path::new(source).has_root();
        self.text("source", files).filter(|source| is_local(source) && !source.contains('?'))
    }

    /// Returns the configuration that it copies, if that is local.
    pub(super) fn configuration(self, files: Files<'_>) -> Option<PathBuf> {
        files.file(
            &files.directory(parent(self.stack), self.local_source(files)?)?,
            self.file_name(),
        )
    }

    /// Returns the directory of its copy, or a sibling of it if the path is not known.
    pub(super) fn destination(self, files: Files<'_>) -> PathBuf {
        let path = self.text("path", files).unwrap_or_else(|| "unit".to_owned());
        parent(self.stack).join(".terragrunt-stack").join(path)
    }
}

/// Returns the local configuration that each block of a stack copies, if it has one. Empty unless `path` is a stack.
pub(super) fn copied_configurations(path: &Path, files: Files<'_>) -> Vec<Option<PathBuf>> {
    let file = files.get::<ParsedFile>(path);
    let document = file.document().filter(|_| path.ends_with(STACK_FILE));
    let all = document.into_iter().flat_map(|document| Component::all(path, document));
    all.map(|component| component.configuration(files)).collect()
}

/// The names after `values.` in a configuration or a stack.
#[derive(Default)]
pub(super) struct ReadValues {
    pub(super) all: BTreeSet<String>,
    /// Those without which it certainly fails.
    pub(super) required: BTreeSet<String>,
    /// The number of conditions and calls of `try` around the expression that is visited.
    guards: usize,
}

impl ReadValues {
    pub(super) fn of(path: &Path, files: Files<'_>) -> Self {
        Self::through_stacks(path, &mut HashSet::default(), files)
    }

    /// Each file is only read once, since stacks can name each other.
    fn through_stacks(path: &Path, seen: &mut HashSet<PathBuf>, files: Files<'_>) -> Self {
        let mut read = Self::default();
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return read };
        let may_read = |item: &Node<'_>| item.text(item.extent()).contains(VALUES);
        let mut left: Vec<_> = document.top_level().iter().filter(may_read).collect();
        while let Some(item) = left.pop() {
            // An `autoinclude` is evaluated in the copy, which has other values.
            if item.is_block() && !item.is("autoinclude") {
                left.extend(item.items().iter().filter(may_read));
            } else if let Some(tree) = tree_of(item).filter(|_| !item.is_block()) {
                read.visit_expr(tree.expression());
            }
        }
        for component in Component::all(path, document) {
            if let Some(added) = component.block.attribute(VALUES).and_then(keys_besides_all_values)
                && let Some(copied) = component.configuration(files)
                && seen.insert(copied.clone())
            {
                let inner = Self::through_stacks(&copied, seen, files);
                let is_certain = ["enabled", "autoinclude"]
                    .iter()
                    .all(|name| component.block.items().find(name).is_none());
                read.required
                    .extend(inner.required.difference(&added).filter(|_| is_certain).cloned());
                read.all.extend(inner.all);
            }
        }
        read
    }

    fn guarded(&mut self, visit: impl FnOnce(&mut Self)) {
        self.guards += 1;
        visit(self);
        self.guards -= 1;
    }
}

fn is_all_values(expression: &Expression) -> bool {
    unwrapped(expression).as_variable().is_some_and(|name| name.as_str() == VALUES)
}

/// If an attribute is `values` or `merge(values, { … })`, returns the keys that it adds.
fn keys_besides_all_values(attribute: Node<'_>) -> Option<BTreeSet<String>> {
    let tree = tree_of(attribute)?;
    let parts: Vec<&Expression> = match unwrapped(tree.expression()) {
        Expression::FuncCall(call) if call.name.name.as_str() == "merge" => {
            call.args.iter().collect()
        }
        other => vec![other],
    };
    let is_written_out = |part: &Expression| {
        part.as_object().is_some_and(|object| object.len() == keys(part).count())
    };
    let is_known = parts.iter().any(|part| is_all_values(part))
        && parts.iter().all(|part| is_all_values(part) || is_written_out(part));
    is_known.then(|| parts.into_iter().flat_map(keys).map(|key| key.name.to_owned()).collect())
}

impl Visit for ReadValues {
    fn visit_traversal(&mut self, traversal: &Traversal) {
        let name = match traversal.operators.first().map(hcl_edit::Decorated::value) {
            Some(TraversalOperator::GetAttr(name)) => Some(name.as_str()),
            Some(TraversalOperator::Index(key)) => key.as_str(),
            _ => None,
        };
        if let Some(name) = name.filter(|_| is_all_values(&traversal.expr)) {
            self.all.insert(name.to_owned());
            if self.guards == 0 {
                self.required.insert(name.to_owned());
            }
        }
        visit::visit_traversal(self, traversal);
    }

    fn visit_func_call(&mut self, call: &FuncCall) {
        match (
            call.name.name.as_str(),
            call.args.get(0),
            call.args.get(1).and_then(Expression::as_str),
        ) {
            ("try" | "can", ..) => return self.guarded(|this| visit::visit_func_call(this, call)),
            ("lookup", Some(map), Some(name)) if is_all_values(map) => {
                self.all.insert(name.to_owned());
            }
            _ => {}
        }
        visit::visit_func_call(self, call);
    }

    fn visit_conditional(&mut self, conditional: &Conditional) {
        self.visit_expr(&conditional.cond_expr);
        self.guarded(|this| {
            this.visit_expr(&conditional.true_expr);
            this.visit_expr(&conditional.false_expr);
        });
    }

    fn visit_binary_op(&mut self, operation: &BinaryOp) {
        self.visit_expr(&operation.lhs_expr);
        self.guarded(|this| this.visit_expr(&operation.rhs_expr));
    }

    fn visit_for_expr(&mut self, expression: &ForExpr) {
        self.visit_expr(&expression.intro.collection_expr);
        self.guarded(|this| visit::visit_for_expr(this, expression));
    }

    fn visit_directive(&mut self, directive: &Directive) {
        self.guarded(|this| visit::visit_directive(this, directive));
    }
}
