//! Layout: the number of spaces before each token, equal to the output of the reference formatter.
//!
//! It never adds, removes or changes a token, a comment or a line break. A line has up to three *cells*: the lead,
//! the assignment from its `=`, and the comment. The cells of consecutive lines are aligned:
//!
//! ```hcl
//! name    = "web" # shown in the console
//! enabled = true  # for now
//! ```
//!
//! This file splits the text into lines and aligns them. `indent` indents them, and `spacing` decides on the spaces
//! between adjacent tokens. `check` detects texts that already have their layout, and `strings` protects the
//! strings of HCL 1.

mod check;
mod indent;
mod spacing;
mod strings;

pub(super) use strings::layout_for_reader;

use super::canonical::Rejection;
use super::checks::check_size;
use crate::syntax::lexer::BYTE_ORDER_MARK;
use crate::syntax::token::{Token, TokenKind};
use indent::{LineNesting, OpenBrackets};
use memchr::memchr;
use spacing::has_space_between;
use unicode_segmentation::UnicodeSegmentation;

/// Buffers that [`layout`] reuses.
#[derive(Default)]
pub(crate) struct Scratch {
    /// Number of spaces before each token.
    spaces: Vec<u32>,
    lines: Vec<LayoutLine>,
    brackets: OpenBrackets,
}

/// The cells of a line, each as the index of its first token.
struct LayoutLine {
    lead: usize,
    assign: Option<usize>,
    comment: Option<usize>,
}

/// Applies the layout to `text`. Returns `None` if that changes nothing.
///
/// `tokens` must be those of `text`, and `text` a valid document. A byte order mark is removed.
/// Spaces after the last token are kept.
pub(crate) fn layout(
    text: &str,
    tokens: &[Token],
    scratch: &mut Scratch,
) -> Result<Option<String>, Rejection> {
    let unit = ColumnUnit::for_text(text);
    if !text.starts_with(BYTE_ORDER_MARK)
        && check::is_laid_out(text, tokens, unit, &mut scratch.brackets)
    {
        return Ok(None);
    }

    scratch.spaces.clear();
    scratch.spaces.reserve(tokens.len());
    scratch.lines.clear();
    scratch.brackets.clear();
    while scratch.spaces.len() < tokens.len() {
        scratch.add_line(text, tokens);
    }

    scratch.align(text, tokens, unit, |line| line.assign);
    scratch.align(text, tokens, unit, |line| line.comment);

    let sizes = tokens
        .iter()
        .zip(&scratch.spaces)
        .map(|(token, &spaces)| token.span.len() + spaces as usize);
    let size = sizes.fold(0, usize::saturating_add);
    check_size(text, size)?;
    Ok(Some(write(text, tokens, &scratch.spaces, size)))
}

impl Scratch {
    /// Adds the next line, and the spaces before its tokens. [`Self::align`] later corrects the spaces before cells.
    fn add_line(&mut self, text: &str, tokens: &[Token]) {
        let first = self.spaces.len();
        self.spaces.push(0);

        let mut assign = None;
        let mut before_left = None;
        let mut left = tokens[first];
        let mut nesting = LineNesting::default();
        nesting.add(left.kind);
        for &right in &tokens[first + 1..] {
            if left.kind.ends_line() {
                break;
            }
            if right.kind == TokenKind::Equal && assign.is_none() {
                assign = Some(self.spaces.len());
                nesting.start_value();
            }
            nesting.add(right.kind);

            self.spaces.push(u32::from(has_space_between(text, before_left, left, right)));
            before_left = Some(left.kind);
            left = right;
        }

        // A value that spans lines is part of the lead.
        if !nesting.is_value_balanced() {
            assign = None;
        }
        if tokens[first].kind != TokenKind::Newline {
            let lead_nesting =
                if assign.is_some() { nesting.before_assign } else { nesting.whole_line };
            self.spaces[first] = self.brackets.add_line(lead_nesting);
        }

        let last = self.spaces.len() - 1;
        let comment = if last > first && left.kind.is_comment() { Some(last) } else { None };
        self.lines.push(LayoutLine { lead: first, assign, comment });
    }

    /// Aligns one cell in each run of consecutive lines that have this cell. It starts one column after the widest
    /// text before it.
    fn align(
        &mut self,
        text: &str,
        tokens: &[Token],
        unit: ColumnUnit,
        cell_of: impl Fn(&LayoutLine) -> Option<usize>,
    ) {
        let Self { spaces, lines, .. } = self;

        for run in lines.chunk_by(|a, b| cell_of(a).is_some() && cell_of(b).is_some()) {
            // Until the widest text is known, `spaces` holds the width of the text before each cell.
            let mut widest = 0;
            for line in run {
                let Some(cell) = cell_of(line) else { break };
                let space_width: u32 = spaces[line.lead..cell].iter().sum();
                let token_width: u32 =
                    tokens[line.lead..cell].iter().map(|token| unit.width(text, *token)).sum();

                spaces[cell] = space_width + token_width;
                widest = widest.max(spaces[cell]);
            }

            for cell in run.iter().map_while(&cell_of) {
                spaces[cell] = widest - spaces[cell] + 1;
            }
        }
    }
}

/// The part of a text that takes one column.
#[derive(Clone, Copy)]
enum ColumnUnit {
    /// A grapheme cluster of Unicode 15.0.
    Grapheme,
    /// A byte. This is faster, and gives the same widths in a text that has only ASCII and no `\r`.
    Byte,
}

impl ColumnUnit {
    fn for_text(text: &str) -> Self {
        let is_plain = text.is_ascii() && memchr(b'\r', text.as_bytes()).is_none();
        if is_plain { Self::Byte } else { Self::Grapheme }
    }

    /// Returns the width of a token in columns.
    #[inline]
    fn width(self, text: &str, token: Token) -> u32 {
        let bytes = token.span.end - token.span.start;
        match self {
            Self::Grapheme if bytes > 1 => count_graphemes(token.text(text)),
            _ => bytes,
        }
    }
}

#[cold]
fn count_graphemes(text: &str) -> u32 {
    if text.is_ascii() && !text.contains('\r') {
        return text.len() as u32;
    }
    text.graphemes(true).count() as u32
}

/// Writes the tokens of `text` with `spaces` before them.
fn write(text: &str, tokens: &[Token], spaces: &[u32], size: usize) -> String {
    let mut out = String::with_capacity(size);
    let start = if text.starts_with(BYTE_ORDER_MARK) { BYTE_ORDER_MARK.len() } else { 0 };
    let (mut copied_end, mut gap_start) = (start, start);

    // Most gaps are right already, so the text is copied in runs between the others.
    for (token, &count) in tokens.iter().zip(spaces) {
        let gap = &text.as_bytes()[gap_start..token.span.start as usize];
        if gap.len() != count as usize || gap.iter().any(|byte| *byte != b' ') {
            out.push_str(&text[copied_end..gap_start]);
            out.extend(std::iter::repeat_n(' ', count as usize));
            copied_end = token.span.start as usize;
        }
        gap_start = token.span.end as usize;
    }

    out.push_str(&text[copied_end..gap_start]);
    out.extend(std::iter::repeat_n(' ', text.len() - gap_start));
    out
}

#[cfg(test)]
mod tests;
