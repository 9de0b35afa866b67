//! Withholds the fixes that would leave a policy with `assert = true`.
//!
//! An assertion that is always true has a wrong operator or bound. Such a fix would erase what it was meant to test.

use crate::analysis::RefusedFix;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply};
use crate::diagnostic::refusal::Refusal;
use crate::rootform::condition::constant;
use crate::rootform::expression::{Expr, Kind, parse_native};
use crate::rootform::model::File;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

/// Removes such fixes from the diagnostics of a file, and returns their refusals.
pub(super) fn withhold_erasing_fixes(
    text: &str,
    file: &File<'_>,
    diagnostics: &mut [Diagnostic],
) -> Vec<RefusedFix> {
    let mut refusals = Vec::new();
    for diagnostic in diagnostics {
        let Some(fix) = &diagnostic.fix else { continue };

        let mut assertions = file.policies.iter().filter_map(|policy| policy.assertion.as_ref());
        if assertions.any(|field| is_erased(&field.value.0.expr, &fix.edits, text)) {
            diagnostic.fix = None;
            diagnostic.help = Some("correct the assertion".to_owned());
            refusals.push(RefusedFix::new(diagnostic, Refusal::PolicyNeverFails));
        }
    }
    refusals
}

/// Checks whether `edits` are in an assertion that is more than a literal, and leave it always true.
fn is_erased(assertion: &Expr<'_>, edits: &[Edit], text: &str) -> bool {
    let whole = assertion.span;
    if !edits.iter().all(|edit| whole.covers(edit.span))
        || matches!(assertion.bare().kind, Kind::Bool(_))
    {
        return false;
    }

    let relative = |Edit { span, text }: &Edit| {
        Edit::replace(Span { start: span.start - whole.start, end: span.end - whole.start }, text)
    };
    let edits: Vec<Edit> = edits.iter().map(relative).collect();
    let Some(result) = apply(&text[whole.range()], &edits) else { return false };

    // A fix for the limit on nesting only adds parentheses.
    if terms(&result).eq(terms(&text[whole.range()])) {
        return false;
    }

    // The parentheses allow line breaks.
    let result = format!("({result})");
    constant(&parse_native(&result, &lex(&result)).expr) == Some(true)
}

/// Returns the tokens of an expression without its parentheses and its layout.
fn terms(source: &str) -> impl Iterator<Item = &str> {
    let is_term =
        |kind| !is_trivia(kind) && !matches!(kind, TokenKind::OpenParen | TokenKind::CloseParen);
    lex(source).into_iter().filter(move |token| is_term(token.kind)).map(|token| token.text(source))
}
