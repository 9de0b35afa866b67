//! The stack of the constructs that are open at the next token.

use super::{Events, SyntaxChecker};
use crate::syntax::token::TokenKind;

/// An open bracket, or a construct whose next part is still missing.
#[derive(Clone, Copy)]
pub(super) struct Frame {
    pub(super) kind: FrameKind,
    /// The position of the token that starts the frame, such as a bracket or the name of an attribute.
    pub(super) start: usize,
    /// How line breaks count outside of the frame.
    outer_line_breaks: LineBreaks,
}

/// The kind of a frame. In the examples, `…` is the part that the checker is in.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum FrameKind {
    /// `block { … }`, with a body that spans lines.
    Block,
    /// `name = …`
    Attribute,
    /// `block { name = … }`, on one line.
    OneLineAttribute,
    /// `(…)`
    Parentheses,
    /// `function(…)`
    Call,
    /// `[…]`
    Tuple,
    /// `value[…]`
    Index,
    /// `{ … = value }`
    ObjectKey,
    /// `{ key = … }`
    ObjectValue,
    /// `[for item in … : value]`
    ForCollection(ForKind),
    /// `{ for item in list : … => value }`
    ForKey,
    /// `[for item in list : …]`
    ForValue(ForKind),
    /// `[for item in list : value if …]`
    ForCondition(ForKind),
    /// `condition ? … : value`
    Conditional,
    /// `"…"`
    Quoted,
    /// The text after `<<EOT`.
    Heredoc,
    /// `${…}`
    Interpolation,
    /// `%{ if … }`
    IfHeader,
    /// `%{ for item in … }`
    ForHeader,
    /// `%{ if condition }…%{ endif }`, before any `%{ else }`.
    IfBody,
    /// `%{ else }…%{ endif }`
    ElseBody,
    /// `%{ for item in list }…%{ endfor }`
    ForBody,
    /// The text after an unknown directive, which may have a matching end.
    UnknownDirective,
}

/// The kind of value that a `for` expression creates.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum ForKind {
    /// `[for item in list : value]`
    Tuple,
    /// `{ for item in list : key => value }`
    Object,
}

/// Whether a line break ends an item. It does not inside most brackets.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum LineBreaks {
    Significant,
    Ignored,
}

impl FrameKind {
    /// Returns the token that ends a frame of this kind, if a single token does.
    pub(super) fn closing_token(self) -> Option<TokenKind> {
        match self {
            Self::Parentheses | Self::Call => Some(TokenKind::CloseParen),
            Self::Tuple | Self::Index => Some(TokenKind::CloseBracket),
            Self::Block
            | Self::OneLineAttribute
            | Self::ObjectKey
            | Self::ObjectValue
            | Self::ForKey => Some(TokenKind::CloseBrace),
            Self::ForCollection(kind) | Self::ForValue(kind) | Self::ForCondition(kind) => {
                Some(kind.closing_token())
            }
            Self::Interpolation | Self::IfHeader | Self::ForHeader => {
                Some(TokenKind::CloseSequence)
            }
            Self::Quoted => Some(TokenKind::CloseQuote),
            Self::Heredoc => Some(TokenKind::CloseHeredoc),
            Self::Attribute
            | Self::Conditional
            | Self::IfBody
            | Self::ElseBody
            | Self::ForBody
            | Self::UnknownDirective => None,
        }
    }

    pub(super) fn is_template(self) -> bool {
        matches!(self, Self::Quoted | Self::Heredoc)
    }
}

impl ForKind {
    #[inline]
    pub(super) fn closing_token(self) -> TokenKind {
        match self {
            Self::Tuple => TokenKind::CloseBracket,
            Self::Object => TokenKind::CloseBrace,
        }
    }
}

impl<E: Events> SyntaxChecker<'_, E> {
    /// Opens a frame that starts with the token at `start`. `line_breaks` applies inside of it.
    pub(super) fn push(&mut self, kind: FrameKind, start: usize, line_breaks: LineBreaks) {
        if kind == FrameKind::ObjectKey {
            self.events.open_object();
        }
        self.stack.push(Frame { kind, start, outer_line_breaks: self.line_breaks });
        self.line_breaks = line_breaks;
    }

    /// Closes the innermost frame.
    #[inline]
    pub(super) fn pop(&mut self) -> Option<Frame> {
        let frame = self.stack.pop()?;
        self.line_breaks = frame.outer_line_breaks;

        match frame.kind {
            FrameKind::Attribute => self.events.close_attribute(self.position),
            FrameKind::OneLineAttribute => {
                self.events.close_attribute(self.position);
                self.events.close_block(self.position);
            }
            FrameKind::Block => self.events.close_block(self.position),
            FrameKind::ObjectKey | FrameKind::ObjectValue => self.events.close_object(),
            _ => {}
        }
        Some(frame)
    }

    /// Closes the innermost frames, until only `depth` frames are open.
    pub(super) fn pop_to_depth(&mut self, depth: usize) {
        while self.stack.len() > depth {
            self.pop();
        }
    }

    pub(super) fn pop_all(&mut self) {
        self.pop_to_depth(0);
    }

    /// Changes the innermost frame to the next part of the same construct.
    pub(super) fn continue_with(&mut self, kind: FrameKind) {
        if let Some(frame) = self.stack.last_mut() {
            frame.kind = kind;
        }
    }

    #[inline]
    pub(super) fn innermost_kind(&self) -> Option<FrameKind> {
        self.stack.last().map(|frame| frame.kind)
    }

    /// Returns the position of the token that starts the innermost frame.
    pub(super) fn innermost_start(&self) -> usize {
        self.stack.last().map_or(0, |frame| frame.start)
    }

    /// Returns the frame that a comma or a line break belongs to, which is never a conditional.
    pub(super) fn enclosing_frame(&self) -> Option<&Frame> {
        self.stack.iter().rfind(|frame| frame.kind != FrameKind::Conditional)
    }

    pub(super) fn enclosing_kind(&self) -> Option<FrameKind> {
        self.enclosing_frame().map(|frame| frame.kind)
    }
}
