//! The full style: line breaks, commas and blank lines, in addition to the standard style.
//!
//! | Step | Changes |
//! | --- | --- |
//! | 1. [`punctuation`] | commas, and `:` in objects |
//! | 2. [`split_brackets`] | brackets that contain a line break |
//! | 3. [`long_lines`] | lines that are wider than `line-width` |
//! | 4. [`blank_lines`] | blank lines, and the end of the file |
//!
//! A step returns edits, and never joins lines of code. It adds no indentation, since the layout runs after it.
//!
//! Most files need no change, so the steps read the [`lines`] and [`brackets`] of the tokens. hcl-edit only parses
//! the [`expressions`] in long lines, and the values that change, to [`verify`] them.

mod blank_lines;
mod brackets;
mod expressions;
mod lines;
mod long_lines;
mod punctuation;
mod row;
mod split_brackets;
mod splitter;
mod tree;
mod verify;

pub(super) use verify::KeptContents;

use super::apply_if_any;
use super::canonical::ending::with_final_line_break;
use super::document::TokenDocument;
use crate::diagnostic::edit::Edit;
use crate::syntax::token::TokenKind;
use brackets::ValueBrackets;
use lines::CodeLine;
use std::ops::Range;

/// An attribute that is not skipped, with the facts about it that the steps share.
struct StyledAttribute<'a> {
    doc: &'a TokenDocument<'a>,
    /// The index of the token of its name.
    name: usize,
    /// The tokens after its `=`.
    value: Range<usize>,
    /// The lines from its name to the end of its value.
    lines: &'a [CodeLine],
    brackets: ValueBrackets,
    /// The tokens between the braces of its block, if that starts in the same line: `a { b = 1 }`.
    one_line_body: Option<Range<usize>>,
}

/// Returns the text after the first step that changes it, or `None` if none does. `doc` must have its layout.
pub(super) fn step(doc: &TokenDocument, line_width: usize) -> Option<String> {
    let lines = lines::read_lines(doc);
    let attributes = unskipped_attributes(doc, &lines);
    let split_long_lines = |attribute: &StyledAttribute| long_lines::edits(attribute, line_width);

    edit_attributes(doc, &attributes, punctuation::edits)
        .or_else(|| edit_attributes(doc, &attributes, split_brackets::edits))
        .or_else(|| edit_attributes(doc, &attributes, split_long_lines))
        .or_else(|| apply_if_any(doc.text, &blank_lines::edits(doc, &lines)))
        .or_else(|| with_final_line_break(doc.text, doc))
}

fn unskipped_attributes<'a>(
    doc: &'a TokenDocument<'a>,
    mut lines: &'a [CodeLine],
) -> Vec<StyledAttribute<'a>> {
    let mut attributes = Vec::with_capacity(doc.outline.len());
    for index in doc.unskipped(0..doc.outline.len()) {
        let item = doc.outline.item(index);
        if item.is_block() {
            continue;
        }

        let lines_before = lines.iter().take_while(|line| line.tokens.end <= item.name).count();
        lines = &lines[lines_before..];
        let line_count = lines.iter().take_while(|line| line.tokens.start < item.end).count();

        // The block of `a { b = 1 }` comes directly before its attribute in the outline.
        let one_line_body = match doc.previous_in_line(item.name) {
            Some(brace) if doc.tokens[brace].kind == TokenKind::OpenBrace => {
                Some(doc.outline.item(index - 1).inside(doc.tokens))
            }
            _ => None,
        };

        let value = item.inside(doc.tokens);
        attributes.push(StyledAttribute {
            doc,
            name: item.name,
            brackets: ValueBrackets::find(doc, value.clone()),
            value,
            lines: &lines[..line_count],
            one_line_body,
        });
    }
    attributes
}

/// Applies a step to each attribute, unless it would change the tree of the value. Returns `None` if nothing changes.
fn edit_attributes(
    doc: &TokenDocument,
    attributes: &[StyledAttribute],
    step: impl Fn(&StyledAttribute) -> Vec<Edit>,
) -> Option<String> {
    let mut all_edits = Vec::new();
    for attribute in attributes {
        let edits = step(attribute);
        if !edits.is_empty() && verify::keeps_tree(attribute, &edits) {
            all_edits.extend(edits);
        }
    }
    apply_if_any(doc.text, &all_edits)
}
