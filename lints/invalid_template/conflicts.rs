//! A merge conflict inside a heredoc. Anywhere else in the code, its markers are a syntax error.

use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::lint::FileContext;
use crate::syntax::conflict;
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;

/// The start of the line with which Git opens a conflict. A longer row of `<` is decoration.
const FIRST_MARKER: &str = "<<<<<<< ";

pub(super) fn check(context: &FileContext<'_>) {
    let Document::Native { text, tokens, .. } = context.document() else { return };

    // Fast path: most files have no marker.
    if memchr::memmem::find(text.as_bytes(), FIRST_MARKER.as_bytes()).is_none() {
        return;
    }

    for marker in conflict::find(text) {
        let position = tokens.partition_point(|token| token.span.end <= marker.start);
        let is_in_heredoc =
            tokens.get(position).is_some_and(|token| token.kind == TokenKind::HeredocText);
        if !is_in_heredoc || !text[marker.range()].starts_with(FIRST_MARKER) {
            continue;
        }

        let diagnostic = Diagnostic::new(NAME, marker, "unresolved merge conflict in a heredoc")
            .label("the markers and both versions become part of the string")
            .help("keep one version and remove the conflict markers")
            .quoting_no_secret();
        context.report(diagnostic.likely_mistake());
    }
}
