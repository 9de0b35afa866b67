//! Finds the literals of secrets again after fixes or formatting have changed the text.

use crate::diagnostic::edit::Edit;
use crate::diagnostic::redact::SecretSource;
use crate::source::diff;
use crate::span::{Span, overlapping};
use crate::sync::lock;
use crate::syntax::lexer::lex;
use crate::syntax::token::{Token, TokenKind};
use foldhash::{HashMap, HashSet};
use similar::DiffTag;
use std::sync::Mutex;

pub(super) const fn is_literal(token: &Token) -> bool {
    matches!(token.kind, TokenKind::QuotedText | TokenKind::HeredocText | TokenKind::Number)
}

/// The secrets that fixes have moved or copied, by the texts that have them. At their new places, nothing else may
/// show that they are secret.
///
/// The cache doesn't notice a new entry, so add it before a file gets its text.
#[derive(Default)]
pub(crate) struct CarriedSecrets {
    by_text: Mutex<HashMap<String, Vec<Span>>>,
}

impl CarriedSecrets {
    pub(crate) fn insert(&self, text: &str, spans: Vec<Span>) {
        lock(&self.by_text).insert(text.to_owned(), spans);
    }

    pub(crate) fn knows(&self, text: &str) -> bool {
        lock(&self.by_text).contains_key(text)
    }

    pub(super) fn spans_in(&self, text: &str) -> Vec<Span> {
        lock(&self.by_text).get(text).cloned().unwrap_or_default()
    }
}

/// Returns the literals and comments in `after` that come from the secrets of `before`. `after` is the result of `fixes`, which
/// are given by their edits, and may have been formatted.
pub(crate) fn carried_secrets(
    before: SecretSource<'_>,
    fixes: &[&[Edit]],
    after: &str,
) -> Vec<Span> {
    if before.secrets.is_empty() {
        return Vec::new();
    }

    let old = LiteralList::new(before.text);
    let new = LiteralList::new(after);
    let is_secret =
        |old_index: usize| !overlapping(before.secrets, old.spans[old_index]).is_empty();

    // The texts from which an inserted literal may have got a secret.
    let mut secret_texts = texts_written_from_secrets(before, fixes);
    let mut inserted = Vec::new();
    let mut carried = carried_comments(before, after);

    for operation in diff::operations(&old.texts, &new.texts, None) {
        let (tag, old_range, new_range) = operation.as_tag_tuple();
        if tag == DiffTag::Equal {
            for (old_index, new_index) in old_range.zip(new_range) {
                let (old_span, new_span) = (old.spans[old_index], new.spans[new_index]);
                carried.extend(parts_in_copy(before.secrets, old_span, new_span));
            }
            continue;
        }

        // The formatter can move a secret, and an edit can change a part of it.
        let removed_secrets: Vec<&str> =
            old_range.filter(|index| is_secret(*index)).map(|index| old.texts[index]).collect();
        if removed_secrets.is_empty() {
            inserted.extend(new_range);
        } else {
            carried.extend(&new.spans[new_range]);
            secret_texts.extend(removed_secrets);
        }
    }

    for index in inserted {
        if secret_texts.iter().any(|secret| secret.contains(new.texts[index])) {
            carried.push(new.spans[index]);
        }
    }
    carried
}

/// Returns the parts of a literal's `copy` that are secret in the `original`. Of a URL, that's only the password.
fn parts_in_copy(secrets: &[Span], original: Span, copy: Span) -> impl Iterator<Item = Span> {
    let in_copy = move |offset: u32| {
        copy.start + (offset.clamp(original.start, original.end) - original.start)
    };
    let parts = overlapping(secrets, original).iter();
    parts.map(move |part| Span { start: in_copy(part.start), end: in_copy(part.end) })
}

/// Returns the new texts of the fixes that edit a secret. Such a fix may have put the secret into any of its texts.
fn texts_written_from_secrets<'a>(source: SecretSource<'_>, fixes: &[&'a [Edit]]) -> Vec<&'a str> {
    let mut texts = Vec::new();
    for edits in fixes {
        if edits.iter().any(|edit| source.is_touched_by(edit)) {
            texts.extend(edits.iter().map(|edit| &*edit.text));
        }
    }
    texts
}

/// Returns the comments in `after` that are hidden in `before`. The `#b` in `"a"#b` may be a part of the secret, but no
/// longer looks like one after formatting.
fn carried_comments(before: SecretSource<'_>, after: &str) -> Vec<Span> {
    fn comments(text: &str) -> impl Iterator<Item = (Span, &str)> {
        lex(text).into_iter().filter(|token| token.kind.is_comment()).map(|token| {
            let comment = token.text(text).trim_end();
            (Span::new(0, comment.len()).shifted(token.span.start), comment)
        })
    }

    let is_secret = |(span, _): &(Span, _)| !overlapping(before.secrets, *span).is_empty();
    let secrets: HashSet<&str> = comments(before.text).filter(is_secret).map(|it| it.1).collect();
    if secrets.is_empty() {
        return Vec::new();
    }
    comments(after).filter(|(_, text)| secrets.contains(text)).map(|(span, _)| span).collect()
}

/// The literals in a file, in order. A literal has the same index in both lists.
struct LiteralList<'t> {
    spans: Vec<Span>,
    texts: Vec<&'t str>,
}

impl<'t> LiteralList<'t> {
    fn new(text: &'t str) -> Self {
        let spans: Vec<Span> =
            lex(text).iter().filter(|token| is_literal(token)).map(|token| token.span).collect();
        let texts = spans.iter().map(|span| &text[span.range()]).collect();
        Self { spans, texts }
    }
}
