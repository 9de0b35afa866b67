//! The literals in a secret value, and where they are after fixes or formatting have changed the text.

use crate::diagnostic::edit::Edit;
use crate::diagnostic::redact::SecretSource;
use crate::diff;
use crate::span::{Span, overlapping};
use crate::syntax::lexer::lex;
use crate::syntax::token::{Token, TokenKind};
use foldhash::HashMap;
use similar::DiffTag;
use std::sync::{Mutex, PoisonError};

/// Returns the parts of a secret value in native syntax that can show anything. In `try(var.a[0], "b")`, that is only
/// the string.
pub(super) fn revealing_parts(text: &str, value: Span) -> Vec<Span> {
    let tokens = lex(&text[value.range()]);
    let is_reference_or_call = |pair: &[Token]| {
        pair[0].kind == TokenKind::Identifier
            && matches!(pair[1].kind, TokenKind::Dot | TokenKind::OpenParen)
    };
    // In a constant, the keys and the shape can be secret too.
    if !tokens.windows(2).any(is_reference_or_call) {
        return vec![value];
    }

    let mut parts = Vec::new();
    for (index, token) in tokens.iter().enumerate() {
        let kind_at = |offset| {
            index.checked_add_signed(offset).and_then(|index| Some(tokens.get(index)?.kind))
        };
        let is_index = token.kind == TokenKind::Number
            && (kind_at(-1) == Some(TokenKind::Dot)
                || (kind_at(-1), kind_at(-2))
                    == (Some(TokenKind::OpenBracket), Some(TokenKind::Identifier)));

        if (is_literal(token) && !is_index) || token.kind.is_comment() {
            parts.push(token.span.shifted(value.start));
        }
    }
    parts
}

const fn is_literal(token: &Token) -> bool {
    matches!(token.kind, TokenKind::QuotedText | TokenKind::HeredocText | TokenKind::Number)
}

/// The secrets that fixes have moved or copied, by the texts that have them. At their new places, nothing else may
/// show that they are secret.
#[derive(Default)]
pub(crate) struct CarriedSecrets(Mutex<HashMap<String, Vec<Span>>>);

impl CarriedSecrets {
    pub(crate) fn insert(&self, text: &str, spans: &[Span]) {
        if !spans.is_empty() {
            let mut by_text = self.0.lock().unwrap_or_else(PoisonError::into_inner);
            by_text.insert(text.to_owned(), spans.to_vec());
        }
    }

    pub(super) fn of(&self, text: &str) -> Vec<Span> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).get(text).cloned().unwrap_or_default()
    }
}

/// Returns the literals in `after` that come from the secrets of `before`. `after` is the result of `fixes`, which
/// are given by their edits, and may have been formatted.
pub(crate) fn carried_secrets(
    before: SecretSource<'_>,
    fixes: &[&[Edit]],
    after: &str,
) -> Vec<Span> {
    if before.secrets.is_empty() {
        return Vec::new();
    }

    let literals = |text: &str| -> Vec<Span> {
        lex(text).iter().filter(|token| is_literal(token)).map(|token| token.span).collect()
    };
    let (old, new) = (literals(before.text), literals(after));
    let old_texts: Vec<&str> = old.iter().map(|span| &before.text[span.range()]).collect();
    let new_texts: Vec<&str> = new.iter().map(|span| &after[span.range()]).collect();
    let is_secret = |index: &usize| !overlapping(before.secrets, old[*index]).is_empty();

    let mut carried = Vec::new();
    let mut inserted = Vec::new();
    // A fix that edits a secret may have put it into any text that it writes.
    let tainted = fixes.iter().filter(|edits| edits.iter().any(|edit| before.is_touched_by(edit)));
    let mut sources: Vec<&str> =
        tainted.flat_map(|edits| edits.iter().map(|edit| &*edit.text)).collect();

    for operation in diff::operations(&old_texts, &new_texts, None) {
        let (tag, old_range, new_range) = operation.as_tag_tuple();
        if tag == DiffTag::Equal {
            let kept = old_range.zip(new_range).filter(|(old, _)| is_secret(old));
            carried.extend(kept.map(|(_, index)| new[index]));
            continue;
        }

        // The formatter can move a secret, and an edit can change a part of it.
        let removed: Vec<&str> =
            old_range.filter(is_secret).map(|index| old_texts[index]).collect();
        if removed.is_empty() {
            inserted.extend(new_range);
        } else {
            carried.extend(&new[new_range]);
        }
        sources.extend(removed);
    }

    inserted.retain(|index| sources.iter().any(|source| source.contains(new_texts[*index])));
    carried.extend(inserted.into_iter().map(|index| new[index]));
    carried
}
