//! Keeps the source code of secrets out of the texts of a diagnostic.
//!
//! A computed value carries its secrecy, so a message never gets it. Source code does not: syntax errors and the
//! lints of single files are reported before it is known what is secret. So a diagnostic says which source it
//! [is about](Diagnostic::about), and loses all its texts if that source is secret. The engine then catches any
//! other quotation of a secret (`project/secrets/quotations.rs`), and [`crate::report`] masks the excerpts.

use super::QuotedCode;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::messages::{
    failed_validation, interpolation_only, invalid_value, limit_exceeded, missing_file,
    non_constant_value, out_of_bounds, pattern_mismatch, syntax_error, value_not_permitted,
};
use crate::span::{Span, overlapping};

/// The label that replaces a label at a secret.
const HIDDEN_LABEL: &str = "the details would show a sensitive value";

/// The text of a file with its secrets.
#[derive(Clone, Copy)]
pub(crate) struct SecretSource<'a> {
    pub(crate) text: &'a str,
    /// The spans of the secrets, in order and without overlaps.
    pub(crate) secrets: &'a [Span],
}

impl<'a> SecretSource<'a> {
    pub(crate) fn of(file: &'a RelatedFile) -> Self {
        Self { text: &file.text, secrets: file.hidden() }
    }

    /// Withholds the texts and the fix of a diagnostic in this file, as far as they may show a secret.
    pub(crate) fn hide_in(self, diagnostic: &mut Diagnostic) {
        let fix_shows_secret =
            diagnostic.fix.as_ref().is_some_and(|fix| self.is_shown_by(&fix.edits));

        self.hide_title(diagnostic);
        self.hide_texts(diagnostic);
        hide_related_labels(diagnostic);
        if fix_shows_secret {
            diagnostic.replace_fix_with_help();
        }
    }

    /// Withholds the texts of a diagnostic that may quote a secret at one of its places in this file.
    pub(crate) fn hide_texts(self, diagnostic: &mut Diagnostic) {
        if !self.may_be_quoted_by(diagnostic) {
            return;
        }

        // Of a syntax error, only the help quotes more than the marked places.
        if diagnostic.lint == syntax_error::NAME && !self.is_secret_at_marks(diagnostic) {
            diagnostic.help = None;
            return;
        }

        diagnostic.message = message_about_secret(diagnostic.lint);
        diagnostic.label.clear();
        diagnostic.help = None;
        for related in diagnostic.related.iter_mut().filter(|related| related.file.is_none()) {
            HIDDEN_LABEL.clone_into(&mut related.message);
        }
        replace_title(diagnostic);
    }

    /// Checks whether the texts of a diagnostic may quote a secret in this file.
    pub(crate) fn may_be_quoted_by(self, diagnostic: &Diagnostic) -> bool {
        match diagnostic.quoted_code {
            QuotedCode::NoSecret => false,
            QuotedCode::Within(span) => self.is_secret(span.to(diagnostic.span)),
            QuotedCode::MarkedPlaces => self.is_secret_at_marks(diagnostic),
        }
    }

    /// Checks whether the underlined place or a related place in this file has a secret.
    fn is_secret_at_marks(self, diagnostic: &Diagnostic) -> bool {
        let mut related_here = diagnostic.related.iter().filter(|related| related.file.is_none());

        // An error at the end of a line can quote the word before it.
        let Span { start, end } = diagnostic.span;
        let follows_secret =
            start == end && self.is_secret(Span { start: start.saturating_sub(1), end });

        self.is_secret(diagnostic.span)
            || follows_secret
            || related_here.any(|related| self.is_secret(related.span))
    }

    /// Withholds the title of a fix that edits a secret, as in "replace it with `…`".
    pub(crate) fn hide_title(self, diagnostic: &mut Diagnostic) {
        if diagnostic.quoted_code != QuotedCode::NoSecret
            && let Some(fix) = &diagnostic.fix
            && fix.edits.iter().any(|edit| self.is_touched_by(edit))
        {
            replace_title(diagnostic);
        }
    }

    /// Checks whether the edits of one fix may show a secret. A secret that is deleted as a whole is not shown,
    /// but any new text can be a copy of it.
    pub(crate) fn is_shown_by(self, edits: &[Edit]) -> bool {
        let has_new_text = edits.iter().any(|edit| !edit.text.trim().is_empty());

        for edit in edits {
            for &secret in self.secrets_at(edit.span) {
                if has_new_text || !edit.span.covers(secret) {
                    return true;
                }
            }
        }
        false
    }

    pub(crate) fn is_touched_by(self, edit: &Edit) -> bool {
        self.is_secret(edit.span)
    }

    fn is_secret(self, span: Span) -> bool {
        !self.secrets_at(span).is_empty()
    }

    /// Returns the secrets that overlap `span`, or that contain it if it is empty.
    fn secrets_at(self, span: Span) -> &'a [Span] {
        overlapping(self.secrets, span)
    }
}

impl Diagnostic {
    /// Returns the spans in its own file whose code its texts may quote.
    pub(crate) fn places(&self) -> impl Iterator<Item = Span> {
        let own = match self.quoted_code {
            QuotedCode::Within(span) => span.to(self.span),
            QuotedCode::NoSecret | QuotedCode::MarkedPlaces => self.span,
        };
        let related = self.related.iter().filter(|related| related.file.is_none());
        related.map(|related| related.span).chain([own])
    }
}

/// Gives the fix a title that only names the lint.
pub(crate) fn replace_title(diagnostic: &mut Diagnostic) {
    if let Some(fix) = &mut diagnostic.fix {
        fix.message = format!("fix the {}", diagnostic.lint.replace('-', " "));
    }
}

/// Withholds the labels at secrets in other files. Such a label can be an error that quotes its file.
pub(crate) fn hide_related_labels(diagnostic: &mut Diagnostic) {
    let may_quote_related = diagnostic.quoted_code == QuotedCode::MarkedPlaces;
    for related in &mut diagnostic.related {
        if let Some(source) = related.file.as_deref().map(SecretSource::of)
            && may_quote_related
            && source.is_secret(related.span)
        {
            HIDDEN_LABEL.clone_into(&mut related.message);
        }
    }
}

/// Returns the message that replaces any message of a lint that may quote a secret.
pub(crate) fn message_about_secret(lint: &str) -> String {
    let predicate = match lint {
        failed_validation::NAME => "fails a validation",
        interpolation_only::NAME => "has an unnecessary interpolation",
        invalid_value::NAME => "is invalid",
        limit_exceeded::NAME => "exceeds a limit",
        missing_file::NAME => "refers to a file that does not exist",
        non_constant_value::NAME => "must be a constant",
        out_of_bounds::NAME => "is out of bounds",
        pattern_mismatch::NAME => "does not match the required pattern",
        value_not_permitted::NAME => "is not one of the allowed values",
        _ => return generic_message_about_secret(lint),
    };
    format!("this sensitive value {predicate}")
}

/// Returns a message like "syntax error in a sensitive value", since most lint names read well as a noun phrase.
pub(crate) fn generic_message_about_secret(lint: &str) -> String {
    let problem = lint.replace('-', " ").replace(" iam ", " IAM ");
    format!("{problem} in a sensitive value")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::diagnostic::edit::Fix;

    const TEXT: &str = "pin = \"hunter2\"        ";
    const SECRET: Span = Span { start: 7, end: 14 };

    fn hidden(mut diagnostic: Diagnostic) -> Diagnostic {
        SecretSource { text: TEXT, secrets: &[SECRET] }.hide_in(&mut diagnostic);
        diagnostic
    }

    #[test]
    fn text_that_may_quote_a_secret_is_withheld_as_a_whole() {
        let diagnostic = hidden(
            Diagnostic::new("wrong-type", SECRET, "found `hunter2`").help("write `HUNTER2`"),
        );
        assert_eq!(
            (&*diagnostic.message, diagnostic.help),
            ("wrong type in a sensitive value", None)
        );
    }

    #[test]
    fn texts_that_are_not_about_a_secret_stay() {
        let name = Span::new(0, 3);
        for diagnostic in [
            Diagnostic::new("one", SECRET, "expected `]` in `pin`").quoting_no_secret(),
            Diagnostic::new("one", name, "use `code` instead"),
            Diagnostic::new("one", name, "too long").about(name).related(SECRET, "set here"),
        ] {
            assert_eq!(hidden(diagnostic.clone()), diagnostic);
        }
    }

    #[test]
    fn a_quotation_needs_no_backticks() {
        let diagnostic = hidden(Diagnostic::new("one", SECRET, "expected at most 9, found 4711"));
        assert_eq!(diagnostic.message, "one in a sensitive value");
    }

    #[test]
    fn fixes_may_remove_a_secret_but_not_move_it() {
        let is_kept = |edits: &[Edit]| {
            hidden(Diagnostic::new("one", Span::new(0, 3), "x").fix(Fix::safe("x", edits)))
                .fix
                .is_some()
        };

        assert!(is_kept(&[Edit::delete(Span::new(0, 15))]));
        assert!(is_kept(&[Edit::replace(Span::new(0, 3), "code")]));
        assert!(!is_kept(&[Edit::delete(Span::new(7, 9))]));
        assert!(!is_kept(&[
            Edit::delete(Span::new(0, 15)),
            Edit::insert(23, "code = \"hunter2\"")
        ]));
    }
}
