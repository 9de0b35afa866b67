//! Writing new suppressions, for editors.

use super::Declaration;
use super::parse::MARK;
use crate::edit::Edit;
use crate::languages::FileType;
use crate::source::text::{BOM, has_bom};
use crate::span::Span;
use crate::syntax::json::{self, Kind, Value};
use crate::syntax::native::Reader;

/// Returns the edit that suppresses `lint` for the item that contains `span`, or for the whole file
/// if there is none. Returns `None` if the lint cannot be suppressed.
pub fn suppress(text: &str, file_type: FileType, lint: &str, span: Span) -> Option<Edit> {
    Declaration::named(lint).filter(|lint| !lint.fixed_level)?;
    suppress_any(text, file_type, lint, span)
}

/// Like [`suppress`], for a name that is known to be valid.
pub(crate) fn suppress_any(
    text: &str,
    file_type: FileType,
    lint: &str,
    span: Span,
) -> Option<Edit> {
    if file_type.is_json {
        let document = json::parse(text).ok()?;
        let object = innermost_object(&document.value, span)?;
        let Kind::Object(properties) = &object.kind else { return None };
        let comma = if properties.is_empty() { "" } else { ", " };
        let comment = format!("\"//\": \"{MARK} allow({lint})\"{comma}");
        return Some(Edit::insert(object.span.start as usize + 1, comment));
    }
    let mut reader = Reader::default();
    reader.read(text);
    let Reader { tokens, outline } = &reader;
    let is_around = |index: &usize| {
        let item = outline.item(*index);
        let item = tokens[item.name].span.to(tokens[item.end - 1].span);
        item.start <= span.start && span.end <= item.end
    };
    let item = (0..outline.len()).rfind(is_around).map(|index| outline.item(index));
    let file_start = if has_bom(text) { BOM.len_utf8() } else { 0 };
    let start = item.map_or(file_start, |item| {
        // The line may begin with a block comment that begins on a line before.
        let before = tokens[..item.name].iter().rfind(|token| token.kind.ends_line());
        before.map_or(file_start, |token| token.span.end as usize)
    });
    let rest = &text[start..];
    let indent = &rest[..rest.len() - rest.trim_start_matches([' ', '\t']).len()];
    let end = if text.contains("\r\n") { "\r\n" } else { "\n" };
    let (indent, allow) = if item.is_some() { (indent, "allow") } else { ("", "allow-file") };
    Some(Edit::insert(start, format!("{indent}# {MARK} {allow}({lint}){end}")))
}

/// Returns the innermost object that contains `span`, or that is the value of a property that does.
fn innermost_object(value: &Value, span: Span) -> Option<&Value> {
    let holds = |outer: Span| outer.start <= span.start && span.end <= outer.end;
    let mut found = None;
    let mut next = Some(value);
    while let Some(value) = next {
        next = match &value.kind {
            Kind::Object(properties) => {
                found = Some(value);
                properties.iter().find(|property| holds(property.span())).map(|p| &p.value)
            }
            Kind::Array(elements) => elements.iter().find(|element| holds(element.span)),
            _ => None,
        };
    }
    found
}
