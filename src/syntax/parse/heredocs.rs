//! Hides the text of heredocs from hcl-edit, and puts it back into the tree.
//!
//! hcl-edit takes about 500 instructions for each character of a heredoc. So it gets a filler of the same length in
//! bytes, which has no lines and few characters. That preserves all spans.

use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::template_parts::unescape_heredoc;
use crate::syntax::token::{Token, TokenKind};
use hcl_edit::expr::Expression;
use hcl_edit::template::HeredocTemplate;
use hcl_edit::visit_mut::{VisitMut, visit_heredoc_template_mut};
use hcl_edit::{Span as _, Spanned};
use std::borrow::Cow;
use std::iter::repeat_n;

/// A character with as many bytes as possible.
const WIDE_FILLER: char = char::MAX;

/// An expression with a filler in place of the text of its heredocs.
pub(super) struct MaskedHeredocs<'t> {
    original: &'t str,
    pub(super) text: Cow<'t, str>,
    /// The spans of the masked literals, in order.
    literals: Vec<Span>,
}

impl<'t> MaskedHeredocs<'t> {
    /// Masks the heredocs in a text. Returns `None` if hcl-edit may misread one anyway.
    pub(super) fn new(original: &'t str) -> Option<Self> {
        let mut literals = Vec::new();

        // Most texts are ruled out without lexing them.
        if !original.contains("<<") {
            return Some(Self { original, text: original.into(), literals });
        }

        // The lexer only recognizes a closing line with a line break after it.
        let terminated = format!("{original}\n");
        let mut openings = Vec::new();
        for token in lex(&terminated) {
            match token.kind {
                TokenKind::OpenHeredoc => openings.push(token),
                TokenKind::HeredocText => literals.push(token.span),
                TokenKind::CloseHeredoc if is_misread(openings.pop()?, token, &terminated) => {
                    return None;
                }
                _ => {}
            }
        }

        let is_closed = openings.is_empty();
        is_closed.then(|| Self { original, text: masked(original, &literals).into(), literals })
    }

    /// Puts the original text into the `tree` that was parsed from [`Self::text`].
    pub(super) fn restore(mut self, mut tree: Expression) -> Expression {
        if !self.literals.is_empty() {
            self.visit_expr_mut(&mut tree);
        }
        tree
    }
}

impl VisitMut for MaskedHeredocs<'_> {
    fn visit_heredoc_template_mut(&mut self, heredoc: &mut HeredocTemplate) {
        visit_heredoc_template_mut(self, heredoc);
        if heredoc.span().is_some_and(|span| self.original[span].starts_with("<<-")) {
            heredoc.dedent();
        }
    }

    fn visit_literal_mut(&mut self, literal: &mut Spanned<String>) {
        if let Some(span) = literal.span()
            && self.literals.binary_search_by_key(&span.start, |it| it.range().start).is_ok()
        {
            **literal = unescape_heredoc(&self.original[span]).into_owned();
        }
    }
}

/// Returns `text` with a filler in its `literals`. Each keeps its last line break, which may come before the marker.
fn masked(text: &str, literals: &[Span]) -> String {
    let mut masked = String::with_capacity(text.len());
    for literal in literals {
        let source = &text[literal.range()];
        let line_break = ["\r\n", "\n"].into_iter().find(|end| source.ends_with(end));
        let length = source.len() - line_break.map_or(0, str::len);

        masked.push_str(&text[masked.len()..literal.range().start]);
        masked.extend(repeat_n(WIDE_FILLER, length / WIDE_FILLER.len_utf8()));
        masked.extend(repeat_n('.', length % WIDE_FILLER.len_utf8()));
    }
    masked.push_str(&text[masked.len()..]);
    masked
}

/// Checks whether hcl-edit misreads the heredoc between two tokens in `text`, whatever its contents are.
fn is_misread(opening: Token, closing: Token, text: &str) -> bool {
    let marker = opening.text(text).trim_start_matches(['<', '-']).trim_end();

    // The closing line has white space other than spaces and tabs.
    if closing.text(text).trim_matches([' ', '\t']) != marker {
        return true;
    }

    // The heredoc has no lines, so a later line with its marker would be taken for its end.
    let rest = &text[closing.span.end as usize..];
    opening.span.end == closing.span.start && (rest.contains("<<") || rest.contains(marker))
}
