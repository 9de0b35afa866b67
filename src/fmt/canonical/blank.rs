//! Blank lines: one before and after each block that spans lines, none at the start and end of a
//! body, never two in a row.

use super::Document;
use super::gap::{Gaps, begins_blank, blank_lines};
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use std::ops::Range;

/// Adds the edits of all bodies to `out`.
pub(super) fn edits(doc: &Document, out: &mut Vec<Edit>) {
    body(doc, None, out);
    bodies(doc, 0..doc.outline.len(), out);
}

/// Like [`edits`], only for the inside of these top-level `blocks`.
pub(super) fn edits_in(doc: &Document, blocks: &[usize], out: &mut Vec<Edit>) {
    for &block in blocks {
        bodies(doc, block..doc.outline.after(block), out);
    }
}

/// Adds the edits of the blocks among `items`, a range of the outline.
fn bodies(doc: &Document, items: Range<usize>, out: &mut Vec<Edit>) {
    for block in doc.unskipped(items).filter(|&n| doc.outline.item(n).is_block()) {
        body(doc, Some(block), out);
    }
}

fn body(doc: &Document, block: Option<usize>, out: &mut Vec<Edit>) {
    let Some(mut gaps) = Gaps::new(doc, block) else { return };
    let mut first = true;
    let mut after_block = false;
    for index in doc.outline.body(block) {
        let gap = gaps.before(index);
        let is_block = doc.spans_lines(index);
        let wanted = !first && (after_block || is_block);
        // A blank line before comments that are not directly above the block is enough.
        let found = if after_block {
            begins_blank(doc.tokens, &gap)
        } else {
            blank_lines(doc.tokens, gap.clone()).next().is_some()
        };
        if wanted && !found {
            out.push(Edit::insert(doc.line_start(gap.start), doc.line_break));
        }
        surplus(doc, gap, first, false, out);
        first = false;
        after_block = is_block;
    }
    let tail = gaps.tail();
    let comments = tail.clone().any(|n| doc.tokens[n].kind.is_comment());
    if after_block && comments && !begins_blank(doc.tokens, &tail) {
        out.push(Edit::insert(doc.line_start(tail.start), doc.line_break));
    }
    surplus(doc, tail, first, true, out);
}

/// Removes blank lines of `gap` that follow another one. `head` and `foot` tell whether those at
/// the start and end of the body are removed too.
fn surplus(doc: &Document, gap: Range<usize>, head: bool, foot: bool, out: &mut Vec<Edit>) {
    let mut blank = blank_lines(doc.tokens, gap.clone()).peekable();
    if blank.peek().is_none() {
        return;
    }
    let is_comment = |&n: &usize| doc.tokens[n].kind.is_comment();
    let first = gap.clone().find(is_comment).unwrap_or(gap.end);
    let last_comment = gap.clone().rev().find(is_comment);
    let mut last = None;
    for n in blank {
        let doubled = last.is_some_and(|last| last + 1 == n);
        let at_edge = (head && n < first) || (foot && last_comment.is_none_or(|last| n > last));
        if doubled || at_edge {
            let start = doc.line_start(n);
            out.push(Edit::delete(Span::new(start, doc.tokens[n].span.end as usize)));
        }
        last = Some(n);
    }
}
