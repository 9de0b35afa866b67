//! Selection of the rule for a function, the marks of its result, and helpers for all rules.
//!
//! A rule checks the arguments of a call beyond the signature, and computes as much of the result as
//! is known. The rules are grouped in files, whose `apply` returns `Ok(None)` for any other rule.

use super::{Property, Signature, encodings, format, maps, network, numbers, sequences, strings};
use super::{dates, hashes, sets};
use crate::eval::Number;
use crate::types::convert::convert;
use crate::types::marks::Marks;
use crate::types::value::{Collection, Type};
use smallvec::SmallVec;

/// Reason why a call fails. It never contains the value of an argument, which can be secret.
pub(super) enum Failure {
    /// The type of the argument with this index is wrong.
    Type(usize, String),
    /// The tool rejects this argument even if the others are unknown.
    Argument(usize, String),
    /// The tool rejects this argument when it knows all of them.
    Value(usize, String),
}

/// Result of a call, or `None` if only the type in the signature is known.
pub(super) type Outcome = Result<Option<Type>, Failure>;

/// Fails unless the type of an argument is unknown or passes `test`.
pub(super) fn expect_type(
    at: usize,
    value: &Type,
    test: fn(&Type) -> bool,
    expected: &str,
) -> Result<(), Failure> {
    if value.is_unknown() || test(value) {
        return Ok(());
    }
    Err(Failure::Type(at, value.instead_of(expected)))
}

/// Fails because of the value of the argument with the index `at`.
pub(super) fn invalid<T>(at: usize, reason: &str) -> Result<T, Failure> {
    Err(Failure::Value(at, reason.to_owned()))
}

/// Returns a list of `items`, which have the type `of`.
pub(super) fn list(of: Type, items: impl IntoIterator<Item = Type>) -> Type {
    Type::filled(Collection::List, of, Type::tuple(items))
}

/// Returns the constant with this value.
pub(super) fn integer_constant(value: i64) -> Type {
    let size = Number::from(value.unsigned_abs());
    Type::number(if value < 0 { size.negated() } else { size })
}

/// Returns the texts of the arguments, if all are constant strings.
pub(super) fn constant_texts(arguments: &[Type]) -> Option<SmallVec<[&str; 3]>> {
    arguments.iter().map(Type::as_str).collect()
}

/// Returns the value of a constant integer.
pub(super) fn as_integer(value: &Type) -> Option<i64> {
    let number = value.as_number()?;
    if number.is_negative() {
        return i64::try_from(number.clone().negated().as_index()?).ok().map(|size| -size);
    }
    number.as_index()?.try_into().ok()
}

/// Returns the value of the argument `at` like [`as_integer`], but fails if it is a fraction.
pub(super) fn expect_integer(at: usize, value: &Type) -> Result<Option<i64>, Failure> {
    match value.as_number() {
        Some(number) if !number.is_whole() => invalid(at, "expected a whole number"),
        _ => Ok(as_integer(value)),
    }
}

/// Applies a rule to arguments that match the signature, which has the result type `result`.
pub(super) fn apply(rule: &str, arguments: &[Type], result: &Type) -> Outcome {
    match (rule, arguments) {
        ("tobool" | "tonumber" | "tostring" | "tolist" | "toset" | "tomap", [value]) => {
            convert(value, result)
                .map(|result| Some(if value.is_never_null() { result.not_null() } else { result }))
                .map_err(|mut all| Failure::Type(0, all.swap_remove(0).reason))
        }
        ("sensitive", [value]) => Ok(Some(value.clone().marked(Marks::SENSITIVE))),
        ("nonsensitive", [value]) if value.marks().has(Marks::SENSITIVE) => {
            Ok(Some(value.hidden().unmarked(Marks::SENSITIVE)))
        }
        ("ephemeralasnull", [value]) if value.all_marks().has(Marks::EPHEMERAL) => {
            Ok(Some(value.erased()))
        }
        ("nonsensitive" | "ephemeralasnull", [value]) => Ok(Some(value.clone())),
        ("issensitive", [value]) => {
            Ok(value.is_constant().then(|| Type::bool(value.marks().has(Marks::SENSITIVE))))
        }
        (_, [value, ..]) if rule.starts_with("assume") => {
            Ok(value.is_constant().then(|| value.clone()))
        }
        ("format" | "formatlist", [text, values @ ..]) => format::apply(rule, text, values),
        _ => {
            let groups = [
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
            for group in groups {
                if let Some(result) = group(rule, arguments)? {
                    return Ok(Some(result));
                }
            }
            Ok(None)
        }
    }
}

/// Records that an unknown result is not `null` or not empty, if the function guarantees that for all arguments.
pub(super) fn with_guarantee(function: &Signature, result: Type) -> Type {
    if result.is_present() {
        result
    } else if function.is(Property::NotEmpty) {
        result.not_empty()
    } else if function.is(Property::NotNull) {
        result.not_null()
    } else {
        result
    }
}

/// Returns the marks that the result of a call certainly gets from its arguments.
pub(super) fn marks(function: &Signature, arguments: &[Type]) -> Marks {
    // The marks of the arguments themselves, and those that include their parts.
    let mut outer = Marks::NONE;
    let mut all = Marks::NONE;
    for argument in arguments {
        outer = outer | argument.marks();
        all = all | argument.all_marks();
    }
    let first_marks = || arguments.first().map_or(Marks::NONE, Type::marks);

    // Which arguments make the result sensitive or ephemeral.
    let secret = match function.rule {
        "nonsensitive" => outer.without(Marks::SENSITIVE),
        "ephemeralasnull" => outer.without(Marks::EPHEMERAL),
        _ if function.is(Property::NotSecret) => Marks::NONE,
        "lookup" => first_marks(),
        _ if function.is(Property::Shallow) => outer,
        _ => all,
    };

    // Which arguments make the result unknown until the apply.
    let late = match function.rule {
        _ if function.is(Property::Lazy) => first_marks(),
        // The tool knows that a set with an unknown element is not empty.
        "length" if arguments.iter().any(|value| value.kind() == Some(Collection::Set)) => {
            Marks::NONE
        }
        _ if function.is(Property::Deep) => all,
        _ => outer,
    };

    (secret & Marks::CONFIDENTIAL)
        | (late & Marks::LATE)
        | (all & (Marks::INHERITED | Marks::GUARD))
}
