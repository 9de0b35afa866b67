//! `empty-collection-comparison`: a comparison with `[]` or `{}` that is never true.
//!
//! ```hcl
//! has_zones = var.zones != [] # always true if `zones` is a `list(string)`
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::id::FileId;
use crate::languages::interface::{UnitContext, UnitPass};
use crate::lint::declare_lint;
use crate::semantic::types::CollectionKind;
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use foldhash::HashSet;
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression};
use std::cell::LazyCell;

declare_lint! {
    name: "empty-collection-comparison",
    group: Suspicious,
    summary: "list, set, or map compared with `[]` or `{}`",
    languages: [Terraform, Nomad, Packer, Bake, Terragrunt],
    fix: Unsafe,
    no_fix: "`length` could fail for `null`, or create or destroy instances",
    passes: [UnitPass(check)],
}

/// The operators that a value must use to have such a comparison.
pub(crate) const OPERATORS: &[&str] = &["==", "!="];

fn check(context: &UnitContext<'_>) {
    context.visit_values(OPERATORS, |file, tree| {
        let harmless = LazyCell::new(|| harmless_comparisons(tree));
        find_comparisons(tree.expression(), |comparison| {
            if let Some(diagnostic) = check_comparison(context, file, tree, &comparison) {
                let is_harmless = harmless.contains(&tree.span_of(comparison.literal));
                context.report(file, diagnostic.advice_if(is_harmless));
            }
        });
    });
}

/// Returns the span of the literal in each comparison like that in `x == {} ? {} : x`. It only has the wrong result
/// if `x` is empty, and both branches are then equal.
fn harmless_comparisons(tree: &ValueTree<'_>) -> HashSet<Span> {
    let mut literals = HashSet::default();
    visit_parts(tree.expression(), &mut |part, _| {
        let Some(conditional) = part.as_conditional() else { return };
        let (literal, other) = match (&conditional.true_expr, &conditional.false_expr) {
            (literal, other) | (other, literal) if is_empty_literal(literal) => (literal, other),
            _ => return,
        };

        let branches = [literal, other].map(Fingerprint::of);
        find_comparisons(&conditional.cond_expr, |comparison| {
            if [comparison.literal, comparison.operand].map(Fingerprint::of) == branches {
                literals.insert(tree.span_of(comparison.literal));
            }
        });
    });
    literals
}

/// Returns a diagnostic if the types of its sides decide the result of a comparison.
fn check_comparison(
    context: &UnitContext<'_>,
    file: FileId,
    tree: &ValueTree<'_>,
    comparison: &EmptyLiteralComparison<'_>,
) -> Option<Diagnostic> {
    let operand_span = tree.span_of(comparison.operand);
    let literal_span = tree.span_of(comparison.literal);

    // Both sides are written in brackets, as in `[var.zones] == []`, so their lengths are fixed.
    if unwrapped(comparison.operand).is_array() && unwrapped(comparison.literal).is_array() {
        let message = "this comparison with `[]` always has the same result";
        let help = "the length of `[…]` is fixed; to test a collection, write `length(…) == 0`";
        return Some(Diagnostic::new(NAME, operand_span.to(literal_span), message).help(help));
    }

    // `[]` is a tuple and `{}` an object, so neither equals a list, a set or a map.
    let operand_type = context.type_at(file, operand_span);
    if !operand_type.kind().is_some_and(CollectionKind::is_exact) {
        return None;
    }

    // `length` fails for `null`.
    let can_fix = context.is_never_null_in_known_runs(file, operand_span, comparison.operand);
    let message = describe(comparison, operand_type.noun());
    let mut diagnostic = never_equal(operand_span, literal_span, message, can_fix);

    // In `count` and `for_each`, a corrected comparison can destroy instances that were created with the
    // wrong result. So the fix is only described in the help.
    if let Some(attribute) = context.attribute_at(file, operand_span)
        && (attribute.is("count") || attribute.is("for_each"))
    {
        diagnostic.replace_fix_with_help();
    }
    Some(diagnostic)
}

/// Returns the message for a comparison whose operand is a `noun`, such as "a list".
fn describe(comparison: &EmptyLiteralComparison<'_>, noun: &str) -> String {
    let result = comparison.operator == BinaryOperator::NotEq;
    let collection = noun.trim_start_matches("a ");
    let reason = if unwrapped(comparison.literal).is_array() {
        "`[]` is a tuple"
    } else {
        "`{}` is an object"
    };
    format!("this is always {result}, even for an empty {collection}: {reason}")
}

/// Reports a comparison of `operand` with `literal`. The fix turns `x == []` into `length(x) == 0`.
fn never_equal(operand: Span, literal: Span, message: String, can_fix: bool) -> Diagnostic {
    let diagnostic = Diagnostic::new(NAME, literal, message).about(operand.to(literal));
    if !can_fix {
        return diagnostic.help("compare the length with 0, after a test for `null`");
    }

    let [open, close] = Edit::around(operand, "length(", ")");
    let edits = [open, close, Edit::replace(literal, "0")];
    diagnostic.fix(Fix::unsafe_edits("compare the length with 0", edits))
}

/// A comparison of an `operand` with the `literal` `[]` or `{}`.
pub(crate) struct EmptyLiteralComparison<'e> {
    pub(crate) operand: &'e Expression,
    pub(crate) literal: &'e Expression,
    operator: BinaryOperator,
}

/// Calls `visit` for each comparison with `[]` or `{}` in an expression.
pub(crate) fn find_comparisons(
    expression: &Expression,
    mut visit: impl FnMut(EmptyLiteralComparison<'_>),
) {
    visit_parts(expression, &mut |part, _| {
        let Some(BinaryOp { lhs_expr: left, operator, rhs_expr: right, .. }) = part.as_binary_op()
        else {
            return;
        };
        let operator = *operator.value();
        if !matches!(operator, BinaryOperator::Eq | BinaryOperator::NotEq) {
            return;
        }

        if is_empty_literal(right) {
            visit(EmptyLiteralComparison { operand: left, literal: right, operator });
        } else if is_empty_literal(left) {
            visit(EmptyLiteralComparison { operand: right, literal: left, operator });
        }
    });
}

fn is_empty_literal(expression: &Expression) -> bool {
    match unwrapped(expression) {
        Expression::Array(array) => array.is_empty(),
        Expression::Object(object) => object.is_empty(),
        _ => false,
    }
}
