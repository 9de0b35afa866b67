//! The canonical form of Rootform sources in JSON. Each expression is formatted as native syntax, and the
//! properties of each body get the order of the language. Static strings are never parsed, so they stay.

use super::order::RankAssigner;
use super::value::span_if_any;
use super::{Rejection, verify};
use crate::config::FmtStyle;
use crate::diagnostic::edit::{Edit, apply};
use crate::fmt::layout::Scratch;
use crate::fmt::plan::{FormatContext, FormatPlan};
use crate::fmt::{MAX_CHANGES, apply_if_any, pipeline};
use crate::languages::rootform::bodies::{SourceBody, bodies};
use crate::schema::{Body, Value};
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::syntax::document::{BodyRef, Document, ValueRef};
use crate::syntax::json;
use crate::syntax::native::Reader;
use crate::syntax::template::JsonTemplate;
use crate::syntax::token::{Token, TokenKind};

/// Formats a valid `text` that has the layout of JSON, which no edit changes. Returns `None` if it is canonical.
pub(in crate::fmt) fn format(text: &str, style: &FmtStyle) -> Result<Option<String>, Rejection> {
    let parse = |text: &str| json::parse(text).map_err(|_| Rejection::Syntax);

    let mut current = text.to_owned();
    for _ in 0..=MAX_CHANGES {
        let tree = parse(&current)?;
        let document = Document::Json { text: &current, value: &tree.value };
        match next_step(document, style)? {
            Some(next) => current = next,
            None if current == text => return Ok(None),
            None => {
                let original = parse(text)?;
                verify::check_json(Document::Json { text, value: &original.value }, document)?;
                return Ok(Some(current));
            }
        }
    }
    Err(Rejection::Unstable)
}

/// Returns the text after the first step that changes it.
fn next_step(document: Document<'_>, style: &FmtStyle) -> Result<Option<String>, Rejection> {
    let text = document.text();
    let bodies = bodies(document, &[]);

    if style.order {
        // The first body is the top level, whose blocks keep their order.
        let edits = sort_outermost(text, &bodies[1..]);
        if !edits.is_empty() {
            return Ok(apply(text, &edits));
        }
    }

    let mut edits = Vec::new();
    for (attribute, kind) in bodies.iter().flat_map(SourceBody::attributes) {
        for (value, kind) in values_in(attribute.value, kind) {
            edits.extend(format_value(text, value, kind, style)?);
        }
    }
    Ok(apply_if_any(text, &edits))
}

/// Returns the edits that sort bodies. A body inside of another body that is sorted waits for the next step.
fn sort_outermost(text: &str, bodies: &[SourceBody<'_>]) -> Vec<Edit> {
    let mut edits = Vec::new();
    let mut last_sorted = Span::default();
    for SourceBody { body, declared, .. } in bodies {
        let BodyRef::Json(object) = body else { continue };
        if last_sorted.covers(object.span) {
            continue;
        }

        let properties = object.as_object().unwrap_or_default();
        for (old, new) in properties.iter().zip(sorted_properties(text, properties, declared)) {
            if old.span() != new.span() {
                edits.push(Edit::replace(old.span(), &text[new.span().range()]));
                last_sorted = object.span;
            }
        }
    }
    edits
}

/// Returns the properties of a body in their order. Comments at its start are about the whole body, and stay
/// there. Other comments move with the property below them.
fn sorted_properties<'a>(
    text: &str,
    properties: &'a [json::Property],
    declared: &'static Body,
) -> impl Iterator<Item = &'a json::Property> {
    let heading_length =
        properties.iter().take_while(|property| is_comment(property, text)).count();
    let (heading, rest) = properties.split_at(heading_length);

    let mut ranks = RankAssigner::new(declared);
    let mut groups = Vec::new();
    for group in rest.split_inclusive(|property| !is_comment(property, text)) {
        let name = group[group.len() - 1].name.value(text);
        let rank = if declared.block(&name).is_some() {
            ranks.next_block(&name)
        } else {
            ranks.next_attribute(&name)
        };
        groups.push((rank, group));
    }

    groups.sort_by_key(|(rank, _)| *rank);
    heading.iter().chain(groups.into_iter().flat_map(|(_, group)| group))
}

/// Checks whether a property is a comment: `"//": "…"`.
pub(super) fn is_comment(property: &json::Property, text: &str) -> bool {
    property.name.value(text) == "//"
}

/// Returns the value of an attribute, or the elements of its list, each with its type.
pub(super) fn values_in<'a>(
    value: ValueRef<'a>,
    kind: &'a Value,
) -> Vec<(&'a json::Value, &'a Value)> {
    let ValueRef::Json(value) = value else { return Vec::new() };
    match (kind, value.as_array()) {
        (Value::List(element_kind) | Value::OneOrList(element_kind), Some(elements)) => {
            elements.iter().map(|element| (element, element_kind.as_ref())).collect()
        }
        (Value::OneOrList(element_kind), None) => vec![(value, element_kind)],
        _ => vec![(value, kind)],
    }
}

/// Returns the expression in `"${…}"` on one line. Returns `None` if Rootform does not parse the value, or if a
/// line break in it may have a meaning.
pub(super) fn expression_in(text: &str, value: &json::Value, kind: &Value) -> Option<String> {
    if !matches!(kind, Value::Predicate | Value::Assertion | Value::Reference | Value::Traversal) {
        return None;
    }

    let template = JsonTemplate::of(&value.as_string()?.value(text));
    let tokens = template.interpolation().ok()?;
    if tokens.iter().any(|token| may_need_line_breaks(*token, &template.text)) {
        return None;
    }

    let span = span_if_any(tokens)?;
    Some(template.text[span.range()].replace(['\r', '\n'], " "))
}

/// Checks whether a token contains a line break, or starts something in which line breaks matter.
fn may_need_line_breaks(token: Token, text: &str) -> bool {
    match token.kind {
        TokenKind::LineComment | TokenKind::OpenHeredoc | TokenKind::OpenBrace => true,
        TokenKind::Newline => false,
        _ => token.text(text).contains(['\r', '\n']),
    }
}

/// Returns the edit for a value whose expression is not canonical.
fn format_value(
    text: &str,
    value: &json::Value,
    kind: &Value,
    style: &FmtStyle,
) -> Result<Option<Edit>, Rejection> {
    let Some(source) = expression_in(text, value, kind) else { return Ok(None) };
    let Some(expression) = format_expression(&source, kind, style)? else { return Ok(None) };

    // `"${true}"` becomes `true`.
    if style.literals && is_condition(kind) && matches!(expression.as_str(), "true" | "false") {
        return Ok(Some(Edit::replace(value.span, expression)));
    }

    // A string that only differs in its escapes keeps them.
    let canonical = format!("${{{}}}", expression.trim());
    if value.as_string().is_some_and(|string| string.value(text) == canonical) {
        return Ok(None);
    }
    Ok(Some(Edit::replace(value.span, serde_json::Value::from(canonical).to_string())))
}

/// Formats `source` as the only value of a native file, so that it gets all passes, their verification, and the
/// check of its length. Returns `None` if that file is invalid, or if formatting changes more than the value.
fn format_expression(
    source: &str,
    kind: &Value,
    style: &FmtStyle,
) -> Result<Option<String>, Rejection> {
    let prefix =
        if is_condition(kind) { "policy \"p\" {\n  assert = " } else { "rule \"r\" {\n  as = " };
    let suffix = "\n}\n";
    let file = format!("{prefix}{source}{suffix}");

    let mut reader = Reader::default();
    if !reader.read(&file).is_empty() {
        return Ok(None);
    }

    let plan = FormatPlan::new(&FormatContext::new(FileType::ROOTFORM, style));
    let formatted = pipeline::format(&file, &mut reader, plan, &mut Scratch::default())?;
    let formatted = formatted.unwrap_or(file);
    let expression = formatted.strip_circumfix(prefix, suffix);
    Ok(expression.map(str::to_owned))
}

fn is_condition(kind: &Value) -> bool {
    matches!(kind, Value::Predicate | Value::Assertion)
}
