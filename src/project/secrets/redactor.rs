//! Removes secrets from the messages, fixes and related files of diagnostics.

use super::{spans_to_hide, whole_text_spans, with_hidden};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::messages::{unknown_attribute, unknown_function, unknown_symbol};
use crate::schema::redact::{hide_quotations, secret_in_edit, without_quotations, without_source};
use crate::span::{Span, merged};
use crate::types::STANDARD_FUNCTIONS;
use foldhash::HashMap;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of bytes before a secret in which the name of its attribute is searched.
const MAX_NAME_DISTANCE: usize = 200;

/// Removes the secrets from the diagnostics of one file.
pub(crate) struct Redactor<'a> {
    path: &'a Path,
    text: &'a str,
    secrets: &'a [Span],
    files: Files<'a>,
    /// The other files that diagnostics refer to. Many refer to the same one, which can be large.
    replacements: HashMap<*const RelatedFile, Replacement>,
}

impl<'a> Redactor<'a> {
    pub(crate) fn new(
        path: &'a Path,
        text: &'a str,
        secrets: &'a [Span],
        files: Files<'a>,
    ) -> Self {
        Self { path, text, secrets, files, replacements: HashMap::default() }
    }

    /// Hides the secrets in the messages, the fix and the related files of a diagnostic.
    pub(crate) fn redact(&mut self, diagnostic: &mut Diagnostic) {
        self.redact_related_files(diagnostic);
        if self.is_about_name(diagnostic) {
            return;
        }

        // If the whole file is secret, so is its end: a syntax error can be right behind the text that it quotes.
        if self.secrets == whole_text_spans(self.text) {
            return hide_quotations(diagnostic, &[Span { start: 0, end: u32::MAX }], |text, _| {
                without_source(text)
            });
        }
        hide_quotations(diagnostic, self.secrets, |text, secret| self.rewrite(text, secret));
    }

    fn redact_related_files(&mut self, diagnostic: &mut Diagnostic) {
        for related in &mut diagnostic.related {
            let Some(file) = &mut related.file else { continue };
            *file = self.redacted_copy(file);
            // The label can be an error that quotes the hidden file.
            if file.hidden() == whole_text_spans(&file.text) {
                related.message = without_source(&related.message);
            }
        }

        let edits_secret = |file: &Arc<RelatedFile>| {
            file.edits.iter().any(|edit| secret_in_edit(edit, file.hidden()).is_some())
        };
        if diagnostic.other_fixed_files().any(edits_secret) {
            diagnostic.fix_in_words();
        }
    }

    /// Checks whether a diagnostic is about the name of a symbol or a function, which is not a value.
    fn is_about_name(&self, diagnostic: &Diagnostic) -> bool {
        let follows_dot = || self.text[..diagnostic.span.start as usize].ends_with('.');
        [unknown_symbol::NAME, unknown_function::NAME].contains(&diagnostic.lint)
            || (diagnostic.lint == unknown_attribute::NAME && follows_dot())
    }

    /// Hides the quotations in backticks in a message, except for the words of the language and the name of the
    /// attribute that has the `secret`.
    fn rewrite(&self, message: &str, secret: Span) -> String {
        // If the secret contains a backtick, it is not clear where a quotation of it ends.
        let source = &self.text[secret.range()];
        if source.contains('`') {
            return without_source(message);
        }

        let name = self.attribute_name(secret);
        without_quotations(message, |quoted| {
            let is_punctuation =
                matches!(quoted, "," | "=" | ":" | "(" | ")" | "[" | "]" | "{" | "}" | "${…}");
            let is_function =
                STANDARD_FUNCTIONS.get(quoted).is_some() && source.contains(&format!("{quoted}("));
            Some(quoted) == name || quoted == "null" || is_punctuation || is_function
        })
    }

    /// Returns the word before a secret, such as `password` in `password = …` or `"password": …`.
    fn attribute_name(&self, secret: Span) -> Option<&str> {
        let start = secret.start as usize;
        let before =
            self.text.get(start.saturating_sub(MAX_NAME_DISTANCE)..start).unwrap_or_default();
        let before_equals =
            before.trim_end().trim_end_matches(['=', ':']).trim_end_matches([' ', '"']);
        before_equals.rsplit([' ', '\t', '\n', '"', '{', ',']).next()
    }

    /// Returns a related file with all its secrets hidden. The result is cached.
    fn redacted_copy(&mut self, file: &Arc<RelatedFile>) -> Arc<RelatedFile> {
        let identity = Arc::as_ptr(file);
        if let Some(cached) = self.replacements.get(&identity) {
            return Arc::clone(&cached.redacted);
        }

        let mut hidden = file.hidden().to_vec();
        if hidden != whole_text_spans(&file.text) {
            let path = self.files.absolute(&file.path);
            hidden.extend(spans_to_hide(self.path, &path, &file.text, self.files));
        }
        let hidden = merged(hidden);

        let redacted =
            if hidden == file.hidden() { Arc::clone(file) } else { with_hidden(file, hidden) };
        let replacement =
            Replacement { _original: Arc::clone(file), redacted: Arc::clone(&redacted) };
        self.replacements.insert(identity, replacement);
        redacted
    }
}

/// A related file with its redacted copy.
struct Replacement {
    /// Keeps the original alive: its address is the key of the cache, and must not be reused.
    _original: Arc<RelatedFile>,
    redacted: Arc<RelatedFile>,
}
