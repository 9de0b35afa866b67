//! The value that a JSON string in an argument encodes.
//!
//! ```hcl
//! container_definitions = jsonencode([{ name = var.name }]) # the operand, which can be partly unknown
//! container_definitions = file("containers.json")           # the decoded string
//! container_definitions = local.containers                  # either of these, in a local value
//! ```

use super::{ModuleContext, ScenarioInstance};
use crate::languages::terraform::constructs::abbreviation::abbreviate;
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::model::{Declaration, Module, SymbolKind};
use crate::schema::evaluate::place;
use crate::schema::types::fit::Step;
use crate::semantic::eval::Number;
use crate::semantic::types::{Marks, ObjectField, PathKey, Type, is_gap};
use crate::span::Span;
use crate::syntax::document::{Node, ValueRef};
use crate::syntax::parse::{first_argument, unwrapped};
use serde_json::Value as Json;

/// The JSON string in an argument, in one instance.
pub(crate) struct EncodedJson<'a> {
    /// The attribute that builds the string: the argument itself, or a local value.
    pub(crate) attribute: Node<'a>,
    /// The string.
    pub(crate) encoded: Type,
    pub(crate) decoded: Type,
    /// The span of the operand, if the attribute is a call to `jsonencode`.
    operand: Option<Span>,
}

impl<'a> EncodedJson<'a> {
    /// Returns `None` if too little is known about the string, or if it is not valid JSON.
    pub(crate) fn of(
        argument: Node<'a>,
        instance: ScenarioInstance<'a>,
        context: &ModuleContext<'a>,
    ) -> Option<Self> {
        // Only one local value is followed, since local values can form a cycle.
        let (attribute, instance) = match referenced_local(argument, context.module) {
            Some(local) => (
                context.sources().nodes(local).last()?,
                context.single_instance_in(local, instance.id.scenario),
            ),
            None => (argument, instance),
        };

        let encoded = Type::clone(&instance.value_of(attribute));
        let operand = operand_of_jsonencode(attribute);
        let decoded = match operand {
            Some(span) => instance.value_at(attribute.file, span)?,
            None => decode(encoded.text()?)?,
        };
        Some(Self { attribute, encoded, decoded, operand })
    }

    /// Checks whether diagnostics must not quote any part of the value.
    pub(crate) fn is_hidden(&self) -> bool {
        (self.encoded.all_marks() | self.decoded.all_marks()).intersects(Marks::SECRET)
    }

    /// Returns the span of the innermost expression that contains the part of the decoded value at `path`.
    pub(crate) fn span_of(&self, path: &[PathKey]) -> Span {
        let (Some(operand), Some(ValueRef::Native(tokens))) =
            (self.operand, self.attribute.value())
        else {
            return self.attribute.value_span();
        };

        let start = tokens.partition_point(|token| token.span.start < operand.start);
        let end = tokens.partition_point(|token| token.span.start < operand.end);
        let text = self.attribute.document().text();
        place(text, ValueRef::Native(&tokens[start..end]), &Step::path(path))
    }

    /// Returns the source of the part at `path`, if the operand of `jsonencode` has an expression for exactly that part.
    pub(crate) fn source_of(&self, path: &[PathKey]) -> Option<&'a str> {
        self.operand?;

        let span = self.span_of(path);
        let is_enclosing =
            path.split_last().is_some_and(|(_, parent)| self.span_of(parent) == span);
        if is_enclosing { None } else { Some(self.attribute.text(span)) }
    }

    /// Returns the help for a decoded value that is a JSON string itself.
    pub(crate) fn help_for_double_encoding(&self) -> String {
        match self.source_of(&[]) {
            Some(operand) => format!(
                "remove the call to `jsonencode`: write `{} = {}`",
                self.attribute.name(),
                abbreviate(operand)
            ),
            None => "remove one call to `jsonencode` where this string is built".to_owned(),
        }
    }
}

/// Returns the local value that is the whole value of an argument.
fn referenced_local<'m>(argument: Node<'_>, module: &'m Module) -> Option<&'m Declaration> {
    let tree = argument.tree()?;
    let ["local", name] = plain_reference(tree.expression())?[..] else { return None };
    module.find_by_names(SymbolKind::Local, &[name]).filter(|local| module.is_reliable(local))
}

fn operand_of_jsonencode(attribute: Node<'_>) -> Option<Span> {
    if attribute.is_json() {
        return None;
    }

    let tree = attribute.tree()?;
    Some(tree.span_of(first_argument(unwrapped(tree.expression()), "jsonencode")?))
}

/// Decodes a string that can have gaps for its unknown parts. A gap outside a JSON string becomes `null`.
fn decode(text: &str) -> Option<Type> {
    let filled = fill_gaps(text, |_| "\\u0000", "null");
    Some(to_value(&serde_json::from_str(&filled).ok()?))
}

fn to_value(json: &Json) -> Type {
    match json {
        Json::Null => Type::NULL,
        Json::Bool(value) => Type::bool(*value),
        Json::Number(number) => {
            Number::parse(&number.to_string()).map_or(Type::NUMBER, Type::number)
        }
        Json::String(text) if text.contains(is_gap) => Type::partial(text),
        Json::String(text) => Type::string(&**text),
        Json::Array(items) => Type::tuple(items.iter().map(to_value)),
        Json::Object(entries) => Type::object(
            entries.iter().map(|(key, value)| ObjectField::new(&**key, to_value(value))),
        ),
    }
}

/// Replaces the gaps in `text` so that it can be parsed as JSON, which does not allow control characters.
///
/// A gap in a string becomes the result of `escape`. Any other gap, as in `"Resource": ${local.arns}`, becomes the
/// `placeholder`.
pub(super) fn fill_gaps(text: &str, escape: fn(char) -> &'static str, placeholder: &str) -> String {
    let mut json = String::with_capacity(text.len());
    let mut is_in_string = false;
    let mut is_escaped = false;

    for character in text.chars() {
        if !is_gap(character) {
            json.push(character);
        } else if is_in_string {
            json.push_str(escape(character));
        } else {
            json.push_str(placeholder);
        }

        if character == '"' && !is_escaped {
            is_in_string = !is_in_string;
        }
        is_escaped = character == '\\' && !is_escaped;
    }
    json
}
