//! Step 2 of the full style: brackets that the author has split get a line break after the opening and before
//! the closing bracket.
//!
//! ```hcl
//! before = format("%s",
//! var.name)
//!
//! after = format(
//!   "%s",
//!   var.name
//! )
//! ```

use super::Attribute;
use super::brackets::{Bracket, Item, Kind};
use crate::diagnostic::edit::Edit;
use crate::fmt::document::Document;
use crate::syntax::token::TokenKind as T;

pub(super) fn edits(attribute: &Attribute) -> Vec<Edit> {
    let doc = attribute.doc;

    let mut edits = Vec::new();
    if attribute.lines.len() == 1 {
        return edits;
    }

    if let Some(body) = &attribute.one_line_body {
        start_lines(attribute, [attribute.name, body.end].into_iter(), &mut edits);
    }

    for bracket in attribute.brackets.iter() {
        if !is_split(bracket) || keeps_its_lines(doc, bracket) {
            continue;
        }

        // In other lists and calls, the author may have grouped the items into rows: `"-p", "80",`.
        let needs_line_per_item =
            bracket.kind == Kind::Object || bracket.items.iter().any(Item::spans_lines);
        let later_items = match bracket.items.split_first() {
            Some((_, later_items)) if needs_line_per_item => later_items,
            _ => &[],
        };

        let first = doc.next_code(bracket.open).filter(|first| *first != bracket.close);
        let item_starts = later_items.iter().map(|item| item.tokens.start);
        let starts = first.into_iter().chain(item_starts).chain([bracket.close]);
        start_lines(attribute, starts, &mut edits);
    }
    edits
}

fn is_split(bracket: &Bracket) -> bool {
    match bracket.kind {
        Kind::Index => false,
        Kind::List | Kind::Call => bracket.has_line_break || has_joined_items(&bracket.items),
        Kind::Object | Kind::Parentheses | Kind::For(_) => bracket.has_line_break,
    }
}

/// Checks whether an item that spans lines ends in the line where the next such item starts, as in `}, {`.
fn has_joined_items(items: &[Item]) -> bool {
    let spanning = items.iter().filter(|item| item.spans_lines());
    spanning.clone().zip(spanning.skip(1)).any(|(item, next)| item.last_line == next.first_line)
}

/// Checks whether a split pair stays as the author has written it.
fn keeps_its_lines(doc: &Document, bracket: &Bracket) -> bool {
    // The line break after a heredoc is required, and so does not show that the author wants a split.
    let has_heredoc = bracket.items.iter().any(|item| item.ends_in_heredoc(doc.tokens));

    match bracket.kind {
        Kind::List | Kind::Call => has_heredoc,
        Kind::Parentheses => has_heredoc || is_whole_branch(doc, bracket),
        Kind::Object | Kind::Index | Kind::For(_) => false,
    }
}

/// Checks whether a pair is all of a branch of a conditional: `a ? (b) : c`, but not `a ? (b).c : d`.
fn is_whole_branch(doc: &Document, bracket: &Bracket) -> bool {
    let is_continued = doc.next_code(bracket.close).is_some_and(|next| {
        let kind = doc.tokens[next].kind;
        kind.is_binary_operator() || matches!(kind, T::Dot | T::OpenBracket | T::Question)
    });
    bracket.starts_branch && !is_continued
}

/// Adds a line break before each of `tokens` that does not start a line yet. Adds none if one of them would be
/// in a pinned line, since half of a split is worse than none.
fn start_lines(attribute: &Attribute, tokens: impl Iterator<Item = usize>, edits: &mut Vec<Edit>) {
    let doc = attribute.doc;
    let missing: Vec<usize> =
        tokens.filter(|token| doc.previous_in_line(*token).is_some()).collect();

    let is_pinned = |token: &usize| {
        let line = attribute.lines.partition_point(|line| line.tokens.end <= *token);
        attribute.lines[line].is_pinned
    };
    if missing.iter().any(is_pinned) {
        return;
    }

    for token in missing {
        edits.push(Edit::insert(doc.tokens[token].span.start as usize, doc.line_break));
    }
}
