//! Recovery after an error.
//!
//! An error leaves the checker at an unexpected token. It continues after the end of the line, at
//! the closing bracket of an open construct, at the next comma of a list, or at the next item that
//! is not indented, whichever comes first. Nothing is reported twice.

use super::{Checker, Events, Frame, LineBreaks, State};
use crate::syntax::token::TokenKind as T;

impl<E: Events> Checker<'_, E> {
    /// Skips tokens up to a position where the check can continue.
    pub(super) fn recover(&mut self) -> State {
        if self.attribute_begins_line(self.at) && self.leave_brackets() {
            return State::Item;
        }

        let mut depth = 0_usize;
        while let Some(token) = self.tokens.get(self.at).copied() {
            match token.kind {
                kind if kind.opens_group() => depth += 1,
                kind if kind.closes_group() && depth > 0 => depth -= 1,
                kind if kind.closes_group() => {
                    if let Some(state) = self.close_at(kind) {
                        return state;
                    }
                }
                T::Comma if depth == 0 => match self.innermost() {
                    Some(Frame::Tuple | Frame::Call) => {
                        self.at += 1;
                        return State::Operand;
                    }
                    Some(Frame::ObjectKey | Frame::ObjectValue) => {
                        self.at += 1;
                        return State::Key;
                    }
                    _ => {}
                },
                T::Newline | T::LineComment => {
                    if let Some(state) = self.end_line(depth) {
                        return state;
                    }
                }
                _ => {}
            }
            self.at += 1;
        }

        // Constructs that are still open at the end have the same cause.
        while self.pop().is_some() {}
        State::End
    }

    /// Returns the frame that a comma or a line break belongs to, which is never a conditional.
    fn innermost(&self) -> Option<Frame> {
        self.stack.iter().rev().map(|o| o.frame).find(|f| *f != Frame::Conditional)
    }

    /// Returns the state to continue with if recovery ends at this line break. `depth` is the
    /// number of brackets that were opened since the error and not closed.
    fn end_line(&mut self, depth: usize) -> Option<State> {
        if self.item_begins_at_margin(self.at + 1) {
            let open_brackets = depth > 0 || !self.in_body();
            if open_brackets && self.margin_is_top_level() {
                while self.pop().is_some() {}
                return Some(State::Item);
            }
        }

        if depth > 0 {
            return None;
        }
        if self.attribute_begins_line(self.at + 1) && self.leave_brackets() {
            return Some(State::Item);
        }

        match self.innermost() {
            Some(Frame::ObjectKey | Frame::ObjectValue) => {
                self.unwind_to(|f| matches!(f, Frame::ObjectKey | Frame::ObjectValue));
                Some(State::Key)
            }
            None | Some(Frame::Block) => Some(State::Item),
            Some(Frame::Attribute) => {
                self.unwind_to(|f| f == Frame::Block);
                Some(State::Item)
            }
            // The block was probably meant to span lines.
            Some(Frame::OneLineAttribute) => {
                self.unwind_to(|f| f == Frame::OneLineAttribute);
                self.events.close_attribute(self.at);
                self.turn_into(Frame::Block);
                Some(State::Item)
            }
            _ => None,
        }
    }

    /// Whether token `at` starts a line with `name =`. In brackets other than those of an object,
    /// this is the next attribute, and the brackets are not closed.
    fn attribute_begins_line(&self, at: usize) -> bool {
        let kind = |n: usize| self.tokens.get(n).map(|t| t.kind);
        at > 0
            && kind(at - 1).is_some_and(T::ends_line)
            && kind(at) == Some(T::Identifier)
            && kind(at + 1) == Some(T::Equal)
    }

    /// Closes the open brackets of the current value, and its attribute, unless an object or a
    /// template is open. Returns whether it did.
    fn leave_brackets(&mut self) -> bool {
        let body = self.stack.iter().rposition(|o| o.frame == Frame::Block).map_or(0, |n| n + 1);
        let only_brackets = self.stack[body..].iter().all(|o| {
            matches!(
                o.frame,
                Frame::Attribute
                    | Frame::Paren
                    | Frame::Call
                    | Frame::Tuple
                    | Frame::Index
                    | Frame::Conditional
            )
        });
        if only_brackets {
            self.unwind_to(|f| f == Frame::Block);
        }
        only_brackets
    }

    /// Whether only bodies and the value of an attribute are open.
    fn in_body(&self) -> bool {
        matches!(
            self.innermost(),
            None | Some(Frame::Block | Frame::Attribute | Frame::OneLineAttribute)
        )
    }

    /// Whether an item that is not indented is at the top level. It is if all open blocks but the
    /// outermost are indented.
    pub(super) fn margin_is_top_level(&self) -> bool {
        self.stack.iter().filter(|o| o.frame == Frame::Block).skip(1).all(|open| {
            let start = self.tokens[open.token].span.start as usize;
            let line = self.text[..start].rfind('\n').map_or(0, |n| n + 1);
            self.text[line..].starts_with([' ', '\t'])
        })
    }

    /// Whether the line that starts with token `at` is not indented and starts with the header of a
    /// block: a name, labels, a brace.
    pub(super) fn item_begins_at_margin(&self, at: usize) -> bool {
        let Some(first) = self.tokens.get(at) else { return false };
        let start = first.span.start as usize;
        if first.kind != T::Identifier
            || self.text.as_bytes().get(start.wrapping_sub(1)) != Some(&b'\n')
        {
            return false;
        }

        for token in &self.tokens[at + 1..] {
            match token.kind {
                T::Identifier | T::OpenQuote | T::QuotedText | T::CloseQuote | T::BlockComment => {}
                T::OpenBrace => return true,
                _ => return false,
            }
        }
        false
    }

    /// Consumes the closing token here if it closes an open construct.
    fn close_at(&mut self, kind: T) -> Option<State> {
        let found = self.stack.iter().rposition(|o| is_closed_by(o.frame, kind))?;
        let frame = self.stack[found].frame;

        // A bracket cannot close anything outside of the block or the template that contains it.
        let barrier = self.stack[found + 1..]
            .iter()
            .any(|o| matches!(o.frame, Frame::Block | Frame::Quoted | Frame::Heredoc));
        if barrier && !matches!(kind, T::CloseQuote | T::CloseHeredoc) {
            return None;
        }
        // The `}` of a block starts a line. Within a value it is a mistake.
        if frame == Frame::Block && !self.tokens[self.at - 1].kind.ends_line() {
            return None;
        }

        while self.stack.len() > found + 1 {
            self.pop();
        }
        match frame {
            // The body checks what follows its `}`.
            Frame::Block => return Some(State::Item),
            Frame::DirectiveIf | Frame::DirectiveFor => {
                self.turn_into(if frame == Frame::DirectiveIf { Frame::If } else { Frame::For });
                self.line_breaks = LineBreaks::Significant;
                self.at += 1;
                return Some(State::Text);
            }
            _ => {}
        }

        self.pop();
        self.at += 1;
        Some(match frame {
            Frame::Interpolation => State::Text,
            Frame::OneLineAttribute => State::Item,
            _ => State::After,
        })
    }

    /// Closes frames until `stop` returns true for the innermost one, or none is left.
    fn unwind_to(&mut self, stop: impl Fn(Frame) -> bool) {
        while self.stack.last().is_some_and(|o| !stop(o.frame)) {
            self.pop();
        }
    }

    /// Skips to the end of the current template sequence, or to the end of the template if the
    /// sequence is not closed.
    pub(super) fn skip_sequence(&mut self) {
        let mut depth = 0_usize;
        while let Some(kind) = self.peek_raw() {
            match kind {
                T::CloseSequence if depth == 0 => {
                    self.at += 1;
                    return;
                }
                T::CloseQuote | T::CloseHeredoc if depth == 0 => return,
                _ if kind.opens_group() => depth += 1,
                _ if kind.closes_group() => depth = depth.saturating_sub(1),
                _ => {}
            }
            self.at += 1;
        }
    }
}

/// Checks whether a closing token of this `kind` is the one that `frame` ends with.
fn is_closed_by(frame: Frame, kind: T) -> bool {
    match frame {
        Frame::Paren | Frame::Call => kind == T::CloseParen,
        Frame::Tuple | Frame::Index => kind == T::CloseBracket,
        Frame::Block
        | Frame::OneLineAttribute
        | Frame::ObjectKey
        | Frame::ObjectValue
        | Frame::ForKey => kind == T::CloseBrace,
        Frame::ForCollection(object) | Frame::ForValue(object) | Frame::ForCondition(object) => {
            kind == if object { T::CloseBrace } else { T::CloseBracket }
        }
        Frame::Interpolation | Frame::DirectiveIf | Frame::DirectiveFor => kind == T::CloseSequence,
        Frame::Quoted => kind == T::CloseQuote,
        Frame::Heredoc => kind == T::CloseHeredoc,
        _ => false,
    }
}
