//! Finds the conditionals, directives and filters that a constant decides.

use crate::semantic::condition::expr::{Expr, Kind};
use crate::semantic::condition::signs::{Parent, walk};
use crate::semantic::condition::{constant, lower};
use crate::span::Span;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{span_in_tree, without_parentheses};
use crate::syntax::visit::{self, Visit};
use hcl_edit::expr::{Conditional, Expression, ForExpr, ObjectKey, Traversal, TraversalOperator};
use hcl_edit::template::{Directive, Element, IfDirective, Interpolation, Template};

/// A condition with the same value for all inputs.
pub(super) struct ConstantCondition<'e> {
    pub(super) expression: &'e Expression,
    /// Its span in the source of the tree.
    pub(super) span: Span,
    pub(super) value: bool,
    pub(super) place: ConditionPlace<'e>,
}

impl<'e> ConstantCondition<'e> {
    /// Returns the string or heredoc whose text the condition decides.
    pub(super) const fn template(&self) -> Option<&'e Expression> {
        match self.place {
            ConditionPlace::Directive { template, .. }
            | ConditionPlace::Conditional(DecidedConditional {
                position: ExpressionPosition::Interpolated { template, .. },
                ..
            }) => Some(template),
            _ => None,
        }
    }
}

/// The code that a condition decides.
pub(super) enum ConditionPlace<'e> {
    /// `condition ? a : b`
    Conditional(DecidedConditional<'e>),
    /// `%{ if condition }a%{ else }b%{ endif }`, in the string or heredoc `template`.
    Directive { template: &'e Expression, directive: &'e IfDirective },
    /// `[for x in xs : x if condition]`
    Filter(&'e ForExpr),
}

/// A conditional that always takes the same branch.
pub(super) struct DecidedConditional<'e> {
    pub(super) conditional: &'e Conditional,
    /// The conditional with the parentheses around it.
    pub(super) enclosed: &'e Expression,
    pub(super) taken: &'e Expression,
    pub(super) skipped: &'e Expression,
    pub(super) position: ExpressionPosition<'e>,
}

/// The position of an expression, as far as it affects what can replace the expression.
#[derive(Clone, Copy)]
pub(super) enum ExpressionPosition<'e> {
    /// The whole value of an attribute.
    Value,
    /// The key of an object, where `name` is a string and `(name)` is a reference.
    Key,
    /// An index in the key of an object. `{ a[b ? 0 : 1] = 2 }` is valid, but `{ a[0] = 2 }` is ambiguous.
    IndexInKey,
    /// The expression that steps such as `.id` or `[0]` follow.
    BeforeSteps,
    /// All of an `${…}` in the string or heredoc `template`.
    Interpolated {
        template: &'e Expression,
        interpolation: &'e Interpolation,
    },
    Other,
}

/// Calls `visit` with each constant condition in a tree. A branch that is never taken is not searched.
pub(super) fn visit_constant_conditions(
    tree: &ValueTree<'_>,
    visit: &mut dyn FnMut(ConstantCondition<'_>),
) {
    ConditionFinder { tree, visit }.search(tree.expression(), ExpressionPosition::Value);
}

/// Returns the value of a condition if constants decide it, as in `1 == 1` or `false && var.enabled`.
pub(super) fn constant_value(tree: &ValueTree<'_>, condition: &Expression) -> Option<bool> {
    let condition = lower(tree, condition);
    let value = constant(&condition)?;

    // `length(x) >= 0` has a diagnostic of its own, since it still fails for `null`.
    if !constant_comparisons(&condition).is_empty() {
        return None;
    }
    Some(value)
}

/// Returns the comparisons in a condition that have the same result for each value, with that result.
pub(super) fn constant_comparisons<'e, 't>(condition: &'e Expr<'t>) -> Vec<(&'e Expr<'t>, bool)> {
    let mut comparisons = Vec::new();
    walk(condition, Parent::None, &mut |part, _| {
        if let Kind::Binary(binary) = &part.kind
            && !binary.operator.is_logical()
            && let Some(value) = constant(part)
        {
            comparisons.push((part, value));
        }
    });
    comparisons
}

struct ConditionFinder<'a> {
    tree: &'a ValueTree<'a>,
    visit: &'a mut dyn FnMut(ConstantCondition<'_>),
}

impl ConditionFinder<'_> {
    fn search(&mut self, expression: &Expression, position: ExpressionPosition<'_>) {
        match without_parentheses(expression) {
            Expression::Conditional(conditional) => {
                self.search_conditional(conditional, expression, position);
            }
            template @ Expression::StringTemplate(elements) => {
                self.search_template(template, elements);
            }
            template @ Expression::HeredocTemplate(heredoc) => {
                self.search_template(template, &heredoc.template);
            }
            Expression::ForExpr(for_expr) => {
                if let Some(filter) = &for_expr.cond {
                    self.report_if_constant(&filter.expr, |_| ConditionPlace::Filter(for_expr));
                }
                visit::visit_for_expr(self, for_expr);
            }
            other => visit::visit_expr(self, other),
        }
    }

    fn search_conditional(
        &mut self,
        conditional: &Conditional,
        enclosed: &Expression,
        position: ExpressionPosition<'_>,
    ) {
        let Conditional { cond_expr, true_expr, false_expr, .. } = conditional;
        let branch = |value| if value { true_expr } else { false_expr };

        let value = self.report_if_constant(cond_expr, |value| {
            ConditionPlace::Conditional(DecidedConditional {
                conditional,
                enclosed,
                taken: branch(value),
                skipped: branch(!value),
                position,
            })
        });
        match value {
            Some(value) => self.visit_expr(branch(value)),
            None => visit::visit_conditional(self, conditional),
        }
    }

    fn search_traversal(
        &mut self,
        traversal: &Traversal,
        position_of_indexes: ExpressionPosition<'_>,
    ) {
        self.search(&traversal.expr, ExpressionPosition::BeforeSteps);
        for step in &traversal.operators {
            if let TraversalOperator::Index(index) = step.value() {
                self.search(index, position_of_indexes);
            }
        }
    }

    /// Searches the `elements` of the string or heredoc `template`, or those of a directive in it.
    fn search_template(&mut self, template: &Expression, elements: &Template) {
        for element in elements {
            match element {
                Element::Literal(_) => {}
                Element::Interpolation(interpolation) => {
                    let position = ExpressionPosition::Interpolated { template, interpolation };
                    self.search(&interpolation.expr, position);
                }
                Element::Directive(directive) => self.search_directive(template, directive),
            }
        }
    }

    fn search_directive(&mut self, template: &Expression, directive: &Directive) {
        match directive {
            Directive::If(directive) => {
                let condition = &directive.if_expr.cond_expr;
                let place = |_| ConditionPlace::Directive { template, directive };
                if self.report_if_constant(condition, place).is_none() {
                    self.visit_expr(condition);
                }

                self.search_template(template, &directive.if_expr.template);
                if let Some(otherwise) = &directive.else_expr {
                    self.search_template(template, &otherwise.template);
                }
            }
            Directive::For(directive) => {
                self.visit_expr(&directive.for_expr.collection_expr);
                self.search_template(template, &directive.for_expr.template);
            }
        }
    }

    /// Reports a condition if it is constant, and returns its value. `place` gets that value.
    fn report_if_constant<'e>(
        &mut self,
        expression: &'e Expression,
        place: impl FnOnce(bool) -> ConditionPlace<'e>,
    ) -> Option<bool> {
        let value = constant_value(self.tree, expression)?;
        let span = span_in_tree(expression);
        (self.visit)(ConstantCondition { expression, span, value, place: place(value) });
        Some(value)
    }
}

impl Visit for ConditionFinder<'_> {
    fn visit_expr(&mut self, expression: &Expression) {
        self.search(expression, ExpressionPosition::Other);
    }

    fn visit_object_key(&mut self, key: &ObjectKey) {
        match key {
            ObjectKey::Ident(_) => {}
            ObjectKey::Expression(Expression::Traversal(traversal)) => {
                self.search_traversal(traversal, ExpressionPosition::IndexInKey);
            }
            ObjectKey::Expression(key) => self.search(key, ExpressionPosition::Key),
        }
    }

    fn visit_traversal(&mut self, traversal: &Traversal) {
        self.search_traversal(traversal, ExpressionPosition::Other);
    }
}
