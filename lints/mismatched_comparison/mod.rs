//! `mismatched-comparison`: `==` or `!=` between values whose types are never equal.
//!
//! ```hcl
//! copies  = var.backup == "true" ? 2 : 1 # a bool is never equal to a string
//! is_full = var.zones == ["a", "b"]      # a list is never equal to a tuple
//! ```

use crate::analysis::{UnitContext, UnitPass};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::types::{CollectionKind, Marks, Type};
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression};

declare_lint! {
    name: "mismatched-comparison",
    group: Suspicious,
    summary: "comparison of values whose types are never equal",
    languages: [Terraform],
    fix: Unsafe,
    passes: [UnitPass(check)],
}

fn check(context: &UnitContext<'_>) {
    context.visit_values(&["==", "!="], |file, tree| {
        let checker = ComparisonChecker { context, file, tree };
        visit_parts(tree.expression(), &mut |part, _| {
            if let Some(diagnostic) = checker.check(part) {
                context.report(file, diagnostic);
            }
        });
    });
}

/// A checker for the comparisons in the value of one attribute.
struct ComparisonChecker<'a> {
    context: &'a UnitContext<'a>,
    file: FileId,
    tree: &'a ValueTree<'a>,
}

impl ComparisonChecker<'_> {
    fn check(&self, part: &Expression) -> Option<Diagnostic> {
        let comparison = part.as_binary_op()?;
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

        let span = self.tree.span_of(lhs_expr).to(self.tree.span_of(rhs_expr));
        let diagnostic = self
            .check_primitives(lhs_expr, rhs_expr, span)
            .or_else(|| self.check_collection(lhs_expr, rhs_expr, span))
            .or_else(|| self.check_collection(rhs_expr, lhs_expr, span))?;
        Some(diagnostic.label(format!("this is always {result}")))
    }

    /// Checks a comparison of two different types among bool, number and string.
    fn check_primitives(
        &self,
        left: &Expression,
        right: &Expression,
        span: Span,
    ) -> Option<Diagnostic> {
        let left = self.primitive_type(left)?.noun();
        let right = self.primitive_type(right)?.noun();
        if left == right {
            return None;
        }

        let help =
            "give both sides the same type; to test whether a value is set, compare it with `null`";
        Some(Diagnostic::new(NAME, span, format!("{left} is never equal to {right}")).help(help))
    }

    /// Returns the type of an operand, if it is certainly a bool, a number or a string.
    fn primitive_type(&self, operand: &Expression) -> Option<Type> {
        let operand_type = self.context.type_at(self.file, self.tree.span_of(operand));
        // A deferred type, such as that of `each.value`, is only settled in a plan.
        let is_certain = operand_type.is_primitive()
            && !operand_type.is_null()
            && !operand_type.marks().has(Marks::DEFERRED);
        is_certain.then_some(operand_type)
    }

    /// Checks a comparison of a list, a set or a map with a `literal` in brackets, which is a tuple or an object.
    fn check_collection(
        &self,
        operand: &Expression,
        literal: &Expression,
        span: Span,
    ) -> Option<Diagnostic> {
        // `empty-collection-comparison` reports `[]` and `{}`.
        let literal = unwrapped(literal);
        let is_object = match literal {
            Expression::Array(items) if !items.is_empty() => false,
            Expression::Object(items) if !items.is_empty() => true,
            Expression::ForExpr(for_expression) => for_expression.key_expr.is_some(),
            _ => return None,
        };

        let collection = self.context.type_at(self.file, self.tree.span_of(operand));
        let conversion = match collection.kind()? {
            CollectionKind::List if !is_object => "tolist",
            CollectionKind::Set if !is_object => "toset",
            CollectionKind::Map if is_object => "tomap",
            _ => return None,
        };

        let literal_noun = if is_object { "an object" } else { "a tuple" };
        let message = format!("{} is never equal to {literal_noun}", collection.noun());

        // The fix turns `var.zones == ["a"]` into `var.zones == tolist(["a"])`.
        let literal = self.tree.span_of(literal);
        let mut diagnostic =
            Diagnostic::new(NAME, span, message).fix(Fix::call(literal, conversion));
        if !self.has_same_element_type(literal, &collection) || !self.is_fixable_at(literal) {
            diagnostic.fix_in_words();
        }
        Some(diagnostic)
    }

    /// Checks whether a conversion gives the `literal` exactly the type of `collection`.
    fn has_same_element_type(&self, literal: Span, collection: &Type) -> bool {
        let literal = self.context.type_at(self.file, literal);
        // The result of a `for` can be empty, and then has no element type.
        let has_elements = literal.is_present() && literal.length() > Some(0);

        let element = collection.element();
        has_elements
            && literal.parts().all(|part| part.is_primitive() && part.noun() == element.noun())
    }

    /// Checks whether a fix may change the result of the comparison around `span`.
    fn is_fixable_at(&self, span: Span) -> bool {
        let Some(attribute) = self.context.attribute_at(self.file, span) else { return false };

        // In `count` and `for_each`, a corrected comparison can destroy instances.
        let decides_instances = attribute.is("count") || attribute.is("for_each");
        !decides_instances && !attribute.is_json()
    }
}
