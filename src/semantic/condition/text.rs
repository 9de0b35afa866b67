//! Quotes the parts of a condition in messages, and edits them in fixes.

use super::expr::{Expr, Kind};
use super::{Part, Term};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Fix, Safety};
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::edit::{Replacement, keeping_comments};
use crate::syntax::json::JsonString;
use crate::text::{shorten, shorten_pair};
use std::borrow::Cow;

/// The document in which conditions are written.
#[derive(Clone, Copy)]
pub(crate) struct ConditionText<'t> {
    document: Document<'t>,
}

impl<'t> ConditionText<'t> {
    pub(crate) const fn new(document: Document<'t>) -> Self {
        Self { document }
    }

    /// Returns the source of `expr` for a message.
    pub(crate) fn quote(self, expr: &Expr) -> String {
        quote(self.document, expr.span)
    }

    /// Returns a part of a condition for a message, with the negation that applies to it.
    pub(crate) fn quote_term(self, term: &Term) -> String {
        with_negation(term, self.quote(term.expr))
    }

    /// Like [`Self::quote_term`], for two parts in one message. Long parts keep the place at which they differ.
    pub(crate) fn quote_pair(self, first: &Term, second: &Term) -> [String; 2] {
        let source = |term: &Term| unescaped_source(self.document, term.expr.span);
        let [first_text, second_text] = shorten_pair(&source(first), &source(second));
        [with_negation(first, first_text), with_negation(second, second_text)]
    }

    /// Adds a fix to `diagnostic` that removes an operand with its operator.
    pub(crate) fn with_removal(
        self,
        diagnostic: Diagnostic,
        operand: &Part,
        title: &str,
        safety: Safety,
    ) -> Diagnostic {
        self.with_replacements(diagnostic, &[(operand.removal, "")], title, safety)
    }

    /// Adds a fix to `diagnostic` that replaces the source at each span with a text.
    ///
    /// The comments in that source are kept, which makes the fix unsafe. If they cannot be kept, there is no fix, and
    /// the `title` becomes the help.
    pub(crate) fn with_replacements(
        self,
        diagnostic: Diagnostic,
        replacements: &[(Span, &str)],
        title: &str,
        mut safety: Safety,
    ) -> Diagnostic {
        let mut edits = Vec::new();
        for &(span, text) in replacements {
            if span.is_empty() && text.is_empty() {
                continue;
            }
            let Some(Replacement { edit, safety: safety_of_edit }) =
                keeping_comments(self.document, span, text)
            else {
                return diagnostic.help(title);
            };

            edits.push(edit);
            if safety_of_edit == Safety::Unsafe {
                safety = Safety::Unsafe;
            }
        }

        diagnostic.fix(Fix::new(title, safety, edits))
    }
}

/// Returns the source at `span` for a message: on one line, shortened, and without the escapes of a
/// JSON string.
pub(crate) fn quote(document: Document<'_>, span: Span) -> String {
    shorten(&unescaped_source(document, span))
}

fn unescaped_source(document: Document<'_>, span: Span) -> Cow<'_, str> {
    let text = document.text();
    let source = text.get(span.range()).unwrap_or_default();
    if document.is_json() && source.contains('\\') && span.start > 0 {
        let string = Span { start: span.start - 1, end: span.end + 1 };
        return JsonString { span: string, escaped: true }.value(text);
    }
    source.into()
}

/// Adds the negation of a term to its quoted `text`.
fn with_negation(term: &Term, text: String) -> String {
    match term.expr.kind {
        _ if !term.negated => text,
        Kind::Binary(_) => format!("!({text})"),
        _ => format!("!{text}"),
    }
}

/// The help for a condition with a string that [may spell a reference](may_spell_reference).
pub(crate) const UNQUOTE_REFERENCE: &str =
    "if the text is meant as a reference, write it without quotes";

/// Checks whether a string has a word in the form of a reference, as in `"var.stage"` or `"{local.zone}-a"`.
pub(crate) fn may_spell_reference(text: &str) -> bool {
    let starts_like_name = |text: &str| text.starts_with(|c: char| c.is_alphabetic() || c == '_');

    text.split(|c: char| !c.is_alphanumeric() && !matches!(c, '_' | '.'))
        .filter_map(|word| word.split_once('.'))
        .any(|(root, steps)| starts_like_name(root) && starts_like_name(steps))
}
