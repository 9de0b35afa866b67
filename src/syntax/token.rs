//! Tokens of HCL native syntax and their kinds.

use crate::span::Span;

/// Kind of a token.
///
/// Tokens cover the whole text except spaces and tabs between them, and a byte order mark.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[repr(u8)]
pub(crate) enum TokenKind {
    /// `\n` or `\r\n`.
    Newline,
    /// `#` or `//` up to the end of its line, including the line break.
    LineComment,
    /// `/*` to `*/`.
    BlockComment,
    /// A name or keyword: `subnet`, `for`, `true`.
    Identifier,
    /// A number, which can be invalid.
    Number,

    /// `{`
    OpenBrace,
    /// `}` that does not end a template sequence.
    CloseBrace,
    /// `[`
    OpenBracket,
    /// `]`
    CloseBracket,
    /// `(`
    OpenParen,
    /// `)`
    CloseParen,

    /// `"` that starts a quoted template.
    OpenQuote,
    /// Text of a quoted template, with escapes as written.
    QuotedText,
    /// `"` that ends a quoted template.
    CloseQuote,
    /// `<<EOT` or `<<-EOT` and its line break.
    OpenHeredoc,
    /// Text of a heredoc.
    HeredocText,
    /// The last line of a heredoc without its line break: the marker with spaces around it.
    CloseHeredoc,
    /// `${` or `${~`.
    OpenInterpolation,
    /// `%{` or `%{~`.
    OpenDirective,
    /// `}` or `~}` that ends an interpolation or a directive.
    CloseSequence,

    /// `.`
    Dot,
    /// `,`
    Comma,
    /// `...`
    Ellipsis,
    /// `:`
    Colon,
    /// `::`
    DoubleColon,
    /// `?`
    Question,
    /// `=`
    Equal,
    /// `=>`
    FatArrow,
    /// `*`
    Star,
    /// `/`
    Slash,
    /// `+`
    Plus,
    /// `-`
    Minus,
    /// `%`
    Percent,
    /// `==`
    EqualEqual,
    /// `!=`
    BangEqual,
    /// `<`
    Less,
    /// `>`
    Greater,
    /// `<=`
    LessEqual,
    /// `>=`
    GreaterEqual,
    /// `&&`
    AndAnd,
    /// `||`
    OrOr,
    /// `!`
    Bang,

    /// Adjacent characters that cannot start any token.
    Unknown,
}

/// All kinds, in the order of their discriminants.
pub(crate) const KINDS: [TokenKind; 43] = [
    TokenKind::Newline,
    TokenKind::LineComment,
    TokenKind::BlockComment,
    TokenKind::Identifier,
    TokenKind::Number,
    TokenKind::OpenBrace,
    TokenKind::CloseBrace,
    TokenKind::OpenBracket,
    TokenKind::CloseBracket,
    TokenKind::OpenParen,
    TokenKind::CloseParen,
    TokenKind::OpenQuote,
    TokenKind::QuotedText,
    TokenKind::CloseQuote,
    TokenKind::OpenHeredoc,
    TokenKind::HeredocText,
    TokenKind::CloseHeredoc,
    TokenKind::OpenInterpolation,
    TokenKind::OpenDirective,
    TokenKind::CloseSequence,
    TokenKind::Dot,
    TokenKind::Comma,
    TokenKind::Ellipsis,
    TokenKind::Colon,
    TokenKind::DoubleColon,
    TokenKind::Question,
    TokenKind::Equal,
    TokenKind::FatArrow,
    TokenKind::Star,
    TokenKind::Slash,
    TokenKind::Plus,
    TokenKind::Minus,
    TokenKind::Percent,
    TokenKind::EqualEqual,
    TokenKind::BangEqual,
    TokenKind::Less,
    TokenKind::Greater,
    TokenKind::LessEqual,
    TokenKind::GreaterEqual,
    TokenKind::AndAnd,
    TokenKind::OrOr,
    TokenKind::Bang,
    TokenKind::Unknown,
];

/// [`TokenKind::nesting`] of every kind.
static NESTING: [i8; KINDS.len()] = {
    let mut table = [0; KINDS.len()];
    table[TokenKind::OpenBrace as usize] = 1;
    table[TokenKind::OpenBracket as usize] = 1;
    table[TokenKind::OpenParen as usize] = 1;
    table[TokenKind::OpenInterpolation as usize] = 1;
    table[TokenKind::OpenDirective as usize] = 1;
    table[TokenKind::CloseBrace as usize] = -1;
    table[TokenKind::CloseBracket as usize] = -1;
    table[TokenKind::CloseParen as usize] = -1;
    table[TokenKind::CloseSequence as usize] = -1;
    table
};

/// A token: its kind and the bytes it covers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Token {
    /// Kind of the token.
    pub(crate) kind: TokenKind,
    /// Position in the source.
    pub(crate) span: Span,
}

impl Token {
    /// Returns the text of the token. `source` must be the text that was lexed.
    #[inline]
    pub(crate) fn text(self, source: &str) -> &str {
        &source[self.span.range()]
    }
}

impl TokenKind {
    /// Checks whether this is a line comment or a block comment.
    pub(crate) const fn is_comment(self) -> bool {
        matches!(self, Self::LineComment | Self::BlockComment)
    }

    /// Checks whether this ends a line. A line comment includes its line break.
    pub(crate) const fn ends_line(self) -> bool {
        matches!(self, Self::Newline | Self::LineComment)
    }

    /// Checks whether this is an opening bracket or the start of a template sequence.
    pub(crate) const fn opens(self) -> bool {
        self.nesting() > 0
    }

    /// Checks whether this is a closing bracket or the end of a template sequence.
    pub(crate) const fn closes(self) -> bool {
        self.nesting() < 0
    }

    /// Like [`Self::opens`], but also for the start of a string or a heredoc.
    pub(crate) const fn opens_group(self) -> bool {
        matches!(self, Self::OpenQuote | Self::OpenHeredoc) || self.opens()
    }

    /// Like [`Self::closes`], but also for the end of a string or a heredoc.
    pub(crate) const fn closes_group(self) -> bool {
        matches!(self, Self::CloseQuote | Self::CloseHeredoc) || self.closes()
    }

    /// Checks whether this can be a part of the label of a block: a name, or a part of a plain string.
    #[inline]
    pub(super) const fn is_in_label(self) -> bool {
        matches!(self, Self::Identifier | Self::OpenQuote | Self::QuotedText | Self::CloseQuote)
    }

    /// Returns the change in the number of open brackets and template sequences: 1, 0 or -1.
    #[inline]
    pub(crate) const fn nesting(self) -> i32 {
        NESTING[self as usize] as i32
    }

    /// Checks whether this is a binary operator. `-` can also be unary.
    pub(crate) const fn is_binary_operator(self) -> bool {
        matches!(
            self,
            Self::Star
                | Self::Slash
                | Self::Plus
                | Self::Minus
                | Self::Percent
                | Self::EqualEqual
                | Self::BangEqual
                | Self::Less
                | Self::Greater
                | Self::LessEqual
                | Self::GreaterEqual
                | Self::AndAnd
                | Self::OrOr
        )
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn token_kinds_have_their_index() {
        for (number, kind) in KINDS.into_iter().enumerate() {
            assert_eq!(kind as usize, number);
        }
        assert_eq!(KINDS.len(), TokenKind::Unknown as usize + 1);
    }
}
