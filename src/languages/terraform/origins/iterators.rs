//! Finds the collection of which a name such as `each` or the variable of a loop is an element.

use crate::languages::terraform::model::ModuleSources;
use crate::span::Span;
use crate::syntax::document::{Node, ValueTree};
use crate::syntax::visit::{self, Visit};
use hcl_edit::expr::{Expression, ForExpr};
use hcl_edit::template::ForDirective;
use hcl_edit::{Decorated, Ident};

/// Returns the `for_each` that defines an iterator in an attribute. The `name` is `each`, or the iterator of a `dynamic`
/// block.
pub(super) fn find_for_each<'a>(
    name: &str,
    attribute: Node<'_>,
    sources: &'a ModuleSources<'_>,
) -> Option<Node<'a>> {
    let contains_attribute =
        |block: &Node<'_>| block.is_block() && block.extent().covers(attribute.extent());
    let mut block = sources.top_level(attribute.file).find(contains_attribute)?;
    if name == "each" {
        return block.attribute("for_each");
    }

    // The innermost `dynamic` block with this iterator hides the others.
    let mut innermost = None;
    while let Some(nested_block) = block.items().iter().find(contains_attribute) {
        if let Some(dynamic) = block.dynamic_blocks().find(|dynamic| dynamic.iterator == name)
            && let Some(for_each) = dynamic.for_each()
        {
            innermost = Some(for_each);
        }
        block = nested_block;
    }
    innermost
}

/// What a loop gives to one of its variables.
pub(super) enum LoopVariable {
    Key,
    /// An element of this collection.
    Element(Expression),
}

/// Returns the meaning of the `variable` that is used at a span, if a `for` expression or directive around it defines it.
pub(super) fn find_loop_variable(
    variable: &str,
    span: Span,
    tree: &ValueTree<'_>,
) -> Option<LoopVariable> {
    let mut finder = LoopFinder { variable, span, tree, innermost: None };
    finder.visit_expr(tree.expression());
    finder.innermost
}

/// A visitor that only descends toward the use of a variable.
struct LoopFinder<'a> {
    variable: &'a str,
    span: Span,
    tree: &'a ValueTree<'a>,
    innermost: Option<LoopVariable>,
}

impl LoopFinder<'_> {
    fn contains_use(&self, part: &impl hcl_edit::Span) -> bool {
        self.tree.span_of(part).covers(self.span)
    }

    fn enter_loop(
        &mut self,
        key: Option<&Decorated<Ident>>,
        element: &Ident,
        collection: &Expression,
    ) {
        // In `[for a in a : a]`, the collection `a` is not the variable of the loop.
        if self.contains_use(collection) {
            return;
        }

        if element.as_str() == self.variable {
            self.innermost = Some(LoopVariable::Element(collection.clone()));
        } else if key.is_some_and(|key| key.as_str() == self.variable) {
            self.innermost = Some(LoopVariable::Key);
        }
    }
}

impl Visit for LoopFinder<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        if !self.contains_use(node) {
            return;
        }

        if let Some(ForExpr { intro, .. }) = node.as_for_expr() {
            self.enter_loop(intro.key_var.as_ref(), &intro.value_var, &intro.collection_expr);
        }
        visit::visit_expr(self, node);
    }

    fn visit_for_directive(&mut self, node: &ForDirective) {
        if self.contains_use(node) {
            let header = &node.for_expr;
            self.enter_loop(header.key_var.as_ref(), &header.value_var, &header.collection_expr);
            visit::visit_for_directive(self, node);
        }
    }
}
