//! Writing new suppressions, for editors.

use super::Declaration;
use super::parse::{MARK, skip_blanks};
use crate::edit::Edit;
use crate::languages::FileType;
use crate::source::text::{BOM, has_bom};
use crate::span::Span;
use crate::syntax::json::{self, Kind, Value};
use crate::syntax::native::Reader;

/// Returns the edit that suppresses `lint` for the item that contains `span`, or for the whole file
/// if there is none. Returns `None` if the lint cannot be suppressed.
pub fn suppress(text: &str, file_type: FileType, lint: &str, span: Span) -> Option<Edit> {
    if Declaration::named(lint)?.fixed_level {
        return None;
    }
    suppress_any(text, file_type, lint, span)
}

/// Like [`suppress`], for a name that is known to be valid.
pub(crate) fn suppress_any(
    text: &str,
    file_type: FileType,
    lint: &str,
    span: Span,
) -> Option<Edit> {
    if file_type == FileType::MARKDOWN {
        None
    } else if file_type.is_json {
        insert_property(text, lint, span)
    } else {
        Some(insert_comment(text, lint, span))
    }
}

/// Returns the edit that adds a `"//"` property at the start of the JSON object around `span`.
fn insert_property(text: &str, lint: &str, span: Span) -> Option<Edit> {
    let document = json::parse(text).ok()?;
    let object = innermost_object(&document.value, span)?;
    let Kind::Object(properties) = &object.kind else { return None };

    let comma = if properties.is_empty() { "" } else { ", " };
    let comment = format!("\"//\": \"{MARK} allow({lint})\"{comma}");
    Some(Edit::insert(object.span.start as usize + 1, comment))
}

/// Returns the edit that adds an `allow` above the innermost item around `span`, or an `allow-file`
/// if there is no such item.
fn insert_comment(text: &str, lint: &str, span: Span) -> Edit {
    let mut reader = Reader::default();
    reader.read(text);
    let Reader { tokens, outline } = &reader;

    let file_start = if has_bom(text) { BOM.len_utf8() } else { 0 };
    let line_ending = if text.contains("\r\n") { "\r\n" } else { "\n" };

    let mut items = (0..outline.len()).map(|index| outline.item(index));
    let innermost =
        items.rfind(|item| tokens[item.name].span.to(tokens[item.end - 1].span).covers(span));
    let Some(item) = innermost else {
        return Edit::insert(file_start, format!("# {MARK} allow-file({lint}){line_ending}"));
    };

    // The tokens are searched, not the text: the line may begin inside of a block comment.
    let line_start = match tokens[..item.name].iter().rfind(|token| token.kind.ends_line()) {
        Some(line_break) => line_break.span.end as usize,
        None => file_start,
    };
    let indent = &text[line_start..skip_blanks(text, line_start)];
    Edit::insert(line_start, format!("{indent}# {MARK} allow({lint}){line_ending}"))
}

/// Returns the innermost object that contains `span`, or that is the value of a property that does.
fn innermost_object(root: &Value, span: Span) -> Option<&Value> {
    let mut innermost = None;
    let mut next = Some(root);
    while let Some(value) = next {
        next = match &value.kind {
            Kind::Object(properties) => {
                innermost = Some(value);
                let property = properties.iter().find(|property| property.span().covers(span));
                property.map(|property| &property.value)
            }
            Kind::Array(elements) => elements.iter().find(|element| element.span.covers(span)),
            _ => None,
        };
    }
    innermost
}
