//! Detection of suspicious conditions: parts that are constant, repeated, implied by other parts,
//! or in contradiction to them. The lints create the diagnostics.

use super::junction::{Member, Part, members};
use super::scope::{Entry, Scope};
use super::verdict::{known, verdict};
use super::{constant, same};
use crate::rootform::expression::{Binary, Expr, Kind, Operator};

/// Problem in a condition. Each problem is reported once.
#[derive(Clone, Debug)]
pub enum Observation<'e, 't> {
    /// Condition, or part of one, that has the same value for all evidence.
    Constant {
        /// The part.
        expr: &'e Expr<'t>,
        /// Value of the part.
        value: bool,
        /// Removable operand, if removing it does not change the result.
        part: Option<Part<'e, 't>>,
    },
    /// Operands of `||` of which at least one is true whenever their subject is known, or a single
    /// comparison that is always true.
    Always {
        /// The whole `||` expression, or the comparison.
        whole: &'e Expr<'t>,
        /// The operands.
        of: Vec<Term<'e, 't>>,
    },
    /// Operands of `&&` that are never all true, or a single comparison that is never true.
    Never {
        /// The operands. The last one contradicts the others.
        of: Vec<Term<'e, 't>>,
    },
    /// Comparison of an expression with itself.
    SameOperands {
        /// The comparison.
        expr: &'e Expr<'t>,
        /// Operands and operator.
        binary: &'e Binary<'t>,
    },
    /// Repeated operand of `&&` or `||`.
    Repeated {
        /// First occurrence.
        first: &'e Expr<'t>,
        /// Repeated operand, which can be removed.
        part: Part<'e, 't>,
        /// Operator that joins the operands.
        operator: Operator,
    },
    /// Operand without effect because of another one. With `&&`, it is true whenever the other is
    /// true; with `||`, it is false whenever the other is false.
    Implied {
        /// Operand that can be removed.
        part: Part<'e, 't>,
        /// Operand that makes it unnecessary.
        by: Term<'e, 't>,
        /// Operator that joins the operands.
        operator: Operator,
    },
}

/// Part of a condition, or its negation.
#[derive(Clone, Copy, Debug)]
pub struct Term<'e, 't> {
    /// The part.
    pub expr: &'e Expr<'t>,
    /// Whether the condition contains the negation of the part.
    pub negated: bool,
}

/// Returns the problems in the condition `expr`.
///
/// Implied and repeated operands can be removed without changing the result for any evidence, known
/// or unknown.
pub fn review<'e, 't>(expr: &'e Expr<'t>) -> Vec<Observation<'e, 't>> {
    let mut review = Review { found: Vec::new() };
    review.condition(expr, None, &Scope::default());
    review.found
}

struct Review<'e, 't> {
    found: Vec<Observation<'e, 't>>,
}

impl<'e, 't> Review<'e, 't> {
    /// Checks a condition in its scope. `part` is set if the condition is an operand that can be
    /// removed.
    fn condition(&mut self, expr: &'e Expr<'t>, part: Option<Part<'e, 't>>, scope: &Scope<'e, 't>) {
        if let Some(value) = constant(expr) {
            self.found.push(Observation::Constant { expr, value, part });
            return;
        }

        let bare = expr.bare();
        match &bare.kind {
            Kind::Not(inner) if scope.is_empty() => self.condition(inner, part, scope),
            Kind::Not(inner) => self.condition(inner, part, &scope.negated()),
            Kind::Binary(binary) if binary.operator.is_logical() => {
                self.junction(bare, binary, part, scope);
            }
            Kind::Binary(binary) => self.comparison(bare, binary),
            _ => {}
        }
    }

    fn comparison(&mut self, expr: &'e Expr<'t>, binary: &'e Binary<'t>) {
        if same(&binary.left, &binary.right) {
            self.found.push(Observation::SameOperands { expr, binary });
            return;
        }

        let inside = [&binary.left, &binary.right];
        let conditions = inside.map(|e| matches!(e.bare().kind, Kind::Not(_) | Kind::Binary(_)));
        if conditions.contains(&true) {
            for (side, _) in inside.into_iter().zip(conditions).filter(|(_, is)| *is) {
                self.condition(side, None, &Scope::default());
            }
            return;
        }

        let of = || vec![Term { expr, negated: false }];
        match verdict(expr) {
            Some((_, verdict)) if verdict.never_holds() => {
                self.found.push(Observation::Never { of: of() });
            }
            Some((_, verdict)) if verdict.fails.is_empty() => {
                self.found.push(Observation::Always { whole: expr, of: of() });
            }
            _ => {}
        }
    }

    /// Checks a chain of `&&` or `||`: each operand alone, then against the others, then the chains
    /// that are nested in it.
    fn junction(
        &mut self,
        expr: &'e Expr<'t>,
        binary: &'e Binary<'t>,
        part: Option<Part<'e, 't>>,
        scope: &Scope<'e, 't>,
    ) {
        let members = members(binary);
        let mut parts: Vec<&Member> = Vec::with_capacity(members.len());
        for member in &members {
            if !self.check_alone(member, &parts, binary.operator) {
                parts.push(member);
            }
        }

        // Operands of `||` are negated and handled like those of `&&`, so that one set of rules is
        // enough. `is_or` marks the cases that differ.
        let is_or = binary.operator == Operator::Or;
        let scope = if is_or { scope.negated() } else { scope.clone() };
        let mut entries = Vec::new();
        let mut nested = Vec::new();
        for member in parts {
            let found = verdict(member.core);
            if member.is_compound()
                && let Some((_, verdict)) = &found
                && (verdict.never_holds()
                    || verdict.fails.is_empty() && verdict.always_holds(&known(member.core)))
            {
                self.condition(member.core, Some(member.part), &Scope::default());
                continue;
            }

            if let Some((subject, verdict)) = found {
                let is_negated = member.negated != is_or;
                let verdict = if is_negated { verdict.negated() } else { verdict };
                let term = Term { expr: member.core, negated: member.negated };
                entries.push((Entry { subject, verdict, term, is_negated: is_or }, *member));
            }
            if member.is_compound() {
                nested.push(*member);
            }
        }

        let reported = vec![false; entries.len()];
        let mut group =
            Group { expr, operator: binary.operator, is_or, part, entries, scope, reported };
        if !group.check_whole(&mut self.found) {
            group.compare(&mut self.found);
            self.nested(&nested, &group);
        }
    }

    /// Checks the operands of `group` that are chains themselves, each with the other operands in
    /// its scope. Skips the operands that have been reported.
    fn nested(&mut self, nested: &[Member<'e, 't>], group: &Group<'e, 't>) {
        for member in nested {
            let own = group.entries.iter().position(|(_, m)| std::ptr::eq(m.core, member.core));
            if own.is_some_and(|at| group.reported[at]) {
                continue;
            }

            let mut inner = group.scope.clone();
            for (at, (entry, _)) in group.entries.iter().enumerate() {
                if !group.reported[at] && Some(at) != own {
                    inner.holding.push(entry.clone());
                }
            }
            let inner = if group.is_or == member.negated { inner } else { inner.negated() };
            self.condition(member.core, Some(member.part), &inner);
        }
    }

    /// Reports a problem in the operand alone. Returns `true` if there is one; the operand is then
    /// not compared with the others.
    fn check_alone(
        &mut self,
        member: &Member<'e, 't>,
        before: &[&Member<'e, 't>],
        operator: Operator,
    ) -> bool {
        let count = self.found.len();
        if let Some(value) = constant(member.part.expr) {
            let expr = member.part.expr;
            let part = Some(member.part);
            self.found.push(Observation::Constant { expr, value, part });
        } else if let Some(first) = before
            .iter()
            .find(|other| other.negated == member.negated && same(other.core, member.core))
        {
            let first = first.part.expr;
            self.found.push(Observation::Repeated { first, part: member.part, operator });
        } else if let Kind::Binary(binary) = &member.core.kind
            && !member.is_compound()
        {
            self.comparison(member.core, binary);
        }
        self.found.len() > count
    }
}

/// Operands with a single subject each, negated if necessary so that they are joined by `&&`.
struct Group<'e, 't> {
    expr: &'e Expr<'t>,
    operator: Operator,
    /// Whether the operator is `||`, so that the entries are negated.
    is_or: bool,
    part: Option<Part<'e, 't>>,
    entries: Vec<(Entry<'e, 't>, Member<'e, 't>)>,
    scope: Scope<'e, 't>,
    /// For each entry, whether it has been reported and must be ignored from then on.
    reported: Vec<bool>,
}

impl<'e, 't> Group<'e, 't> {
    /// Reports the whole expression if it can be removed in its scope, and returns whether it can.
    fn check_whole(&self, found: &mut Vec<Observation<'e, 't>>) -> bool {
        let Some(part) = self.part else { return false };
        for (entry, _) in &self.entries {
            if let Some(by) = self.scope.failing_about(entry).find(|by| by.absorbs(entry)) {
                // The two are joined by the other operator.
                let operator = if self.is_or { Operator::And } else { Operator::Or };
                found.push(Observation::Implied { part, by: by.term, operator });
                return true;
            }
        }
        false
    }

    /// Compares the operands with each other and with the scope.
    fn compare(&mut self, found: &mut Vec<Observation<'e, 't>>) {
        let mut seen = vec![false; self.entries.len()];
        for at in 0..self.entries.len() {
            if seen[at] {
                continue;
            }
            let subject = &self.entries[at].0.subject;
            let same = |n: &usize| !seen[*n] && self.entries[*n].0.subject.is(subject);
            // Subjects that contain an unsupported form are not equal to themselves, so `at` is
            // added explicitly.
            let about: Vec<usize> =
                std::iter::once(at).chain((at + 1..self.entries.len()).filter(same)).collect();
            for n in &about {
                seen[*n] = true;
            }

            if !self.contradictions(&about, found) {
                self.implied(&about, found);
            }
        }
    }

    /// Reports contradictions between the entries `about`, which have the same subject. Returns
    /// whether there are any.
    fn contradictions(&mut self, about: &[usize], found: &mut Vec<Observation<'e, 't>>) -> bool {
        if self.is_or && self.never_true_in_scope(about, found) {
            return true;
        }

        let mut all: Vec<&Entry> = Vec::with_capacity(about.len());
        if !self.is_or {
            let inherited = self.scope.holding_about(&self.entries[about[0]].0);
            all.extend(inherited.filter(|entry| !entry.is_negated));
        }
        let inherited = all.len();
        all.extend(about.iter().map(|n| &self.entries[*n].0));
        if all.len() < 2 || !self.is_contradiction(&all) {
            return false;
        }

        // If two of the operands are enough for the contradiction, only these are reported.
        let pair = (inherited..all.len())
            .flat_map(|k| (0..k).map(move |i| (i, k)))
            .find(|(i, k)| self.is_contradiction(&[all[*i], all[*k]]));
        let of: Vec<Term> = match pair {
            Some((i, k)) => vec![all[i].term, all[k].term],
            None => all.iter().map(|entry| entry.term).collect(),
        };

        found.push(if self.is_or {
            Observation::Always { whole: self.expr, of }
        } else {
            Observation::Never { of }
        });
        for n in about {
            self.reported[*n] = true;
        }
        true
    }

    /// Reports the operands of `||` among `about` that are never true in this scope. Returns whether
    /// there are any.
    fn never_true_in_scope(
        &mut self,
        about: &[usize],
        found: &mut Vec<Observation<'e, 't>>,
    ) -> bool {
        for &n in about {
            let entry = &self.entries[n].0;
            let opposite = self.scope.failing_about(entry).find(|by| {
                by.is_negated && by.verdict.fails.intersection(&entry.verdict.fails).is_empty()
            });
            if let Some(by) = opposite {
                self.reported[n] = true;
                found.push(Observation::Never { of: vec![by.term, entry.term] });
            }
        }
        about.iter().any(|n| self.reported[*n])
    }

    fn is_contradiction(&self, entries: &[&Entry]) -> bool {
        let Some((first, rest)) = entries.split_first() else { return false };
        let mut verdict = first.verdict.clone();
        let mut known = first.verdict.known();
        for entry in rest {
            verdict = verdict.and(&entry.verdict);
            known = known.union(&entry.verdict.known());
        }

        // A query whose number of facts is not known does not count as known.
        let is_whole = verdict.fails == known
            || (first.subject.is_query() && verdict.fails.integers == known.integers);
        verdict.never_holds() && (!self.is_or || is_whole)
    }

    /// Reports unnecessary entries among `about`, which have the same subject.
    fn implied(&mut self, about: &[usize], found: &mut Vec<Observation<'e, 't>>) {
        for &n in about {
            let (entry, member) = &self.entries[n];
            let others = about.iter().filter(|m| **m != n && !self.reported[**m]);
            // Of two equivalent operands, the later one is reported.
            let mut others = others.filter(|m| {
                let other = &self.entries[**m].0;
                other.verdict.implies(&entry.verdict)
                    && (**m < n || !entry.verdict.implies(&other.verdict))
            });
            let by = others.next().map(|m| &self.entries[*m].0);

            let inherited =
                || self.scope.holding_about(entry).find(|by| by.verdict.implies(&entry.verdict));
            if let Some(by) = by.or_else(inherited) {
                self.reported[n] = true;
                let part = member.part;
                found.push(Observation::Implied { part, by: by.term, operator: self.operator });
            }
        }
    }
}
