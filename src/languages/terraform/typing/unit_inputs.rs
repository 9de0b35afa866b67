//! The values that the variables of a module receive for the inputs of a Terragrunt unit.
//!
//! Inputs reach the module as text: strings as they are, and all other values as JSON.
//!
//! | Type of the variable        | What Terraform does with the text                   |
//! |-----------------------------|-----------------------------------------------------|
//! | none, `string`              | keeps it, so `{ a = 1 }` arrives as `"{\"a\":1}"`   |
//! | `number`, `bool`            | converts it                                         |
//! | `any`, collections, objects | parses it, so `"[1, 2]"` is a list and `"a"` fails  |

use super::inputs::CheckedValue;
use super::{ModuleInterface, ValueSite};
use crate::db::{Files, ParsedFile};
use crate::id::DeclarationId;
use crate::languages::terraform::deployment::{InputEntry, InputsObject};
use crate::languages::terraform::environments::placeholders::{EmptyValues, without_placeholders};
use crate::languages::terraform::grammar::find_non_constant;
use crate::languages::terraform::model::SymbolKind;
use crate::semantic::types::{
    StepBudget, Type, TypeShape, convert, encode_json, infer_constant, may_equal,
};
use crate::source::file_types::FileType;
use std::borrow::Cow;
use std::rc::Rc;

/// The `type` of a variable. `any` differs from no type, since Terraform parses the text for it.
pub(crate) enum DeclaredType {
    Missing,
    Written(Type),
}

impl DeclaredType {
    /// Returns the type of the variable `name`, if the module has that variable.
    pub(crate) fn of(name: &str, interface: &ModuleInterface) -> Option<Self> {
        let constraint = interface.variable_type(name)?;
        let variable = interface.module.find_by_names(SymbolKind::Variable, &[name])?.variable()?;
        Some(if variable.has_type { Self::Written(constraint.clone()) } else { Self::Missing })
    }

    /// Returns the value that Terraform converts to this type if a unit has this `input`, if that is known.
    pub(crate) fn receive(&self, input: &Type) -> Option<Type> {
        match ReceivedValue::of(input, self) {
            ReceivedValue::Value(value) => Some(value),
            ReceivedValue::Unparsable | ReceivedValue::Unknown => None,
        }
    }

    /// Checks whether Terraform fails to parse an `input` for this type.
    pub(crate) fn cannot_parse(&self, input: &Type) -> bool {
        matches!(ReceivedValue::of(input, self), ReceivedValue::Unparsable)
    }
}

/// What a variable receives for an input, before Terraform converts it to the type of the variable.
enum ReceivedValue {
    Value(Type),
    /// Terraform has to parse the text, and cannot.
    Unparsable,
    Unknown,
}

impl ReceivedValue {
    fn of(input: &Type, declared: &DeclaredType) -> Self {
        if input.is_null() {
            return Self::Value(input.clone());
        }

        // A pipeline replaces a token like `#{replicas}#` before Terragrunt runs.
        let input =
            &without_placeholders(input.clone(), EmptyValues::AreReal).marked(input.marks());

        let DeclaredType::Written(variable_type) = declared else {
            return Self::Value(text_of(input));
        };
        if matches!(variable_type.shape(), TypeShape::String(_)) {
            Self::Value(text_of(input))
        } else if variable_type.is_primitive() {
            Self::Value(if input.is_primitive() { text_of(input) } else { input.clone() })
        } else if matches!(input.shape(), TypeShape::String(_)) {
            Self::from_string(input, variable_type)
        } else {
            Self::from_json(input)
        }
    }

    /// Parses a string, such as `"[1, 2]"`.
    fn from_string(input: &Type, variable_type: &Type) -> Self {
        // Only some releases escape an interpolation.
        if input.text().is_none_or(|text| text.contains("${")) {
            return Self::Unknown;
        }

        let parsed = input.as_str().map(parse_value);
        match parsed {
            Some(Some(value)) if variable_type.is_unknown() || !value.is_primitive() => {
                Self::Value(value.marked(input.marks()))
            }
            None if !is_plain_text(input) => Self::Unknown,
            Some(None) if input.as_str().is_some_and(|text| text.contains(['[', '{'])) => {
                Self::Unparsable
            }
            _ if variable_type.is_unknown() => Self::Unparsable,
            // "Expected a list, found a string" says more than a syntax error.
            _ => Self::Value(input.clone()),
        }
    }

    /// Parses the JSON of any other value. In its strings, `%{` starts a template directive.
    fn from_json(input: &Type) -> Self {
        if !has_directive(input) {
            return Self::Value(if input.is_present() {
                through_json(input)
            } else {
                input.clone()
            });
        }

        let Some(json) = encode_json(input) else { return Self::Unknown };
        parse_value(&json.replace("${", "$${"))
            .map_or(Self::Unparsable, |value| Self::Value(value.marked(input.all_marks())))
    }
}

/// Returns the value that Terraform converts for the variable `name` if a unit has this `input`, if that is known.
pub(crate) fn received_value(
    name: &str,
    input: &Type,
    interface: &ModuleInterface,
) -> Option<Type> {
    DeclaredType::of(name, interface)?.receive(input)
}

/// Returns the text of the environment variable for an input.
fn text_of(input: &Type) -> Type {
    if input.is_primitive()
        && let Ok(string) = convert(input, &Type::STRING)
    {
        return string;
    }

    // Only some releases escape an interpolation.
    let text = match encode_json(input) {
        Some(json) if !json.contains("${") => Type::string(json),
        _ if input.is_present() => Type::some_string().due_to(input.first_cause()),
        _ => Type::STRING.due_to(input.first_cause()),
    };
    text.marked(input.all_marks())
}

/// Checks for a partly known string that cannot be a constant expression, such as `"vpc-${id}"`.
fn is_plain_text(string: &Type) -> bool {
    string.text().is_some_and(|text| {
        text.starts_with(char::is_alphabetic)
            && !["null", "true", "false"].iter().any(|keyword| may_equal(text, keyword))
    })
}

fn has_directive(value: &Type) -> bool {
    value.text().is_some_and(|text| text.contains("%{")) || value.parts().any(has_directive)
}

/// Returns the variable that an `input` of an `object` sets, and what that variable makes of the value.
pub(crate) fn check_input(
    input: &InputEntry,
    object: &InputsObject,
    interface: &ModuleInterface,
    budget: &Rc<StepBudget>,
    files: Files<'_>,
) -> Option<(DeclarationId, CheckedValue)> {
    let variable = interface.find_declaration(SymbolKind::Variable, &input.name)?;
    let variable_input = interface.input(variable)?;

    // The check of the variable below reports a value of the wrong type.
    let is_usable = |value: &Type| match convert(value, &variable_input.constraint) {
        Ok(_) => true,
        Err(mismatches) => {
            object.needs_type_check && mismatches.iter().any(|mismatch| mismatch.is_certain)
        }
    };
    let value = received_value(&input.name, &input.value, interface).filter(is_usable);
    let value = value.unwrap_or_else(|| Type::UNKNOWN.due_to(input.value.first_cause()));

    let value = if files.is_confidential_cached(&object.path) {
        value.hidden()
    } else {
        interface.hide_if_secret(variable, value)
    };
    if value.is_unknown() {
        return Some((variable, CheckedValue::valid(value)));
    }

    let site = ValueSite { name: Cow::Borrowed(&input.name), span: input.value_span, syntax: None };
    Some((variable, variable_input.check(&site, &value, budget)))
}

/// Returns a value as another file or Terraform sees it. Terragrunt passes it through JSON, so a set becomes a tuple, which can be
/// indexed, and a map becomes an object.
pub(crate) fn through_json(value: &Type) -> Type {
    if !value.is_keyed() && !value.is_sequence() {
        return value.clone();
    }

    let converted = match value.fields() {
        Some(fields) if value.is_present() => {
            Type::object(fields.iter().map(|field| field.with_value(through_json(&field.value))))
        }
        None if value.is_present() => Type::tuple(value.parts().map(through_json)),
        _ if value.is_null() => Type::NULL,
        _ => Type::UNKNOWN.due_to(value.first_cause()),
    };
    converted.marked(value.marks())
}

/// Returns the value of a text, if it is a constant expression.
pub(crate) fn parse_value(text: &str) -> Option<Type> {
    ParsedFile::read_once(format!("value = (\n{text}\n)\n").into(), FileType::HCL, |file| {
        let attribute = file.valid_document()?.top_level().find("value")?;
        if find_non_constant(attribute.document(), "value", attribute.value()?).is_some() {
            return None;
        }
        Some(infer_constant(attribute).value)
    })
}
