//! Blank lines: one before and after each block that spans lines, none at the start and end of a
//! body, never two in a row.

use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems, ItemGap};
use crate::span::Span;
use std::ops::Range;

/// Adds the edits for all bodies of the file.
pub(in crate::fmt) fn edit_file(doc: &TokenDocument, edits: &mut Vec<Edit>) {
    edit_body(doc, BodyItems::of_file(doc), edits);
    edit_bodies_among(doc, 0..doc.outline.len(), edits);
}

/// Adds the edits for the inside of these top-level `blocks`.
pub(in crate::fmt) fn edit_blocks(doc: &TokenDocument, blocks: &[usize], edits: &mut Vec<Edit>) {
    for &block in blocks {
        edit_bodies_among(doc, block..doc.outline.after(block), edits);
    }
}

/// Adds the edits for each block in a range of the outline.
fn edit_bodies_among(doc: &TokenDocument, items: Range<usize>, edits: &mut Vec<Edit>) {
    for block in doc.unskipped(items).filter(|&item| doc.is_block(item)) {
        if let Some(body) = BodyItems::of_block(doc, block) {
            edit_body(doc, body, edits);
        }
    }
}

fn edit_body(doc: &TokenDocument, mut body: BodyItems, edits: &mut Vec<Edit>) {
    let mut follows_block = false;
    for BodyItem { index, gap, .. } in &mut body {
        let is_block = doc.is_multiline_block(index);
        let lacks_blank_line = if follows_block {
            // The comments that belong to the block come before the blank line.
            !gap.starts_with_blank_line(doc) && !gap.has_trailing_comments(doc)
        } else {
            // Before a block, a blank line anywhere among the comments is enough.
            is_block && !gap.starts_body && !gap.has_blank_line(doc)
        };

        if lacks_blank_line {
            edits.push(insert_blank_line(doc, &gap));
        }
        remove_surplus(doc, &gap, edits);
        follows_block = is_block;
    }

    let gap = body.last_gap();
    if follows_block && gap.has_comment(doc) && !gap.starts_with_blank_line(doc) {
        edits.push(insert_blank_line(doc, &gap));
    }
    remove_surplus(doc, &gap, edits);
}

fn insert_blank_line(doc: &TokenDocument, gap: &ItemGap) -> Edit {
    Edit::insert(doc.line_start(gap.tokens.start), doc.line_break)
}

/// Removes each blank line of `gap` that follows another blank line, or is at the start or the end of the body.
fn remove_surplus(doc: &TokenDocument, gap: &ItemGap, edits: &mut Vec<Edit>) {
    if !gap.has_blank_line(doc) {
        return;
    }
    let first_comment = gap.comments(doc).next();
    let last_comment = gap.comments(doc).next_back();

    let mut previous = None;
    for line in gap.blank_lines(doc) {
        let is_repeated = previous.is_some_and(|previous| previous + 1 == line);
        let starts_body = gap.starts_body && first_comment.is_none_or(|comment| line < comment);
        let ends_body = gap.ends_body && last_comment.is_none_or(|comment| line > comment);

        if is_repeated || starts_body || ends_body {
            let span = Span::new(doc.line_start(line), doc.tokens[line].span.end as usize);
            edits.push(Edit::delete(span));
        }
        previous = Some(line);
    }
}
