//! Removes secrets from the messages, fixes and related files of diagnostics.

use super::{spans_to_hide, whole_text_spans, with_hidden};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, HIDDEN, RelatedFile};
use crate::edit::Edit;
use crate::messages::{unknown_attribute, unknown_function, unknown_symbol};
use crate::schema::redact::without_source;
use crate::span::{Span, merged, overlapping};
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

        let mut edits = diagnostic.fix.iter().flat_map(|fix| &fix.edits);
        if let Some(secret) = edits.find_map(|edit| self.secret_in_edit(edit)) {
            // The patch would show the secret, so only the title of the fix is kept.
            diagnostic.fix_in_words();
            self.redact_messages(diagnostic, secret);
            return;
        }

        let in_this_file = diagnostic.related.iter().filter(|related| related.file.is_none());
        let mut spans =
            [diagnostic.span].into_iter().chain(in_this_file.map(|related| related.span));
        if let Some(secret) = spans.find_map(|span| self.secret_at(span)) {
            self.redact_messages(diagnostic, secret);
        }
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
    }

    /// Hides the quotations in all texts of a diagnostic that are about this file.
    fn redact_messages(&self, diagnostic: &mut Diagnostic, secret: Span) {
        let texts = [&mut diagnostic.message, &mut diagnostic.label].into_iter();
        let labels = diagnostic.related.iter_mut().filter(|related| related.file.is_none());
        let texts = texts.chain(labels.map(|related| &mut related.message));
        let title = diagnostic.fix.as_mut().map(|fix| &mut fix.message);
        for text in texts.chain(&mut diagnostic.help).chain(title) {
            *text = self.without_quotations(text, secret);
        }
    }

    /// Checks whether a diagnostic is about the name of a symbol or a function, which is not a value.
    fn is_about_name(&self, diagnostic: &Diagnostic) -> bool {
        let follows_dot = || self.text[..diagnostic.span.start as usize].ends_with('.');
        [unknown_symbol::NAME, unknown_function::NAME].contains(&diagnostic.lint)
            || (diagnostic.lint == unknown_attribute::NAME && follows_dot())
    }

    /// Returns the secret that a diagnostic at `span` may quote. If the span extends beyond a secret on both
    /// sides, the diagnostic is about the surrounding code, and does not quote that secret.
    fn secret_at(&self, span: Span) -> Option<Span> {
        let is_inside = |secret: &Span| span.start < secret.start && secret.end < span.end;
        if let Some(secret) =
            overlapping(self.secrets, span).iter().find(|secret| !is_inside(secret))
        {
            return Some(*secret);
        }

        // If the whole file is secret, even a span that overlaps nothing counts: a syntax error can be
        // right behind the text that it quotes.
        if self.secrets == whole_text_spans(self.text) {
            self.secrets.first().copied()
        } else {
            None
        }
    }

    /// Returns the secret that an edit may show. An edit that deletes a whole secret does not show it.
    fn secret_in_edit(&self, edit: &Edit) -> Option<Span> {
        let is_deleted = |secret: &Span| edit.text.is_empty() && edit.span.covers(*secret);
        overlapping(self.secrets, edit.span).iter().copied().find(|secret| !is_deleted(secret))
    }

    /// Hides the quotations in backticks in a message, except for `null` and for the name of the attribute
    /// that has the `secret`.
    fn without_quotations(&self, message: &str, secret: Span) -> String {
        // If the secret contains a backtick, it is not clear where a quotation of it ends.
        if self.text[secret.range()].contains('`') {
            return without_source(message);
        }

        let name = self.attribute_name(secret);
        let mut redacted = String::new();
        for (index, part) in message.split('`').enumerate() {
            let is_quotation = index % 2 == 1;
            if !is_quotation {
                redacted.push_str(part);
            } else if Some(part) == name || part == "null" {
                redacted.extend(["`", part, "`"]);
            } else {
                redacted.push_str(HIDDEN);
            }
        }
        redacted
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
