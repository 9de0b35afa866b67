//! Replaces a part of an expression, and keeps the comments in it.

use crate::diagnostic::edit::{Edit, Safety};
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::token::{Token, TokenKind};

/// An edit that loses no comment.
pub(crate) struct Replacement {
    pub(crate) edit: Edit,
    /// It is unsafe if a comment moves, since the comment may then seem to be about other code.
    pub(crate) safety: Safety,
}

/// Returns the edit that replaces a part of an expression and keeps the comments in it.
/// Returns `None` if they cannot be kept: in a JSON string, or if a comment would
/// end a line that has to continue.
pub(crate) fn keeping_comments(
    document: Document<'_>,
    span: Span,
    replacement: &str,
) -> Option<Replacement> {
    let text = document.text();
    let comments = match document {
        Document::Native { tokens, .. } => comments_in(tokens, span),
        Document::Json { .. } if may_have_comment(text.get(span.range())?) => return None,
        Document::Json { .. } => Vec::new(),
    };
    if comments.is_empty() {
        return Some(Replacement { edit: Edit::replace(span, replacement), safety: Safety::Safe });
    }

    let before = &text[..span.start as usize];
    let after = &text[span.end as usize..];
    if !can_move(&comments, after) {
        return None;
    }

    // `a && /* why */ true` becomes `a /* why */`.
    let mut new_text = replacement.to_owned();
    for comment in comments {
        if !new_text.is_empty() && !new_text.ends_with('\n') {
            new_text.push(' ');
        }
        new_text.push_str(comment.text(text));
    }

    let needs_space = |c: char| !c.is_whitespace() && !matches!(c, '(' | ')');
    if before.ends_with(needs_space) {
        new_text.insert(0, ' ');
    }
    if after.starts_with(needs_space) && !new_text.ends_with('\n') {
        new_text.push(' ');
    }
    Some(Replacement { edit: Edit::replace(span, new_text), safety: Safety::Unsafe })
}

/// Checks whether an expression in a JSON string may have a comment. There, `/` can be escaped.
fn may_have_comment(source: &str) -> bool {
    ["/*", "//", "#", "\\/"].iter().any(|start| source.contains(start))
}

/// Checks whether `comments` can be placed right before the text `after`. A line comment ends its line, so it has to be
/// the last of them, and the line has to end there anyway.
fn can_move(comments: &[Token], after: &str) -> bool {
    let is_at_end_of_line = after.trim_start_matches([' ', '\t', '\r']).starts_with('\n');
    match comments.iter().position(|comment| comment.kind == TokenKind::LineComment) {
        Some(position) => position == comments.len() - 1 && is_at_end_of_line,
        None => true,
    }
}

pub(super) fn comments_in(tokens: &[Token], span: Span) -> Vec<Token> {
    let first = tokens.partition_point(|token| token.span.start < span.start);
    tokens[first..]
        .iter()
        .take_while(|token| token.span.start < span.end)
        .filter(|token| token.kind.is_comment())
        .copied()
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::apply;
    use crate::syntax::native::Reader;

    /// Returns the text without the part from `from` to `to`, and the safety of that edit.
    fn without(text: &str, from: &str, to: &str) -> Option<(String, Safety)> {
        let mut reader = Reader::default();
        assert_eq!(reader.read(text), []);
        let Reader { tokens, outline } = &reader;
        let document = Document::Native { text, tokens, outline };
        let span = Span::new(text.find(from).unwrap(), text.find(to).unwrap());
        let Replacement { edit, safety } = keeping_comments(document, span, "")?;
        Some((apply(text, &[edit]).unwrap(), safety))
    }

    #[test]
    fn removing_an_item_keeps_comments_around_it() {
        let text = "x = (a && /* one */ true)\n";
        assert_eq!(
            without(text, " &&", ")"),
            Some(("x = (a /* one */)\n".to_owned(), Safety::Unsafe))
        );
        let text = "x = (true /* one */ && a)\n";
        assert_eq!(
            without(text, "true", "a)"),
            Some(("x = (/* one */ a)\n".to_owned(), Safety::Unsafe))
        );
        let text = "x = (a && # one\n  true\n)\n";
        assert_eq!(
            without(text, " &&", "\n)"),
            Some(("x = (a # one\n\n)\n".to_owned(), Safety::Unsafe))
        );
        assert_eq!(
            without("x = a && b\n", " &&", "\n"),
            Some(("x = a\n".to_owned(), Safety::Safe))
        );
    }

    #[test]
    fn operand_is_kept_if_a_comment_would_hide_the_rest() {
        assert_eq!(without("x = (a # one\n  && true) || b\n", " # one", " || b"), None);
    }
}
