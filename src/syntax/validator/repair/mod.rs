//! Repairs the syntax errors that have only one reading, like `and` for `&&`.
//!
//! One missing quote can make valid code look like several slips. So a text is repaired as a whole or not at all: every
//! error needs a repair, and so does every error that the repairs uncover, until the text parses.

pub(super) mod tokens;

use super::slips::{self, MAX_EXPLAINED, starts_with_reference};
use super::{Vocabulary, find_errors, has_given_up};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply};
use crate::span::Span;
use crate::syntax::conflict;
use crate::syntax::lexer::lex;
use crate::syntax::literal::group;
use crate::syntax::token::{Token, TokenKind};

/// Maximum number of times that a text is checked and edited.
const MAX_ROUNDS: usize = 50;

/// What repairs have to know besides the syntax.
pub(crate) trait RepairContext {
    /// Returns the kind of value that an expression has.
    fn kind_of(&self, code: &str) -> ValueKind;

    /// Checks whether the file can call functions, which a file of variable values can't.
    fn has_functions(&self) -> bool;

    /// Returns how many arguments a function needs, or 0 if that is unknown.
    fn required_arguments(&self, function: &str) -> usize;
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ValueKind {
    Unknown,
    Bool,
    /// A list, a tuple, or a set.
    Sequence,
    Other,
}

/// The way from a broken text to one that parses.
pub(crate) struct SyntaxRepair {
    pub(crate) text: String,
    /// The number of errors that were repaired, including those that others hid.
    pub(crate) count: usize,
    /// The spans of errors in the broken text, each with the edits that repair only that error.
    first_repairs: Vec<(Span, Vec<Edit>)>,
    /// The edits of each round, in order.
    rounds: Vec<Vec<Replacement>>,
}

/// The spans of an edit before and after its round.
#[derive(Clone, Copy)]
struct Replacement {
    old: Span,
    new: Span,
}

impl SyntaxRepair {
    /// Returns `None` unless `text` has syntax errors, and all of them can be repaired.
    pub(crate) fn of(
        text: &str,
        vocabulary: Vocabulary,
        context: &dyn RepairContext,
    ) -> Option<Self> {
        if !conflict::find(text).is_empty() {
            return None;
        }

        let mut repair =
            Self { text: text.to_owned(), count: 0, first_repairs: Vec::new(), rounds: Vec::new() };
        while repair.rounds.len() < MAX_ROUNDS {
            let repairs = next_repairs(&repair.text, vocabulary, context)?;
            if repairs.is_empty() {
                return (repair.count > 0).then_some(repair);
            }

            repair.apply_round(&repairs)?;
            if repair.first_repairs.is_empty() {
                repair.first_repairs = repairs;
            }
        }
        None
    }

    /// Returns the edits that repair one `error` of the broken text.
    pub(crate) fn edits_for(&self, error: &Diagnostic) -> Option<&[Edit]> {
        let (_, edits) = self.first_repairs.iter().find(|(span, _)| *span == error.span)?;
        Some(edits)
    }

    /// Returns the span in the repaired text that has the code of a `span` in the broken one.
    pub(crate) fn after(&self, span: Span) -> Span {
        let rounds = self.rounds.iter();
        rounds.fold(span, |span, round| moved(span, round.iter().map(|edit| (edit.old, edit.new))))
    }

    /// The inverse of [`Self::after`].
    pub(crate) fn before(&self, span: Span) -> Span {
        let rounds = self.rounds.iter().rev();
        rounds.fold(span, |span, round| moved(span, round.iter().map(|edit| (edit.new, edit.old))))
    }

    /// Applies the `repairs` that are apart from each other. The others are found again in the next round.
    fn apply_round(&mut self, repairs: &[(Span, Vec<Edit>)]) -> Option<()> {
        let mut edits: Vec<Edit> = Vec::new();
        for (_, next) in repairs {
            if edits.last().is_none_or(|last| last.span.end < next[0].span.start) {
                edits.extend_from_slice(next);
                self.count += 1;
            }
        }
        self.text = apply(&self.text, &edits)?;

        let mut last = Replacement { old: Span::at(0), new: Span::at(0) };
        let replacements = edits.iter().map(|edit| {
            let start = last.new.end + (edit.span.start - last.old.end);
            last = Replacement {
                old: edit.span,
                new: Span { start, end: start + edit.text.len() as u32 },
            };
            last
        });
        self.rounds.push(replacements.collect());
        Some(())
    }
}

/// Returns the first errors of a text with their edits, or `None` if one of them has no repair.
fn next_repairs(
    text: &str,
    vocabulary: Vocabulary,
    context: &dyn RepairContext,
) -> Option<Vec<(Span, Vec<Edit>)>> {
    let tokens = lex(text);
    let mut errors = find_errors(text, &tokens, &mut (), Some(context));
    if errors.is_empty() {
        return Some(Vec::new());
    }
    if has_given_up(&errors) {
        return None;
    }

    errors.truncate(MAX_EXPLAINED);
    let errors = slips::explain(text, &tokens, errors, vocabulary, Some(context));
    if errors.iter().any(|error| may_be_script(error.span, &tokens, text)) {
        return None;
    }

    let with_edits = |error: Diagnostic| {
        Some((error.span, error.fix?.edits)).filter(|(_, edits)| !edits.is_empty())
    };
    errors.into_iter().map(with_edits).collect()
}

/// Checks whether an `error` is in a heredoc's `${…}` that refers to nothing in HCL. That's probably a script's own
/// syntax, which needs `$${` instead of a repair.
fn may_be_script(error: Span, tokens: &[Token], text: &str) -> bool {
    let mut open: Vec<usize> = Vec::new();
    for (position, token) in tokens.iter().take_while(|it| it.span.start < error.start).enumerate()
    {
        if token.kind.opens_group() {
            open.push(position);
        } else if token.kind.closes_group() {
            open.pop();
        }
    }

    open.windows(2).any(|pair| {
        let rest = &tokens[pair[1]..];
        let interpolation = &rest[..group(rest).unwrap_or(rest.len())];
        let is_reference = |[root, dot]: &[Token; 2]| {
            dot.kind == TokenKind::Dot
                && starts_with_reference(&text[root.span.to(dot.span).range()])
        };
        tokens[pair[0]].kind == TokenKind::OpenHeredoc
            && rest[0].kind == TokenKind::OpenInterpolation
            && !interpolation.array_windows().any(is_reference)
    })
}

/// Moves a span across `edits`, which are pairs of spans on its side and on the other. If an edit has a part of it, it
/// grows to cover the whole edit, so that no part of a secret is left out.
fn moved(span: Span, edits: impl Iterator<Item = (Span, Span)>) -> Span {
    let mut result = span;
    for (from, to) in edits {
        if from.start <= span.start {
            result.start =
                if span.start < from.end { to.start } else { span.start - from.end + to.end };
        }
        if from.start < span.end {
            result.end = span.end.saturating_sub(from.end) + to.end;
        }
    }
    Span { start: result.start.min(result.end), ..result }
}

#[cfg(test)]
mod tests;
