//! The values that the variables of a module receive for the inputs of a Terragrunt unit.
//!
//! Inputs reach the module as text: strings as they are, and all other values as JSON. So a `string` variable
//! accepts a list, and a `list(number)` variable accepts the string `"[1, 2]"`.

use super::evaluation::parse_value;
use crate::types::{Marks, Type, TypeShape, convert, may_equal};

/// Returns the value that Terraform converts to `variable_type` for an input, if that value is known.
pub(crate) fn received_value(input: &Type, variable_type: &Type) -> Option<Type> {
    // A `string` variable takes the text as it is. The JSON for a list or an object is not computed here.
    let string = convert(input, &Type::STRING).ok();
    if matches!(variable_type.shape(), TypeShape::String(_)) {
        return string;
    }

    // A `number` or `bool` variable converts the text. For a variable of any other type, Terraform parses it.
    let is_complex = !variable_type.is_primitive() && !variable_type.is_unknown();
    match string {
        Some(string) if string.is_constant() && variable_type.is_primitive() => Some(string),
        Some(string) if may_be_code(&string) && is_complex => parse_input(&string),
        Some(string) if may_be_code(&string) => None,
        Some(string) if variable_type.is_primitive() => Some(string),
        _ => Some(input.clone()),
    }
}

/// Returns the value that a string spells, such as the list in `"[1, 2]"`. The value of a secret string is hidden.
pub(super) fn parse_input(string: &Type) -> Option<Type> {
    let value = parse_value(string.as_str()?)?;
    Some(if string.marks().has(Marks::SECRET) { value.hidden() } else { value })
}

/// Checks whether a string may be parsed as a list, an object or `null`, such as `"[1, 2]"`.
fn may_be_code(string: &Type) -> bool {
    if let Some(text) = string.as_str() {
        return text.contains(['[', '{']) || text == "null";
    }

    // A text that starts with a letter, such as `"vpc-${id}"`, is not a list or an object.
    let Some(partial_text) = string.text() else { return true };
    !partial_text.starts_with(char::is_alphabetic) || may_equal(partial_text, "null")
}
