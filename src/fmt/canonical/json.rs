//! The canonical form of Rootform sources in JSON. Each expression is formatted as native syntax, and the
//! properties of each body get the order of the language. Static strings are never parsed, so they stay.

use super::order::RootformOrder;
use super::{Rejection, verify};
use crate::config::Style;
use crate::diagnostic::edit::{Edit, apply};
use crate::fmt::MAX_ROUNDS;
use crate::fmt::layout::Scratch;
use crate::rootform::bodies::{SourceBody, bodies};
use crate::schema::Value;
use crate::sort;
use crate::span::Span;
use crate::syntax::document::{BodyRef, Document, ValueRef};
use crate::syntax::json;
use crate::syntax::native::Reader;
use crate::syntax::template::JsonTemplate;
use crate::syntax::token::{Token, TokenKind};

/// The name of the properties that are comments.
pub(super) const COMMENT: &str = "//";

/// Formats a valid `text` that has the layout of JSON, which no edit changes. Returns `None` if it is canonical.
pub(in crate::fmt) fn format(text: &str, style: Style) -> Result<Option<String>, Rejection> {
    let parse = |text: &str| json::parse(text).map_err(|_| Rejection::Syntax);

    let mut current = text.to_owned();
    for _ in 0..MAX_ROUNDS {
        let tree = parse(&current)?;
        let document = Document::Json { text: &current, value: &tree.value };
        match next_step(document, style)? {
            Some(next) => current = next,
            None if current == text => return Ok(None),
            None => {
                verify::check_json(Document::Json { text, value: &parse(text)?.value }, document)?;
                return Ok(Some(current));
            }
        }
    }
    Err(Rejection::Unstable)
}

/// Returns the text after the first step that changes it.
fn next_step(document: Document<'_>, style: Style) -> Result<Option<String>, Rejection> {
    let text = document.text();
    let bodies = bodies(document, &[]);

    // The blocks at the top level keep their order.
    let mut edits = if style.order { sort_outermost(text, &bodies[1..]) } else { Vec::new() };
    if edits.is_empty() {
        for (attribute, kind) in bodies.iter().flat_map(SourceBody::attributes) {
            for (value, kind) in values_in(attribute.value, kind) {
                edits.extend(format_value(text, value, kind, style)?);
            }
        }
    }
    Ok(if edits.is_empty() { None } else { apply(text, &edits) })
}

/// Returns the edits that sort bodies. One inside of another that is sorted waits for the next step.
fn sort_outermost(text: &str, bodies: &[SourceBody<'_>]) -> Vec<Edit> {
    let mut edits = Vec::new();
    let mut last_sorted = Span::default();
    for SourceBody { body, declared, .. } in bodies {
        let BodyRef::Json(object) = body else { continue };
        if last_sorted.covers(object.span) {
            continue;
        }

        let properties = object.as_object().unwrap_or_default();
        for (old, new) in properties.iter().zip(sorted(text, properties, RootformOrder(declared))) {
            if old.span() != new.span() {
                edits.push(Edit::replace(old.span(), &text[new.span().range()]));
                last_sorted = object.span;
            }
        }
    }
    edits
}

/// Returns the properties of a body in their order. Comments at its start are about the whole body, and stay
/// there. Others move with the property below them.
fn sorted<'a>(
    text: &str,
    properties: &'a [json::Property],
    order: RootformOrder,
) -> impl Iterator<Item = &'a json::Property> {
    let is_comment = |property: &json::Property| property.name.value(text) == COMMENT;
    let (heading, rest) =
        properties.split_at(properties.iter().take_while(|first| is_comment(first)).count());

    let mut rank = order.ranks();
    let mut groups = Vec::new();
    for group in rest.split_inclusive(|property| !is_comment(property)) {
        let name = group[group.len() - 1].name.value(text);
        groups.push((rank(&name, order.0.block(&name).is_some()), group));
    }
    sort::by_key(&mut groups, |(rank, _)| *rank);
    heading.iter().chain(groups.into_iter().flat_map(|(_, group)| group))
}

/// Returns the value of an attribute, or the items of its list, each with its type.
pub(super) fn values_in<'a>(
    value: ValueRef<'a>,
    kind: &'a Value,
) -> Vec<(&'a json::Value, &'a Value)> {
    let ValueRef::Json(value) = value else { return Vec::new() };
    match (kind, value.as_array()) {
        (Value::List(item) | Value::OneOrList(item), Some(items)) => {
            items.iter().map(|value| (value, &**item)).collect()
        }
        (Value::OneOrList(item), None) => vec![(value, item)],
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
    let needs_lines = |kind| {
        matches!(kind, TokenKind::LineComment | TokenKind::OpenHeredoc | TokenKind::OpenBrace)
    };
    let has_lines = |token: &Token| {
        token.kind != TokenKind::Newline && token.text(&template.text).contains(['\r', '\n'])
    };
    if tokens.iter().any(|token| needs_lines(token.kind) || has_lines(token)) {
        return None;
    }

    let span = tokens.first()?.span.to(tokens.last()?.span);
    Some(template.text[span.range()].replace(['\r', '\n'], " "))
}

/// Returns the edit for a value whose expression is not canonical.
fn format_value(
    text: &str,
    value: &json::Value,
    kind: &Value,
    style: Style,
) -> Result<Option<Edit>, Rejection> {
    let Some(source) = expression_in(text, value, kind) else { return Ok(None) };

    // A source with only this expression gets all passes, their verification, and the check of the length.
    let is_condition = matches!(kind, Value::Predicate | Value::Assertion);
    let start = if is_condition { "policy \"p\" {\n  assert = " } else { "rule \"r\" {\n  as = " };
    let end = "\n}\n";
    let native = format!("{start}{source}{end}");
    let mut reader = Reader::default();
    if !reader.read(&native).is_empty() {
        return Ok(None);
    }

    let native = super::format_in_style(&native, &mut reader, style, &mut Scratch::default())?
        .unwrap_or(native);
    let Some(expression) = native.strip_prefix(start).and_then(|rest| rest.strip_suffix(end))
    else {
        return Ok(None);
    };
    if style.literals && is_condition && matches!(expression, "true" | "false") {
        return Ok(Some(Edit::replace(value.span, expression)));
    }

    // A string that only differs in its escapes keeps them.
    let canonical = format!("${{{}}}", expression.trim());
    let is_same = value.as_string().is_some_and(|string| string.value(text) == canonical);
    Ok((!is_same)
        .then(|| Edit::replace(value.span, serde_json::Value::from(canonical).to_string())))
}
