//! The canonical form of Rootform and Terraform sources. `json` applies that of Rootform to its JSON syntax.
//!
//! Passes (`passes`) change values, based on trees from hcl-edit. A pass adds edits for spans, and
//! everything else stays unchanged. `value` runs passes on a value and drops their edits if they
//! would change its meaning (`meaning`). The language decides which passes run: `rootform`,
//! `terraform`. A value is only parsed if its tokens show that a pass may change it.
//!
//! Labels, order, blank lines and line breaks only need tokens and the outline: `label`, `order`,
//! `blank` and `ending`.
//!
//! Before a changed Rootform file is returned, `verify` compares it with the original, and `length`
//! restores expressions that have become too long.

mod blank;
pub(super) mod ending;
pub(super) mod json;
mod label;
mod length;
mod meaning;
mod order;
mod passes;
mod rootform;
mod suppressed;
pub(super) mod terraform;
#[cfg(test)]
mod tests;
mod value;
mod verify;

pub use crate::config::FmtSettings as Options;

use super::document::Document;
use super::{MAX_ROUNDS, gap, layout, skip};
use crate::config::{BlankLines, Style};
use crate::diagnostic::edit::apply;
use crate::fmt::read_result;
use crate::rootform::grammar::{STRUCTURE, Structure};
use crate::syntax::native::Reader;
use order::RootformOrder;
use rootform::Values;
use std::fmt;
use suppressed::Suppressed;

/// Why a formatted text is rejected. The original stays unchanged.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Rejection {
    /// It is not valid.
    Syntax,
    /// An item does not have the same comments as before.
    Comments {
        /// Its name and labels; empty for the file.
        item: String,
    },
    /// An item does not have the same meaning as before.
    Meaning {
        /// Its name and labels; empty for the file.
        item: String,
    },
    /// Formatting it again changes it.
    Unstable,
    /// Removing spaces joins tokens of a line.
    Tokens {
        /// The line, from 1.
        line: usize,
    },
}

impl fmt::Display for Rejection {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let item = |item: &str| match item {
            "" => "the file".to_owned(),
            item => format!("`{item}`"),
        };
        match self {
            Self::Syntax => f.write_str("the formatted file would be invalid")?,
            Self::Comments { item: name } => {
                write!(f, "comments in {} would be lost or moved", item(name))?;
            }
            Self::Meaning { item: name } => {
                write!(f, "the meaning of {} would change", item(name))?;
            }
            Self::Unstable => f.write_str("formatting twice would give a different result")?,
            Self::Tokens { line } => {
                return write!(
                    f,
                    "line {line} would change its meaning without its spaces; write indexes in \
                     brackets, such as `a[0][1]`"
                );
            }
        }
        f.write_str("; this is a bug in `rf`, please report it and attach the file")
    }
}

impl std::error::Error for Rejection {}

/// Formats the Rootform source `text`. Returns `None` if that changes nothing.
///
/// `reader` must have read `text` last, without errors.
pub fn format(
    text: &str,
    reader: &mut Reader,
    options: Options,
    scratch: &mut layout::Scratch,
) -> Result<Option<String>, Rejection> {
    format_in_style(text, reader, options.into(), scratch)
}

/// Like [`format`], with all settings.
pub(super) fn format_in_style(
    text: &str,
    reader: &mut Reader,
    style: Style,
    scratch: &mut layout::Scratch,
) -> Result<Option<String>, Rejection> {
    let mut steps = Steps { style, scratch, sorted_blocks: Vec::new() };
    let doc = Document::new(text, &reader.tokens, &reader.outline);
    let Some(mut out) = steps.next(&doc) else { return Ok(None) };
    let mut rounds = 0;
    loop {
        read_result(reader, &out)?;
        match steps.next(&Document::new(&out, &reader.tokens, &reader.outline)) {
            None => break,
            Some(_) if rounds == MAX_ROUNDS => return Err(Rejection::Unstable),
            Some(next) => out = next,
        }
        rounds += 1;
    }
    if out == text {
        return Ok(None);
    }
    let mut original = Reader::default();
    original.read(text);
    let before = Document::new(text, &original.tokens, &original.outline);
    let after = Document::new(&out, &reader.tokens, &reader.outline);
    verify::check(&before, &after)?;
    let Some(out) = length::restored(&before, &after) else { return Ok(Some(out)) };
    read_result(reader, &out)?;
    verify::check(&before, &Document::new(&out, &reader.tokens, &reader.outline))?;
    Ok((out != text).then_some(out))
}

/// The steps that format one Rootform source.
struct Steps<'a> {
    style: Style,
    scratch: &'a mut layout::Scratch,
    /// The top-level blocks in which an item has moved, by their indexes in the outline. No step changes these.
    sorted_blocks: Vec<usize>,
}

impl Steps<'_> {
    /// Returns the text after the first step that changes it, or `None` if none does.
    fn next(&mut self, doc: &Document) -> Option<String> {
        if let Some(text) = ending::ended(doc) {
            return Some(text);
        }

        let Structure { schema, file } = &*STRUCTURE;
        let mut edits = Vec::new();
        for index in doc.unskipped(0..doc.outline.len()) {
            label::quote(doc, doc.outline.item(index).labels(), &mut edits);
        }
        let suppressed = &Suppressed::of(doc);
        Values { doc, schema, literals: self.style.literals, suppressed }
            .edits(*file, None, &mut edits);
        if !edits.is_empty() {
            return apply(doc.text, &edits);
        }

        if let Some(text) = self.sort(doc) {
            return Some(text);
        }

        match self.style.blank_lines {
            BlankLines::Nowhere => {}
            BlankLines::InSortedBlocks => blank::edits_in(doc, &self.sorted_blocks, &mut edits),
            BlankLines::Everywhere => blank::edits(doc, &mut edits),
        }
        if !edits.is_empty() {
            return apply(doc.text, &edits);
        }

        skip::laid_out(doc.text, doc.tokens, doc.outline, self.scratch)
    }

    /// Returns the text with all items in their order, or `None` if none has to move.
    fn sort(&mut self, doc: &Document) -> Option<String> {
        if !self.style.order {
            return None;
        }
        let unsorted = order::unsorted_blocks(doc, RootformOrder::of_file());
        if unsorted.is_empty() {
            return None;
        }

        let sets_blank_lines = self.style.blank_lines != BlankLines::Nowhere;
        let text = order::sorted_in(doc, &unsorted, sets_blank_lines);
        self.sorted_blocks.extend(unsorted.iter().map(|(block, _)| block));
        Some(text)
    }
}
