//! `mismatched-comparison`: `==` or `!=` between values whose types are never equal.
//!
//! ```hcl
//! copies  = var.backup == "true" ? 2 : 1 # a bool is never equal to a string
//! is_full = var.zones == ["a", "b"]      # a list is never equal to a tuple
//! ```

mod text_flags;

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Fix;
use crate::id::FileId;
use crate::languages::interface::{UnitContext, UnitPass};
use crate::languages::terraform::pass::ModulePass;
use crate::lint::declare_lint;
use crate::semantic::types::{CollectionKind, Marks, Type, TypeShape};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression};

declare_lint! {
    name: "mismatched-comparison",
    group: Suspicious,
    summary: "comparison between types that can never be equal",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    passes: [UnitPass(check), ModulePass(text_flags::check)],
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
        let left_type = self.primitive_type(left)?;
        let right_type = self.primitive_type(right)?;
        if are_same_primitive(&left_type, &right_type) {
            return None;
        }

        let message = format!("{} is never equal to {}", left_type.noun(), right_type.noun());
        let help =
            "give both sides the same type; to test whether a value is set, compare it with `null`";
        Some(Diagnostic::new(NAME, span, message).help(help))
    }

    /// Returns the type of an operand, if it is certainly a bool, a number or a string.
    fn primitive_type(&self, operand: &Expression) -> Option<Type> {
        let operand_type = self.context.type_at(self.file, self.tree.span_of(operand));
        // A deferred type, such as that of `each.value`, is only settled in a plan.
        let is_certain = operand_type.is_primitive()
            && !operand_type.is_null()
            && !operand_type.marks().intersects(Marks::DEFERRED);
        is_certain.then_some(operand_type)
    }

    /// Checks a comparison of a list, a set or a map in `operand` with a tuple or an object in `literal`.
    fn check_collection(
        &self,
        operand: &Expression,
        literal: &Expression,
        span: Span,
    ) -> Option<Diagnostic> {
        let literal = unwrapped(literal);
        let literal_kind = BracketLiteral::of(literal)?;

        let collection_type = self.context.type_at(self.file, self.tree.span_of(operand));
        let conversion = literal_kind.conversion_to(collection_type.kind()?)?;
        let message =
            format!("{} is never equal to {}", collection_type.noun(), literal_kind.noun());

        // The fix turns `var.zones == ["a"]` into `var.zones == tolist(["a"])`.
        let literal_span = self.tree.span_of(literal);
        let mut diagnostic =
            Diagnostic::new(NAME, span, message).fix(Fix::call(literal_span, conversion));
        if !self.context.has_function(conversion) {
            return Some(
                Diagnostic { fix: None, ..diagnostic }.help("give both sides the same type"),
            );
        }
        if !self.has_same_element_type(literal_span, &collection_type)
            || !self.is_fixable_at(literal_span)
        {
            diagnostic.replace_fix_with_help();
        }
        Some(diagnostic)
    }

    /// Checks whether a conversion gives the literal at `literal_span` exactly the `collection_type`.
    fn has_same_element_type(&self, literal_span: Span, collection_type: &Type) -> bool {
        let literal_type = self.context.type_at(self.file, literal_span);

        // The result of a `for` can be empty, and then has no element type.
        let has_elements =
            literal_type.is_present() && literal_type.length().is_some_and(|length| length > 0);
        if !has_elements {
            return false;
        }

        let element_type = collection_type.element();
        literal_type.parts().all(|part| are_same_primitive(part, &element_type))
    }

    /// Checks whether a fix may change the result of the comparison around `span`.
    fn is_fixable_at(&self, span: Span) -> bool {
        let Some(attribute) = self.context.attribute_at(self.file, span) else { return false };

        // In `count` and `for_each`, a corrected comparison can destroy instances.
        let decides_instances = attribute.is("count") || attribute.is("for_each");
        !decides_instances && !attribute.is_json()
    }
}

/// The kind of value that an expression in brackets creates.
#[derive(Clone, Copy)]
enum BracketLiteral {
    /// `["a"]` or `[for zone in zones : zone]`
    Tuple,
    /// `{ a = 1 }` or `{ for zone in zones : zone => 1 }`
    Object,
}

impl BracketLiteral {
    /// Returns `None` for other expressions, and for `[]` and `{}`, which `empty-collection-comparison` reports.
    fn of(expression: &Expression) -> Option<Self> {
        match expression {
            Expression::Array(items) if !items.is_empty() => Some(Self::Tuple),
            Expression::Object(items) if !items.is_empty() => Some(Self::Object),
            Expression::ForExpr(for_expr) if for_expr.key_expr.is_some() => Some(Self::Object),
            Expression::ForExpr(_) => Some(Self::Tuple),
            _ => None,
        }
    }

    /// Returns the function that converts the literal to a collection of this `kind`, if there is one.
    const fn conversion_to(self, kind: CollectionKind) -> Option<&'static str> {
        match (self, kind) {
            (Self::Tuple, CollectionKind::List) => Some("tolist"),
            (Self::Tuple, CollectionKind::Set) => Some("toset"),
            (Self::Object, CollectionKind::Map) => Some("tomap"),
            _ => None,
        }
    }

    const fn noun(self) -> &'static str {
        match self {
            Self::Tuple => "a tuple",
            Self::Object => "an object",
        }
    }
}

/// Checks whether two types are both bools, both numbers or both strings.
const fn are_same_primitive(left: &Type, right: &Type) -> bool {
    matches!(
        (left.shape(), right.shape()),
        (TypeShape::Bool(_), TypeShape::Bool(_))
            | (TypeShape::Number(_), TypeShape::Number(_))
            | (TypeShape::String(_), TypeShape::String(_))
    )
}
