//! Withholds the fixes that would leave a policy with `assert = true`.
//!
//! An assertion that is always true has a wrong operator or bound. Such a fix would erase what it was meant to test.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, apply_within};
use crate::diagnostic::refusal::Refusal;
use crate::languages::rootform::expression::parse_native;
use crate::languages::rootform::model::{Field, File};
use crate::semantic::condition::constant;
use crate::semantic::condition::expr::{Expr, Kind};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;

/// Removes such fixes from the diagnostics of a file.
pub(super) fn withhold_erasing_fixes(text: &str, file: &File<'_>, diagnostics: &mut [Diagnostic]) {
    for diagnostic in diagnostics {
        let Some(fix) = &diagnostic.fix else { continue };

        let erases_assertion = file.policies.iter().any(|policy| {
            let Some(Field { value: (parsed, _), .. }) = &policy.assertion else { return false };
            is_erased(&parsed.expr, &fix.edits, text)
        });
        if erases_assertion {
            diagnostic.withhold_fix(Refusal::PolicyNeverFails);
            diagnostic.help = Some("correct the assertion".to_owned());
        }
    }
}

/// Checks whether `edits` are in an assertion that is more than a literal, and leave it always true.
fn is_erased(assertion: &Expr<'_>, edits: &[Edit], text: &str) -> bool {
    if !edits.iter().all(|edit| assertion.span.covers(edit.span)) {
        return false;
    }
    if matches!(assertion.bare().kind, Kind::Bool(_)) {
        return false;
    }

    let original = &text[assertion.span.range()];
    let Some(fixed) = apply_within(original, assertion.span, edits) else { return false };

    // A fix for the limit on nesting only adds parentheses.
    if significant_tokens(&fixed).eq(significant_tokens(original)) {
        return false;
    }

    // The parentheses allow line breaks.
    let fixed = format!("({fixed})");
    constant(&parse_native(&fixed, &lex(&fixed)).expr) == Some(true)
}

/// Returns the tokens of an expression without its parentheses and its layout.
fn significant_tokens(source: &str) -> impl Iterator<Item = &str> {
    lex(source)
        .into_iter()
        .filter(|token| !is_trivia(token.kind))
        .filter(|token| !matches!(token.kind, TokenKind::OpenParen | TokenKind::CloseParen))
        .map(|token| token.text(source))
}
