//! Splits conditions into the operands of a guard.
//!
//! Each condition comes with the value that it must have, called `holds`. For example, `a || !b` with `holds = false`
//! gives the operands `!a` and `b`.

use super::operand::{GuardOperand, GuardTerm};
use super::{Guard, GuardContext, GuardSource};
use crate::id::FileId;
use crate::languages::terraform::constructs::identifiers::reference_names;
use crate::languages::terraform::model::SymbolKind;
use crate::semantic::types::Type;
use crate::syntax::document::ValueTree;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::parse::{first_argument, unwrapped};
use hcl_edit::expr::{BinaryOp, BinaryOperator, Conditional, Expression, UnaryOperator};
use std::mem;

/// Maximum number of local values that are expanded for one condition.
const MAX_EXPANSIONS: usize = 32;

/// Adds the operands of conditions to a guard.
pub(super) struct GuardBuilder<'a> {
    guard: Guard,
    /// The number of local values that may still be expanded.
    expansions_left: usize,
    context: GuardContext<'a>,
}

/// What is known about the number of instances that a value of `count` or `for_each` gives.
#[derive(Clone, Copy, PartialEq, Eq)]
enum InstanceCount {
    Zero,
    AtLeastOne,
    Unknown,
}

/// The expression that defines a local value.
struct LocalDefinition<'a> {
    file: FileId,
    tree: ValueTree<'a>,
}

impl<'a> GuardBuilder<'a> {
    pub(super) fn new(guard: Guard, context: GuardContext<'a>) -> Self {
        Self { guard, expansions_left: MAX_EXPANSIONS, context }
    }

    pub(super) fn finish(self) -> Guard {
        self.guard
    }

    /// Adds the conditions under which a value of `count` or `for_each` gives instances. Makes the guard partial if
    /// they are not known.
    pub(super) fn add_repetition(&mut self, source: GuardSource<'_>, value: &Expression) {
        let value = unwrapped(value);
        if let Some(LocalDefinition { file, tree }) = self.expand_local(value) {
            self.add_repetition(GuardSource { file, tree: &tree }, tree.expression());
            return;
        }

        let Expression::Conditional(conditional) = value else {
            // A value that always gives instances needs no condition.
            if self.instance_count(source, value) != InstanceCount::AtLeastOne {
                self.guard.is_partial = true;
            }
            return;
        };

        // Instances only exist if the branch that is not empty is taken.
        let Conditional { cond_expr: condition, true_expr, false_expr, .. } = &**conditional;
        if self.instance_count(source, false_expr) == InstanceCount::Zero {
            // `var.on ? 1 : 0`
            self.add_condition(source, condition, true);
            self.add_repetition(source, true_expr);
        } else if self.instance_count(source, true_expr) == InstanceCount::Zero {
            // `var.off ? 0 : 1`
            self.add_condition(source, condition, false);
            self.add_repetition(source, false_expr);
        } else {
            self.guard.is_partial = true;
        }
    }

    /// Adds the requirement that `condition` has the value `holds`.
    pub(super) fn add_condition(
        &mut self,
        source: GuardSource<'_>,
        condition: &Expression,
        holds: bool,
    ) {
        let condition = unwrapped(condition);

        // A condition that has this value for all inputs restricts nothing.
        if self.known_value(source, condition).as_bool() == Some(holds) {
            return;
        }

        self.guard.decided_conditions.push((Fingerprint::of(condition), holds));
        if let Some(LocalDefinition { file, tree }) = self.expand_local(condition) {
            self.add_condition(GuardSource { file, tree: &tree }, tree.expression(), holds);
            return;
        }

        match condition {
            Expression::UnaryOp(negation) if *negation.operator.value() == UnaryOperator::Not => {
                self.add_condition(source, &negation.expr, !holds);
            }
            Expression::BinaryOp(operation) => {
                self.add_operation(source, condition, operation, holds);
            }
            Expression::Conditional(conditional) => {
                self.add_conditional(source, condition, conditional, holds);
            }
            _ => self.add_unsplit(source, condition, holds, Vec::new()),
        }
    }

    /// Adds a `condition` that is a binary `operation`. A conjunction and a comparison are split into their parts.
    fn add_operation(
        &mut self,
        source: GuardSource<'_>,
        condition: &Expression,
        operation: &BinaryOp,
        holds: bool,
    ) {
        let BinaryOp { lhs_expr: left, rhs_expr: right, .. } = operation;
        let operator = *operation.operator;

        // `x != ""`, `length(x) > 0` or `!(x == "")`
        let is_presence_test = match operator {
            BinaryOperator::NotEq | BinaryOperator::Greater => holds,
            BinaryOperator::Eq => !holds,
            _ => false,
        };
        if is_presence_test {
            let sides = [left, right].map(|side| Fingerprint::of(without_length(side)));
            self.guard.tested_values.extend(sides);
        }

        match (operator, holds) {
            // `a && b` or `!(a || b)`
            (BinaryOperator::And, true) | (BinaryOperator::Or, false) => {
                self.add_condition(source, left, holds);
                self.add_condition(source, right, holds);
            }
            // `a || b` or `!(a && b)`
            (BinaryOperator::Or, true) | (BinaryOperator::And, false) => {
                let alternatives =
                    [left, right].map(|side| self.build_separately(source, side, holds));
                self.add_unsplit(source, condition, holds, alternatives.into());
            }
            (BinaryOperator::Eq, _) => self.add_equality(source, left, right, holds),
            (BinaryOperator::NotEq, _) => self.add_equality(source, left, right, !holds),
            _ => self.add_unsplit(source, condition, holds, Vec::new()),
        }
    }

    /// Adds the requirement that `left == right` has the value `holds`.
    fn add_equality(
        &mut self,
        source: GuardSource<'_>,
        left: &Expression,
        right: &Expression,
        holds: bool,
    ) {
        // `a == true` is `a`, and `a == false` is `!a`.
        if let Some(value) = self.known_value(source, right).as_bool() {
            self.add_condition(source, left, holds == value);
            return;
        }

        self.add_operand(GuardOperand {
            term: GuardTerm::new(source, left),
            right_side: Some(GuardTerm::new(source, right)),
            holds,
            alternatives: Vec::new(),
        });
    }

    /// Adds a `condition` that is a `conditional`. It is split if one branch is known to be the opposite of `holds`,
    /// since the other branch then has to be taken.
    fn add_conditional(
        &mut self,
        source: GuardSource<'_>,
        condition: &Expression,
        conditional: &Conditional,
        holds: bool,
    ) {
        let Conditional { cond_expr: selector, true_expr, false_expr, .. } = conditional;

        if self.known_value(source, false_expr).as_bool() == Some(!holds) {
            // `a ? b : false` is `a && b`.
            self.add_condition(source, selector, true);
            self.add_condition(source, true_expr, holds);
        } else if self.known_value(source, true_expr).as_bool() == Some(!holds) {
            // `a ? false : b` is `!a && b`.
            self.add_condition(source, selector, false);
            self.add_condition(source, false_expr, holds);
        } else {
            self.add_unsplit(source, condition, holds, Vec::new());
        }
    }

    /// Adds a whole condition as one operand. Each of the `alternatives` implies the condition.
    fn add_unsplit(
        &mut self,
        source: GuardSource<'_>,
        condition: &Expression,
        holds: bool,
        alternatives: Vec<Guard>,
    ) {
        let term = GuardTerm::new(source, condition);
        self.add_operand(GuardOperand { term, right_side: None, holds, alternatives });
    }

    fn add_operand(&mut self, operand: GuardOperand) {
        if !self.guard.operands.contains(&operand) {
            self.guard.operands.push(operand);
        }
    }

    /// Returns the guard of a single condition, and leaves the guard that is being built as it is.
    fn build_separately(
        &mut self,
        source: GuardSource<'_>,
        condition: &Expression,
        holds: bool,
    ) -> Guard {
        let outer = mem::take(&mut self.guard);
        self.add_condition(source, condition, holds);
        mem::replace(&mut self.guard, outer)
    }

    /// If an expression is just `local.NAME`, returns the file and the tree of that local value. This counts
    /// against [`MAX_EXPANSIONS`].
    fn expand_local(&mut self, expression: &Expression) -> Option<LocalDefinition<'a>> {
        let ["local", name] = reference_names(expression)?[..] else { return None };

        // `local.flags[0]` is only a part of the local value.
        if expression.as_traversal()?.operators.len() != 1 {
            return None;
        }

        if self.expansions_left == 0 {
            return None;
        }
        self.expansions_left -= 1;

        let sources = self.context.sources;
        let local = sources.module.find_by_names(SymbolKind::Local, &[name])?;
        let attribute = sources.nodes(local).last()?;
        if attribute.is_json() {
            return None;
        }
        Some(LocalDefinition { file: attribute.file, tree: attribute.tree()? })
    }

    fn instance_count(&self, source: GuardSource<'_>, repetition: &Expression) -> InstanceCount {
        let value = self.known_value(source, repetition);

        let is_empty = if let Some(count) = value.as_number() {
            count.is_zero()
        } else if value.is_present()
            && let Some(length) = value.length()
        {
            length == 0
        } else {
            return InstanceCount::Unknown;
        };
        if is_empty { InstanceCount::Zero } else { InstanceCount::AtLeastOne }
    }

    /// Returns what is known about an expression for all inputs.
    fn known_value(&self, source: GuardSource<'_>, expression: &Expression) -> Type {
        let types = &self.context.typing.types;
        types.get(source.file, source.span_of(expression)).unwrap_or(Type::UNKNOWN)
    }
}

/// Returns `x` for `length(x)`, and any other operand as it is.
fn without_length(operand: &Expression) -> &Expression {
    first_argument(unwrapped(operand), "length").unwrap_or(operand)
}
