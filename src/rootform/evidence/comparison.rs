//! Comparisons in `where` that no value satisfies which the provider allows.

use crate::providers::{Member, flag};
use crate::rootform::expression::{Expr, Kind, Operator};
use crate::span::Span;
use crate::text::listed;
use std::ops::RangeInclusive;

/// A comparison of a path with a literal.
#[derive(Clone, Debug)]
pub(super) struct Comparison {
    pub(super) span: Span,
    wanted: Wanted,
}

/// The values that make a comparison true.
#[derive(Clone, Debug)]
enum Wanted {
    Text(String),
    Numbers(RangeInclusive<f64>),
}

/// The rule of a provider that excludes all wanted values.
pub(super) struct Conflict {
    /// The allowed values in words, such as "1 to 900".
    pub(super) allowed: String,
    /// Whether a later release may have added the value to a list.
    pub(super) may_be_new_value: bool,
}

impl Comparison {
    /// Reads the comparison at `span`, if its operand `literal` is a string or a number.
    pub(super) fn new(
        span: Span,
        operator: Operator,
        literal: &Expr,
        is_literal_first: bool,
    ) -> Option<Self> {
        let number = match &literal.kind {
            Kind::String(text) if operator == Operator::Equal => {
                return Some(Self { span, wanted: Wanted::Text(text.to_string()) });
            }
            Kind::Integer(number) => f64::from(i32::try_from(*number).ok()?),
            _ => return None,
        };

        let numbers = match (operator, is_literal_first) {
            (Operator::Equal, _) => number..=number,
            (Operator::Less, false) | (Operator::Greater, true) => f64::MIN..=number.next_down(),
            (Operator::LessEqual, false) | (Operator::GreaterEqual, true) => f64::MIN..=number,
            (Operator::Greater | Operator::Less, _) => number.next_up()..=f64::MAX,
            (Operator::GreaterEqual | Operator::LessEqual, _) => number..=f64::MAX,
            _ => return None,
        };
        Some(Self { span, wanted: Wanted::Numbers(numbers) })
    }

    pub(super) fn conflict_with(&self, member: &Member) -> Option<Conflict> {
        let rules = member.rules()?;
        let accepts = |value: &str| match &self.wanted {
            Wanted::Text(text) => {
                text == value || (rules.any_case && text.eq_ignore_ascii_case(value))
            }
            Wanted::Numbers(numbers) => value.parse().is_ok_and(|number| numbers.contains(&number)),
        };

        // A plan can have `""` or 0 for an argument that is not set.
        let may_be_empty = rules.allows_empty || !member.is(flag::REQUIRED);
        let values = rules.allowed();
        if (may_be_empty && accepts(if member.is_number() { "0" } else { "" }))
            || values.iter().any(|value| accepts(value))
        {
            return None;
        }

        if !values.is_empty() {
            let is_near_miss =
                matches!(&self.wanted, Wanted::Text(text) if rules.is_near_miss(text));
            return Some(Conflict {
                allowed: listed(&values, "or"),
                may_be_new_value: !is_near_miss,
            });
        }

        let Wanted::Numbers(numbers) = &self.wanted else { return None };
        let is_outside = rules.range.min.is_some_and(|min| *numbers.end() < min)
            || rules.range.max.is_some_and(|max| *numbers.start() > max);
        is_outside.then_some(Conflict { allowed: rules.range.in_words()?, may_be_new_value: false })
    }
}
