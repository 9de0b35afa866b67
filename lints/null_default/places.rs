//! The places at which a `null` by default is reported.
//!
//! ```hcl
//! count = var.a
//! value = [for x in var.a : x]
//! value = var.a ? 1 : 0
//! value = var.a + 1
//! value = length(var.a)
//! value = coalesce(var.a, "")
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::typing::FUNCTIONS;
use crate::messages::wrong_type;
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::{builtin_name, unwrapped};
use crate::syntax::visit::{self, Visit};
use hcl_edit::expr::{BinaryOp, Conditional, Expression, ForCond, ForIntro, FuncCall, UnaryOp};
use hcl_edit::template::{ForDirective, IfTemplateExpr};

/// Describes the place of a failure for the message, as in "`for`". Returns `None` for all other places.
pub(super) fn describe(document: Document<'_>, failure: &Diagnostic) -> Option<String> {
    let span = failure.span;
    let attribute = document.attribute_at(span)?;
    if attribute.value_span() == span && (attribute.is("count") || attribute.is("for_each")) {
        return Some(format!("`{}`", attribute.name()));
    }

    let tree = document.template_tree(attribute.value()?)?;
    let is_type_error = failure.lint == wrong_type::NAME;
    let mut finder = PlaceFinder { tree: &tree, span, is_type_error, description: None };
    finder.visit_expr(tree.expression());
    finder.description
}

/// A visitor that finds the operator, function or keyword that uses the failing expression.
struct PlaceFinder<'a> {
    tree: &'a ValueTree<'a>,
    /// The span of the failing expression.
    span: Span,
    /// Whether the value as a whole is rejected. `format` and `join` fail differently, when they interpolate `null`.
    is_type_error: bool,
    /// The result of the search.
    description: Option<String>,
}

impl PlaceFinder<'_> {
    /// Records the `description` of the place of `expression`, if that is the failing expression.
    fn consider(&mut self, expression: &Expression, description: &str) {
        if self.tree.span_of(expression) == self.span {
            self.description = Some(description.to_owned());
        }
    }

    /// Checks whether the argument at `index` has to be a collection, or is in a `coalesce` without a fallback.
    fn is_reported_argument(&self, call: &FuncCall, index: usize) -> bool {
        let Some(name) = builtin_name(call) else { return false };
        if name == "coalesce" {
            // `coalesce` skips empty strings as well as `null`.
            let last = call.args.iter().last().map(unwrapped);
            return last.is_some_and(|last| last.is_null() || last.as_str() == Some(""));
        }

        let parameter = FUNCTIONS.get(name).and_then(|signature| signature.parameter(index));
        self.is_type_error
            && parameter.is_some_and(|parameter| !parameter.value_type.is_primitive())
    }
}

impl Visit for PlaceFinder<'_> {
    fn visit_for_intro(&mut self, node: &ForIntro) {
        self.consider(&node.collection_expr, "`for`");
        visit::visit_for_intro(self, node);
    }

    fn visit_for_directive(&mut self, node: &ForDirective) {
        self.consider(&node.for_expr.collection_expr, "`for`");
        visit::visit_for_directive(self, node);
    }

    fn visit_conditional(&mut self, node: &Conditional) {
        self.consider(&node.cond_expr, "the condition");
        visit::visit_conditional(self, node);
    }

    fn visit_for_cond(&mut self, node: &ForCond) {
        self.consider(&node.expr, "the condition");
        visit::visit_for_cond(self, node);
    }

    fn visit_if_template_expr(&mut self, node: &IfTemplateExpr) {
        self.consider(&node.cond_expr, "the condition");
        visit::visit_if_template_expr(self, node);
    }

    fn visit_unary_op(&mut self, node: &UnaryOp) {
        self.consider(&node.expr, &format!("`{}`", node.operator.value().as_str()));
        visit::visit_unary_op(self, node);
    }

    fn visit_binary_op(&mut self, node: &BinaryOp) {
        let operator = format!("`{}`", node.operator.value().as_str());
        self.consider(&node.lhs_expr, &operator);
        self.consider(&node.rhs_expr, &operator);
        visit::visit_binary_op(self, node);
    }

    fn visit_func_call(&mut self, node: &FuncCall) {
        for (index, argument) in node.args.iter().enumerate() {
            if self.is_reported_argument(node, index) {
                self.consider(argument, &format!("`{}`", node.name.name.as_str()));
            }
        }
        visit::visit_func_call(self, node);
    }
}
