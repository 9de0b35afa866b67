//! `mismatched-comparison`: `==` or `!=` between values whose types are never equal.

use crate::analysis::{UnitContext, UnitPass};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::id::FileId;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use crate::types::{Collection, Marks, Type};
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
        let comparisons = Comparisons { context, file, tree };
        visit_parts(tree.expression(), &mut |part, _| {
            if let Some(diagnostic) = comparisons.check(part) {
                context.report(file, diagnostic);
            }
        });
    });
}

/// The checker of the comparisons in the value of one attribute.
struct Comparisons<'a> {
    context: &'a UnitContext<'a>,
    file: FileId,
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

    /// Checks a comparison of a list, a set or a map with a value in brackets, which is a tuple or an object.
    fn check_collection(
        &self,
        operand: &Expression,
        written: &Expression,
        span: Span,
    ) -> Option<Diagnostic> {
        // `empty-collection-comparison` reports `[]` and `{}`.
        let is_keyed = match unwrapped(written) {
            Expression::Array(items) if !items.is_empty() => false,
            Expression::Object(items) if !items.is_empty() => true,
            Expression::ForExpr(for_expression) => for_expression.key_expr.is_some(),
            _ => return None,
        };

        let collection = self.context.type_at(self.file, self.tree.span_of(operand));
        let conversion = match (collection.kind()?, is_keyed) {
            (Collection::List, false) => "tolist",
            (Collection::Set, false) => "toset",
            (Collection::Map, true) => "tomap",
            _ => return None,
        };

        let found = if is_keyed { "an object" } else { "a tuple" };
        let message = format!("{} is never equal to {found}", collection.noun());
        let written_span = self.tree.span_of(unwrapped(written));
        let mut diagnostic =
            Diagnostic::new(NAME, span, message).fix(Fix::call(written_span, conversion));
        if !self.can_convert(&collection, written_span) {
            diagnostic.fix_in_words();
        }
        Some(diagnostic)
    }

    /// Checks whether the value at `span` gets exactly the type of `collection` by a conversion, and whether a
    /// fix may change the result of the comparison.
    fn can_convert(&self, collection: &Type, span: Span) -> bool {
        // The result of a `for` can be empty, and then has no element type.
        let written = self.context.type_at(self.file, span);
        let element = collection.element();
        let has_same_elements = written.is_present()
            && written.length() > Some(0)
            && written.parts().all(|part| part.is_primitive() && part.noun() == element.noun());

        // In `count` and `for_each`, a corrected comparison can destroy instances.
        let attribute = self.context.attribute_at(self.file, span);
        has_same_elements
            && attribute.is_some_and(|it| !it.is_json() && !it.is("count") && !it.is("for_each"))
    }
}
