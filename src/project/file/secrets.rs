//! The secrets in the files of a project.

use super::{Change, ProjectFile};
use crate::diagnostic::redact::SecretSource;
use crate::project::Project;
use crate::project::secrets::literals::{CarriedSecrets, carried_secrets};
use crate::project::secrets::{FileSecrets, secrets_after_spacing, spans_to_hide};
use crate::span::Span;
use crate::syntax::unwrap::has_wrapped_word;
use std::path::Path;

impl Project {
    /// Returns the spans of the secrets in the current text of a file, in order.
    pub(crate) fn secrets(&self, file: &ProjectFile) -> Vec<Span> {
        self.workspace.files().get::<FileSecrets>(&file.key).hidden.clone()
    }

    /// Records the secrets that a change has carried into a `text`. Call it before the text is set.
    pub(crate) fn carry_secrets(&self, text: &str, spans: &[Span]) {
        if let Some(carried) = self.workspace.files().option::<CarriedSecrets>()
            && !spans.is_empty()
        {
            carried.insert(text, spans.to_vec());
        }
    }

    /// Returns the secrets of a file before a `change` that formats it, and records where that moves them.
    pub(in crate::project) fn carry_secrets_through(&self, change: &Change) -> Vec<Span> {
        let secrets = self.secrets_at(&change.path);
        let before = SecretSource { text: &change.before.text, secrets: &secrets };
        self.carry_secrets(&change.after.text, &carried_secrets(before, &[], &change.after.text));
        secrets
    }

    /// Marks the secrets on both sides of `changes` that only format files. The project keeps its texts.
    pub(in crate::project) fn find_secrets_in_formatting(&mut self, changes: &mut [&mut Change]) {
        let found = self.map_in_parallel(changes, |change| {
            let secrets = self.secrets_and_release(&change.path);
            let before = SecretSource { text: &change.before.text, secrets: &secrets };

            // Without its wrapper, a word can be a secret that lacks its quotes, or the `true` of `sensitive`.
            let after = if secrets.is_empty() && !has_wrapped_word(before.text) {
                Some(Vec::new())
            } else {
                secrets_after_spacing(before, &change.after.text)
            };
            (secrets, after)
        });

        let mut rewritten = Vec::new();
        for (change, (before, after)) in changes.iter_mut().zip(found) {
            change.before.sensitive = before;
            match after {
                Some(after) => change.after.sensitive = after,
                None => rewritten.push(&mut **change),
            }
        }
        self.analyze_formatted_texts(&mut rewritten);
    }

    /// Marks the secrets in the new texts of `changes` by an analysis of those texts.
    pub(in crate::project) fn analyze_formatted_texts(&mut self, changes: &mut [&mut Change]) {
        self.map_in_parallel(changes, |change| self.carry_secrets_through(change));

        let old_texts: Vec<_> = changes.iter().map(|change| self.text(&change.path)).collect();
        for change in &*changes {
            self.set_document(&change.path, Some(&change.after.text));
        }
        self.mark_outdated_files();
        let after = self.map_in_parallel(changes, |change| self.secrets_and_release(&change.path));

        for ((change, old_text), after) in changes.iter_mut().zip(old_texts).zip(after) {
            self.set_document(&change.path, old_text.as_deref());
            change.after.sensitive = after;
        }
        self.mark_outdated_files();
    }

    /// Like [`Self::secrets_at`], but also frees the syntax of the file, since no check follows that would.
    fn secrets_and_release(&self, path: &Path) -> Vec<Span> {
        let secrets = self.secrets_at(path);
        self.workspace.files().release(&self.workspace.key(path));
        secrets
    }

    /// Like [`Self::secrets`], for the file at `path`.
    pub(in crate::project) fn secrets_at(&self, path: &Path) -> Vec<Span> {
        self.file_at(path).map_or_default(|file| self.secrets(file))
    }

    /// Returns the spans of the secrets in `text`, the content of the file at `path`, for quoting it in
    /// output about the file at `subject`.
    pub(crate) fn secrets_seen_from(&self, subject: &Path, path: &Path, text: &str) -> Vec<Span> {
        let Self { workspace, .. } = self;
        spans_to_hide(&workspace.key(subject), &workspace.key(path), text, workspace.files())
    }
}
