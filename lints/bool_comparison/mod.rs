//! `bool-comparison`: a Boolean that can't be `null` is compared with `true` or `false`.
//!
//! ```hcl
//! count      = var.is_enabled == true ? 1 : 0
//! is_private = contains(var.zones, "public") == false
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::refusal::FixHazard;
use crate::languages::interface::{UnitContext, UnitPass};
use crate::lint::{FileContext, FilePass, declare_lint};
use crate::semantic::condition::{
    ConditionText, NullRefinements, as_negation, is_boolean, negation, reduction,
};
use crate::source::file_types::Language;
use crate::syntax::document::{Document, ValueTree};
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression};

declare_lint! {
    name: "bool-comparison",
    group: Style,
    summary: "Boolean compared with `true` or `false`",
    languages: [All],
    fix: Either,
    traits: [RewritesExpressions],
    passes: [FilePass(check_plain_hcl), UnitPass(check_with_types)],
}

const OPERATORS: &[&str] = &["==", "!="];

/// Without types, only the form of an operand shows that it's a Boolean. Rootform requires such comparisons.
fn check_plain_hcl(context: &FileContext<'_>) {
    if context.file_type().language() != Language::Hcl {
        return;
    }

    context.expressions().visit_trees_with(OPERATORS, |tree| {
        visit_comparisons(tree, &mut |comparison| {
            if is_boolean(comparison.operand) {
                context.report(comparison.diagnostic(tree, context.document()));
            }
        });
    });
}

fn check_with_types(context: &UnitContext<'_>) {
    context.visit_values(OPERATORS, |file, tree| {
        visit_comparisons(tree, &mut |comparison| {
            // `null == true` is false, while `null` fails as a condition.
            let operand = comparison.operand;
            if is_boolean(operand)
                || context.safety_as_bool(file, tree.span_of(operand)) == Some(Safety::Safe)
            {
                context.report(file, comparison.diagnostic(tree, context.document(file)));
            }
        });
    });
}

/// `x == true`, `x != false`, or the negation of one, with the literal on either side.
struct BoolComparison<'e> {
    operation: &'e BinaryOp,
    operand: &'e Expression,
    literal: bool,
    is_negated: bool,
    refinements: &'e NullRefinements<'e>,
}

impl<'e> BoolComparison<'e> {
    fn of(expression: &'e Expression, refinements: &'e NullRefinements<'e>) -> Option<Self> {
        let operation = expression.as_binary_op()?;
        let is_equality = match *operation.operator {
            BinaryOperator::Eq => true,
            BinaryOperator::NotEq => false,
            _ => return None,
        };

        let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = operation;
        let (operand, literal) = match [left, right].map(|it| unwrapped(it).as_bool()) {
            [None, Some(literal)] => (left, literal),
            [Some(literal), None] => (right, literal),
            _ => return None,
        };
        Some(Self { operation, operand, literal, is_negated: literal != is_equality, refinements })
    }

    /// Returns the case in which the fix would change a result that is stored.
    fn hazard(&self, tree: &ValueTree<'_>) -> Option<FixHazard> {
        // `!x == false` becomes `x`, which nothing converts any longer.
        let (result, hazard) = if self.is_negated {
            (&as_negation(self.operand)?.expr, FixHazard::NeedsNegation)
        } else {
            (self.operand, FixHazard::UnknownNullTest)
        };
        self.refinements
            .is_lost(tree.span_of(self.operation), tree.span_of(result))
            .then_some(hazard)
    }

    fn diagnostic(&self, tree: &ValueTree<'_>, document: Document<'_>) -> Diagnostic {
        let whole =
            tree.span_of(&self.operation.lhs_expr).to(tree.span_of(&self.operation.rhs_expr));
        let (effect, title, replacements) = if self.is_negated {
            let is_double = as_negation(self.operand).is_some();
            let title = if is_double { "remove both negations" } else { "negate the value" };
            ("negates", title, negation(tree, whole, self.operand))
        } else {
            ("repeats", "use the value directly", reduction(whole, tree.span_of(self.operand)))
        };

        let message = format!("this comparison with `{}` only {effect} a Boolean", self.literal);
        let (title, safety) = FixHazard::qualify_if(self.hazard(tree), title);
        let diagnostic = Diagnostic::new(NAME, whole, message);
        ConditionText::new(document).with_replacements(diagnostic, &replacements, &title, safety)
    }
}

fn visit_comparisons(tree: &ValueTree<'_>, visit: &mut dyn FnMut(&BoolComparison<'_>)) {
    // Fast path: most comparisons are with `null` or a string.
    if !tree.source().contains("true") && !tree.source().contains("false") {
        return;
    }

    let refinements = NullRefinements::new(tree);
    visit_parts(tree.expression(), &mut |part, _| {
        if let Some(comparison) = BoolComparison::of(part, &refinements) {
            visit(&comparison);
        }
    });
}
