//! Conditions of different rules that are true for the same resource.

use super::{Subject, Values, verdict};
use crate::rootform::expression::{Expr, Kind, Operator};

/// Maximum number of cases of a condition. Without the others, overlaps can only be missed.
const MAX_CASES: usize = 16;

/// Paths, each with the values that it must have.
type Case<'e> = Vec<(Subject<'e, 'e>, Values<'e>)>;

/// Cases in which a condition is true.
pub(crate) struct Cases<'e>(Vec<Case<'e>>);

impl<'e> Cases<'e> {
    pub(crate) fn of(expr: &'e Expr<'e>) -> Self {
        Self(cases(expr, true))
    }

    /// Checks whether both conditions can be true. One case must test all paths of the other, since
    /// a provider may not allow different attributes together.
    pub(crate) fn overlaps(&self, other: &Self) -> bool {
        let meet = |a: &Case<'e>, b: &Case<'e>| {
            both(a, b).is_some_and(|case| case.len() == a.len().max(b.len()))
        };
        self.0.iter().any(|a| other.0.iter().any(|b| meet(a, b)))
    }
}

/// Returns cases in which `expr` has this `result`.
fn cases<'e>(expr: &'e Expr<'e>, result: bool) -> Vec<Case<'e>> {
    if let Some((subject @ Subject::Value(_), verdict)) = verdict(expr) {
        let values = if result { verdict.holds } else { verdict.fails };
        return if values.is_empty() { Vec::new() } else { vec![vec![(subject, values)]] };
    }

    match &expr.bare().kind {
        Kind::Not(inner) => cases(inner, !result),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            let left = cases(&binary.left, result);
            let right = cases(&binary.right, result);
            if (binary.operator == Operator::And) == result {
                let pairs = left.iter().flat_map(|a| right.iter().filter_map(|b| both(a, b)));
                pairs.take(MAX_CASES).collect()
            } else {
                left.into_iter().chain(right).take(MAX_CASES).collect()
            }
        }
        _ => Vec::new(),
    }
}

/// Returns the intersection of two cases, unless it is empty.
fn both<'e>(a: &Case<'e>, b: &Case<'e>) -> Option<Case<'e>> {
    let mut case = a.clone();
    for (subject, values) in b {
        match case.iter_mut().find(|(other, _)| other.is(subject)) {
            Some((_, known)) => {
                *known = Some(known.intersection(values)).filter(|common| !common.is_empty())?;
            }
            None => case.push((*subject, values.clone())),
        }
    }
    Some(case)
}
