//! Finds comparisons in `where` that are false for all values that the provider allows.

use crate::providers::{Flags, SchemaMember};
use crate::semantic::condition::expr::{Expr, Kind, Operator};
use crate::span::Span;
use crate::text::listed;
use std::ops::RangeInclusive;

/// A comparison of a path with a literal, such as `source.timeout > 900`.
#[derive(Clone, Debug)]
pub(super) struct LiteralComparison {
    pub(super) span: Span,
    satisfying: SatisfyingValues,
}

/// The values that make a comparison true.
#[derive(Clone, Debug)]
enum SatisfyingValues {
    Text(String),
    Numbers(RangeInclusive<f64>),
}

/// The rule of a provider that excludes all values that satisfy a comparison.
pub(super) struct RuleConflict {
    /// The allowed values in words, such as "1 to 900".
    pub(super) allowed: String,
    /// Whether a later release may have added the value to a list.
    pub(super) may_be_new_value: bool,
}

impl LiteralComparison {
    /// Reads the comparison `path operator literal` at `span`, if `literal` is a string or a number.
    pub(super) fn new(span: Span, operator: Operator, literal: &Expr) -> Option<Self> {
        let satisfying = match &literal.kind {
            Kind::String(text) if operator == Operator::Equal => {
                SatisfyingValues::Text(text.to_string())
            }
            Kind::Integer(number) => {
                SatisfyingValues::Numbers(satisfying_numbers(operator, *number)?)
            }
            _ => return None,
        };
        Some(Self { span, satisfying })
    }

    /// Returns the rule of `member` because of which the comparison is never true.
    pub(super) fn conflict_with(&self, member: &SchemaMember) -> Option<RuleConflict> {
        let rules = member.rules()?;
        let is_satisfied_by = |value: &str| match &self.satisfying {
            SatisfyingValues::Text(text) => {
                text == value || (rules.any_case && text.eq_ignore_ascii_case(value))
            }
            SatisfyingValues::Numbers(numbers) => {
                value.parse().is_ok_and(|number| numbers.contains(&number))
            }
        };

        // A plan can have `""` or 0 for an argument that is not set.
        let may_be_empty = rules.allows_empty || !member.is(Flags::REQUIRED);
        let empty_value = if member.is_number() { "0" } else { "" };
        if may_be_empty && is_satisfied_by(empty_value) {
            return None;
        }

        // The provider has a list of values.
        let allowed_values = rules.allowed_texts();
        if !allowed_values.is_empty() {
            if allowed_values.iter().any(|value| is_satisfied_by(value)) {
                return None;
            }

            let is_typo = matches!(&self.satisfying, SatisfyingValues::Text(text) if rules.is_near_miss(text));
            return Some(RuleConflict {
                allowed: listed(&allowed_values, "or"),
                may_be_new_value: !is_typo,
            });
        }

        // The provider may have a range of numbers.
        let SatisfyingValues::Numbers(numbers) = &self.satisfying else { return None };
        let is_below = rules.range.min.is_some_and(|min| *numbers.end() < min);
        let is_above = rules.range.max.is_some_and(|max| *numbers.start() > max);
        if !is_below && !is_above {
            return None;
        }
        Some(RuleConflict { allowed: rules.range.in_words()?, may_be_new_value: false })
    }
}

/// Returns the numbers `x` for which `x operator literal` is true, if they are one range.
fn satisfying_numbers(operator: Operator, literal: i64) -> Option<RangeInclusive<f64>> {
    let number = f64::from(i32::try_from(literal).ok()?);
    match operator {
        Operator::Equal => Some(number..=number),
        Operator::Less => Some(f64::MIN..=number.next_down()),
        Operator::LessEqual => Some(f64::MIN..=number),
        Operator::Greater => Some(number.next_up()..=f64::MAX),
        Operator::GreaterEqual => Some(number..=f64::MAX),
        Operator::NotEqual | Operator::And | Operator::Or => None,
    }
}
