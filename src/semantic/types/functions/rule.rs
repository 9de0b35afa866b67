//! The rules of functions, and helpers for all of them.
//!
//! A rule checks the arguments of a call beyond the signature, and computes as much of the result as
//! is known. The rules are grouped in files, each with a [`RuleTable`]. A signature looks up its rule once, when its
//! own table is read.
//!
//! The first parameter of [`invalid_value`], [`expect_type`] and [`expect_integer`] is the index of the argument at
//! which a failure is reported.

use super::{dates, encodings, hashes, maps, network, numbers, sequences, sets, strings};
use crate::semantic::eval::Number;
use crate::semantic::types::convert::{TypeMismatch, convert};
use crate::semantic::types::value::marks::Marks;
use crate::semantic::types::value::{CollectionKind, Type};

/// Result of a call, or `None` if only the type in the signature is known.
pub(super) type RuleResult = Result<Option<Type>, CallFailure>;

/// Rules by their names.
pub(super) type RuleTable = [(&'static str, Rule)];

/// The rule of a function, by the arguments that it takes.
#[derive(Clone, Copy)]
pub(super) enum Rule {
    Unary(fn(&Type) -> RuleResult),
    Binary(fn(&Type, &Type) -> RuleResult),
    Ternary(fn(&Type, &Type, &Type) -> RuleResult),
    OneOrMore(fn(&Type, &[Type]) -> RuleResult),
    Variadic(fn(&[Type]) -> RuleResult),
    /// A rule that only applies to a constant string.
    Text(fn(&str) -> RuleResult),
    /// A rule that only applies to two constant strings.
    TwoTexts(fn(&str, &str) -> RuleResult),
    /// Converts the argument to the result type of the signature.
    Conversion,
    /// The inference evaluates the call itself, since that takes expressions or files instead of values.
    Intrinsic,
}

const TABLES: [&RuleTable; 10] = [
    GENERAL_RULES,
    dates::RULES,
    encodings::RULES,
    hashes::RULES,
    maps::RULES,
    network::RULES,
    numbers::RULES,
    sequences::RULES,
    sets::RULES,
    strings::RULES,
];

/// The rules of the functions that take values of any type, or no plain values.
const GENERAL_RULES: &RuleTable = &[
    ("tobool", Rule::Conversion),
    ("tonumber", Rule::Conversion),
    ("tostring", Rule::Conversion),
    ("tolist", Rule::Conversion),
    ("toset", Rule::Conversion),
    ("tomap", Rule::Conversion),
    ("sensitive", Rule::Unary(|value| Ok(Some(value.clone().marked(Marks::SENSITIVE))))),
    ("nonsensitive", Rule::Unary(|value| Ok(Some(apply_nonsensitive(value))))),
    ("issensitive", Rule::Unary(|value| Ok(apply_is_sensitive(value)))),
    ("ephemeralasnull", Rule::Unary(|value| Ok(Some(apply_ephemeral_as_null(value))))),
    // `assumenotnull` and its relatives return their first argument.
    ("assume", Rule::OneOrMore(|value, _| Ok(value.is_constant().then(|| value.clone())))),
    ("try", Rule::Intrinsic),
    ("can", Rule::Intrinsic),
    ("convert", Rule::Intrinsic),
    ("file", Rule::Intrinsic),
    ("fileexists", Rule::Intrinsic),
];

impl Rule {
    pub(super) fn named(name: &str) -> Option<Self> {
        let mut rules = TABLES.into_iter().flatten();
        rules.find(|(own_name, _)| *own_name == name).map(|(_, rule)| *rule)
    }

    /// Applies the rule to arguments that match a signature with this `result_type`.
    pub(super) fn apply(self, arguments: &[Type], result_type: &Type) -> RuleResult {
        match (self, arguments) {
            (Self::Unary(rule), [value]) => rule(value),
            (Self::Binary(rule), [first, second]) => rule(first, second),
            (Self::Ternary(rule), [first, second, third]) => rule(first, second, third),
            (Self::OneOrMore(rule), [first, others @ ..]) => rule(first, others),
            (Self::Variadic(rule), _) => rule(arguments),
            (Self::Text(rule), [text]) => text.as_str().map_or(Ok(None), rule),
            (Self::TwoTexts(rule), [first, second]) => match (first.as_str(), second.as_str()) {
                (Some(first), Some(second)) => rule(first, second),
                _ => Ok(None),
            },
            (Self::Conversion, [value]) => apply_conversion(value, result_type),
            _ => Ok(None),
        }
    }
}

/// Applies a function such as `tolist`.
fn apply_conversion(value: &Type, target: &Type) -> RuleResult {
    let converted =
        convert(value, target).map_err(|mismatches| CallFailure::mismatch(0, mismatches))?;
    Ok(Some(if value.is_never_null() { converted.not_null() } else { converted }))
}

fn apply_nonsensitive(value: &Type) -> Type {
    if value.marks().intersects(Marks::SENSITIVE) {
        value.hidden().unmarked(Marks::SENSITIVE)
    } else {
        value.clone()
    }
}

fn apply_ephemeral_as_null(value: &Type) -> Type {
    if value.all_marks().intersects(Marks::EPHEMERAL) { value.erased() } else { value.clone() }
}

fn apply_is_sensitive(value: &Type) -> Option<Type> {
    // A value keeps its mark once it's known, but an unknown value can still get one.
    let is_sensitive = value.marks().intersects(Marks::SENSITIVE);
    (is_sensitive || value.is_constant()).then(|| Type::bool(is_sensitive))
}

/// The failure of a call because of one of its arguments.
#[derive(Clone)]
pub(super) struct CallFailure {
    pub(super) kind: CallFailureKind,
    /// Index of the argument at which the failure is reported.
    pub(super) argument: usize,
    /// The description. It never contains the value of an argument, which can be secret.
    pub(super) reason: String,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CallFailureKind {
    /// The type of the argument is wrong.
    WrongType,
    /// The tool rejects the argument even if the other arguments are unknown.
    InvalidArgument,
    /// The tool rejects the argument when it knows all arguments.
    InvalidValue,
    /// A JSON object repeats a key with a value of another type, which older releases may accept.
    ConflictingKey,
}

impl CallFailure {
    pub(super) const fn wrong_type(argument: usize, reason: String) -> Self {
        Self { kind: CallFailureKind::WrongType, argument, reason }
    }

    /// Returns the failure for the first of the `mismatches` of a conversion.
    pub(super) fn mismatch(argument: usize, mut mismatches: Vec<TypeMismatch>) -> Self {
        Self::wrong_type(argument, mismatches.swap_remove(0).reason)
    }
}

/// Fails with [`CallFailureKind::InvalidValue`].
pub(super) fn invalid_value<T>(argument: usize, reason: &str) -> Result<T, CallFailure> {
    Err(CallFailure { kind: CallFailureKind::InvalidValue, argument, reason: reason.to_owned() })
}

/// Fails with [`CallFailureKind::InvalidArgument`].
pub(super) fn invalid_argument<T>(argument: usize, reason: &str) -> Result<T, CallFailure> {
    Err(CallFailure { kind: CallFailureKind::InvalidArgument, argument, reason: reason.to_owned() })
}

/// Fails unless the type of an argument is unknown or `is_allowed`. `expected` describes the allowed types.
pub(super) fn expect_type(
    argument: usize,
    value: &Type,
    is_allowed: fn(&Type) -> bool,
    expected: &str,
) -> Result<(), CallFailure> {
    if value.is_unknown() || is_allowed(value) {
        return Ok(());
    }
    Err(CallFailure::wrong_type(argument, value.instead_of(expected)))
}

/// Returns the value of an argument if it is a constant integer that fits an `i64`. Fails if it is a fraction.
pub(super) fn expect_integer(argument: usize, value: &Type) -> Result<Option<i64>, CallFailure> {
    let Some(number) = value.as_number() else { return Ok(None) };
    if !number.is_whole() {
        return invalid_value(argument, "expected a whole number");
    }
    Ok(to_integer(number))
}

fn to_integer(number: &Number) -> Option<i64> {
    if number.is_negative() {
        let magnitude = i64::try_from(number.clone().negated().as_index()?).ok()?;
        return Some(-magnitude);
    }
    i64::try_from(number.as_index()?).ok()
}

/// Returns the constant with this value.
pub(super) fn integer_constant(value: i64) -> Type {
    let magnitude = Number::from(value.unsigned_abs());
    Type::number(if value < 0 { magnitude.negated() } else { magnitude })
}

/// Returns a list of `items`, which have the type `element_type`.
pub(super) fn list_of(element_type: Type, items: impl IntoIterator<Item = Type>) -> Type {
    Type::filled(CollectionKind::List, element_type, Type::tuple(items))
}

#[cfg(test)]
mod tests {
    use super::super::{FunctionSignature, STANDARD_FUNCTIONS};
    use super::*;
    use std::collections::HashSet;

    #[test]
    fn each_rule_is_declared_once_and_belongs_to_a_standard_function() {
        let used: HashSet<&str> =
            STANDARD_FUNCTIONS.signatures().map(|signature| signature.rule_name).collect();

        let mut declared = HashSet::new();
        for (name, _) in TABLES.into_iter().flatten() {
            assert!(used.contains(name), "no function has the rule `{name}`");
            assert!(declared.insert(name), "the rule `{name}` is declared twice");
        }
    }

    #[test]
    fn a_signature_that_needs_a_missing_rule_is_rejected() {
        let is_valid = |line| FunctionSignature::parse(line, None).is_some();

        assert!(is_valid("flip(text: string) -> string = strrev | evaluated"));
        assert!(is_valid("flip(text: string) -> string = none"));
        assert!(is_valid("flip(text: string) -> string"));
        assert!(!is_valid("flip(text: string) -> string = strerv"));
        assert!(!is_valid("flip(text: string) -> string | evaluated"));
    }
}
