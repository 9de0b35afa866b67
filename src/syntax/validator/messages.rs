//! What the messages of all syntax errors share: the form `expected X, found Y`, and the choice of a
//! help.

use super::repair::tokens::TokenHelp;
use super::{Events, SyntaxChecker};
use crate::diagnostic::Diagnostic;
use crate::messages::syntax_error::{error, plain_error};
use crate::span::Span;
use crate::syntax::token::TokenKind;

/// Maximum number of characters of a token in a message.
const MAX_TOKEN_LENGTH: usize = 40;

pub(super) const CONTINUATION_HELP: &str =
    "put the whole expression in parentheses to continue it on the next line";

impl<E: Events> SyntaxChecker<'_, E> {
    /// Returns an error at the next token: `expected X, found Y`. `expected` must only describe
    /// syntax, so that the message can be shown at a secret if the token is a delimiter.
    pub(super) fn expected(&mut self, expected: &str) -> Diagnostic {
        let diagnostic = self.expected_quoting_source(expected);
        if self.peek().is_none_or(is_delimiter) {
            diagnostic.quoting_no_secret()
        } else {
            diagnostic
        }
    }

    /// Like [`Self::expected`], for a message that may quote a part of a secret.
    pub(super) fn expected_quoting_source(&mut self, expected: &str) -> Diagnostic {
        let found = self.describe_next_token();
        error(self.error_span(), format!("expected {expected}, found {found}"))
    }

    pub(super) fn describe_next_token(&mut self) -> String {
        let description = match self.peek() {
            None => "the end of the file",
            Some(TokenKind::Newline | TokenKind::LineComment) => "the end of the line",
            Some(TokenKind::OpenQuote) => "a quoted string",
            Some(TokenKind::OpenHeredoc) => "a heredoc",
            Some(TokenKind::QuotedText | TokenKind::HeredocText) => "template text",
            Some(TokenKind::CloseQuote) => "the end of the string",
            Some(TokenKind::CloseHeredoc) => "the end of the heredoc",
            Some(_) => return describe_source(self.text_at(self.position)),
        };
        description.to_owned()
    }

    /// Returns the span of the next token, or only its start if it is a line comment or a line
    /// break.
    fn error_span(&mut self) -> Span {
        let is_at_line_end = self.peek().is_some_and(TokenKind::ends_line);
        let span = self.next_span();
        if is_at_line_end { Span { end: span.start, ..span } } else { span }
    }

    /// Adds `help`, if there is one, to an error at the next token. If that token is known from
    /// another language, the help for that syntax is added instead.
    pub(super) fn with_help<'h>(
        &mut self,
        diagnostic: Diagnostic,
        help: impl Into<Option<&'h str>>,
    ) -> Box<Diagnostic> {
        self.with_repair(diagnostic, help.into().map(TokenHelp::from))
    }

    /// Like [`Self::with_help`], for a help that may have an edit.
    pub(super) fn with_repair(
        &mut self,
        diagnostic: Diagnostic,
        help: Option<TokenHelp<'_>>,
    ) -> Box<Diagnostic> {
        let help = self.foreign_help().or(help);
        Box::new(self.add_help(diagnostic, help))
    }

    /// Returns the kind of the token before the next one.
    pub(super) fn previous_kind(&self) -> Option<TokenKind> {
        self.kind_at(self.position.checked_sub(1)?)
    }

    /// Checks whether the next token is the last one of its line.
    pub(super) fn is_at_last_token_of_line(&self) -> bool {
        self.kind_at(self.position + 1).is_none_or(TokenKind::ends_line)
    }

    /// Checks whether `name =` starts at `position`.
    pub(super) fn is_assignment(&self, position: usize) -> bool {
        self.kind_at(position) == Some(TokenKind::Identifier)
            && self.kind_at(position + 1) == Some(TokenKind::Equal)
    }
}

pub(super) fn too_many_errors(span: Span) -> Diagnostic {
    plain_error(span, "too many errors; the rest of the file was not checked")
        .help("check that this is an HCL file")
}

pub(super) fn unclosed_comment(opening: Span) -> Diagnostic {
    error(opening, "this comment is never closed").help("add `*/` where it ends")
}

/// Quotes the text of a token, or names its first character if that may be hard to see.
fn describe_source(text: &str) -> String {
    if let Some(first) = text.chars().next()
        && (first.is_control() || (!first.is_ascii() && !first.is_alphanumeric()))
    {
        return format!("the character U+{:04X}", u32::from(first));
    }

    let shortened: String = text.chars().take(MAX_TOKEN_LENGTH).collect();
    format!("`{shortened}`")
}

fn is_delimiter(kind: TokenKind) -> bool {
    matches!(
        kind,
        TokenKind::Newline
            | TokenKind::LineComment
            | TokenKind::OpenQuote
            | TokenKind::CloseQuote
            | TokenKind::OpenHeredoc
            | TokenKind::CloseHeredoc
            | TokenKind::OpenBrace
            | TokenKind::CloseBrace
            | TokenKind::OpenBracket
            | TokenKind::CloseBracket
            | TokenKind::CloseParen
            | TokenKind::Comma
    )
}
