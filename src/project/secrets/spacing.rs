//! Finds the secrets of a file again after formatting has only changed the space between its tokens.

use crate::diagnostic::redact::SecretSource;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::token::TokenKind;

/// Returns the spans in `after` of all secrets of `before`, or `None` if more than the space between tokens differs.
pub(crate) fn secrets_after_spacing(before: SecretSource<'_>, after: &str) -> Option<Vec<Span>> {
    let (old, new) = (words(before.text), words(after));
    let old_texts = old.iter().map(|word| &before.text[word.range()]);
    if !old_texts.eq(new.iter().map(|word| &after[word.range()])) {
        return None;
    }

    // A secret that starts or ends with space between tokens, such as a whole file, has no exact counterpart.
    let moved = |offset: u32, index: usize| {
        let word: &Span = old.get(index)?;
        (word.start..=word.end).contains(&offset).then(|| new[index].start + (offset - word.start))
    };
    let moved_span = |secret: &Span| {
        let first = old.partition_point(|word| word.end <= secret.start);
        let last = old.partition_point(|word| word.end < secret.end);
        Some(Span { start: moved(secret.start, first)?, end: moved(secret.end, last)? })
    };
    before.secrets.iter().map(moved_span).collect()
}

/// Returns the spans of the tokens that aren't line breaks. That of a comment has no space at its end.
fn words(text: &str) -> Vec<Span> {
    let tokens = lex(text).into_iter().filter(|token| token.kind != TokenKind::Newline);
    let words = tokens.map(|token| match token.kind {
        TokenKind::LineComment => {
            let start = token.span.start as usize;
            Span::new(start, start + token.text(text).trim_end().len())
        }
        _ => token.span,
    });
    words.collect()
}
