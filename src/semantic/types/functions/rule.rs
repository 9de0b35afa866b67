//! Selection of the rule for a function, and helpers for all rules.
//!
//! A rule checks the arguments of a call beyond the signature, and computes as much of the result as
//! is known. The rules are grouped in files, whose `apply` returns `Ok(None)` for any other rule.
//!
//! The first parameter of [`invalid_value`], [`expect_type`] and [`expect_integer`] is the index of the argument at
//! which a failure is reported.

use super::{dates, encodings, format, hashes, maps, network, numbers, sequences, sets, strings};
use crate::semantic::eval::Number;
use crate::semantic::types::convert::{TypeMismatch, convert};
use crate::semantic::types::marks::Marks;
use crate::semantic::types::value::{CollectionKind, Type};
use smallvec::SmallVec;

/// Result of a call, or `None` if only the type in the signature is known.
pub(super) type RuleResult = Result<Option<Type>, CallFailure>;

/// The `apply` functions of the files with rules, in the order in which they are asked.
const RULE_GROUPS: [fn(&str, &[Type]) -> RuleResult; 9] = [
    maps::apply,
    sequences::apply,
    strings::apply,
    numbers::apply,
    network::apply,
    encodings::apply,
    sets::apply,
    hashes::apply,
    dates::apply,
];

/// Applies a rule to arguments that match a signature with this `result_type`.
pub(super) fn apply(rule: &str, arguments: &[Type], result_type: &Type) -> RuleResult {
    match (rule, arguments) {
        ("tobool" | "tonumber" | "tostring" | "tolist" | "toset" | "tomap", [value]) => {
            apply_conversion(value, result_type)
        }
        ("sensitive", [value]) => Ok(Some(value.clone().marked(Marks::SENSITIVE))),
        ("nonsensitive", [value]) if value.marks().has(Marks::SENSITIVE) => {
            Ok(Some(value.hidden().unmarked(Marks::SENSITIVE)))
        }
        ("ephemeralasnull", [value]) if value.all_marks().has(Marks::EPHEMERAL) => {
            Ok(Some(value.erased()))
        }
        ("nonsensitive" | "ephemeralasnull", [value]) => Ok(Some(value.clone())),
        ("issensitive", [value]) => Ok(apply_is_sensitive(value)),
        // `assumenotnull` and its relatives return their first argument.
        (_, [value, ..]) if rule.starts_with("assume") => {
            Ok(if value.is_constant() { Some(value.clone()) } else { None })
        }
        ("format", [text, values @ ..]) => format::apply_format(text, values),
        ("formatlist", [text, values @ ..]) => format::apply_format_list(text, values),
        _ => apply_from_groups(rule, arguments),
    }
}

fn apply_from_groups(rule: &str, arguments: &[Type]) -> RuleResult {
    for apply_group in RULE_GROUPS {
        if let Some(result) = apply_group(rule, arguments)? {
            return Ok(Some(result));
        }
    }
    Ok(None)
}

/// Applies a function such as `tolist`.
fn apply_conversion(value: &Type, target: &Type) -> RuleResult {
    let converted =
        convert(value, target).map_err(|mismatches| CallFailure::mismatch(0, mismatches))?;
    Ok(Some(if value.is_never_null() { converted.not_null() } else { converted }))
}

fn apply_is_sensitive(value: &Type) -> Option<Type> {
    // A value keeps its mark once it's known, but an unknown value can still get one.
    let is_sensitive = value.marks().has(Marks::SENSITIVE);
    (is_sensitive || value.is_constant()).then(|| Type::bool(is_sensitive))
}

/// The failure of a call because of one of its arguments.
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

/// Returns the texts of the arguments, if all are constant strings.
pub(super) fn constant_texts(arguments: &[Type]) -> Option<SmallVec<[&str; 3]>> {
    arguments.iter().map(Type::as_str).collect()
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
