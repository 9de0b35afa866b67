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
//! Before a changed Rootform file is returned, `verify` compares its `shape` with the original, and `length`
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
mod shape;
mod suppressed;
pub(super) mod terraform;
#[cfg(test)]
mod tests;
mod value;
mod verify;

pub use crate::config::FmtSettings as Options;

use super::document::TokenDocument;
use super::{MAX_ROUNDS, layout, read_result, skip};
use crate::config::{BlankLines, FmtStyle};
use crate::diagnostic::edit::{Edit, apply};
use crate::syntax::native::Reader;
use order::RootformOrder;
use std::fmt;

/// The reason why a formatted text is rejected. The original stays unchanged.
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
        let describe = |item: &str| match item {
            "" => "the file".to_owned(),
            item => format!("`{item}`"),
        };

        match self {
            Self::Syntax => f.write_str("the formatted file would be invalid")?,
            Self::Comments { item } => {
                write!(f, "comments in {} would be lost or moved", describe(item))?;
            }
            Self::Meaning { item } => write!(f, "the meaning of {} would change", describe(item))?,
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

/// Like [`format()`], with all settings.
pub(super) fn format_in_style(
    text: &str,
    reader: &mut Reader,
    style: FmtStyle,
    scratch: &mut layout::Scratch,
) -> Result<Option<String>, Rejection> {
    let steps = RootformSteps { style, scratch, sorted_blocks: Vec::new() };
    let Some(formatted) = steps.run(text, reader)? else { return Ok(None) };

    let mut original_reader = Reader::default();
    original_reader.read(text);
    let before = TokenDocument::new(text, &original_reader);
    let after = TokenDocument::new(&formatted, reader);
    verify::check(&before, &after)?;

    let Some(restored) = length::restore_long_values(&before, &after) else {
        return Ok(Some(formatted));
    };
    read_result(reader, &restored)?;
    verify::check(&before, &TokenDocument::new(&restored, reader))?;
    Ok(if restored == text { None } else { Some(restored) })
}

/// The steps that format one Rootform source.
struct RootformSteps<'a> {
    style: FmtStyle,
    scratch: &'a mut layout::Scratch,
    /// The top-level blocks in which an item has moved, by their indexes in the outline. No step changes these indexes.
    sorted_blocks: Vec<usize>,
}

impl RootformSteps<'_> {
    /// Applies steps until none changes the text. Returns `None` if the result is equal to `text`.
    ///
    /// `reader` must have read `text` last. Afterwards it has read the result.
    fn run(mut self, text: &str, reader: &mut Reader) -> Result<Option<String>, Rejection> {
        let Some(mut current) = self.step(&TokenDocument::new(text, reader)) else {
            return Ok(None);
        };

        for _ in 0..=MAX_ROUNDS {
            read_result(reader, &current)?;
            match self.step(&TokenDocument::new(&current, reader)) {
                Some(next) => current = next,
                None if current == text => return Ok(None),
                None => return Ok(Some(current)),
            }
        }
        Err(Rejection::Unstable)
    }

    /// Returns the text after the first step that changes it, or `None` if none does.
    fn step(&mut self, doc: &TokenDocument) -> Option<String> {
        if let Some(text) = ending::normalize(doc) {
            return Some(text);
        }

        let edits = self.label_and_value_edits(doc);
        if !edits.is_empty() {
            return apply(doc.text, &edits);
        }

        if let Some(text) = self.sort(doc) {
            return Some(text);
        }

        let edits = self.blank_line_edits(doc);
        if !edits.is_empty() {
            return apply(doc.text, &edits);
        }

        skip::lay_out_unskipped(doc, self.scratch)
    }

    fn label_and_value_edits(&self, doc: &TokenDocument) -> Vec<Edit> {
        let mut edits = Vec::new();
        for item in doc.unskipped(0..doc.outline.len()) {
            label::quote(doc, doc.outline.item(item).labels(), &mut edits);
        }
        rootform::edit_values(doc, self.style, &mut edits);
        edits
    }

    /// Returns the text with all items in their order, or `None` if none has to move.
    fn sort(&mut self, doc: &TokenDocument) -> Option<String> {
        if !self.style.order {
            return None;
        }
        let unsorted = order::unsorted_blocks(doc, RootformOrder::of_file());
        if unsorted.is_empty() {
            return None;
        }

        self.sorted_blocks.extend(unsorted.iter().map(|block| block.index));
        Some(order::sort_bodies(doc, &unsorted, self.style.blank_lines))
    }

    fn blank_line_edits(&self, doc: &TokenDocument) -> Vec<Edit> {
        let mut edits = Vec::new();
        match self.style.blank_lines {
            BlankLines::Nowhere => {}
            BlankLines::InSortedBlocks => blank::edit_blocks(doc, &self.sorted_blocks, &mut edits),
            BlankLines::Everywhere => blank::edit_file(doc, &mut edits),
        }
        edits
    }
}
