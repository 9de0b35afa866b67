//! The values that the variables of a module receive for the inputs of a Terragrunt unit.
//!
//! Inputs reach the module as text: strings as they are, and all other values as JSON. So a `string` variable
//! accepts a list, and a `list(number)` variable accepts the string `"[1, 2]"`.

use super::deployment::{InputEntry, InputsObject};
use super::evaluation::parse_value;
use super::model::ModuleSources;
use super::typing::evaluator::item_named;
use super::typing::inputs::CheckedValue;
use super::typing::{ModuleInterface, ValueSite};
use crate::db::Files;
use crate::id::DeclarationId;
use crate::terraform::model::SymbolKind;
use crate::types::{Marks, StepBudget, Type, TypeShape, convert, may_equal};
use std::borrow::Cow;
use std::rc::Rc;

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

/// Returns the variable that an `input` of an `object` sets, and what that variable makes of the value.
pub(crate) fn check_input(
    input: &InputEntry,
    object: &InputsObject,
    interface: &ModuleInterface,
    sources: &ModuleSources<'_>,
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Option<(DeclarationId, CheckedValue)> {
    let variable = interface.find_declaration(SymbolKind::Variable, &input.name)?;
    let variable_input = interface.input(variable)?;

    // A variable without a type gets the text of the environment variable as it is.
    let is_untyped = variable_input.constraint.is_unknown() && !has_type(variable, sources);
    let constraint = if is_untyped { &Type::STRING } else { &variable_input.constraint };

    let mut value = convert_environment_value(&input.value, constraint);
    if value.is_none() && object.needs_type_check {
        // The check of the variable below reports this value.
        value = mismatched_value(&input.value, constraint);
    }
    let value = value.unwrap_or_else(|| Type::UNKNOWN.due_to(input.value.first_cause()));

    let is_secret = files.is_confidential(&object.path) || interface.is_secret(variable);
    let value = if is_secret { value.hidden() } else { value };
    if value.is_unknown() {
        return Some((variable, CheckedValue::valid(value)));
    }

    let site = ValueSite { name: Cow::Borrowed(&input.name), span: input.value_span, syntax: None };
    Some((variable, variable_input.check(&site, &value, budget)))
}

/// Returns what a variable gets from `TF_VAR_name`, if that is known and has the right type. Terraform
/// takes the text as it is for a primitive type, and parses it for the others.
fn convert_environment_value(value: &Type, constraint: &Type) -> Option<Type> {
    if !value.is_present() {
        return None;
    }

    let needs_parsing = matches!(value.shape(), TypeShape::String(_)) && !constraint.is_primitive();
    if !needs_parsing {
        return convert(value, constraint).ok();
    }
    convert(&parse_input(value)?, constraint).ok()
}

/// Returns the value that a variable receives for an input, if that value certainly has the wrong type.
fn mismatched_value(input: &Type, constraint: &Type) -> Option<Type> {
    let value = received_value(input, constraint)?;
    let mismatches = convert(&value, constraint).err()?;
    mismatches.iter().any(|mismatch| mismatch.is_certain).then_some(value)
}

/// Checks whether a variable has a `type`, which may be `any`.
pub(super) fn has_type(variable: DeclarationId, sources: &ModuleSources<'_>) -> bool {
    item_named(&sources.items(&sources.module.declarations[variable]), "type").is_some()
}
