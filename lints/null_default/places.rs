//! The places at which a `null` by default is reported.

use crate::diagnostic::Diagnostic;
use crate::messages::wrong_type;
use crate::span::Span;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach;
use crate::terraform::typing::FUNCTIONS;
use hcl_edit::expr::{BinaryOp, Conditional, Expression, ForCond, ForIntro, FuncCall, UnaryOp};
use hcl_edit::template::{ForTemplateExpr, IfTemplateExpr};
use hcl_edit::visit::{self, Visit};

/// Returns what has failed, such as "`for`", if it is one of these places.
pub(super) fn describe(document: Document<'_>, failure: &Diagnostic) -> Option<String> {
    let span = failure.span;
    let attribute = document.attribute_at(span)?;
    if attribute.value_span() == span && (attribute.is("count") || attribute.is("for_each")) {
        return Some(format!("`{}`", attribute.name()));
    }

    let tree = document.template_tree(attribute.value()?)?;
    let is_type_error = failure.lint == wrong_type::NAME;
    let mut search = Search { tree: &tree, span, is_type_error, found: None };
    search.visit_expr(tree.expression());
    search.found
}

/// Visitor that finds the place of the expression at `span`.
struct Search<'a> {
    tree: &'a ValueTree<'a>,
    span: Span,
    /// Whether the value as a whole is rejected. `format` and `join` fail differently, when they interpolate `null`.
    is_type_error: bool,
    found: Option<String>,
}

impl Search<'_> {
    fn consider(&mut self, expression: &Expression, place: &str) {
        if self.tree.span_of(expression) == self.span {
            self.found = Some(place.to_owned());
        }
    }

    /// Checks whether the argument at `index` is a collection, or the start of a `coalesce` without a fallback.
    fn is_reported_argument(&self, call: &FuncCall, index: usize) -> bool {
        let name = call.name.name.as_str();
        if name == "coalesce" {
            // `coalesce` skips empty strings as well as `null`.
            let last = call.args.iter().last().map(unwrapped);
            return last.is_some_and(|last| last.is_null() || last.as_str() == Some(""));
        }

        let parameter = FUNCTIONS.get(name).and_then(|signature| signature.parameter(index));
        self.is_type_error && parameter.is_some_and(|parameter| !parameter.of.is_primitive())
    }
}

impl Visit for Search<'_> {
    fn visit_for_intro(&mut self, node: &ForIntro) {
        self.consider(&node.collection_expr, "`for`");
        visit::visit_for_intro(self, node);
    }

    fn visit_for_template_expr(&mut self, node: &ForTemplateExpr) {
        self.consider(&node.collection_expr, "`for`");
        reach::visit_for_template_expr(self, node);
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
        let place = format!("`{}`", node.operator.value().as_str());
        self.consider(&node.lhs_expr, &place);
        self.consider(&node.rhs_expr, &place);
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
