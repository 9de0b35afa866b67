//! `mismatched-comparison`: `==` or `!=` between a bool, a number and a string.

use crate::analysis::{UnitContext, UnitPass};
use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::syntax::document::ValueTree;
use crate::types::{Marks, Type};
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression};
use hcl_edit::visit::{Visit, visit_binary_op};
use memchr::memmem::Finder;
use std::sync::LazyLock;

declare_lint! {
    name: "mismatched-comparison",
    group: Suspicious,
    summary: "comparison of a bool, a number or a string with another type",
    languages: [Terraform],
    passes: [UnitPass(check)],
}

fn check(context: &UnitContext<'_>) {
    context.visit_values(may_compare, |file, tree| {
        Comparisons { context, file, tree }.visit_expr(tree.expression());
    });
}

/// Checks quickly whether a text has `==` or `!=`.
fn may_compare(source: &str) -> bool {
    static OPERATORS: LazyLock<[Finder<'_>; 2]> = LazyLock::new(|| ["==", "!="].map(Finder::new));
    OPERATORS.iter().any(|operator| operator.find(source.as_bytes()).is_some())
}

/// A visitor that checks the comparisons in the value of one attribute.
struct Comparisons<'a> {
    context: &'a UnitContext<'a>,
    file: usize,
    tree: &'a ValueTree<'a>,
}

impl Comparisons<'_> {
    /// Returns the type of an operand, if it is certainly a bool, a number or a string.
    fn primitive_type(&self, operand: &Expression) -> Option<Type> {
        let operand_type = self.context.type_at(self.file, self.tree.span_of(operand));
        // A deferred type, such as that of `each.value`, is only settled in a plan.
        let is_certain = operand_type.is_primitive()
            && !operand_type.is_null()
            && !operand_type.marks().has(Marks::DEFERRED);
        is_certain.then_some(operand_type)
    }

    fn check(&self, comparison: &BinaryOp) -> Option<Diagnostic> {
        let result = match comparison.operator.value() {
            BinaryOperator::Eq => "false",
            BinaryOperator::NotEq => "true",
            _ => return None,
        };

        let BinaryOp { lhs_expr, rhs_expr, .. } = comparison;
        // A value of any type can be compared with `null`.
        if lhs_expr.is_null() || rhs_expr.is_null() {
            return None;
        }

        let left = self.primitive_type(lhs_expr)?.noun();
        let right = self.primitive_type(rhs_expr)?.noun();
        if left == right {
            return None;
        }

        let span = self.tree.span_of(lhs_expr).to(self.tree.span_of(rhs_expr));
        let help =
            "give both sides the same type; to test whether a value is set, compare it with `null`";
        let diagnostic = Diagnostic::new(NAME, span, format!("{left} is never equal to {right}"))
            .label(format!("this is always {result}"))
            .help(help);
        Some(diagnostic)
    }
}

impl Visit for Comparisons<'_> {
    fn visit_binary_op(&mut self, node: &BinaryOp) {
        if let Some(diagnostic) = self.check(node) {
            self.context.report(self.file, diagnostic);
        }
        visit_binary_op(self, node);
    }
}
