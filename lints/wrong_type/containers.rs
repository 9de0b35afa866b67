//! Values with the wrong JSON type in the `container_definitions` of an ECS task.
//!
//! ```hcl
//! container_definitions = jsonencode([{
//!   memory      = "512"                           # needs a number
//!   environment = [{ name = "PORT", value = 80 }] # needs a string
//! }])
//! ```

use super::container_fields::{CONTAINER_DEFINITIONS, JsonType};
use super::messages;
use crate::diagnostic::Severity;
use crate::diagnostic::edit::{Edit, Fix};
use crate::languages::terraform::constructs::abbreviation::abbreviate;
use crate::languages::terraform::pass::encoded_json::EncodedJson;
use crate::languages::terraform::pass::{InstanceId, ModuleContext};
use crate::semantic::eval::Number;
use crate::semantic::types::{Marks, PathKey, Type, TypeShape, convert};

const ARGUMENT: &str = "container_definitions";

pub(super) fn check(context: &ModuleContext<'_>) {
    for task in context.resources("aws_ecs_task_definition") {
        let Some(argument) = context.argument(task, ARGUMENT) else { continue };

        for instance in context.instances(task) {
            let Some(json) = EncodedJson::of(argument, instance, context) else { continue };
            let mut checker =
                ContainerChecker { context, instance: instance.id, json: &json, path: Vec::new() };
            checker.check(&json.decoded, &CONTAINER_DEFINITIONS);
        }
    }
}

/// A visitor for the parts of the container definitions in one instance.
struct ContainerChecker<'a> {
    context: &'a ModuleContext<'a>,
    instance: InstanceId,
    json: &'a EncodedJson<'a>,
    /// The keys that lead to the current part.
    path: Vec<PathKey>,
}

impl ContainerChecker<'_> {
    fn check(&mut self, value: &Type, expected: &JsonType) {
        // The provider accepts `null` for any field.
        if value.is_unknown() || value.is_null() {
            return;
        }
        if !has_outer_type(value, expected) {
            self.report(value, expected);
            return;
        }

        match expected {
            JsonType::List(element) => self.check_elements(value, element),
            JsonType::Map(element) => {
                for field in value.fields().unwrap_or_default() {
                    // Unlike the names of fields, the keys of a map are data, which can be secret.
                    let is_hidden = self.json.is_hidden();
                    let key =
                        if is_hidden { PathKey::All } else { PathKey::Name(field.name.clone()) };
                    self.check_part(key, &field.value, element);
                }
            }
            JsonType::Object(known_fields) => {
                for field in value.fields().unwrap_or_default() {
                    let mut candidates = known_fields.iter();
                    if let Some((_, field_type)) =
                        candidates.find(|(name, _)| name.eq_ignore_ascii_case(&field.name))
                    {
                        self.check_part(
                            PathKey::Name(field.name.clone()),
                            &field.value,
                            field_type,
                        );
                    }
                }
            }
            JsonType::Text | JsonType::Integer | JsonType::Bool => {}
        }
    }

    fn check_elements(&mut self, list: &Type, expected: &JsonType) {
        let Some(items) = list.items() else {
            self.check_part(PathKey::All, &list.element(), expected);
            return;
        };

        for (index, item) in items.iter().enumerate() {
            self.check_part(PathKey::Index(index), item, expected);
        }
    }

    fn check_part(&mut self, key: PathKey, part: &Type, expected: &JsonType) {
        self.path.push(key);
        self.check(part, expected);
        self.path.pop();
    }

    /// Reports the current part, which is `value`.
    fn report(&self, value: &Type, expected: &JsonType) {
        let json = self.json;
        let reason = match (expected, value.shape()) {
            (JsonType::Integer, TypeShape::Number(_)) => {
                "expected a whole number, found a fraction".to_owned()
            }
            _ => value.instead_of(expected.noun()),
        };
        let diagnostic = messages::mismatch(json.span_of(&self.path), &self.name(), &reason, None)
            .help(self.help(value, expected))
            .fix_from_help(self.edits(value, expected));

        // The provider only decodes the string once all of it is known, which might never happen.
        let is_validated = json.encoded.is_constant()
            && !json.encoded.marks().intersects(Marks::DEFERRED)
            && !self.context.module.may_be_overridden();
        let diagnostic = diagnostic.at_most(Severity::error_if(is_validated));
        self.context.report_in_instance(self.instance, json.attribute.file, diagnostic);
    }

    /// Returns the name of the current part, such as `container_definitions[0].memory`.
    fn name(&self) -> String {
        format!("{ARGUMENT}{}", PathKey::format_path(&self.path))
    }

    /// Returns the edits that follow the [help](Self::help), if it only converts the current part or puts it in a list.
    fn edits(&self, value: &Type, expected: &JsonType) -> Option<Vec<Edit>> {
        let is_native = !self.json.attribute.document().is_json();
        let code =
            self.json.source_of(&self.path).filter(|code| is_native && !code.contains("<<"))?;
        let span = self.json.span_of(&self.path);

        let (target, function) = match expected {
            JsonType::List(_) if self.path.is_empty() && value.field("image").is_some() => {
                return Some(Edit::around(span, "[", "]").into());
            }
            JsonType::Text => (Type::STRING, "tostring"),
            JsonType::Integer if matches!(value.shape(), TypeShape::String(_)) => {
                (Type::NUMBER, "tonumber")
            }
            JsonType::Bool => (Type::BOOL, "tobool"),
            _ => return None,
        };
        let converted = convert(value, &target).ok()?.written();
        Some(if code.trim_matches('"') == converted.trim_matches('"') {
            vec![Edit::replace(span, converted)]
        } else {
            Fix::call(span, function).edits
        })
    }

    fn help(&self, value: &Type, expected: &JsonType) -> String {
        let code = self.json.source_of(&self.path).map(abbreviate);
        let code = code.as_deref().unwrap_or("…");
        let is_string = matches!(value.shape(), TypeShape::String(_));

        match expected {
            JsonType::List(_) if self.path.is_empty() && is_string => {
                self.json.help_for_double_encoding()
            }
            JsonType::List(_) if value.field("containerDefinitions").is_some() => {
                "this is a whole task definition; encode only its `containerDefinitions`".to_owned()
            }
            JsonType::List(_) if self.path.is_empty() => {
                format!("put the container in a list: write `[{code}]`")
            }
            JsonType::List(_) if self.is_in("healthCheck") && is_string => {
                format!("write `[\"CMD-SHELL\", {code}]`")
            }
            JsonType::List(_)
                if (self.is_in("command") || self.is_in("entryPoint")) && is_string =>
            {
                "list the program and each of its arguments, as in `[\"npm\", \"start\"]`"
                    .to_owned()
            }
            JsonType::Object(_) if self.path.len() == 1 && is_string => {
                format!("if this string is JSON, write `jsondecode({code})`")
            }
            JsonType::Object(_) if value.is_sequence() && self.is_in_list() => {
                "remove the inner brackets, or pass the outer list to `flatten`".to_owned()
            }
            JsonType::Text if value.is_primitive() => {
                self.conversion_help(value, &Type::STRING, "tostring", "in quotes")
            }
            JsonType::Text => format!("encode it as a string: write `jsonencode({code})`"),
            JsonType::Integer if is_string => {
                self.conversion_help(value, &Type::NUMBER, "tonumber", "as a number without quotes")
            }
            JsonType::Integer => "write a whole number, such as `256`".to_owned(),
            JsonType::Bool if is_string => self.conversion_help(
                value,
                &Type::BOOL,
                "tobool",
                "as `true` or `false` without quotes",
            ),
            JsonType::Bool => "write `true` or `false`".to_owned(),
            JsonType::List(_) | JsonType::Map(_) | JsonType::Object(_) => {
                format!("write it in the form `{}`", expected.example())
            }
        }
    }

    /// Returns the help for a primitive `value` that `function` converts to `target`. `form` describes the result, for
    /// a value whose code cannot be shown.
    fn conversion_help(&self, value: &Type, target: &Type, function: &str, form: &str) -> String {
        let in_words = || format!("write the value {form}");
        let Ok(converted) = convert(value, target) else { return in_words() };
        let Some(source) = self.json.source_of(&self.path) else {
            // The part is either in JSON text, or computed by other code.
            let is_computed = self.json.source_of(&[]).is_some();
            let conversion = format!("{}, or convert it with `{function}`", in_words());
            return if is_computed { conversion } else { in_words() };
        };

        let is_literal = source.trim_matches('"') == converted.written().trim_matches('"');
        if !is_literal {
            format!("write `{function}({})`", abbreviate(source))
        } else if self.json.is_hidden() {
            in_words()
        } else {
            format!("write `{}`", converted.written())
        }
    }

    fn is_in(&self, field: &str) -> bool {
        self.path
            .iter()
            .any(|key| matches!(key, PathKey::Name(name) if name.eq_ignore_ascii_case(field)))
    }

    fn is_in_list(&self) -> bool {
        matches!(self.path.last(), Some(PathKey::Index(_) | PathKey::All))
    }
}

/// Checks a value without its parts.
fn has_outer_type(value: &Type, expected: &JsonType) -> bool {
    match expected {
        JsonType::Text => matches!(value.shape(), TypeShape::String(_)),
        JsonType::Bool => matches!(value.shape(), TypeShape::Bool(_)),
        JsonType::Integer => {
            matches!(value.shape(), TypeShape::Number(_))
                && value.as_number().is_none_or(Number::is_whole)
        }
        JsonType::List(_) => value.is_sequence(),
        JsonType::Map(_) | JsonType::Object(_) => value.is_keyed(),
    }
}
