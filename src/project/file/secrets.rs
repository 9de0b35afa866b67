//! The secrets in the files of a project.

use super::ProjectFile;
use crate::project::Project;
use crate::project::secrets::literals::CarriedSecrets;
use crate::project::secrets::{FileSecrets, spans_to_hide};
use crate::span::Span;
use std::path::Path;

impl Project {
    /// Returns the spans of the secrets in the current text of a file, in order.
    pub(crate) fn secrets(&self, file: &ProjectFile) -> Vec<Span> {
        self.workspace.files().get::<FileSecrets>(&file.key).hidden.clone()
    }

    /// Records the secrets that a change has carried into a `text`. Call it before the text is set.
    pub(crate) fn carry_secrets(&self, text: &str, spans: &[Span]) {
        if let Some(carried) = self.workspace.files().option::<CarriedSecrets>() {
            carried.insert(text, spans);
        }
    }

    /// Returns the spans of the secrets in `text`, the content of the file at `path`, for quoting it in
    /// output about the file at `subject`.
    pub(crate) fn secrets_seen_from(&self, subject: &Path, path: &Path, text: &str) -> Vec<Span> {
        let Self { workspace, .. } = self;
        spans_to_hide(&workspace.key(subject), &workspace.key(path), text, workspace.files())
    }
}
