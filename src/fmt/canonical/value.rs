//! Values of attributes: runs passes over their trees, joins lines, and checks the meaning.
//!
//! A value stays unchanged if hcl-edit rejects it, or if its meaning would change.

use super::Document;
use super::meaning::{Tree, meaning};
use crate::diagnostic::edit::{Edit, apply};
use crate::schema::Value;
use crate::span::Span;
use crate::syntax::lexer::lex;
use crate::syntax::literal::breaks_line;
use crate::syntax::token::{Token, TokenKind as T};

/// An attribute whose value is rewritten.
pub(super) struct Field<'a> {
    pub(super) doc: &'a Document<'a>,
    /// Its index in the outline.
    pub(super) index: usize,
    /// Type of the attribute in the schema.
    pub(super) kind: &'a Value,
    /// Whether to join lines like `terraform fmt`: it adds parentheses to more values than
    /// necessary, and leaves a blank line after a comment that ends the value.
    pub(super) as_terraform: bool,
}

impl Field<'_> {
    /// Runs `pass` on the value and adds its edits to `out`, unless they would change the meaning.
    pub(super) fn rewrite(&self, pass: impl FnOnce(&Tree, &mut Vec<Edit>), out: &mut Vec<Edit>) {
        let value = self.doc.value(self.index);
        let Some((first, last)) = value.first().zip(value.last()) else { return };
        let span = first.span.to(last.span);
        let Some(tree) = Tree::parse(&self.doc.text[span.range()]) else { return };
        let mut edits = Vec::new();
        pass(&tree, &mut edits);
        let Some(after) = apply(tree.text, &edits).filter(|_| !edits.is_empty()) else { return };
        if meaning(self.kind, &after) != Some(tree.meaning(self.kind)) {
            return;
        }
        let in_document = |edit: Edit| Edit::replace(edit.span.shifted(span.start), edit.text);
        out.extend(edits.into_iter().map(in_document));
        let tokens = lex(&after);
        // A comment or a heredoc at the end takes the rest of the line.
        let ends_line = after.ends_with('\n');
        let next = self.doc.tokens.get(self.doc.outline.item(self.index).end);
        if (ends_line && next.is_some_and(|next| next.kind != T::Newline))
            || breaks_line(&tokens[..tokens.len() - usize::from(ends_line)])
            || (self.as_terraform && spans_lines(&tokens))
        {
            out.extend(Edit::around(span, "(", ")"));
        } else if let (true, Some(next), Some(last)) = (ends_line, next, tokens.last())
            && !(self.as_terraform && last.kind.is_comment())
        {
            out.push(Edit::delete(Span { start: span.end, end: next.span.end }));
        }
    }
}

/// Whether `terraform fmt` adds parentheses to a value with these tokens. It does if the value
/// contains a line break, unless the first token is `(` and the last is `)`, even if these do not
/// match.
pub(super) fn spans_lines(tokens: &[Token]) -> bool {
    let [first, between @ .., last] = tokens else { return false };
    (first.kind, last.kind) != (T::OpenParen, T::CloseParen)
        && between.iter().any(|token| token.kind == T::Newline)
}
