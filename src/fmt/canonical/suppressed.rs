//! Values that a suppression keeps as they are written. Replacing one would undo what its author has asked for,
//! and leave an unused comment.

use super::Document;
use crate::messages::{constant_conditional, interpolation_only, redundant_parentheses};
use crate::syntax::comments::with_comments;
use crate::syntax::directives::{self, CommentPosition, MARK};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::Token;
use crate::text::contains_rare;

/// The lints that report what the canonical form replaces.
const LINTS: [&str; 3] =
    [constant_conditional::NAME, interpolation_only::NAME, redundant_parentheses::NAME];

/// Their groups. They only count at the attribute itself: for a block or a file, they are meant for other lints.
const GROUPS: [&str; 2] = ["style", "suspicious"];

/// The ranges of tokens in which one of the [`LINTS`] is suppressed.
pub(super) struct Suppressed(Vec<std::ops::Range<usize>>);

impl Suppressed {
    pub(super) fn of(doc: &Document) -> Self {
        if !contains_rare(doc.text, MARK) {
            return Self(Vec::new());
        }

        let mut header = doc.tokens.iter().take_while(|token| is_trivia(token.kind));
        if header.any(|token| names(doc, token, "allow-file").any(|name| LINTS.contains(&name))) {
            return Self(std::iter::once(0..doc.tokens.len()).collect());
        }

        let items = (0..doc.outline.len()).filter(|index| has_suppression(doc, *index));
        Self(items.map(|index| doc.outline.item(index).tokens()).collect())
    }

    /// Checks whether the value of the attribute with this index has to stay.
    pub(super) fn contains(&self, doc: &Document, index: usize) -> bool {
        self.0.iter().any(|tokens| tokens.contains(&doc.outline.item(index).name))
    }
}

/// Checks the comments above an item, in its value, and at the end of its first and its last line.
fn has_suppression(doc: &Document, index: usize) -> bool {
    let item = doc.outline.item(index);
    let end = with_comments(doc.tokens, item.span(doc.tokens)).end;

    // A suppression can be followed by blank lines. One after code belongs to that code.
    let code_before = doc.tokens[..item.name].iter().rposition(|token| !is_trivia(token.kind));
    let start = code_before.map_or(0, |code| line_end(doc, code).min(item.name));
    let header_end = item.brace.map_or(item.end, |brace| line_end(doc, brace).min(item.end));

    let comments = doc.tokens[start..header_end].iter().chain(&doc.tokens[item.end..end]);
    comments
        .flat_map(|token| names(doc, token, "allow"))
        .any(|name| LINTS.contains(&name) || (!item.is_block() && GROUPS.contains(&name)))
}

/// Returns the index after the line of a token.
fn line_end(doc: &Document, token: usize) -> usize {
    let length = doc.tokens[token..].iter().position(|token| token.kind.ends_line());
    length.map_or(doc.tokens.len(), |length| token + length + 1)
}

/// Returns the names in each `rf-lint: KEYWORD(…)` of a token.
fn names<'a>(doc: &Document<'a>, token: &Token, keyword: &str) -> impl Iterator<Item = &'a str> {
    let comment = if token.kind.is_comment() { token.text(doc.text) } else { "" };
    let words = comment.trim_start_matches(['#', '/', '*']);

    // Keeping a value does no harm, so a comment also counts if it may be code that is commented out.
    let mut names = Vec::new();
    for directive in directives::find(words, CommentPosition::AfterCode) {
        let call = &words[directive.range][MARK.len()..];
        if let Some((name, rest)) = call.split_once('(')
            && name.trim() == keyword
            && let Some((list, _)) = rest.split_once(')')
        {
            names.extend(list.split(',').map(str::trim));
        }
    }
    names.into_iter()
}
