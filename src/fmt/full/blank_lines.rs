//! Step 4 of the full style: no blank lines in a row or at the edge of a body, and one between top-level blocks.

use super::lines::CodeLine;
use crate::diagnostic::edit::Edit;
use crate::fmt::document::TokenDocument;
use crate::fmt::gap::{BodyItem, BodyItems};
use crate::syntax::literal::is_trivia;

pub(super) fn edits(doc: &TokenDocument, lines: &[CodeLine]) -> Vec<Edit> {
    let mut edits = Vec::new();
    remove_surplus(doc, lines, &mut edits);
    separate_blocks(doc, lines, &mut edits);
    edits
}

/// Removes the surplus blank lines that are not skipped.
fn remove_surplus(doc: &TokenDocument, lines: &[CodeLine], edits: &mut Vec<Edit>) {
    for line in surplus_lines(doc, lines) {
        if !doc.has_skipped_token(line.tokens.clone()) {
            edits.push(Edit::delete(doc.tokens[line.tokens.start].span));
        }
    }
}

/// Returns the blank lines that follow another blank line, or are at the edge of a file, a block or brackets.
fn surplus_lines<'a>(doc: &TokenDocument, lines: &'a [CodeLine]) -> Vec<&'a CodeLine> {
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
    surplus
}

/// Checks whether the code in `line` ends with an opening bracket.
fn opens_body(doc: &TokenDocument, line: &CodeLine) -> bool {
    let last = doc.tokens[line.tokens.clone()].iter().rfind(|token| !is_trivia(token.kind));
    last.is_some_and(|token| token.kind.opens())
}

fn closes_body(doc: &TokenDocument, line: &CodeLine) -> bool {
    doc.tokens[line.tokens.start].kind.closes()
}

/// Adds a blank line between two top-level items if there is none, and one of them is a block that spans lines.
fn separate_blocks(doc: &TokenDocument, lines: &[CodeLine], edits: &mut Vec<Edit>) {
    let mut previous = None;
    for BodyItem { index, gap, .. } in BodyItems::of_file(doc) {
        let Some(above) = previous.replace(index) else { continue };
        if gap.has_blank_line(doc) {
            continue;
        }
        if !doc.is_multiline_block(above) && !doc.is_multiline_block(index) {
            continue;
        }

        // A blank line would separate a directive from the line that it is meant for.
        let line_above = &lines[lines.partition_point(|line| line.tokens.end < gap.tokens.start)];
        if !line_above.pins_next {
            edits.push(Edit::insert(doc.line_start(gap.tokens.start), doc.line_break));
        }
    }
}
