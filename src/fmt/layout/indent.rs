//! Indentation, which follows from the brackets that each line opens and closes.
//!
//! A line adds one level, however many brackets it opens:
//!
//! ```hcl
//! tags = merge(var.tags, {
//!   name = "web"
//! })
//! ```

use crate::syntax::token::TokenKind;

/// Number of spaces for each level.
const INDENT: u32 = 2;

/// The levels of indentation. Each has the number of brackets that its line has opened and that are still open.
#[derive(Default)]
pub(super) struct OpenBrackets(Vec<u32>);

impl OpenBrackets {
    pub(super) fn clear(&mut self) {
        self.0.clear();
    }

    /// Adds a line that opens `nesting` brackets more than it closes, and returns the number of spaces before it.
    #[inline]
    pub(super) fn add_line(&mut self, nesting: i32) -> u32 {
        if nesting < 0 {
            self.close(nesting.unsigned_abs());
        }
        let levels = self.0.len() as u32;
        if nesting > 0 {
            self.0.push(nesting.unsigned_abs());
        }
        INDENT * levels
    }

    /// Closes the innermost `count` brackets, and removes each level that has no open bracket left.
    fn close(&mut self, mut count: u32) {
        while let Some(open) = self.0.last_mut() {
            if *open > count {
                *open -= count;
                return;
            }
            count -= *open;
            self.0.pop();
        }
    }
}

/// The number of brackets that the parts of a line open, minus the number that they close.
#[derive(Default)]
pub(super) struct LineNesting {
    /// The count for the whole line, up to a heredoc.
    pub(super) whole_line: i32,
    /// The count before the first `=`, up to a heredoc.
    pub(super) before_assign: i32,
    after_assign: i32,
    has_heredoc: bool,
}

impl LineNesting {
    /// Counts the next token of the line.
    #[inline]
    pub(super) fn add(&mut self, kind: TokenKind) {
        let nesting = kind.nesting();
        self.after_assign += nesting;
        if !self.has_heredoc {
            self.whole_line += nesting;
        }
        self.has_heredoc |= kind == TokenKind::OpenHeredoc;
    }

    /// Notes that the first `=` of the line is reached.
    #[inline]
    pub(super) fn start_value(&mut self) {
        self.before_assign = self.whole_line;
        self.after_assign = 0;
    }

    /// Checks whether the brackets after the `=` are balanced. If not, as in `a = {`, the `=` is not aligned.
    pub(super) fn is_value_balanced(&self) -> bool {
        self.after_assign == 0
    }
}
