//! `bool-comparison`: a Boolean that can't be `null` is compared with `true` or `false`.
//!
//! ```hcl
//! count      = var.is_enabled == true ? 1 : 0
//! is_private = contains(var.zones, "public") == false
//! ```

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Safety;
use crate::diagnostic::refusal::FixHazard;
use crate::languages::interface::{ExpressionPass, UnitContext, UnitPass};
use crate::lint::declare_lint;
use crate::semantic::condition::{
    ConditionText, as_negation, is_boolean, logical_operands, negation, reduction,
};
use crate::source::file_types::{FileType, Language};
use crate::syntax::document::{Document, Expressions, ValueTree};
use crate::syntax::parse::{builtin_call, unwrapped, without_parentheses};
use crate::syntax::visit::{Visit, visit_expr, visit_for_cond, visit_if_template_expr};
use foldhash::HashSet;
use hcl_edit::expr::{BinaryOp, BinaryOperator, Expression, ForCond};
use hcl_edit::template::IfTemplateExpr;
use std::ptr;

declare_lint! {
    name: "bool-comparison",
    group: Style,
    summary: "Boolean compared with `true` or `false`",
    languages: [All],
    fix: Either,
    traits: [RewritesExpressions],
    passes: [ExpressionPass(check_plain_hcl), UnitPass(check_with_types)],
}

const OPERATORS: &[&str] = &["==", "!="];

/// Without types, only the form of an operand shows that it's a Boolean. Rootform requires such comparisons.
fn check_plain_hcl(expressions: Expressions<'_>, file_type: FileType, out: &mut Vec<Diagnostic>) {
    if file_type.language() != Language::Hcl {
        return;
    }

    expressions.visit_trees_with(OPERATORS, |tree| {
        visit_comparisons(tree, &mut |comparison| {
            if is_boolean(comparison.operand) {
                out.push(comparison.diagnostic(tree, expressions.document));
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
    /// Whether its result is a condition or a logical operand, and so isn't stored.
    is_tested: bool,
}

impl<'e> BoolComparison<'e> {
    fn of(expression: &'e Expression, is_tested: bool) -> Option<Self> {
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
        Some(Self { operation, operand, literal, is_negated: literal != is_equality, is_tested })
    }

    /// Returns the case in which the fix would change a result that is stored.
    fn hazard(&self) -> Option<FixHazard> {
        // `!x == false` becomes `x`, which nothing converts any longer.
        let (result, hazard) = if self.is_negated {
            (&as_negation(self.operand)?.expr, FixHazard::NeedsNegation)
        } else {
            (self.operand, FixHazard::UnknownNullTest)
        };

        // Terraform knows that an unknown test isn't `null`, but doesn't know it of a variable or of `can`.
        let is_refined = is_boolean(result) && builtin_call(unwrapped(result), "can").is_none();
        (!self.is_tested && !is_refined).then_some(hazard)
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
        let (title, safety) = FixHazard::qualify_if(self.hazard(), title);
        let diagnostic = Diagnostic::new(NAME, whole, message);
        ConditionText::new(document).with_replacements(diagnostic, &replacements, &title, safety)
    }
}

fn visit_comparisons(tree: &ValueTree<'_>, visit: &mut dyn FnMut(&BoolComparison<'_>)) {
    // Fast path: most comparisons are with `null` or a string.
    if tree.source().contains("true") || tree.source().contains("false") {
        ComparisonFinder { tested: HashSet::default(), visit }.visit_expr(tree.expression());
    }
}

struct ComparisonFinder<'a> {
    /// The conditions and logical operands so far. An expression is visited before its parts.
    tested: HashSet<*const Expression>,
    visit: &'a mut dyn FnMut(&BoolComparison<'_>),
}

impl ComparisonFinder<'_> {
    fn add_tested(&mut self, condition: &Expression) {
        self.tested.insert(without_parentheses(condition));
    }
}

impl Visit for ComparisonFinder<'_> {
    fn visit_expr(&mut self, node: &Expression) {
        if let Some(comparison) =
            BoolComparison::of(node, self.tested.contains(&ptr::from_ref(node)))
        {
            (self.visit)(&comparison);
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
