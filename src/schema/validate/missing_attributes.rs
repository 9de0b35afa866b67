//! The fix for a missing attribute that can only have one value, as with `enum = ["v1"]`.

use super::SchemaValidator;
use crate::diagnostic::edit::{Edit, Fix};
use crate::messages::missing_attribute;
use crate::schema::Attribute as AttributeSchema;
use crate::semantic::eval::Value;
use crate::source::text::line_break;
use crate::span::Span;
use crate::syntax::document::{BodyRef, Document};
use crate::syntax::json;

impl<'t> SchemaValidator<'t, '_> {
    /// Returns a fix that adds a required attribute to a `body` with the nesting `depth`, if only
    /// one value is permitted.
    pub(super) fn fix_missing_attribute(
        &self,
        declared: &AttributeSchema,
        body: BodyRef<'t>,
        depth: usize,
    ) -> Option<Fix> {
        let rules = declared.rules.as_ref()?;
        if rules.sensitive {
            return None;
        }
        let [value] = rules.permitted.as_ref()?.value.as_slice() else { return None };

        // A value without a simple native literal gets no fix in JSON either.
        let literal = native_literal(value)?;

        let (code, edit) = match body {
            BodyRef::Native(block) => {
                let attribute = format!("{} = {literal}", declared.name);
                let edit = match block {
                    Some(index) => append_to_block(self.document, index, &attribute, depth)?,
                    None => append_to_file(self.document.text(), &attribute),
                };
                (attribute, edit)
            }
            BodyRef::Json(object) => {
                let property = format!("\"{}\": {}", declared.name, json_literal(value)?);
                let edit = append_to_object(object, &property)?;
                (property, edit)
            }
        };
        Some(missing_attribute::addition(&code, edit))
    }
}

/// Returns the edit that adds `attribute` as the last line of a native file.
fn append_to_file(text: &str, attribute: &str) -> Edit {
    let newline = line_break(text);
    let separator = if text.is_empty() || text.ends_with('\n') { "" } else { newline };
    Edit::insert(text.len(), format!("{separator}{attribute}{newline}"))
}

/// Returns the edit that adds `attribute` as the last line of the native block with this `index`.
fn append_to_block(
    document: Document<'_>,
    index: usize,
    attribute: &str,
    depth: usize,
) -> Option<Edit> {
    let Document::Native { text, tokens, outline } = document else { return None };
    let block = outline.item(index);
    let open_brace = tokens[block.brace?].span;
    let close_brace = tokens.get(block.end.checked_sub(1)?)?.span;

    let content_span = Span { start: open_brace.end, end: close_brace.start };
    let content = text.get(content_span.range())?;

    let newline = line_break(text);
    let line = format!("{}{attribute}{newline}", "  ".repeat(depth));

    // The closing brace is on its own line.
    if let Some((_, indent)) = content.rsplit_once('\n')
        && indent.trim().is_empty()
    {
        return Some(Edit::insert(close_brace.start as usize - indent.len(), line));
    }

    // listener {}
    if content.trim().is_empty() {
        let outer_indent = "  ".repeat(depth.saturating_sub(1));
        return Some(Edit::replace(content_span, format!("{newline}{line}{outer_indent}")));
    }

    // `listener { port = 80 }` has no room for a second attribute.
    None
}

/// Returns the edit that adds `property` at the end of a JSON object.
fn append_to_object(object: &json::Value, property: &str) -> Option<Edit> {
    match object.as_object()?.last() {
        Some(last) => Some(Edit::insert(last.span().end as usize, format!(", {property}"))),
        None => Some(Edit::replace(object.span, format!("{{ {property} }}"))),
    }
}

/// Formats a value as an HCL literal. Returns `None` for `null`, infinite numbers and strings that
/// need escapes.
fn native_literal(value: &Value) -> Option<String> {
    match value {
        Value::Null(_) => None,
        Value::Bool(value) => Some(value.to_string()),
        Value::Number(number) if number.is_infinite() => None,
        Value::Number(number) => Some(number.text().unwrap_or_default()),
        Value::String(text) => plain_string(text),
        Value::Tuple(elements) | Value::List(_, elements) => {
            let elements: Vec<String> =
                elements.iter().map(native_literal).collect::<Option<_>>()?;
            Some(format!("[{}]", elements.join(", ")))
        }
        Value::Object(entries) | Value::Map(_, entries) => {
            let mut items = Vec::new();
            for (key, value) in entries {
                items.push(format!("{} = {}", plain_string(key)?, native_literal(value)?));
            }
            Some(format!("{{ {} }}", items.join(", ")))
        }
    }
}

/// Returns `text` in quotes, unless it may need escapes.
fn plain_string(text: &str) -> Option<String> {
    if text.contains(|c: char| c.is_control() || matches!(c, '"' | '\\' | '$' | '%')) {
        return None;
    }
    Some(format!("\"{text}\""))
}

/// Converts a value to JSON. Returns `None` for `null` and for numbers that JSON cannot express.
fn json_literal(value: &Value) -> Option<serde_json::Value> {
    match value {
        Value::Null(_) => None,
        Value::Bool(value) => Some(serde_json::Value::Bool(*value)),
        Value::Number(number) => serde_json::from_str(&number.text()?).ok(),
        Value::String(text) => Some(serde_json::Value::String(text.clone())),
        Value::Tuple(elements) | Value::List(_, elements) => {
            let elements = elements.iter().map(json_literal).collect::<Option<_>>()?;
            Some(serde_json::Value::Array(elements))
        }
        Value::Object(entries) | Value::Map(_, entries) => {
            let mut object = serde_json::Map::new();
            for (key, value) in entries {
                object.insert(key.clone(), json_literal(value)?);
            }
            Some(serde_json::Value::Object(object))
        }
    }
}
