//! Quotes the parts of a condition in messages, and edits them in fixes.

use super::comments::{Replacement, keeping_comments};
use super::expr::{Expr, Kind};
use super::{Part, Term};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Fix, Safety};
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::json::JsonString;
use crate::text::shorten;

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
        let text = self.quote(term.expr);
        if !term.negated {
            return text;
        }

        match term.expr.kind {
            Kind::Binary(_) => format!("!({text})"),
            _ => format!("!{text}"),
        }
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

        diagnostic.fix(Fix { message: title.to_owned(), safety, edits })
    }
}

/// Returns the source at `span` for a message: on one line, shortened, and without the escapes of a
/// JSON string.
pub fn quote(document: Document<'_>, span: Span) -> String {
    let text = document.text();
    let source = text.get(span.range()).unwrap_or_default();
    if document.is_json() && source.contains('\\') && span.start > 0 {
        let string = Span { start: span.start - 1, end: span.end + 1 };
        return shorten(&JsonString { span: string, escaped: true }.value(text));
    }
    shorten(source)
}
