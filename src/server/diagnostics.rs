//! Checks files between requests, and sends their diagnostics whenever they have changed.
//!
//! A change is handled in two phases, so that the user does not wait for the whole workspace:
//!
//! 1. [`Session::check_open_documents`] checks the open documents and sends their diagnostics.
//! 2. [`Session::continue_check`] is called until it has checked the closed files, and has sent their
//!    diagnostics in batches. Requests are answered between the calls.
//!
//! Each phase clears its flag in [`CheckProgress`] before it starts to work. A panic therefore does not
//! leave the flag set.

use super::inlay_hints;
use super::last_valid::LastValid;
use super::options::{DiagnosticMode, ServerFeature};
use super::session::{ProjectFolder, Session};
use crate::config::ConfigError;
use crate::diagnostic::Level;
use crate::text::PathText;
use gen_lsp_types::{Notification as _, PublishDiagnosticsNotification, PublishDiagnosticsParams};
use lsp_server::Notification;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{iter, mem};

/// Maximum number of diagnostics for one file. Editors do not show more, but become slow.
const MAX_DIAGNOSTICS: usize = 1000;

/// Number of closed files whose diagnostics are sent between two requests. Thousands of files would delay
/// a request by a second.
const FILES_AT_ONCE: usize = 128;

/// The work that is left until the client has all current diagnostics.
#[derive(Default)]
pub(super) struct CheckProgress {
    /// Whether something has changed since the diagnostics of the open documents were sent.
    pub(super) are_open_documents_due: bool,
    /// Whether closed files still have to be checked, or their diagnostics have to be sent.
    pub(super) are_closed_files_due: bool,
    /// Whether the client may show diagnostics for files that are not in a project any more.
    pub(super) may_have_removed_files: bool,
    /// The checked files whose diagnostics may differ from the diagnostics that the client shows.
    pub(super) unpublished: BTreeSet<PathBuf>,
}

/// The diagnostics that the client shows for a file.
#[derive(PartialEq, Eq, Default)]
pub(super) struct PublishedDiagnostics {
    /// The version of the document, if it is open.
    version: Option<i32>,
    diagnostics: Vec<gen_lsp_types::Diagnostic>,
}

impl Session {
    /// Checks the open documents if something has changed, and sends their diagnostics.
    pub(super) fn check_open_documents(&mut self) {
        if !mem::take(&mut self.progress.are_open_documents_due) {
            return;
        }

        inlay_hints::refresh(self);
        if !self.client.options.is_enabled(ServerFeature::Diagnostics) {
            self.warn_about_skipped_files();
            return;
        }

        let paths: BTreeSet<PathBuf> = self.documents.keys().cloned().collect();
        for path in &paths {
            if let Some(index) = self.folder_index(path) {
                self.folders[index].project.check_file(path);
            }
        }
        self.publish(paths);
        self.progress.are_closed_files_due = true;
    }

    /// Checks some of the closed files. Once all are checked, sends some of the diagnostics that have changed.
    pub(super) fn continue_check(&mut self) {
        if !mem::take(&mut self.progress.are_closed_files_due) {
            return;
        }

        for folder in &mut self.folders {
            let is_finished = folder.project.check_step();
            if !is_finished {
                self.progress.are_closed_files_due = true;
                return;
            }
        }

        self.queue_changed_files();

        // Whether a suppression in an open document is unused depends on the other files too.
        let mut paths: BTreeSet<PathBuf> = self.documents.keys().cloned().collect();
        paths.extend(self.config_problems().map(|(_, problem)| config_path(&problem)));
        paths.extend(iter::from_fn(|| self.progress.unpublished.pop_first()).take(FILES_AT_ONCE));
        self.publish(paths);

        self.progress.are_closed_files_due = !self.progress.unpublished.is_empty();
        self.warn_about_skipped_files();
    }

    /// Adds the files whose diagnostics may have changed to [`CheckProgress::unpublished`].
    fn queue_changed_files(&mut self) {
        if mem::take(&mut self.progress.may_have_removed_files) {
            self.progress.unpublished.extend(self.published.keys().cloned());
        }

        if self.client.options.diagnostic_mode == DiagnosticMode::Workspace {
            for folder in &mut self.folders {
                self.progress.unpublished.extend(folder.project.take_rechecked_paths());
            }
        }
    }

    fn config_problems(&self) -> impl Iterator<Item = (Level, ConfigError)> {
        self.folders.iter().flat_map(|ProjectFolder { project, .. }| {
            let errors = project.config_errors().into_iter().map(|error| (Level::Deny, error));
            errors
                .chain(project.config_warnings().into_iter().map(|warning| (Level::Warn, warning)))
        })
    }

    /// Sends the diagnostics of each file for which they have changed.
    fn publish(&mut self, paths: BTreeSet<PathBuf>) {
        for path in paths {
            let mut current = self.current_diagnostics(&path);
            self.bridge_syntax_errors(&path, &mut current.diagnostics);
            let previous = self.published.remove(&path).unwrap_or_default();

            if current != previous {
                self.send_diagnostics(&path, &current);
            }
            if current != PublishedDiagnostics::default() {
                self.published.insert(path, current);
            }
        }
    }

    /// Remembers the `diagnostics` of an open document whose text is valid. Otherwise adds those that still hold.
    fn bridge_syntax_errors(
        &mut self,
        path: &Path,
        diagnostics: &mut Vec<gen_lsp_types::Diagnostic>,
    ) {
        let Some(index) = self.folder_index(path) else { return };
        let Some(document) = self.documents.get_mut(path) else { return };

        if let Some(items) = self.folders[index].project.items_if_valid(path) {
            let (text, results) = (document.text.clone(), diagnostics.clone());
            document.last_diagnostics = LastValid { text, items, results };
            return;
        }

        let mut kept =
            document.last_diagnostics.moved_to(&document.text, &document.uri, self.client.encoding);
        kept.retain(|old| {
            !diagnostics.iter().any(|new| new.range == old.range && new.code == old.code)
        });
        kept.truncate(MAX_DIAGNOSTICS.saturating_sub(diagnostics.len()));
        diagnostics.append(&mut kept);
    }

    /// Returns the diagnostics that the client has to show for a file.
    fn current_diagnostics(&self, path: &Path) -> PublishedDiagnostics {
        let mut diagnostics: Vec<_> = self
            .config_problems()
            .filter(|(_, problem)| config_path(problem) == path)
            .map(|(level, problem)| self.view().config_error(level, &problem))
            .collect();

        let document = self.documents.get(path);
        let is_open = document.is_some();
        if is_open || self.client.options.diagnostic_mode == DiagnosticMode::Workspace {
            diagnostics.extend(self.lint_diagnostics(path));
        }
        if let Some(document) = document
            && self.client.options.diagnostic_mode == DiagnosticMode::OpenFilesOnly
        {
            diagnostics.extend(self.caused_in_closed_files(path, &document.text));
        }

        PublishedDiagnostics { version: document.map(|document| document.version), diagnostics }
    }

    /// Returns the results of the last check of a file, up to [`MAX_DIAGNOSTICS`].
    fn lint_diagnostics(&self, path: &Path) -> Vec<gen_lsp_types::Diagnostic> {
        let Some(index) = self.folder_index(path) else { return Vec::new() };
        let Some(file) = self.folders[index].project.editor_diagnostics(path) else {
            return Vec::new();
        };

        // Errors come first, so that the limit only cuts them off if there are too many errors.
        let (errors, warnings): (Vec<_>, Vec<_>) =
            file.diagnostics.iter().partition(|(level, _)| *level == Level::Deny);

        let view = self.view();
        let positions = view.positions(path, file.text);
        errors
            .into_iter()
            .chain(warnings)
            .take(MAX_DIAGNOSTICS)
            .map(|(level, diagnostic)| view.diagnostic(path, &positions, *level, diagnostic))
            .collect()
    }

    /// Returns the mistakes that the variable file at `path` causes in closed files, where nobody would see them.
    fn caused_in_closed_files(&self, path: &Path, text: &str) -> Vec<gen_lsp_types::Diagnostic> {
        let Some(index) = self.folder_index(path) else { return Vec::new() };
        let view = self.view();
        let positions = view.positions(path, text);

        let caused = self.folders[index].project.diagnostics_caused_by(path);
        caused
            .iter()
            .filter(|caused| !self.documents.contains_key(caused.path))
            .take(MAX_DIAGNOSTICS)
            .filter_map(|caused| view.at_cause(caused, &positions))
            .collect()
    }

    fn send_diagnostics(&mut self, path: &Path, current: &PublishedDiagnostics) {
        let Some(uri) = self.view().uri(path) else { return };

        let params = PublishDiagnosticsParams {
            uri,
            version: current.version,
            diagnostics: current.diagnostics.clone(),
        };
        let method = PublishDiagnosticsNotification::METHOD.as_str().to_owned();
        self.outbox.push(Notification::new(method, params).into());
    }

    /// Tells the user once about each reason why files are not checked.
    fn warn_about_skipped_files(&mut self) {
        let mut warnings = BTreeSet::new();
        for ProjectFolder { project, .. } in &self.folders {
            for error in project.config_errors() {
                let path = error.path.with_slashes();
                warnings.insert(format!(
                    "rf: `{path}` is invalid, so its files are not checked or formatted"
                ));
            }
            warnings.extend(project.baseline_errors().iter().map(|error| format!("rf: {error}")));

            let unchecked = project
                .problems()
                .iter()
                .filter(|problem| problem.is_panic() || problem.is_too_large());
            warnings.extend(unchecked.map(|problem| format!("rf: {problem}")));
        }

        for new_warning in &warnings - &self.shown_warnings.skipped_files {
            self.warn(new_warning);
        }
        self.shown_warnings.skipped_files = warnings;
    }
}

/// Returns the absolute path of the configuration that has an error.
fn config_path(error: &ConfigError) -> PathBuf {
    std::path::absolute(&error.path).unwrap_or_default()
}
