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

use super::StyledAttribute;
use super::brackets::{BracketItem, BracketKind, BracketPair};
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::syntax::token::TokenKind;

pub(super) fn edits(attribute: &StyledAttribute) -> Vec<Edit> {
    let doc = attribute.doc;
    if attribute.lines.len() == 1 {
        return Vec::new();
    }

    // The value spans lines, so it cannot stay in the line of its block: `a { b = [`.
    let mut edits = Vec::new();
    if let Some(body) = &attribute.one_line_body {
        start_lines(attribute, [attribute.name, body.end].into_iter(), &mut edits);
    }

    for bracket in attribute.brackets.iter() {
        if is_split(bracket) && !keeps_its_lines(doc, bracket) {
            start_lines(attribute, line_starts(doc, bracket), &mut edits);
        }
    }
    edits
}

/// Returns the tokens that should start a line in a split pair.
fn line_starts(doc: &TokenDocument, bracket: &BracketPair) -> impl Iterator<Item = usize> {
    // In other lists and calls, the author may have grouped the items into rows: `"-p", "80",`.
    let needs_line_per_item =
        bracket.kind == BracketKind::Object || bracket.items.iter().any(BracketItem::spans_lines);
    let later_items = match bracket.items.split_first() {
        Some((_, later_items)) if needs_line_per_item => later_items,
        _ => &[],
    };

    let first = doc.next_code(bracket.open).filter(|first| *first != bracket.close);
    let item_starts = later_items.iter().map(|item| item.tokens.start);
    first.into_iter().chain(item_starts).chain([bracket.close])
}

/// Checks whether the author has spread the contents of a pair over several lines.
fn is_split(bracket: &BracketPair) -> bool {
    match bracket.kind {
        BracketKind::Index => false,
        BracketKind::List | BracketKind::Call => {
            bracket.has_line_break || has_joined_items(&bracket.items)
        }
        BracketKind::Object | BracketKind::Parentheses | BracketKind::For(_) => {
            bracket.has_line_break
        }
    }
}

/// Checks whether an item that spans lines ends in the line where the next such item starts, as in `}, {`.
fn has_joined_items(items: &[BracketItem]) -> bool {
    let spanning = items.iter().filter(|item| item.spans_lines());
    spanning.clone().zip(spanning.skip(1)).any(|(item, next)| item.last_line == next.first_line)
}

/// Checks whether a split pair stays as the author has written it.
fn keeps_its_lines(doc: &TokenDocument, bracket: &BracketPair) -> bool {
    // The line break after a heredoc is required, and so does not show that the author wants a split.
    let has_heredoc = bracket.items.iter().any(|item| item.ends_in_heredoc(doc.tokens));

    match bracket.kind {
        BracketKind::List | BracketKind::Call => has_heredoc,
        BracketKind::Parentheses => has_heredoc || is_whole_branch(doc, bracket),
        BracketKind::Object | BracketKind::Index | BracketKind::For(_) => false,
    }
}

/// Checks whether a pair is all of a branch of a conditional: `a ? (b) : c`, but not `a ? (b).c : d`.
fn is_whole_branch(doc: &TokenDocument, bracket: &BracketPair) -> bool {
    let is_continued = doc.next_code(bracket.close).is_some_and(|next| {
        let kind = doc.tokens[next].kind;
        kind.is_binary_operator()
            || matches!(kind, TokenKind::Dot | TokenKind::OpenBracket | TokenKind::Question)
    });
    bracket.starts_branch && !is_continued
}

/// Adds a line break before each of `tokens` that does not start a line yet. Adds none if one of them would be
/// in a pinned line, since half of a split is worse than none.
fn start_lines(
    attribute: &StyledAttribute,
    tokens: impl Iterator<Item = usize>,
    edits: &mut Vec<Edit>,
) {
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
