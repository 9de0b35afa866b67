//! Conditions of different rules that are true for the same resource.

use super::expr::{Expr, Kind, Operator};
use super::{Subject, Values, verdict};

/// Maximum number of cases of a condition. Further cases are dropped, which can only hide an overlap.
const MAX_CASES: usize = 16;

/// The cases in which a condition is true. For example, `source.a == 1 && (source.b == 2 || source.c == 3)`
/// has two cases, each of which requires values for two paths.
pub(crate) struct Cases<'e>(Vec<ConditionCase<'e>>);

impl<'e> Cases<'e> {
    pub(crate) fn of(expr: &'e Expr<'e>) -> Self {
        Self(cases_with_result(expr, ConditionResult::Holds))
    }

    /// Checks whether both conditions can be true.
    pub(crate) fn overlaps(&self, other: &Self) -> bool {
        self.0.iter().any(|case| other.0.iter().any(|other_case| case.overlaps(other_case)))
    }
}

/// The values that some paths must have together.
#[derive(Clone)]
struct ConditionCase<'e> {
    requirements: Vec<(Subject<'e, 'e>, Values<'e>)>,
}

impl ConditionCase<'_> {
    /// Checks whether one resource can meet both cases. One case must test all paths of the other case,
    /// since a provider may not allow different attributes together.
    fn overlaps(&self, other: &Self) -> bool {
        let Some(intersection) = self.intersection(other) else { return false };
        intersection.requirements.len() == self.requirements.len().max(other.requirements.len())
    }

    /// Returns the case with the requirements of both cases, unless they contradict each other.
    fn intersection(&self, other: &Self) -> Option<Self> {
        let mut requirements = self.requirements.clone();
        for (subject, values) in &other.requirements {
            match requirements.iter_mut().find(|(existing, _)| existing.is(subject)) {
                Some((_, common_values)) => {
                    *common_values = common_values.intersection(values);
                    if common_values.is_empty() {
                        return None;
                    }
                }
                None => requirements.push((*subject, values.clone())),
            }
        }
        Some(Self { requirements })
    }
}

/// The result of a condition, if it is known.
#[derive(Clone, Copy)]
enum ConditionResult {
    Holds,
    Fails,
}

impl ConditionResult {
    const fn negated(self) -> Self {
        match self {
            Self::Holds => Self::Fails,
            Self::Fails => Self::Holds,
        }
    }

    /// Returns the operator that only has this result if both of its operands have it.
    const fn operator_needing_both(self) -> Operator {
        match self {
            Self::Holds => Operator::And,
            Self::Fails => Operator::Or,
        }
    }
}

/// Returns cases in which `expr` has this `result`.
fn cases_with_result<'e>(expr: &'e Expr<'e>, result: ConditionResult) -> Vec<ConditionCase<'e>> {
    if let Some((subject @ Subject::Value(_), verdict)) = verdict(expr) {
        let values = match result {
            ConditionResult::Holds => verdict.holds,
            ConditionResult::Fails => verdict.fails,
        };
        if values.is_empty() {
            return Vec::new();
        }
        return vec![ConditionCase { requirements: vec![(subject, values)] }];
    }

    match &expr.bare().kind {
        Kind::Not(inner) => cases_with_result(inner, result.negated()),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            let left = cases_with_result(&binary.left, result);
            let right = cases_with_result(&binary.right, result);
            if binary.operator == result.operator_needing_both() {
                pairwise_intersections(&left, &right)
            } else {
                left.into_iter().chain(right).take(MAX_CASES).collect()
            }
        }
        _ => Vec::new(),
    }
}

fn pairwise_intersections<'e>(
    left: &[ConditionCase<'e>],
    right: &[ConditionCase<'e>],
) -> Vec<ConditionCase<'e>> {
    let mut cases = Vec::new();
    for left_case in left {
        for right_case in right {
            cases.extend(left_case.intersection(right_case));
            if cases.len() == MAX_CASES {
                return cases;
            }
        }
    }
    cases
}
