//! Checks in one pass, without storing anything, whether a text already has its layout.
//!
//! ```hcl
//! name    = "web" # shown in the console
//! enabled = true  # for now
//! ```
//!
//! Each of these lines has three *cells*: the *lead* (`name`), the assignment (`= "web"`) and the comment. Consecutive
//! lines with the same kind of cell are a *run*.
//!
//! If the spaces inside of the cells are right, the cells have the widths that the layout would compute. The cells of
//! consecutive lines are then aligned if they all start one column after the widest text before them. If any check
//! fails, `layout` computes everything from the start.

use super::ColumnUnit;
use super::indent::{LineNesting, OpenBrackets};
use super::spacing::{has_space_between, has_space_between_kinds};
use crate::syntax::token::{KINDS, Token, TokenKind};
use memchr::memchr;

/// Checks whether [`layout`](super::layout) would change nothing. `brackets` is only a buffer.
///
/// Inlined into `layout`, it takes a fifth more instructions.
#[inline(never)]
pub(super) fn is_laid_out(
    text: &str,
    tokens: &[Token],
    unit: ColumnUnit,
    brackets: &mut OpenBrackets,
) -> bool {
    brackets.clear();

    // The check is compiled for each unit, since the code for bytes is shorter.
    let has_right_lines = match unit {
        ColumnUnit::Byte => LineChecker::<true>::new(text, tokens).check_all(brackets),
        ColumnUnit::Grapheme => LineChecker::<false>::new(text, tokens).check_all(brackets),
    };
    has_right_lines && !has_tab_outside_of_tokens(text, tokens)
}

/// Checks whether there is a tab between two tokens, or after the last token. [`LineChecker`] takes it for a space.
fn has_tab_outside_of_tokens(text: &str, tokens: &[Token]) -> bool {
    if memchr(b'\t', text.as_bytes()).is_none() {
        return false;
    }

    let gap_starts = std::iter::once(0).chain(tokens.iter().map(|token| token.span.end as usize));
    let gap_ends = tokens.iter().map(|token| token.span.start as usize).chain([text.len()]);
    gap_starts.zip(gap_ends).any(|(start, end)| text[start..end].contains('\t'))
}

/// A cursor that measures a text line by line.
struct LineChecker<'a, const BYTE_IS_COLUMN: bool> {
    text: &'a str,
    tokens: &'a [Token],
    next_token: usize,
    /// The offset of the current line.
    line_start: u32,
}

/// A line whose cells have the right spaces inside.
struct MeasuredLine {
    is_blank: bool,
    /// The number of spaces before its first token.
    indentation: u32,
    /// The number of brackets that its lead opens, minus the number that it closes.
    lead_nesting: i32,
    assign: Option<CellColumns>,
    comment: Option<CellColumns>,
}

/// The position of a cell in its line.
#[derive(Clone, Copy)]
struct CellColumns {
    /// The column at which the text before the cell ends.
    previous_end: u32,
    start: u32,
}

impl<'a, const BYTE_IS_COLUMN: bool> LineChecker<'a, BYTE_IS_COLUMN> {
    fn new(text: &'a str, tokens: &'a [Token]) -> Self {
        Self { text, tokens, next_token: 0, line_start: 0 }
    }

    /// Checks the spaces, the indentation and the alignment of all lines.
    fn check_all(mut self, brackets: &mut OpenBrackets) -> bool {
        let mut assigns = CellRun::default();
        let mut comments = CellRun::default();

        while !self.is_at_end() {
            let Some(line) = self.next_line() else { return false };

            let indentation = if line.is_blank { 0 } else { brackets.add_line(line.lead_nesting) };
            if line.indentation != indentation {
                return false;
            }
            if !assigns.push_and_check(line.assign) || !comments.push_and_check(line.comment) {
                return false;
            }
        }
        assigns.has_minimal_padding() && comments.has_minimal_padding()
    }

    /// Measures the next line. Returns `None` if the spaces inside of its cells are wrong.
    ///
    /// This runs for each token of each file, so most pairs of tokens only take a lookup in [`SIMPLE_SPACES`].
    fn next_line(&mut self) -> Option<MeasuredLine> {
        let first = self.advance()?;
        let indentation = first.span.start - self.line_start;
        let mut assign = None;
        let mut comment = None;
        let mut nesting = LineNesting::default();
        nesting.add(first.kind);

        let mut before_left = None;
        let mut left = first;
        let mut extra_columns = self.extra_columns(first);
        let mut has_right_spaces = true;
        let mut has_ended = first.kind.ends_line();
        while !has_ended && let Some(right) = self.advance() {
            let spaces = right.span.start - left.span.end;
            let simple_spaces = SIMPLE_SPACES[left.kind as usize][right.kind as usize];

            if simple_spaces == NOT_SIMPLE {
                if right.kind == TokenKind::Equal && assign.is_none() {
                    assign = Some(self.cell_between(left, right, extra_columns));
                    nesting.start_value();
                } else if self.is_final_comment(right) {
                    comment = Some(self.cell_between(left, right, extra_columns));
                } else {
                    let has_space = has_space_between(self.text, before_left, left, right);
                    has_right_spaces &= spaces == u32::from(has_space);
                }
                nesting.add(right.kind);
                has_ended = right.kind.ends_line();
            } else {
                has_right_spaces &= spaces == u32::from(simple_spaces);
            }

            extra_columns = extra_columns.wrapping_add(self.extra_columns(right));
            before_left = Some(left.kind);
            left = right;
        }
        self.line_start = left.span.end;

        // A value that spans lines is part of the lead, so there is one space before its `=`.
        if let Some(cell) = assign
            && !nesting.is_value_balanced()
        {
            has_right_spaces &= cell.start == cell.previous_end + 1;
            assign = None;
        }
        if !has_right_spaces {
            return None;
        }

        let is_blank = first.kind == TokenKind::Newline;
        let lead_nesting =
            if assign.is_some() { nesting.before_assign } else { nesting.whole_line };
        Some(MeasuredLine { is_blank, indentation, lead_nesting, assign, comment })
    }

    #[inline]
    fn advance(&mut self) -> Option<Token> {
        let token = *self.tokens.get(self.next_token)?;
        self.next_token += 1;
        Some(token)
    }

    fn is_at_end(&self) -> bool {
        self.next_token == self.tokens.len()
    }

    /// Checks whether the current `token` is a comment after which its line has no other token.
    #[inline]
    fn is_final_comment(&self, token: Token) -> bool {
        token.kind == TokenKind::LineComment
            || (token.kind == TokenKind::BlockComment && self.is_at_end())
    }

    /// Returns the position of a cell that starts with `right`. `extra_columns` is the sum for the line up to `left`.
    #[inline]
    fn cell_between(&self, left: Token, right: Token, extra_columns: u32) -> CellColumns {
        CellColumns {
            previous_end: (left.span.end - self.line_start).wrapping_add(extra_columns),
            start: (right.span.start - self.line_start).wrapping_add(extra_columns),
        }
    }

    /// Returns the columns of a token minus its bytes, modulo 2³².
    #[inline]
    fn extra_columns(&self, token: Token) -> u32 {
        if BYTE_IS_COLUMN {
            return 0;
        }
        ColumnUnit::Grapheme.width(self.text, token).wrapping_sub(token.span.end - token.span.start)
    }
}

/// The cells of consecutive lines, which have to start in one column.
#[derive(Default)]
struct CellRun {
    /// The cell with the widest text before it, or `None` outside of a run.
    widest: Option<CellColumns>,
}

impl CellRun {
    /// Adds the `cell` of the next line, or ends the run if that line has none. Returns whether the cells are aligned.
    fn push_and_check(&mut self, cell: Option<CellColumns>) -> bool {
        let Some(cell) = cell else {
            let has_minimal_padding = self.has_minimal_padding();
            self.widest = None;
            return has_minimal_padding;
        };

        let widest = self.widest.get_or_insert(cell);
        widest.previous_end = widest.previous_end.max(cell.previous_end);
        cell.start == widest.start
    }

    /// Checks whether the cells start one column after the widest text before them.
    fn has_minimal_padding(&self) -> bool {
        self.widest.is_none_or(|widest| widest.start == widest.previous_end + 1)
    }
}

/// The entry in [`SIMPLE_SPACES`] if the kinds of two tokens do not decide on the space, or if the right token can
/// start a cell or a heredoc, end the line, or open or close a bracket.
const NOT_SIMPLE: u8 = u8::MAX;

/// The number of spaces between two tokens, by the kind of the left and then of the right token.
static SIMPLE_SPACES: [[u8; KINDS.len()]; KINDS.len()] = {
    let mut table = [[NOT_SIMPLE; KINDS.len()]; KINDS.len()];
    let mut left = 0;
    while left < KINDS.len() {
        let mut right = 0;
        while right < KINDS.len() {
            let kind = KINDS[right];
            let affects_line = kind.nesting() != 0
                || kind.ends_line()
                || kind.is_comment()
                || matches!(kind, TokenKind::Equal | TokenKind::OpenHeredoc);
            if !affects_line && let Some(has_space) = has_space_between_kinds(KINDS[left], kind) {
                table[left][right] = has_space as u8;
            }
            right += 1;
        }
        left += 1;
    }
    table
};
