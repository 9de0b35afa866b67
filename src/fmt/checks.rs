//! Checks that a step of the formatter has kept what it isn't meant to change.

use super::canonical::Rejection;
use super::document::TokenDocument;
use crate::source::text::strip_bom;
use crate::syntax::lexer::lex;
use crate::syntax::token::Token;

/// Maximum number of bytes in a formatted text. One long name can pad every line, and each level indents its lines.
const MAX_FORMATTED_SIZE: usize = 64 << 20;

/// Checks the `size` that the `original` has, or will have, once it's formatted.
pub(super) fn check_size(original: &str, size: usize) -> Result<(), Rejection> {
    // A file for which the user has raised `max-size` may still grow a little.
    let limit = MAX_FORMATTED_SIZE.max(original.len().saturating_mul(2));
    if size > limit { Err(Rejection::TooLarge { limit }) } else { Ok(()) }
}

/// Checks that `laid_out` has the same tokens as `original`. Removing spaces can join two tokens: `a.1 .5`.
pub(super) fn check_same_tokens(original: &TokenDocument, laid_out: &str) -> Result<(), Rejection> {
    let new_tokens = lex(laid_out);
    let is_same = |(old, new): &(&Token, &Token)| {
        old.kind == new.kind && old.text(original.text) == new.text(laid_out)
    };
    let same_count = original.tokens.iter().zip(&new_tokens).take_while(is_same).count();

    let difference = match original.tokens.get(same_count) {
        Some(token) => token.span.start as usize,
        None if same_count == new_tokens.len() => return Ok(()),
        None => original.text.len(),
    };
    Err(Rejection::Tokens { line: original.text[..difference].matches('\n').count() + 1 })
}

/// Checks that `rewritten` has the comments of `original`, in the same order.
pub(super) fn check_same_comments(
    original: &str,
    rewritten: &TokenDocument,
) -> Result<(), Rejection> {
    if comments(original, &lex(original)).eq(comments(rewritten.text, rewritten.tokens)) {
        Ok(())
    } else {
        Err(Rejection::Comments { item: String::new() })
    }
}

fn comments<'t>(text: &'t str, tokens: &[Token]) -> impl Iterator<Item = &'t str> {
    tokens.iter().filter(|token| token.kind.is_comment()).map(|comment| comment.text(text))
}

/// Checks that sorting has only moved lines, apart from blank ones.
pub(super) fn check_same_lines(original: &str, sorted: &str) -> Result<(), Rejection> {
    if lines_in_order(original) == lines_in_order(sorted) {
        Ok(())
    } else {
        Err(Rejection::Meaning { item: String::new() })
    }
}

fn lines_in_order(text: &str) -> Vec<&str> {
    // Spaces after the last token of a file don't move with its line.
    let lines = strip_bom(text).lines().map(str::trim_end);

    let mut lines: Vec<&str> = lines.filter(|line| !line.is_empty()).collect();
    lines.sort_unstable();
    lines
}
