//! Compares the operands of a chain of `&&` or `||` with each other, and with the terms around the chain.
//!
//! ```hcl
//! where = source.a >= 1 && (source.b == 1 || source.a == 0)
//! ```
//!
//! Each comparison is a *term*. Its *subject* is the value that it tests, such as `source.a`, and its *verdict* says
//! for which values it is true and false. The *scope* of the inner chain has the terms around it: `source.a >= 1`.
//! Only terms with the same subject are compared, which shows here that `source.a == 0` is never true.
//!
//! `a || b` is `!(!a && !b)`. The operands and the scope of `||` are therefore negated, so that one set of
//! rules is enough for both operators.

use super::expr::{Expr, Operator};
use super::junction::{ChainOperand, Part, Polarity};
use super::observation::{Observation, Term};
use super::scope::{ConditionScope, TermVerdict};
use super::verdict::{Subject, Verdict};

/// The operands of a chain that have a single subject each, negated if necessary so that `&&` joins them.
pub(super) struct Conjunction<'e, 't> {
    /// The whole chain.
    expr: &'e Expr<'t>,
    kind: ChainKind,
    conjuncts: Vec<Conjunct<'e, 't>>,
    /// The scope of the conjunction. For `||`, this is the negated scope of the chain.
    scope: ConditionScope<'e, 't>,
}

/// The operator of a chain in the source.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ChainKind {
    /// `a && b`, which is its own conjunction.
    And,
    /// `a || b`, whose conjunction is `!a && !b`.
    Or,
}

impl ChainKind {
    fn operator(self) -> Operator {
        match self {
            Self::And => Operator::And,
            Self::Or => Operator::Or,
        }
    }

    fn other_operator(self) -> Operator {
        match self {
            Self::And => Operator::Or,
            Self::Or => Operator::And,
        }
    }

    /// Converts a polarity in the chain to the polarity in its conjunction.
    fn to_conjunction(self, polarity: Polarity) -> Polarity {
        match self {
            Self::And => polarity,
            Self::Or => polarity.flipped(),
        }
    }
}

/// An operand of a [`Conjunction`].
struct Conjunct<'e, 't> {
    operand: ChainOperand<'e, 't>,
    /// The operand as a term, with the verdict that it has in the conjunction.
    condition: TermVerdict<'e, 't>,
    /// Whether the operand has been reported. It is ignored from then on.
    is_reported: bool,
}

impl<'e, 't> Conjunction<'e, 't> {
    /// Creates a conjunction for the chain `expr`, without any operands yet.
    pub(super) fn new(
        expr: &'e Expr<'t>,
        operator: Operator,
        scope: &ConditionScope<'e, 't>,
    ) -> Self {
        let (kind, scope) = match operator {
            Operator::Or => (ChainKind::Or, scope.negated()),
            _ => (ChainKind::And, scope.clone()),
        };
        Self { expr, kind, conjuncts: Vec::new(), scope }
    }

    /// Adds an operand, with the subject and the verdict of its [core](ChainOperand::core).
    pub(super) fn push(
        &mut self,
        operand: ChainOperand<'e, 't>,
        subject: Subject<'e, 't>,
        verdict: Verdict<'e>,
    ) {
        let term = Term { expr: operand.core, negated: operand.polarity == Polarity::Negative };
        let verdict = match self.kind.to_conjunction(operand.polarity) {
            Polarity::Positive => verdict,
            Polarity::Negative => verdict.negated(),
        };

        // The term includes the `!` of the operand, so only `||` makes the verdict that of its negation.
        let polarity = self.kind.to_conjunction(Polarity::Positive);
        let condition = TermVerdict { term, subject, verdict, polarity };
        self.conjuncts.push(Conjunct { operand, condition, is_reported: false });
    }

    /// Returns an observation if a term in the scope makes the whole chain unnecessary. `part` is the
    /// chain as an operand, such as the parentheses in `source.a == 1 || (source.b == 1 && source.a == 1)`.
    pub(super) fn find_absorption(&self, part: Part<'e, 't>) -> Option<Observation<'e, 't>> {
        for Conjunct { condition, .. } in &self.conjuncts {
            let mut outer_terms = self.scope.failing_about(condition.subject);
            if let Some(outer) = outer_terms.find(|outer| outer.absorbs(condition)) {
                return Some(Observation::Implied {
                    part,
                    by: outer.term,
                    operator: self.kind.other_operator(),
                });
            }
        }
        None
    }

    /// Reports contradictions and unnecessary operands, for one subject at a time.
    pub(super) fn compare_operands(&mut self, observations: &mut Vec<Observation<'e, 't>>) {
        let count = self.conjuncts.len();
        let mut is_grouped = vec![false; count];

        for first in 0..count {
            if is_grouped[first] {
                continue;
            }

            // A subject with an unsupported form is not equal to itself, so `first` is added explicitly.
            let subject = self.condition(first).subject;
            let later = (first + 1..count)
                .filter(|&index| !is_grouped[index] && self.condition(index).subject.is(&subject));
            let group: Vec<usize> = std::iter::once(first).chain(later).collect();
            for &index in &group {
                is_grouped[index] = true;
            }

            self.compare_group(&group, observations);
        }
    }

    /// Returns the scope of an operand that is a chain itself: the scope of this chain, and its other
    /// operands. Returns `None` if the operand has been reported.
    pub(super) fn scope_of(
        &self,
        operand: &ChainOperand<'e, 't>,
    ) -> Option<ConditionScope<'e, 't>> {
        let is_operand =
            |conjunct: &Conjunct<'e, 't>| std::ptr::eq(conjunct.operand.core, operand.core);
        if self.conjuncts.iter().any(|conjunct| is_operand(conjunct) && conjunct.is_reported) {
            return None;
        }

        let mut scope = self.scope.clone();
        for conjunct in &self.conjuncts {
            if !conjunct.is_reported && !is_operand(conjunct) {
                scope.holding.push(conjunct.condition.clone());
            }
        }

        match self.kind.to_conjunction(operand.polarity) {
            Polarity::Positive => Some(scope),
            Polarity::Negative => Some(scope.negated()),
        }
    }

    /// Compares a group of conjuncts with the same subject, which are given by their indexes.
    fn compare_group(&mut self, group: &[usize], observations: &mut Vec<Observation<'e, 't>>) {
        if self.kind == ChainKind::Or {
            self.report_impossible_alternatives(group, observations);
            if group.iter().any(|&index| self.conjuncts[index].is_reported) {
                return;
            }
        }

        match self.find_contradiction(group) {
            Some(terms) => self.report_contradiction(group, terms, observations),
            None => self.report_implied_operands(group, observations),
        }
    }

    /// Reports `terms` that contradict each other. This one observation stands for the whole group.
    fn report_contradiction(
        &mut self,
        group: &[usize],
        terms: Vec<Term<'e, 't>>,
        observations: &mut Vec<Observation<'e, 't>>,
    ) {
        observations.push(match self.kind {
            ChainKind::And => Observation::Never { of: terms },
            // If the negations of the operands contradict each other, one operand is always true.
            ChainKind::Or => Observation::Always { whole: self.expr, of: terms },
        });
        for &index in group {
            self.conjuncts[index].is_reported = true;
        }
    }

    /// Reports unnecessary operands, such as the first comparison in `source.a >= 1 && source.a >= 2`.
    fn report_implied_operands(
        &mut self,
        group: &[usize],
        observations: &mut Vec<Observation<'e, 't>>,
    ) {
        for &index in group {
            let Some(by) = self.find_implying_term(index, group) else { continue };

            let conjunct = &mut self.conjuncts[index];
            conjunct.is_reported = true;

            let part = conjunct.operand.part;
            observations.push(Observation::Implied { part, by, operator: self.kind.operator() });
        }
    }

    /// Reports the operands of `||` that are never true in the scope, such as the last comparison in
    /// `source.a == 1 && (source.b == 1 || source.a == 2)`.
    fn report_impossible_alternatives(
        &mut self,
        group: &[usize],
        observations: &mut Vec<Observation<'e, 't>>,
    ) {
        for &index in group {
            if let Some(outer) = self.find_excluding_term(index) {
                observations
                    .push(Observation::Never { of: vec![outer, self.condition(index).term] });
                self.conjuncts[index].is_reported = true;
            }
        }
    }

    /// Returns a term that `&&` joins with this chain of `||`, and that is never true together with the operand at
    /// `index`.
    fn find_excluding_term(&self, index: usize) -> Option<Term<'e, 't>> {
        // The operands and the scope of `||` are negated. So `failing` has the terms that `&&` joins with the chain,
        // and `fails` has the values for which a term of negative polarity is true.
        let operand = self.condition(index);
        let operand_is_true_for = &operand.verdict.fails;

        for outer in self.scope.failing_about(operand.subject) {
            // This term has to be false, and an observation can only list terms that have to be true.
            if outer.polarity == Polarity::Positive {
                continue;
            }

            let outer_is_true_for = &outer.verdict.fails;
            if outer_is_true_for.intersection(operand_is_true_for).is_empty() {
                return Some(outer.term);
            }
        }
        None
    }

    /// Returns terms of a group and of the scope that contradict each other.
    fn find_contradiction(&self, group: &[usize]) -> Option<Vec<Term<'e, 't>>> {
        let mut terms = Vec::with_capacity(group.len());

        // A chain of `||` is only reported if it is always true by itself, so its scope is left out.
        if self.kind == ChainKind::And {
            // A term of negative polarity has to be false, and an observation can only list terms that have to be true.
            let outer_terms = self.scope.holding_about(self.condition(group[0]).subject);
            terms.extend(outer_terms.filter(|outer| outer.polarity == Polarity::Positive));
        }
        let outer_count = terms.len();
        terms.extend(group.iter().map(|&index| self.condition(index)));

        if terms.len() < 2 || !self.is_contradiction(&terms) {
            return None;
        }

        // If two terms are enough for the contradiction, only this pair is reported.
        for (position, &later) in terms.iter().enumerate().skip(outer_count) {
            for &earlier in &terms[..position] {
                if self.is_contradiction(&[earlier, later]) {
                    return Some(vec![earlier.term, later.term]);
                }
            }
        }
        Some(terms.iter().map(|condition| condition.term).collect())
    }

    /// Checks whether terms with the same subject are never all true.
    fn is_contradiction(&self, terms: &[&TermVerdict]) -> bool {
        let Some((first, rest)) = terms.split_first() else { return false };

        let mut combined = first.verdict.clone();
        let mut known_values = first.verdict.known();
        for term in rest {
            combined = combined.and(&term.verdict);
            known_values = known_values.union(&term.verdict.known());
        }

        if !combined.never_holds() {
            return false;
        }
        if self.kind == ChainKind::And {
            return true;
        }

        // A chain of `||` has to be true for all known values. A query whose number of facts is not
        // known does not count as known.
        combined.fails == known_values
            || (first.subject.is_query() && combined.fails.integers == known_values.integers)
    }

    /// Returns a term of the group or of the scope that makes the conjunct at `index` unnecessary.
    fn find_implying_term(&self, index: usize, group: &[usize]) -> Option<Term<'e, 't>> {
        let TermVerdict { subject, verdict, .. } = self.condition(index);

        for &other_index in group {
            if other_index == index || self.conjuncts[other_index].is_reported {
                continue;
            }

            // Of two equivalent operands, the later operand is reported.
            let other = self.condition(other_index);
            if other.verdict.implies(verdict)
                && (other_index < index || !verdict.implies(&other.verdict))
            {
                return Some(other.term);
            }
        }

        let outer =
            self.scope.holding_about(*subject).find(|outer| outer.verdict.implies(verdict))?;
        Some(outer.term)
    }

    fn condition(&self, index: usize) -> &TermVerdict<'e, 't> {
        &self.conjuncts[index].condition
    }
}
