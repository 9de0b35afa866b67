//! Checks that a step of the full style has only changed punctuation and line breaks.

use super::{StyledAttribute, tree};
use crate::diagnostic::edit::{Edit, apply_within};
use crate::fmt::canonical::Rejection;
use crate::span::Span;
use crate::syntax::fingerprint::Fingerprint;
use crate::syntax::native::Reader;
use crate::syntax::token::TokenKind;

/// Checks whether the value of `attribute` has the same tree after `edits`. This is false if hcl-edit cannot
/// parse it, so such a value stays as it is.
pub(super) fn keeps_tree(attribute: &StyledAttribute, edits: &[Edit]) -> bool {
    let StyledAttribute { doc, value, .. } = attribute;

    // A new parenthesis is inserted directly after the `=`.
    let span = Span {
        start: doc.tokens[value.start - 1].span.end,
        end: doc.tokens[value.end - 1].span.end,
    };

    let before = &doc.text[span.range()];
    let Some(expected) = fingerprint(before) else { return false };
    let Some(after) = apply_within(before, span, edits) else { return false };
    fingerprint(&after) == Some(expected)
}

fn fingerprint(value: &str) -> Option<Fingerprint> {
    let tree = tree::parse(value.trim_start())?;
    Some(Fingerprint::of(&tree))
}

/// Everything in a document that the full style must keep, besides the trees of its values.
pub(in crate::fmt) struct KeptContents<'a> {
    item_count: usize,
    comments: Vec<&'a str>,
    /// The texts of all other tokens, without the punctuation that the style changes.
    code: Vec<&'a str>,
}

impl<'a> KeptContents<'a> {
    pub(in crate::fmt) fn new(text: &'a str, reader: &Reader) -> Self {
        let mut comments = Vec::new();
        let mut code = Vec::new();
        for token in &reader.tokens {
            match token.kind {
                TokenKind::Newline
                | TokenKind::Comma
                | TokenKind::OpenParen
                | TokenKind::CloseParen => {}
                // The comment at the end of a file may get a line break.
                TokenKind::LineComment | TokenKind::BlockComment => {
                    comments.push(token.text(text).trim_end());
                }
                // `{ a : 1 }` becomes `{ a = 1 }`.
                TokenKind::Colon => code.push("="),
                _ => code.push(token.text(text)),
            }
        }
        Self { item_count: reader.outline.len(), comments, code }
    }

    /// Checks that `after` has the same contents.
    pub(in crate::fmt) fn check(&self, after: &KeptContents) -> Result<(), Rejection> {
        if self.comments != after.comments {
            return Err(Rejection::Comments { item: String::new() });
        }
        if self.item_count != after.item_count || self.code != after.code {
            return Err(Rejection::Meaning { item: String::new() });
        }
        Ok(())
    }
}
