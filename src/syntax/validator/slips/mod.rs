//! Explains syntax errors that come from the habits of other languages.
//!
//! The checker stops at one token, which rarely shows what was meant. So the code around each error is matched
//! against the patterns in `slips.txt`:
//!
//! ```text
//! TERM in TERM2  →  contains(TERM2, TERM)
//! ```
//!
//! A row only applies if the error is gone once its correction is made. Other errors that disappear with it only
//! followed from the slip, and are dropped. That isn't proof of what was meant, so each row says whether its correction
//! is also a [repair](super::repair).

mod conditions;
mod edits;
mod holes;
mod matcher;
mod starts;
mod table;

pub(super) use holes::starts_with_reference;

use super::repair::RepairContext;
use super::{Vocabulary, find_errors, has_given_up, template_messages};
use crate::diagnostic::Diagnostic;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::token::{Token, TokenKind};
use crate::text::is_name_part;
use crate::text::skip_blanks;
use matcher::{SlipMatch, SlipMatcher, ends_line};
use table::ROWS;

/// Maximum number of errors in a file that are explained.
pub(super) const MAX_EXPLAINED: usize = 20;

/// The words of other languages that continue an expression.
const FOREIGN_WORDS: [&str; 9] = ["and", "or", "AND", "OR", "is", "if", "then", "else", "for"];

/// Gives the `errors` of a document better helps, and removes those that only follow from another one. With a `context`,
/// the helps that are repairs become fixes, and may quote secrets.
#[cold]
pub(super) fn explain(
    text: &str,
    tokens: &[Token],
    mut errors: Vec<Diagnostic>,
    vocabulary: Vocabulary,
    context: Option<&dyn RepairContext>,
) -> Vec<Diagnostic> {
    if has_given_up(&errors) {
        return errors;
    }

    errors.extend(interpolations_with_comments(text, tokens));
    errors.sort_by_key(|error| error.span);

    let mut matcher = SlipMatcher::new(text, tokens);
    let mut is_follow_up = vec![false; errors.len()];
    for index in 0..errors.len().min(MAX_EXPLAINED) {
        if is_follow_up[index] {
            continue;
        }
        let slip = find_slip(&mut matcher, &errors, index, vocabulary, context.is_some());
        let Some(slip) = slip else { continue };

        for (other, error) in errors.iter().enumerate() {
            is_follow_up[other] |= other != index && slip.resolves(error.span);
        }
        let edits = context.and_then(|context| slip.found.repair(&matcher, context));
        errors[index] = slip.add_help(errors[index].clone()).fix_from_help(edits);
    }

    let marked_errors = errors.into_iter().zip(is_follow_up);
    marked_errors.filter(|(_, is_follow_up)| !is_follow_up).map(|(error, _)| error).collect()
}

/// Returns an error for each shell expansion such as `${#list}` or `${name//a/b}`. HCL reads its end as a comment, so
/// the checker only fails on a later line.
fn interpolations_with_comments(text: &str, tokens: &[Token]) -> Vec<Diagnostic> {
    let mut errors = Vec::new();
    for (position, comment) in tokens.iter().enumerate() {
        if comment.kind != TokenKind::LineComment || !comment.text(text).contains('}') {
            continue;
        }

        let (previous, opening) = match tokens[..position] {
            [.., opening, name] if name.kind == TokenKind::Identifier => (name, opening),
            [.., opening] => (opening, opening),
            [] => continue,
        };
        if opening.kind == TokenKind::OpenInterpolation && previous.span.end == comment.span.start {
            errors.push(template_messages::comment_in_interpolation(opening.span));
        }
    }
    errors
}

/// Returns the slip of the first row that applies to the error with this `index`.
fn find_slip<'t>(
    matcher: &mut SlipMatcher<'t>,
    errors: &[Diagnostic],
    index: usize,
    vocabulary: Vocabulary,
    may_quote_secrets: bool,
) -> Option<Slip<'t>> {
    matcher.move_to(errors[index].span.start as usize);

    for row in ROWS.iter().filter(|row| row.applies_to(vocabulary)) {
        for found in matcher.find_all(row) {
            if !may_quote_secrets && found.quotes_source() && matcher.reaches_secret(found.span) {
                continue;
            }

            let Some(correction) = found.correction() else {
                return Some(Slip { found, corrected: None });
            };

            let text = matcher.apply(found.span, &correction)?;
            let corrected =
                CorrectedText::check(&text, found.span, correction.len(), errors[index].span);
            if corrected.improves_on(errors) {
                return Some(Slip { found, corrected: Some(corrected) });
            }
        }
    }
    None
}

/// A row that explains an error.
struct Slip<'t> {
    found: SlipMatch<'t>,
    /// The result of its correction, if the row has one.
    corrected: Option<CorrectedText>,
}

impl Slip<'_> {
    /// Checks whether the error at `error` is a part of this slip, or only follows from it.
    fn resolves(&self, error: Span) -> bool {
        match &self.corrected {
            Some(corrected) => !corrected.remaining_errors.contains(&error.start),
            None => self.found.span.reaches(error.start as usize),
        }
    }

    fn add_help(&self, error: Diagnostic) -> Diagnostic {
        let error = error.help_if_any(Some(self.found.help()));
        if self.found.quotes_source() { error.about(self.found.span) } else { error }
    }
}

/// The syntax errors of a text in which one slip is corrected.
struct CorrectedText {
    /// The offset of the correction.
    start: u32,
    /// Whether there is no error in the correction, or at the token after it, unless that is a slip of its own.
    is_valid_at_correction: bool,
    /// The starts of the other errors, as offsets in the original text.
    remaining_errors: Vec<u32>,
}

impl CorrectedText {
    /// Checks a `text` that has `length` new bytes instead of the original text at `replaced`, to correct an `error`.
    fn check(text: &str, replaced: Span, length: usize, error: Span) -> Self {
        let correction = Span { end: replaced.start + length as u32, ..replaced };
        let next_token = skip_blanks(text, correction.end as usize) as u32;
        let is_another_slip =
            error.start < replaced.end && starts_with_slip(&text[next_token as usize..]);

        let tokens = lex(text);
        let mut errors = find_errors(text, &tokens, &mut (), None);
        errors.extend(interpolations_with_comments(text, &tokens));

        let mut result = Self {
            start: replaced.start,
            is_valid_at_correction: true,
            remaining_errors: Vec::new(),
        };
        for Diagnostic { span, .. } in errors {
            if span.start < correction.start {
                result.remaining_errors.push(span.start);
            } else if span.start > next_token || (span.start == next_token && is_another_slip) {
                result.remaining_errors.push(span.start - correction.end + replaced.end);
            } else {
                result.is_valid_at_correction = false;
            }
        }
        result
    }

    /// Checks whether the correction is valid, and causes no error before it, such as a block that is never closed.
    /// A new error after it may have been hidden by the slip.
    fn improves_on(&self, original_errors: &[Diagnostic]) -> bool {
        let is_old = |start: &u32| original_errors.iter().any(|error| error.span.start == *start);
        let mut earlier_errors = self.remaining_errors.iter().filter(|start| **start < self.start);
        self.is_valid_at_correction && earlier_errors.all(is_old)
    }
}

/// Checks whether `code` starts with a token that is wrong whatever comes before it, like the `and` in `a == 'b' and c`.
fn starts_with_slip(code: &str) -> bool {
    let word = code.split(|c| !is_name_part(c)).next().unwrap_or_default();
    FOREIGN_WORDS.contains(&word) || code.strip_prefix([';', ',']).is_some_and(ends_line)
}
