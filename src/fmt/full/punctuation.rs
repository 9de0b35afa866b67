//! Step 1 of the full style: commas, and `=` instead of `:` in objects.

use super::Attribute;
use super::brackets::{Bracket, Item, Kind};
use crate::diagnostic::edit::Edit;
use crate::fmt::document::Document;
use crate::syntax::token::TokenKind as T;

pub(super) fn edits(attribute: &Attribute) -> Vec<Edit> {
    let doc = attribute.doc;

    let mut edits = Vec::new();
    for bracket in attribute.brackets.iter() {
        match bracket.kind {
            Kind::Object if !bracket.is_json => punctuate_object(doc, bracket, &mut edits),
            Kind::List | Kind::Call => punctuate_sequence(doc, bracket, &mut edits),
            _ => {}
        }
    }
    edits
}

/// Replaces each `:` with `=`, and removes the commas that do not separate two items in one line.
fn punctuate_object(doc: &Document, object: &Bracket, edits: &mut Vec<Edit>) {
    for item in &object.items {
        if let Some(separator) = item.separator
            && doc.tokens[separator].kind == T::Colon
        {
            edits.push(Edit::replace(doc.tokens[separator].span, "="));
        }

        if let Some(comma) = item.comma
            && doc.next_in_line(comma).is_none_or(|next| next == object.close)
        {
            edits.push(Edit::delete(doc.tokens[comma].span));
        }
    }
}

/// Puts the commas of a list or a call directly behind their items, and settles the last one.
fn punctuate_sequence(doc: &Document, bracket: &Bracket, edits: &mut Vec<Edit>) {
    // Nothing may follow the marker that ends a heredoc, so a comma after it stays where it is.
    let is_movable = |item: &&Item| !item.ends_in_heredoc(doc.tokens);
    let add_comma =
        |item: &Item| Edit::insert(doc.tokens[item.tokens.end - 1].span.end as usize, ",");

    for item in bracket.items.iter().filter(is_movable) {
        let Some(comma) = item.comma else { continue };

        if doc.next_in_line(comma) == Some(bracket.close) {
            edits.push(Edit::delete(doc.tokens[comma].span));
        } else if doc.previous_in_line(comma).is_none() {
            edits.push(add_comma(item));
            edits.push(remove_leading_comma(doc, comma));
        }
    }

    // Authors disagree about the last comma of a call, so only lists get one.
    if bracket.kind == Kind::List
        && !bracket.is_json
        && doc.previous_in_line(bracket.close).is_none()
        && let Some(last) = bracket.items.last().filter(is_movable)
        && last.comma.is_none()
    {
        edits.push(add_comma(last));
    }
}

/// Removes a comma that starts a line, and the line if there is nothing else in it.
fn remove_leading_comma(doc: &Document, comma: usize) -> Edit {
    let span = doc.tokens[comma].span;
    let next = doc.tokens[comma + 1];

    let is_alone = doc.tokens[comma - 1].kind.ends_line() && next.kind == T::Newline;
    Edit::delete(if is_alone { span.to(next.span) } else { span })
}
