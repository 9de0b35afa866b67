//! Detection of suspicious conditions: parts that are constant, repeated, implied by other parts,
//! or in contradiction to them. Each is returned as an [`Observation`], from which a lint creates the diagnostic.
//!
//! ```hcl
//! where = source.a == 1 && (source.b == 1 || source.a == 2)
//! ```
//!
//! This condition is a *chain* of `&&`, whose second operand is a nested chain of `||`. The *scope* of the nested chain
//! is what the condition around it requires: `source.a == 1`. The *subject* of a comparison is the value that it
//! tests, such as `source.a`, and its *verdict* says for which values of the subject it is true and false.

use super::conjunction::Conjunction;
use super::expr::{Binary, Expr, Kind, Operator};
use super::junction::{ChainOperand, Part, chain_operands};
use super::observation::{Observation, Term};
use super::scope::ConditionScope;
use super::verdict::{Verdict, known_values, verdict};
use super::{constant, same};

/// Returns the suspicious parts of the condition `expr`.
///
/// Implied and repeated operands can be removed without changing the result for any evidence, known
/// or unknown.
pub(crate) fn review<'e, 't>(expr: &'e Expr<'t>) -> Vec<Observation<'e, 't>> {
    let mut checker = ConditionChecker { observations: Vec::new() };
    checker.check_without_scope(expr, None);
    checker.observations
}

struct ConditionChecker<'e, 't> {
    observations: Vec<Observation<'e, 't>>,
}

impl<'e, 't> ConditionChecker<'e, 't> {
    /// Checks a condition by itself, whatever is around it.
    fn check_without_scope(&mut self, expr: &'e Expr<'t>, part: Option<Part<'e, 't>>) {
        self.check_condition(expr, part, &ConditionScope::default());
    }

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
            // An empty scope is its own negation.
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
                    self.check_without_scope(operand, None);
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
            match verdict(operand.core) {
                // In `x || (source.a == 1 && source.a == 2)`, the nested chain is wrong in any scope.
                Some((_, verdict))
                    if operand.is_chain() && is_never_or_always_true(operand.core, &verdict) =>
                {
                    self.check_without_scope(operand.core, Some(operand.part));
                    continue;
                }
                Some((subject, verdict)) => conjunction.push(*operand, subject, verdict),
                // An operand without a single subject cannot be compared with the others.
                None => {}
            }

            if operand.is_chain() {
                nested_chains.push(operand);
            }
        }

        // If the whole chain is unnecessary, nothing in it is reported.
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

    /// Checks each operand of a chain alone, and returns the operands without an observation.
    fn check_operands<'o>(
        &mut self,
        operands: &'o [ChainOperand<'e, 't>],
        operator: Operator,
    ) -> Vec<&'o ChainOperand<'e, 't>> {
        let mut unreported = Vec::with_capacity(operands.len());
        for operand in operands {
            if let Some(observation) = find_constant_or_repetition(operand, &unreported, operator) {
                self.observations.push(observation);
                continue;
            }

            // A comparison can have several observations, for the conditions that it compares.
            let count_before = self.observations.len();
            if let Kind::Binary(binary) = &operand.core.kind
                && !operand.is_chain()
            {
                self.check_comparison(operand.core, binary);
            }

            let is_reported = self.observations.len() > count_before;
            if !is_reported {
                unreported.push(operand);
            }
        }
        unreported
    }
}

/// Returns the observation for an operand that is constant, or that repeats one of the `earlier_operands`.
fn find_constant_or_repetition<'e, 't>(
    operand: &ChainOperand<'e, 't>,
    earlier_operands: &[&ChainOperand<'e, 't>],
    operator: Operator,
) -> Option<Observation<'e, 't>> {
    let part = operand.part;
    if let Some(value) = constant(part.expr) {
        return Some(Observation::Constant { expr: part.expr, value, part: Some(part) });
    }

    let original = earlier_operands
        .iter()
        .find(|earlier| earlier.polarity == operand.polarity && same(earlier.core, operand.core))?;
    Some(Observation::Repeated { first: original.part.expr, part, operator })
}

/// Checks whether `expr` is a negation or a binary operation.
fn is_operation(expr: &Expr) -> bool {
    matches!(expr.bare().kind, Kind::Not(_) | Kind::Binary(_))
}

/// Checks whether a chain with a single subject is never true, or is true whenever its subject is known.
fn is_never_or_always_true(chain: &Expr, verdict: &Verdict) -> bool {
    // `never_fails` comes first because it is cheaper than `known_values`.
    verdict.never_holds() || (verdict.never_fails() && verdict.always_holds(&known_values(chain)))
}
