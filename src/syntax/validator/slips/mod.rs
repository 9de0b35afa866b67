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
//! followed from the slip, and are dropped.

mod holes;
mod matcher;
mod starts;
mod table;

use super::{MAX_ERRORS, Vocabulary, find_errors, template_messages};
use crate::diagnostic::Diagnostic;
use crate::messages::nesting_too_deep;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::token::{Token, TokenKind};
use crate::text::skip_blanks;
use matcher::{SlipMatch, SlipMatcher};
use table::ROWS;

/// Maximum number of errors in a file that are explained.
const MAX_EXPLAINED: usize = 20;

/// Gives the `errors` of a document better helps, and removes those that only follow from another one.
#[cold]
pub(super) fn explain(
    text: &str,
    tokens: &[Token],
    mut errors: Vec<Diagnostic>,
    vocabulary: Vocabulary,
) -> Vec<Diagnostic> {
    // The check has given up, so the text is probably not HCL.
    if errors.len() >= MAX_ERRORS || errors.iter().any(|error| error.lint == nesting_too_deep::NAME)
    {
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
        let Some(slip) = find_slip(&mut matcher, &errors, index, vocabulary) else { continue };

        for (other, error) in errors.iter().enumerate() {
            is_follow_up[other] |= other != index && slip.resolves(error.span);
        }
        errors[index] = slip.add_help(errors[index].clone());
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
) -> Option<Slip<'t>> {
    matcher.move_to(errors[index].span.start as usize);

    for row in ROWS.iter().filter(|row| row.applies_to(vocabulary)) {
        for found in matcher.find_all(row) {
            if found.quotes_source() && matcher.reaches_secret(found.span) {
                continue;
            }

            let Some(correction) = found.correction() else {
                return Some(Slip { found, corrected: None });
            };

            let text = matcher.apply(found.span, &correction)?;
            let corrected = CorrectedText::check(&text, found.span, correction.len());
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
        let error = error.help(self.found.help());
        if self.found.quotes_source() { error.about(self.found.span) } else { error }
    }
}

/// The syntax errors of a text in which one slip is corrected.
struct CorrectedText {
    /// The offset of the correction.
    start: u32,
    /// Whether there is no error in the correction, or at the token after it.
    is_valid_at_correction: bool,
    /// The starts of the other errors, as offsets in the original text.
    remaining_errors: Vec<u32>,
}

impl CorrectedText {
    /// Checks a `text` that has `length` new bytes instead of the original text at `replaced`.
    fn check(text: &str, replaced: Span, length: usize) -> Self {
        let correction = Span { end: replaced.start + length as u32, ..replaced };
        let next_token = skip_blanks(text, correction.end as usize) as u32;

        let tokens = lex(text);
        let mut errors = find_errors(text, &tokens, &mut ());
        errors.extend(interpolations_with_comments(text, &tokens));

        let mut result = Self {
            start: replaced.start,
            is_valid_at_correction: true,
            remaining_errors: Vec::new(),
        };
        for Diagnostic { span, .. } in errors {
            if span.start < correction.start {
                result.remaining_errors.push(span.start);
            } else if span.start > next_token {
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
