//! Step 4 of the full style: no blank lines in a row or at the edge of a body, and one between top-level blocks.

use super::lines::Line;
use crate::diagnostic::edit::Edit;
use crate::fmt::document::Document;
use crate::fmt::gap::{Gaps, blank_lines};
use crate::fmt::skip::skipped_lines;
use crate::syntax::literal::is_trivia;

pub(super) fn edits(doc: &Document, lines: &[Line]) -> Vec<Edit> {
    let mut edits = Vec::new();
    remove_surplus(doc, lines, &mut edits);
    separate_blocks(doc, lines, &mut edits);
    edits
}

/// Removes the blank lines after another one, and those at the start and end of a file, a block or brackets.
fn remove_surplus(doc: &Document, lines: &[Line], edits: &mut Vec<Edit>) {
    let mut surplus = Vec::new();
    let mut start = 0;
    for run in lines.chunk_by(|a, b| a.is_blank(doc.tokens) && b.is_blank(doc.tokens)) {
        let end = start + run.len();
        if run[0].is_blank(doc.tokens) {
            let is_at_edge = match (lines[..start].last(), lines.get(end)) {
                // Without the blank line, a directive after the bracket would apply to the next line.
                (Some(above), Some(below)) => {
                    (opens_body(doc, above) && !above.pins_next) || closes_body(doc, below)
                }
                _ => true,
            };
            surplus.extend(if is_at_edge { run } else { &run[1..] });
        }
        start = end;
    }
    if surplus.is_empty() {
        return;
    }

    let skipped = skipped_lines(doc.text, doc.tokens, doc.outline);
    for line in surplus {
        let line_break = line.tokens.start;
        let candidate = skipped.get(skipped.partition_point(|item| item.end <= line_break));
        if !candidate.is_some_and(|item| item.contains(&line_break)) {
            edits.push(Edit::delete(doc.tokens[line_break].span));
        }
    }
}

/// Checks whether the code in `line` ends with an opening bracket.
fn opens_body(doc: &Document, line: &Line) -> bool {
    let last = doc.tokens[line.tokens.clone()].iter().rfind(|token| !is_trivia(token.kind));
    last.is_some_and(|token| token.kind.opens())
}

fn closes_body(doc: &Document, line: &Line) -> bool {
    doc.tokens[line.tokens.start].kind.closes()
}

/// Adds a blank line between two top-level items if there is none, and one of them is a block that spans lines.
fn separate_blocks(doc: &Document, lines: &[Line], edits: &mut Vec<Edit>) {
    let Some(mut gaps) = Gaps::new(doc, None) else { return };

    let mut previous = None;
    for item in doc.outline.body(None) {
        let gap = gaps.before(item);
        let Some(above) = previous.replace(item) else { continue };

        let is_separated = blank_lines(doc.tokens, gap.clone()).next().is_some();
        if is_separated || !(doc.spans_lines(above) || doc.spans_lines(item)) {
            continue;
        }

        // A blank line would separate a directive from the line that it is meant for.
        let last_line = &lines[lines.partition_point(|line| line.tokens.end < gap.start)];
        if !last_line.pins_next {
            edits.push(Edit::insert(doc.tokens[gap.start - 1].span.end as usize, doc.line_break));
        }
    }
}
