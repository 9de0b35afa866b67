//! Skips the rest of a top-level item whose quotes or brackets don't pair up.
//!
//! ```hcl
//! variable "oven" {
//!   type = object({
//!     heat = optionalnumber, 180) # from here on, every bracket closes the wrong thing
//!   })
//! }
//! ```
//!
//! Only the first error in such an item is reliable. The check resumes at the next item that isn't indented.

use super::frame::FrameKind;
use super::{Events, SyntaxChecker};
use crate::syntax::misquoted::end_of_multiline_string;
use crate::syntax::token::TokenKind;

/// Whether the quotes and brackets of a top-level item pair up.
#[derive(Clone, Copy)]
pub(super) enum Balance {
    Paired,
    Unpaired,
    /// They do up to a string that is still open at the token `line_end`.
    OpenString {
        line_end: usize,
    },
}

impl<E: Events> SyntaxChecker<'_, E> {
    /// Moves to the next top-level item if the one with the last error is unbalanced, and returns whether it did.
    #[cold]
    pub(super) fn skip_unbalanced_item(&mut self) -> bool {
        // An open value can have reached the next item already.
        let attribute = self.stack.iter().rfind(|frame| frame.kind == FrameKind::Attribute);
        let inside = attribute.map_or(self.position.saturating_sub(1), |frame| frame.start);
        let start = self.unindented_name_before(inside);

        // In a file without indentation, that's only a nested item.
        let outermost =
            self.stack.first().map_or(start, |frame| self.unindented_name_before(frame.start));
        if self.is_balanced(start) || self.is_balanced(outermost) {
            return false;
        }

        let next_item = self.next_top_level_item(start);
        let end = if next_item < self.tokens.len() { next_item - 1 } else { next_item };
        self.position = self.end_of_line().min(end);
        self.pop_until(FrameKind::Block);
        self.position = end;
        self.pop_all();
        true
    }

    /// Checks whether all quotes and brackets pair up in the top-level item at `start`, as far as they can have
    /// caused the last error.
    fn is_balanced(&mut self, start: usize) -> bool {
        // A file of another format can be a single item with hundreds of errors.
        let balance = self.balances.get(&start).copied().unwrap_or_else(|| self.balance_of(start));
        self.balances.insert(start, balance);

        match balance {
            Balance::Paired => true,
            Balance::Unpaired => false,
            // A string that's left open on a later line is a separate mistake.
            Balance::OpenString { line_end } => line_end > self.end_of_line(),
        }
    }

    fn balance_of(&self, start: usize) -> Balance {
        let mut open: Vec<usize> = Vec::new();
        for (position, token) in self.tokens.iter().enumerate().skip(start) {
            if open.is_empty() && position > start && self.is_unindented_name(position) {
                break;
            }

            let expected = open.last().map(|&opening| counterpart(self.tokens[opening].kind));
            if token.kind.opens_group() {
                open.push(position);
            } else if Some(token.kind) == expected {
                open.pop();
            } else if token.kind.closes_group() {
                return Balance::Unpaired;
            } else if expected == Some(TokenKind::CloseQuote) && token.kind.ends_line() {
                return Balance::OpenString { line_end: position };
            }
        }
        if open.is_empty() { Balance::Paired } else { Balance::Unpaired }
    }

    /// Returns the position of the next newline.
    fn end_of_line(&self) -> usize {
        self.position_after(self.position, |kind| !kind.ends_line())
    }

    /// Returns the position of the first top-level item after the broken one at `start`, or the end of the tokens.
    fn next_top_level_item(&self, start: usize) -> usize {
        let current_line =
            (0..=self.position).rfind(|&position| self.follows_line_break(position)).unwrap_or(0);
        let line_start = self
            .tokens
            .get(current_line)
            .map_or(self.text.len(), |token| token.span.start as usize);
        let mut earliest_offset =
            line_start + end_of_multiline_string(&self.text[line_start..]).unwrap_or(0);
        let mut open_templates = 0_usize;

        // In a block, an attribute that isn't indented is more likely a line of a broken string.
        let mut is_in_block = !self.is_assignment(start);

        for (position, token) in self.tokens.iter().enumerate().skip(start + 1) {
            let starts_item = || {
                self.is_unindented_block_header(position)
                    || (!is_in_block
                        && self.is_unindented(position)
                        && self.is_assignment(position))
            };

            match token.kind {
                // Until these are closed, the lexer misreads the code.
                TokenKind::OpenHeredoc
                | TokenKind::OpenInterpolation
                | TokenKind::OpenDirective => open_templates += 1,
                TokenKind::CloseHeredoc | TokenKind::CloseSequence => {
                    open_templates = open_templates.saturating_sub(1);
                }
                TokenKind::CloseBrace if self.is_unindented(position) => is_in_block = false,
                _ if (token.span.start as usize) < earliest_offset || open_templates > 0 => {}
                _ if starts_item() => match self.end_of_block_around(position) {
                    Some(brace) => earliest_offset = brace,
                    None => return position,
                },
                _ => {}
            }
        }
        self.tokens.len()
    }

    /// Returns the offset of a surplus `}` which shows that the item at `start` is nested, although it isn't indented.
    fn end_of_block_around(&self, start: usize) -> Option<usize> {
        let mut depth = 0_usize;
        for (position, token) in self.tokens.iter().enumerate().skip(start) {
            match token.kind {
                TokenKind::OpenBrace => depth += 1,
                TokenKind::CloseBrace if depth == 0 => return Some(token.span.start as usize),
                TokenKind::CloseBrace => depth -= 1,
                // Few nested blocks have labels, so a later `}` is a separate mistake.
                TokenKind::OpenQuote
                    if self.is_unindented_name(position - 1)
                        && !matches!(
                            self.tokens[position - 1].text(self.text),
                            "dynamic" | "provisioner"
                        ) =>
                {
                    return None;
                }
                _ => {}
            }
        }
        None
    }

    /// Returns the position of the last name up to `position` that starts an unindented line.
    fn unindented_name_before(&self, position: usize) -> usize {
        (0..=position).rfind(|&earlier| self.is_unindented_name(earlier)).unwrap_or(0)
    }

    /// Checks whether a header such as `variable "name" {` is at `position`, right after a line break.
    pub(super) fn is_unindented_block_header(&self, position: usize) -> bool {
        let is_in_header = |kind: TokenKind| kind.is_in_label() || kind == TokenKind::BlockComment;
        self.is_unindented_name(position)
            && self.kind_at(self.position_after(position + 1, is_in_header))
                == Some(TokenKind::OpenBrace)
    }

    fn is_unindented_name(&self, position: usize) -> bool {
        self.kind_at(position) == Some(TokenKind::Identifier) && self.is_unindented(position)
    }

    fn is_unindented(&self, position: usize) -> bool {
        self.text[..self.tokens[position].span.start as usize].ends_with('\n')
    }
}

/// Returns the token that closes an opening quote or bracket.
const fn counterpart(opening: TokenKind) -> TokenKind {
    match opening {
        TokenKind::OpenBrace => TokenKind::CloseBrace,
        TokenKind::OpenBracket => TokenKind::CloseBracket,
        TokenKind::OpenParen => TokenKind::CloseParen,
        TokenKind::OpenQuote => TokenKind::CloseQuote,
        TokenKind::OpenHeredoc => TokenKind::CloseHeredoc,
        _ => TokenKind::CloseSequence,
    }
}
