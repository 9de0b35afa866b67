//! Step 1 of the full style: commas, and `=` instead of `:` in objects.
//!
//! ```hcl
//! before = [
//!   { a : 1, }
//!   , { b : 2 }
//! ]
//!
//! after = [
//!   { a = 1 },
//!   { b = 2 },
//! ]
//! ```

use super::StyledAttribute;
use super::brackets::{BracketItem, BracketKind, BracketPair};
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::syntax::token::TokenKind;

pub(super) fn edits(attribute: &StyledAttribute) -> Vec<Edit> {
    let doc = attribute.doc;

    let mut edits = Vec::new();
    for bracket in attribute.brackets.iter() {
        match bracket.kind {
            BracketKind::Object if !bracket.is_json => punctuate_object(doc, bracket, &mut edits),
            BracketKind::List | BracketKind::Call => punctuate_sequence(doc, bracket, &mut edits),
            _ => {}
        }
    }

    edits.retain(|edit| !is_in_skipped_line(doc, edit));
    edits
}

/// Checks whether an edit changes a token of a skipped line, or adds a comma after such a token.
fn is_in_skipped_line(doc: &TokenDocument, edit: &Edit) -> bool {
    let token = doc.tokens.partition_point(|token| token.span.end < edit.span.end);
    doc.has_skipped_token(token..token + 1)
}

/// Replaces each `:` with `=`, and removes the commas that do not separate two items in one line.
fn punctuate_object(doc: &TokenDocument, object: &BracketPair, edits: &mut Vec<Edit>) {
    for item in &object.items {
        if let Some(separator) = item.separator
            && doc.tokens[separator].kind == TokenKind::Colon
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

/// Puts the commas of a list or a call directly behind their items, and adds or removes the last comma.
fn punctuate_sequence(doc: &TokenDocument, bracket: &BracketPair, edits: &mut Vec<Edit>) {
    // Nothing may follow the marker that ends a heredoc, so a comma after it stays where it is.
    let is_movable = |item: &&BracketItem| !item.ends_in_heredoc(doc.tokens);
    let add_comma =
        |item: &BracketItem| Edit::insert(doc.tokens[item.tokens.end - 1].span.end as usize, ",");

    for item in bracket.items.iter().filter(is_movable) {
        let Some(comma) = item.comma else { continue };

        if doc.next_in_line(comma) == Some(bracket.close) {
            // `[a, b,]` becomes `[a, b]`.
            edits.push(Edit::delete(doc.tokens[comma].span));
        } else if doc.previous_in_line(comma).is_none() {
            edits.push(add_comma(item));
            edits.push(remove_leading_comma(doc, comma));
        }
    }

    // Authors disagree about the last comma of a call, so only lists get one.
    if bracket.kind == BracketKind::List
        && !bracket.is_json
        && doc.previous_in_line(bracket.close).is_none()
        && let Some(last) = bracket.items.last().filter(is_movable)
        && last.comma.is_none()
    {
        edits.push(add_comma(last));
    }
}

/// Removes a comma that starts a line, and the line if there is nothing else in it.
fn remove_leading_comma(doc: &TokenDocument, comma: usize) -> Edit {
    let span = doc.tokens[comma].span;
    let next = doc.tokens[comma + 1];

    let is_alone = doc.tokens[comma - 1].kind.ends_line() && next.kind == TokenKind::Newline;
    Edit::delete(if is_alone { span.to(next.span) } else { span })
}
