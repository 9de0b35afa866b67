//! Compares the operands of a chain of `&&` or `||` with each other, and with the terms around the chain.
//!
//! `a || b` is `!(!a && !b)`. The operands and the scope of `||` are therefore negated, so that one set of
//! rules is enough for both operators.

use super::junction::{ChainOperand, Part};
use super::observation::{Observation, Term};
use super::scope::{ConditionScope, TermVerdict};
use super::verdict::{Subject, Verdict};
use crate::rootform::expression::{Expr, Operator};

/// The operands of a chain that have a single subject each, negated if necessary so that `&&` joins them.
pub(super) struct Conjunction<'e, 't> {
    /// The whole chain.
    expr: &'e Expr<'t>,
    /// The operator of the chain in the source.
    operator: Operator,
    conjuncts: Vec<Conjunct<'e, 't>>,
    scope: ConditionScope<'e, 't>,
}

/// An operand of a [`Conjunction`].
struct Conjunct<'e, 't> {
    operand: ChainOperand<'e, 't>,
    meaning: TermVerdict<'e, 't>,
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
        let scope = if operator == Operator::Or { scope.negated() } else { scope.clone() };
        Self { expr, operator, conjuncts: Vec::new(), scope }
    }

    /// Adds an operand, with the subject and the verdict of its core.
    pub(super) fn push(
        &mut self,
        operand: ChainOperand<'e, 't>,
        subject: Subject<'e, 't>,
        verdict: Verdict<'e>,
    ) {
        let meaning = TermVerdict {
            term: Term { expr: operand.core, negated: operand.is_negated },
            subject,
            verdict: if self.negates(&operand) { verdict.negated() } else { verdict },
            is_negated: self.is_or(),
        };
        self.conjuncts.push(Conjunct { operand, meaning, is_reported: false });
    }

    /// Returns an observation if a term in the scope makes the whole chain unnecessary. `part` is the
    /// chain as an operand, such as the parentheses in `source.a == 1 || (source.b == 1 && source.a == 1)`.
    pub(super) fn find_absorption(&self, part: Part<'e, 't>) -> Option<Observation<'e, 't>> {
        let outer_operator = if self.is_or() { Operator::And } else { Operator::Or };

        for Conjunct { meaning, .. } in &self.conjuncts {
            let mut outer_terms = self.scope.failing_about(meaning.subject);
            if let Some(outer) = outer_terms.find(|outer| outer.absorbs(meaning)) {
                return Some(Observation::Implied {
                    part,
                    by: outer.term,
                    operator: outer_operator,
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
            let subject = self.meaning(first).subject;
            let later = (first + 1..count)
                .filter(|&index| !is_grouped[index] && self.meaning(index).subject.is(&subject));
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
                scope.holding.push(conjunct.meaning.clone());
            }
        }
        Some(if self.negates(operand) { scope.negated() } else { scope })
    }

    /// Compares a group of conjuncts with the same subject, which are given by their indexes.
    fn compare_group(&mut self, group: &[usize], observations: &mut Vec<Observation<'e, 't>>) {
        if self.is_or() {
            self.report_impossible_alternatives(group, observations);
            if group.iter().any(|&index| self.conjuncts[index].is_reported) {
                return;
            }
        }

        if let Some(terms) = self.find_contradiction(group) {
            // If the negations of the operands of `||` contradict each other, one operand is always true.
            observations.push(if self.is_or() {
                Observation::Always { whole: self.expr, of: terms }
            } else {
                Observation::Never { of: terms }
            });
            for &index in group {
                self.conjuncts[index].is_reported = true;
            }
            return;
        }

        for &index in group {
            if let Some(by) = self.find_implying_term(index, group) {
                let conjunct = &mut self.conjuncts[index];
                conjunct.is_reported = true;

                let part = conjunct.operand.part;
                observations.push(Observation::Implied { part, by, operator: self.operator });
            }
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
            let Conjunct { meaning, is_reported, .. } = &mut self.conjuncts[index];

            // Both verdicts are negated, so `fails` has the values for which the terms are true.
            let excluding_term = self.scope.failing_about(meaning.subject).find(|outer| {
                outer.is_negated
                    && outer.verdict.fails.intersection(&meaning.verdict.fails).is_empty()
            });
            if let Some(outer) = excluding_term {
                observations.push(Observation::Never { of: vec![outer.term, meaning.term] });
                *is_reported = true;
            }
        }
    }

    /// Returns terms of a group and of the scope that contradict each other.
    fn find_contradiction(&self, group: &[usize]) -> Option<Vec<Term<'e, 't>>> {
        let mut terms = Vec::with_capacity(group.len());
        if !self.is_or() {
            let outer_terms = self.scope.holding_about(self.meaning(group[0]).subject);
            terms.extend(outer_terms.filter(|outer| !outer.is_negated));
        }
        let outer_count = terms.len();
        terms.extend(group.iter().map(|&index| self.meaning(index)));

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
        Some(terms.iter().map(|meaning| meaning.term).collect())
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
        if !self.is_or() {
            return true;
        }

        // A chain of `||` has to be true for all known values. A query whose number of facts is not
        // known does not count as known.
        combined.fails == known_values
            || (first.subject.is_query() && combined.fails.integers == known_values.integers)
    }

    /// Returns a term of the group or of the scope that makes the conjunct at `index` unnecessary.
    fn find_implying_term(&self, index: usize, group: &[usize]) -> Option<Term<'e, 't>> {
        let TermVerdict { subject, verdict, .. } = self.meaning(index);

        for &other_index in group {
            if other_index == index || self.conjuncts[other_index].is_reported {
                continue;
            }

            // Of two equivalent operands, the later operand is reported.
            let other = self.meaning(other_index);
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

    fn meaning(&self, index: usize) -> &TermVerdict<'e, 't> {
        &self.conjuncts[index].meaning
    }

    fn is_or(&self) -> bool {
        self.operator == Operator::Or
    }

    /// Checks whether the conjunction contains the negation of the core of an operand.
    fn negates(&self, operand: &ChainOperand) -> bool {
        operand.is_negated != self.is_or()
    }
}
