//! Helps for a wrong or missing token that come with their repair. They need the state of the checker, which the
//! patterns in `slips` can't see.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::Edit;
use crate::span::Span;
use crate::syntax::edit::line_break;
use crate::syntax::literal::is_trivia;
use crate::syntax::misquoted::lone_words;
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::validator::frame::{ForKind, FrameKind};
use crate::syntax::validator::{Events, SyntaxChecker};

/// Maximum number of tokens that are searched for the rest of a call or a condition.
const MAX_DISTANCE: usize = 500;

/// Number of tokens on each side of a gap that show whether its neighbors are bare words.
const MAX_NEIGHBORS: usize = 50;

/// A help, with the edit that follows it if there is only one way to.
pub(in crate::syntax::validator) struct TokenHelp<'h> {
    text: &'h str,
    edit: Option<Edit>,
}

impl<'h> TokenHelp<'h> {
    pub(in crate::syntax::validator) fn new(text: &'h str, edit: impl Into<Option<Edit>>) -> Self {
        Self { text, edit: edit.into() }
    }
}

impl<'h> From<&'h str> for TokenHelp<'h> {
    fn from(text: &'h str) -> Self {
        Self { text, edit: None }
    }
}

impl<E: Events> SyntaxChecker<'_, E> {
    /// Gives an error its `help`, which becomes a fix if the text is being repaired.
    pub(in crate::syntax::validator) fn add_help(
        &self,
        error: Diagnostic,
        help: Option<TokenHelp<'_>>,
    ) -> Diagnostic {
        let Some(TokenHelp { text, edit }) = help else { return error };
        let edit = edit.filter(|_| self.repair_context.is_some());
        error.help(text).fix_from_help(edit.map(|edit| [edit]))
    }

    /// Returns a help that replaces the next token with `code`.
    pub(in crate::syntax::validator) fn replace_token<'h>(
        &self,
        help: &'h str,
        code: &str,
    ) -> TokenHelp<'h> {
        TokenHelp::new(help, Edit::replace(self.next_span(), code))
    }

    /// Returns a help that removes the next token, with the blanks before it.
    pub(in crate::syntax::validator) fn remove_token<'h>(&self, help: &'h str) -> TokenHelp<'h> {
        let Span { start, end } = self.next_span();
        let before = self.text[..start as usize].trim_end_matches([' ', '\t']);
        TokenHelp::new(help, Edit::delete(Span { start: before.len() as u32, end }))
    }

    /// Returns a help that replaces the next token, and the blanks after it, with a line break.
    pub(in crate::syntax::validator) fn break_line<'h>(&self, help: &'h str) -> TokenHelp<'h> {
        let line = self.line_before(self.position);
        let indentation = &line[..line.len() - line.trim_start().len()];
        let newline = line_break(self.text);

        let span = Span { end: self.tokens[self.position + 1].span.start, ..self.next_span() };
        TokenHelp::new(help, Edit::replace(span, [newline, indentation].concat()))
    }

    /// Returns a help that inserts a comma before the next token.
    pub(in crate::syntax::validator) fn insert_comma<'h>(&self, help: &'h str) -> TokenHelp<'h> {
        let mut code_before =
            self.tokens[..self.position].iter().rev().filter(|token| !is_trivia(token.kind));
        let previous = code_before.next().filter(|previous| self.lacks_only_comma(**previous));
        TokenHelp::new(help, previous.map(|previous| Edit::insert(previous.span.end as usize, ",")))
    }

    /// Checks whether an operator is no likely reading of the gap between `previous` and the next token.
    fn lacks_only_comma(&self, previous: Token) -> bool {
        let next = self.tokens[self.position];
        let gap = &self.text[previous.span.end as usize..next.span.start as usize];

        // A comma can't follow the end of a heredoc on its line. Without a gap, a quote or a dot is as likely to be missing.
        if self.repair_context.is_none()
            || previous.kind == TokenKind::CloseHeredoc
            || gap.is_empty()
        {
            return false;
        }

        // Bare words may be one text without its quotes.
        let nearby = &self.tokens[self.position.saturating_sub(MAX_NEIGHBORS)
            ..self.tokens.len().min(self.position + MAX_NEIGHBORS)];
        if lone_words(nearby, self.text)
            .iter()
            .any(|word| [previous.span, next.span].contains(&word.span))
        {
            return false;
        }

        if self.has_line_that_continues() {
            return false;
        }

        gap.contains('\n')
            || (previous.kind == TokenKind::CloseQuote && next.kind == TokenKind::OpenQuote)
            || match self.enclosing_kind() {
                Some(FrameKind::Call) => self.call_lacks_argument(),
                // In `{ a = b c = 1 }`, the value may be missing a part instead.
                Some(FrameKind::ObjectValue) => {
                    self.is_assignment(self.position) && previous.kind != TokenKind::Identifier
                }
                _ => false,
            }
    }

    /// Checks whether the enclosing brackets have a line like `-1` or `[0]` that continues the value above it. That's
    /// valid, but next to a missing comma, it's more likely another item.
    fn has_line_that_continues(&self) -> bool {
        use TokenKind::{Comma, Minus, OpenBracket, OpenParen};

        let Some(frame) = self.enclosing_frame() else { return false };
        let (mut depth, mut previous, mut starts_line) = (0, Comma, false);
        for (position, token) in self.tokens.iter().enumerate().skip(frame.start + 1) {
            if is_trivia(token.kind) {
                starts_line |= token.kind.ends_line();
                continue;
            }

            let could_continue = matches!(token.kind, Minus | OpenParen)
                || (token.kind == OpenBracket && !self.starts_for_list(position));
            if depth == 0 && starts_line && could_continue && previous != Comma {
                return true;
            }
            depth += i32::from(token.kind.opens_group()) - i32::from(token.kind.closes_group());
            if depth < 0 {
                break;
            }
            (previous, starts_line) = (token.kind, false);
        }
        false
    }

    /// Checks whether the enclosing call has fewer commas than its function needs.
    fn call_lacks_argument(&self) -> bool {
        let (Some(context), Some(call)) = (self.repair_context, self.enclosing_frame()) else {
            return false;
        };
        let commas =
            self.tokens_at_same_depth(call.start + 1).filter(|kind| *kind == TokenKind::Comma);
        commas.count() + 1 < context.required_arguments(self.text_at(call.start - 1))
    }

    /// Checks whether the `=` at the position `equal` compares two values. It could also name an argument, set a key, or
    /// start another attribute.
    pub(in crate::syntax::validator) fn is_comparison(&self, equal: usize) -> bool {
        use TokenKind::{AndAnd, Comma, Dot, Identifier, OrOr, Question};

        let mut rest =
            self.tokens_at_same_depth(equal).take_while(|kind| *kind != Comma && !kind.ends_line());
        if rest.any(|kind| matches!(kind, Question | AndAnd | OrOr)) {
            return true;
        }

        let follows_name = self.kind_at(equal - 1) == Some(Identifier)
            && self.kind_at(equal.wrapping_sub(2)) != Some(Dot);
        match self.innermost_kind() {
            Some(FrameKind::ForCondition(_) | FrameKind::IfHeader) => true,
            Some(
                FrameKind::Attribute
                | FrameKind::OneLineAttribute
                | FrameKind::Parentheses
                | FrameKind::ForValue(ForKind::Tuple),
            ) => !follows_name && self.kind_at(equal - 1) != Some(TokenKind::CloseQuote),
            _ => false,
        }
    }

    /// Returns the kinds of the tokens from `start` to the end of the enclosing brackets, without those in other brackets.
    fn tokens_at_same_depth(&self, start: usize) -> impl Iterator<Item = TokenKind> {
        let mut depth = 0;
        let inside = self.tokens[start..].iter().take(MAX_DISTANCE).map_while(move |token| {
            depth += token.kind.nesting();
            (depth >= 0).then_some((depth, token.kind))
        });
        inside.filter(|(depth, _)| *depth == 0).map(|(_, kind)| kind)
    }
}
