//! Finds the fixes after which Terraform no longer knows that an unknown Boolean isn't `null`.
//!
//! It knows that of an operator's result and of `c ? true : false`, but not of a reference or of `can(…)`. The
//! difference only shows if the value is stored, and other code tests it during a plan:
//!
//! ```hcl
//! on    = can(regex("^2", local.unknown)) ? true : false
//! count = var.on != null ? 1 : 0 # This is unknown without the conditional above.
//! ```

use super::hcl::{is_boolean, logical_operands};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{builtin_call, unwrapped, without_parentheses};
use crate::syntax::visit::{Visit, visit_expr, visit_for_cond, visit_if_template_expr};
use foldhash::HashSet;
use hcl_edit::expr::{Expression, ForCond};
use hcl_edit::template::IfTemplateExpr;
use std::cell::OnceCell;

/// The analysis of one value, which only runs if a fix asks for it.
pub(crate) struct NullRefinements<'a> {
    tree: &'a ValueTree<'a>,
    parts: OnceCell<BooleanParts>,
}

/// The spans of the relevant expressions in a value.
#[derive(Default)]
struct BooleanParts {
    /// The conditions and logical operands, whose results aren't stored.
    tested: HashSet<Span>,
    /// The Booleans that are known not to be `null`, even while they're unknown.
    refined: HashSet<Span>,
}

impl<'a> NullRefinements<'a> {
    pub(crate) const fn new(tree: &'a ValueTree<'a>) -> Self {
        Self { tree, parts: OnceCell::new() }
    }

    /// Checks whether a test for `null` could become unknown if the expression at `whole` were reduced to its part at
    /// `kept`.
    pub(crate) fn is_lost(&self, whole: Span, kept: Span) -> bool {
        let parts = self.parts.get_or_init(|| {
            let mut finder = PartFinder { tree: self.tree, parts: BooleanParts::default() };
            finder.visit_expr(self.tree.expression());
            finder.parts
        });
        !parts.tested.contains(&whole) && !parts.refined.contains(&kept)
    }
}

struct PartFinder<'a> {
    tree: &'a ValueTree<'a>,
    parts: BooleanParts,
}

impl PartFinder<'_> {
    fn add_tested(&mut self, condition: &Expression) {
        self.parts.tested.insert(self.tree.span_of(without_parentheses(condition)));
    }
}

impl Visit for PartFinder<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        if is_boolean(node) && builtin_call(unwrapped(node), "can").is_none() {
            self.parts.refined.insert(self.tree.span_of(node));
        }

        let condition = node.as_conditional().map(|conditional| &conditional.cond_expr);
        for tested in logical_operands(node).into_iter().flatten().chain(condition) {
            self.add_tested(tested);
        }
        visit_expr(self, node);
    }

    fn visit_for_cond(&mut self, node: &ForCond) {
        self.add_tested(&node.expr);
        visit_for_cond(self, node);
    }

    fn visit_if_template_expr(&mut self, node: &IfTemplateExpr) {
        self.add_tested(&node.cond_expr);
        visit_if_template_expr(self, node);
    }
}
