//! Keeps the source code of secrets out of the texts of a diagnostic.
//!
//! A computed value carries its secrecy, so a message never gets it. Source code does not: syntax errors and the
//! lints of single files are reported before it is known what is secret. If such a diagnostic is *at* a secret, each
//! of its texts is either kept or withheld as a whole. No text is searched for a value, and none is rewritten.
//! Excerpts of the source are masked by [`crate::report`].

use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::edit::Edit;
use crate::span::{Span, merged, overlapping};
use crate::text::find_word;

/// The label that replaces one at a secret.
const HIDDEN_LABEL: &str = "the details would show a sensitive value";

/// Number of bytes before a secret in which the names that a message quotes are looked up.
const MAX_NAME_DISTANCE: usize = 200;

/// What messages quote as syntax.
const SYNTAX: [&str; 14] =
    [",", "=", ":", "(", ")", "[", "]", "{", "}", "\"", "?", ".", "${…}", "null"];

/// Withholds the texts of `diagnostics` that may show one of the `sensitive` values of their file, and the fixes
/// that contain one.
pub fn hide(diagnostics: &mut [Diagnostic], sensitive: &[Span]) {
    let source = SecretSource { text: "", secrets: &merged(sensitive.to_vec()) };
    for diagnostic in diagnostics {
        source.hide_in(diagnostic);
    }
}

/// The text of a file with its secrets.
#[derive(Clone, Copy)]
pub(crate) struct SecretSource<'a> {
    /// It can be empty. No name is then known to be public.
    pub(crate) text: &'a str,
    /// In order, and without overlaps.
    pub(crate) secrets: &'a [Span],
}

impl<'a> SecretSource<'a> {
    pub(crate) fn of(file: &'a RelatedFile) -> Self {
        Self { text: &file.text, secrets: file.hidden() }
    }

    /// Withholds the texts and the fix of a diagnostic in this file, as far as they may show a secret.
    pub(crate) fn hide_in(self, diagnostic: &mut Diagnostic) {
        let edits = diagnostic.fix.as_ref().map_or(&[][..], |fix| &fix.edits);
        let shows_secret = self.is_shown_by(edits);

        self.hide_title(diagnostic);
        self.hide_texts(diagnostic);
        hide_related_labels(diagnostic);
        if shows_secret {
            diagnostic.fix_in_words();
        }
    }

    /// Withholds the texts of a diagnostic that may quote a secret at one of its places in this file.
    pub(crate) fn hide_texts(self, diagnostic: &mut Diagnostic) {
        let related = diagnostic.related.iter().filter(|related| related.file.is_none());
        let mut places = [diagnostic.span]
            .into_iter()
            .chain(diagnostic.about)
            .chain(related.map(|related| related.span));
        let Some(place) = places.find(|place| self.touched(*place).next().is_some()) else {
            return;
        };
        let is_public = |text: &str| self.is_public(text, place);

        if !is_public(&diagnostic.message) {
            diagnostic.message =
                format!("{} in a sensitive value", diagnostic.lint.replace('-', " "));
        }
        if !is_public(&diagnostic.label) {
            diagnostic.label.clear();
        }
        for related in &mut diagnostic.related {
            if related.file.is_none() && !is_public(&related.message) {
                HIDDEN_LABEL.clone_into(&mut related.message);
            }
        }
        diagnostic.help.take_if(|help| !is_public(help));
        if let Some(fix) = diagnostic.fix.as_mut().filter(|fix| !is_public(&fix.message)) {
            fix.message = format!("fix the {}", diagnostic.lint.replace('-', " "));
        }
    }

    /// Withholds the title of a fix that edits a secret, as in "replace it with `…`".
    pub(crate) fn hide_title(self, diagnostic: &mut Diagnostic) {
        if let Some(fix) = &mut diagnostic.fix
            && let Some(edit) = fix.edits.iter().find(|edit| self.is_touched_by(edit))
            && !self.is_public(&fix.message, edit.span)
        {
            fix.message = format!("fix the {}", diagnostic.lint.replace('-', " "));
        }
    }

    /// Checks whether the edits of one fix may show a secret. One that is only deleted is not shown, but any new text
    /// can be a copy of it.
    pub(crate) fn is_shown_by(self, edits: &[Edit]) -> bool {
        let has_new_text = edits.iter().any(|edit| !edit.text.trim().is_empty());
        edits.iter().any(|edit| {
            self.touched(edit.span).any(|secret| has_new_text || !edit.span.covers(secret))
        })
    }

    pub(crate) fn is_touched_by(self, edit: &Edit) -> bool {
        self.touched(edit.span).next().is_some()
    }

    /// Returns the secrets that overlap a span, or that start at an empty one.
    fn touched(self, span: Span) -> impl Iterator<Item = Span> {
        overlapping(self.secrets, Span { end: span.end.max(span.start + 1), ..span })
            .iter()
            .copied()
    }

    /// Checks whether a text about `place` only quotes syntax, and the code that is visible there.
    fn is_public(self, text: &str, place: Span) -> bool {
        // If a secret has a backtick, it is not clear where a quotation of it ends.
        let has_backtick =
            |secret: Span| self.text.get(secret.range()).is_none_or(|source| source.contains('`'));
        if self.touched(place).any(has_backtick) {
            return !text.contains('`');
        }

        let visible = self.visible_code(place);
        let mut quotations = text.split('`').skip(1).step_by(2);
        quotations.all(|quoted| {
            SYNTAX.contains(&quoted)
                || (!quoted.is_empty()
                    && visible.iter().any(|code| find_word(code, quoted).is_some()))
        })
    }

    /// Returns the parts of the text at and before `place` that are not secret.
    fn visible_code(self, place: Span) -> Vec<&'a str> {
        let first =
            self.touched(place).next().map_or(place.start, |secret| secret.start.min(place.start));
        let earliest = (first as usize).saturating_sub(MAX_NAME_DISTANCE);
        let mut start =
            (0..=earliest).rfind(|offset| self.text.is_char_boundary(*offset)).unwrap_or(0);

        let mut parts = Vec::new();
        for secret in overlapping(self.secrets, Span { start: start as u32, end: place.end + 1 }) {
            parts.extend(self.text.get(start..secret.start as usize));
            start = secret.end as usize;
        }
        parts.extend(self.text.get(start..place.end as usize));
        parts
    }
}

/// Withholds the labels at secrets in other files. Such a label can be an error that quotes its file.
pub(crate) fn hide_related_labels(diagnostic: &mut Diagnostic) {
    for related in &mut diagnostic.related {
        if let Some(source) = related.file.as_deref().map(SecretSource::of)
            && source.touched(related.span).next().is_some()
            && !source.is_public(&related.message, related.span)
        {
            HIDDEN_LABEL.clone_into(&mut related.message);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::edit::Fix;

    const TEXT: &str = "pin = \"hunter2\" # `odd`";
    const SECRET: Span = Span { start: 7, end: 14 };

    fn hidden(mut diagnostic: Diagnostic) -> Diagnostic {
        SecretSource { text: TEXT, secrets: &[SECRET] }.hide_in(&mut diagnostic);
        diagnostic
    }

    #[test]
    fn text_that_may_quote_a_secret_is_withheld_as_a_whole() {
        let found = hidden(
            Diagnostic::new("wrong-type", SECRET, "found `hunter2`").help("write `HUNTER2`"),
        );
        assert_eq!((&*found.message, found.help), ("wrong type in a sensitive value", None));
    }

    #[test]
    fn names_and_syntax_stay() {
        for (span, message) in
            [(SECRET, "expected `]` in `pin`"), (Span::new(0, 3), "use `code` instead")]
        {
            assert_eq!(hidden(Diagnostic::new("one", span, message)).message, message);
        }
    }

    #[test]
    fn without_the_text_no_quotation_is_public() {
        let mut all = [
            Diagnostic::new("one", SECRET, "found `a`b`"),
            Diagnostic::new("one", SECRET, "too long"),
        ];
        hide(&mut all, &[SECRET]);
        assert_eq!(all.map(|found| found.message), ["one in a sensitive value", "too long"]);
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
