//! The forms of the strings in a `presentation.json`: keys of resources, symbols and labels.

use super::label;
use crate::languages::rootform::value::identifier_fault;
use crate::text::{invalid, is_ascii_name_part, listed};

/// Kinds of Terraform blocks that can have a presentation.
const BLOCKS: [&str; 4] = ["resource", "data", "ephemeral", "action"];

/// Maximum number of characters in the key of a resource, and in a symbol.
const MAX_LENGTH: usize = 129;

/// The rules that a string breaks, with the message.
pub(super) enum Violation {
    /// Rootform rejects the string.
    OfRootform(String),
    /// Only the JSON Schema of the file forbids the string. Rootform itself may accept it.
    OfJsonSchema(String),
}

/// Checks a key such as `resource/aws_subnet`.
pub(super) fn check_resource_key(key: &str) -> Result<(), Violation> {
    let (block, type_name) = key.split_once('/').unwrap_or((key, ""));
    if !BLOCKS.contains(&block) {
        let reason = format!("it must start with {}, followed by `/`", listed(&BLOCKS, "or"));
        return Err(Violation::OfRootform(invalid("resource", key, &reason)));
    }

    if type_name.is_empty() || !type_name.chars().all(is_ascii_name_part) {
        let reason = "expected a resource type after `/`";
        return Err(Violation::OfRootform(invalid("resource", key, reason)));
    }

    let is_lowercase = type_name.starts_with(|c: char| c.is_ascii_lowercase())
        && !type_name.contains(|c: char| c.is_ascii_uppercase());
    if !is_lowercase {
        let reason = "the type must start with a letter, and have no capitals";
        return Err(Violation::OfJsonSchema(invalid("resource", key, reason)));
    }

    check_length("a key", key)
}

/// Checks a symbol such as `network/subnet`.
pub(super) fn check_symbol(symbol: &str) -> Result<(), Violation> {
    let has_two_names = symbol.split_once('/').is_some_and(|(family, name)| {
        identifier_fault(family).is_none() && identifier_fault(name).is_none()
    });
    if !has_two_names {
        let reason = "expected a family and a name, such as `network/subnet`";
        return Err(Violation::OfRootform(invalid("value", symbol, reason)));
    }

    check_length("a symbol", symbol)
}

/// Checks a label such as `Subnet`.
pub(super) fn check_label(text: &str) -> Result<(), Violation> {
    match label::fault(text) {
        Some(reason) => Err(Violation::OfRootform(invalid("label", text, reason))),
        None => Ok(()),
    }
}

/// Checks that a `text` has at most [`MAX_LENGTH`] characters. `subject` describes it, such as "a key".
fn check_length(subject: &str, text: &str) -> Result<(), Violation> {
    let length = text.len();
    if length > MAX_LENGTH {
        let message =
            format!("{subject} must have at most {MAX_LENGTH} characters, found {length}");
        return Err(Violation::OfJsonSchema(message));
    }
    Ok(())
}
