//! Detection of suspicious conditions: parts that are constant, repeated, implied by other parts,
//! or in contradiction to them. The lints create the diagnostics.

use super::conjunction::Conjunction;
use super::junction::{ChainOperand, Part, chain_operands};
use super::observation::{Observation, Term};
use super::scope::ConditionScope;
use super::verdict::{Verdict, known_values, verdict};
use super::{constant, same};
use crate::rootform::expression::{Binary, Expr, Kind, Operator};

/// Returns the problems in the condition `expr`.
///
/// Implied and repeated operands can be removed without changing the result for any evidence, known
/// or unknown.
pub fn review<'e, 't>(expr: &'e Expr<'t>) -> Vec<Observation<'e, 't>> {
    let mut checker = ConditionChecker { observations: Vec::new() };
    checker.check_condition(expr, None, &ConditionScope::default());
    checker.observations
}

struct ConditionChecker<'e, 't> {
    observations: Vec<Observation<'e, 't>>,
}

impl<'e, 't> ConditionChecker<'e, 't> {
    /// Checks a condition in its scope. `part` is set if the condition is an operand that can be
    /// removed.
    fn check_condition(
        &mut self,
        expr: &'e Expr<'t>,
        part: Option<Part<'e, 't>>,
        scope: &ConditionScope<'e, 't>,
    ) {
        if let Some(value) = constant(expr) {
            self.observations.push(Observation::Constant { expr, value, part });
            return;
        }

        let bare = expr.bare();
        match &bare.kind {
            Kind::Not(inner) if scope.is_empty() => self.check_condition(inner, part, scope),
            Kind::Not(inner) => self.check_condition(inner, part, &scope.negated()),
            Kind::Binary(binary) if binary.operator.is_logical() => {
                self.check_chain(bare, binary, part, scope);
            }
            Kind::Binary(binary) => self.check_comparison(bare, binary),
            _ => {}
        }
    }

    fn check_comparison(&mut self, expr: &'e Expr<'t>, binary: &'e Binary<'t>) {
        if same(&binary.left, &binary.right) {
            self.observations.push(Observation::SameOperands { expr, binary });
            return;
        }

        // exists(facts) == (1 < 2)
        if is_operation(&binary.left) || is_operation(&binary.right) {
            for operand in [&binary.left, &binary.right] {
                if is_operation(operand) {
                    self.check_condition(operand, None, &ConditionScope::default());
                }
            }
            return;
        }

        let Some((_, verdict)) = verdict(expr) else { return };
        let term = Term { expr, negated: false };
        if verdict.never_holds() {
            self.observations.push(Observation::Never { of: vec![term] });
        } else if verdict.never_fails() {
            self.observations.push(Observation::Always { whole: expr, of: vec![term] });
        }
    }

    /// Checks a chain of `&&` or `||`: each operand alone, then against the other operands, then the
    /// chains that are nested in it.
    fn check_chain(
        &mut self,
        expr: &'e Expr<'t>,
        binary: &'e Binary<'t>,
        part: Option<Part<'e, 't>>,
        scope: &ConditionScope<'e, 't>,
    ) {
        let operands = chain_operands(binary);
        let unreported = self.check_operands(&operands, binary.operator);

        let mut conjunction = Conjunction::new(expr, binary.operator, scope);
        let mut nested_chains = Vec::new();
        for operand in unreported {
            if let Some((subject, verdict)) = verdict(operand.core) {
                // In `x || (source.a == 1 && source.a == 2)`, the nested chain is wrong in any scope.
                if operand.is_chain() && is_trivial(operand.core, &verdict) {
                    self.check_condition(
                        operand.core,
                        Some(operand.part),
                        &ConditionScope::default(),
                    );
                    continue;
                }
                conjunction.push(*operand, subject, verdict);
            }
            if operand.is_chain() {
                nested_chains.push(operand);
            }
        }

        if let Some(part) = part
            && let Some(observation) = conjunction.find_absorption(part)
        {
            self.observations.push(observation);
            return;
        }

        conjunction.compare_operands(&mut self.observations);
        for operand in nested_chains {
            if let Some(scope) = conjunction.scope_of(operand) {
                self.check_condition(operand.core, Some(operand.part), &scope);
            }
        }
    }

    /// Checks each operand of a chain alone, and returns the operands that have no problem.
    fn check_operands<'o>(
        &mut self,
        operands: &'o [ChainOperand<'e, 't>],
        operator: Operator,
    ) -> Vec<&'o ChainOperand<'e, 't>> {
        let mut unreported = Vec::with_capacity(operands.len());
        for operand in operands {
            let count_before = self.observations.len();
            self.check_operand(operand, &unreported, operator);
            if self.observations.len() == count_before {
                unreported.push(operand);
            }
        }
        unreported
    }

    /// Reports an operand that is constant, repeats an earlier operand, or is a suspicious comparison.
    fn check_operand(
        &mut self,
        operand: &ChainOperand<'e, 't>,
        earlier_operands: &[&ChainOperand<'e, 't>],
        operator: Operator,
    ) {
        let part = operand.part;
        if let Some(value) = constant(part.expr) {
            self.observations.push(Observation::Constant {
                expr: part.expr,
                value,
                part: Some(part),
            });
            return;
        }

        let original = earlier_operands.iter().find(|earlier| {
            earlier.is_negated == operand.is_negated && same(earlier.core, operand.core)
        });
        if let Some(original) = original {
            self.observations.push(Observation::Repeated {
                first: original.part.expr,
                part,
                operator,
            });
            return;
        }

        if let Kind::Binary(binary) = &operand.core.kind
            && !operand.is_chain()
        {
            self.check_comparison(operand.core, binary);
        }
    }
}

/// Checks whether `expr` is a negation or a binary operation.
fn is_operation(expr: &Expr) -> bool {
    matches!(expr.bare().kind, Kind::Not(_) | Kind::Binary(_))
}

/// Checks whether a chain with a single subject is never true, or is true whenever its subject is known.
fn is_trivial(chain: &Expr, verdict: &Verdict) -> bool {
    // `never_fails` comes first because it is cheaper than `known_values`.
    verdict.never_holds() || (verdict.never_fails() && verdict.always_holds(&known_values(chain)))
}
