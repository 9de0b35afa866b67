//! Writing new suppressions, for editors.

use super::parse::AllowScope;
use super::tflint;
use crate::diagnostic::edit::Edit;
use crate::source::file_types::FileType;
use crate::source::text::{BOM, has_bom};
use crate::span::Span;
use crate::syntax::comments;
use crate::syntax::directives::{MARK, has_other_directive};
use crate::syntax::edit::line_break;
use crate::syntax::json::{self, Kind, Value};
use crate::syntax::native::Reader;
use crate::syntax::outline::{Item, Outline};
use crate::syntax::token::Token;
use crate::text::skip_blanks;

/// Returns the edit that suppresses `lint` for the item that contains `span`, or for the whole file if there is none.
pub(crate) fn suppress(text: &str, file_type: FileType, lint: &str, span: Span) -> Option<Edit> {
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

    let line_ending = line_break(text);
    let first_free_line = first_free_line(text, tokens);

    let Some(item) = innermost_item(tokens, outline, span) else {
        return Edit::insert(first_free_line, format!("# {MARK} allow-file({lint}){line_ending}"));
    };

    // The directive of another tool only applies to the next line, so the new comment goes above it.
    let other_directive = (comments::above(tokens, item.name)..item.name).find(|&index| {
        let token = tokens[index];
        token.span.start as usize >= first_free_line && has_other_directive(token.text(text))
    });
    let token_below = other_directive.unwrap_or(item.name);

    // The tokens are searched, not the text: the line may begin inside of a block comment.
    let previous_line_end = tokens[..token_below].iter().rfind(|token| token.kind.ends_line());

    // A new line would move the attribute out of the reach of this comment, so the `allow` goes into its line:
    //
    // resource "aws_instance" "web" { # tflint-ignore: aws_instance_invalid_type
    //   instance_type = "t1.2xlarge"
    if other_directive.is_none()
        && let Some(line_end) = previous_line_end
        && tflint_scope(line_end.text(text)) == Some(AllowScope::Item)
    {
        let name_start = tokens[item.name].span.start as usize;
        return Edit::insert(name_start, format!("/* {MARK} allow({lint}) */ "));
    }

    let line_start = previous_line_end.map_or(first_free_line, |end| end.span.end as usize);
    let indent = &text[line_start..skip_blanks(text, line_start)];
    Edit::insert(line_start, format!("{indent}# {MARK} allow({lint}){line_ending}"))
}

/// Returns the innermost attribute or block that contains `span`.
fn innermost_item<'a>(tokens: &[Token], outline: &'a Outline, span: Span) -> Option<&'a Item> {
    (0..outline.len()).map(|index| outline.item(index)).rfind(|item| {
        let extent = tokens[item.name].span.to(tokens[item.end - 1].span);
        extent.covers(span)
    })
}

/// Returns the offset of the first line above which a comment can be inserted. `#!` and `tflint-ignore-file` only
/// work in the first line.
fn first_free_line(text: &str, tokens: &[Token]) -> usize {
    if let Some(first) = tokens.first()
        && first.kind.ends_line()
    {
        let comment = first.text(text);
        let is_for_file = tflint_scope(comment) == Some(AllowScope::File);
        if comment.ends_with('\n') && (is_for_file || comment.starts_with("#!")) {
            return first.span.end as usize;
        }
    }

    if has_bom(text) { BOM.len_utf8() } else { 0 }
}

/// Returns the scope of a comment, if it is for `tflint`.
fn tflint_scope(comment: &str) -> Option<AllowScope> {
    tflint::parse(comment).map(|ignore| ignore.scope)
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
