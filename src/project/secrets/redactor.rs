//! The exit of diagnostics: it withholds the texts and fixes that may show a secret, and masks the related files.

use super::{spans_to_hide, whole_text_spans, with_hidden};
use crate::db::Files;
use crate::diagnostic::full::FullDiagnostic;
use crate::diagnostic::redact::{SecretSource, hide_related_labels};
use crate::diagnostic::refusal::Refusal;
use crate::diagnostic::{Diagnostic, RelatedFile};
use crate::messages::{unknown_attribute, unknown_function, unknown_symbol};
use crate::span::{Span, merged};
use foldhash::HashMap;
use std::path::Path;
use std::sync::Arc;

/// Removes the secrets from the diagnostics of one file.
pub(crate) struct Redactor<'a> {
    path: &'a Path,
    source: SecretSource<'a>,
    files: Files<'a>,
    /// Whether fixes stay as they are. An editor applies them, and does not show them.
    pub(crate) keeps_fixes: bool,
    /// The other files that diagnostics refer to. Many refer to the same one, which can be large.
    replacements: HashMap<*const RelatedFile, Replacement>,
}

/// A related file with its redacted copy.
struct Replacement {
    /// Keeps the original alive: its address is the key of the cache, and must not be reused.
    _original: Arc<RelatedFile>,
    redacted: Arc<RelatedFile>,
}

impl<'a> Redactor<'a> {
    pub(crate) fn new(
        path: &'a Path,
        text: &'a str,
        secrets: &'a [Span],
        files: Files<'a>,
    ) -> Self {
        // If the whole file is secret, so is its end: a syntax error can be right behind the text that it quotes.
        const EVERYTHING: &[Span] = &[Span { start: 0, end: u32::MAX }];
        let secrets = if secrets == whole_text_spans(text) { EVERYTHING } else { secrets };

        Self {
            path,
            source: SecretSource { text, secrets },
            files,
            keeps_fixes: false,
            replacements: HashMap::default(),
        }
    }

    pub(crate) fn redact(&mut self, diagnostic: &mut FullDiagnostic) {
        for file in
            diagnostic.text_mut().related.iter_mut().filter_map(|related| related.file.as_mut())
        {
            *file = self.redacted_copy(file);
        }
        hide_related_labels(diagnostic.text_mut());

        if self.is_about_name(diagnostic) {
            return;
        }
        self.source.hide_texts(diagnostic.text_mut());
        // The title of a migration only has names.
        if !diagnostic.has_migration() {
            self.source.hide_title(diagnostic.text_mut());
        }
        if !self.keeps_fixes && self.shows_secret_in_fix(diagnostic) {
            diagnostic.refuse_fix_quietly(Refusal::ShowsSecret);
        }
    }

    fn shows_secret_in_fix(&mut self, diagnostic: &FullDiagnostic) -> bool {
        diagnostic.fix.as_ref().is_some_and(|fix| self.source.is_shown_by(&fix.edits))
            || diagnostic.other_edits().iter().any(|other| {
                SecretSource::of(&self.redacted_copy(&other.file)).is_shown_by(&other.edits)
            })
    }

    /// Checks whether a diagnostic is about the name of a symbol or a function, which is not a value.
    fn is_about_name(&self, diagnostic: &Diagnostic) -> bool {
        let follows_dot = || self.source.text[..diagnostic.span.start as usize].ends_with('.');
        [unknown_symbol::NAME, unknown_function::NAME].contains(&diagnostic.lint)
            || (diagnostic.lint == unknown_attribute::NAME && follows_dot())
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
