//! Diagnostics, which are sent whenever they have changed.

use super::options::{DiagnosticMode, ServerFeature};
use super::positions::PositionIndex;
use super::session::{ProjectFolder, Session, SessionView};
use super::{inlay_hints, pages};
use crate::config::ConfigError;
use crate::diagnostic::{Diagnostic, Level, Related};
use crate::lint::{Group, LintDeclaration, LintTopic};
use gen_lsp_types::{
    Code, DiagnosticRelatedInformation, DiagnosticSeverity, DiagnosticTag, Location, Message,
    Notification as _, PublishDiagnosticsNotification, PublishDiagnosticsParams,
};
use lsp_server::Notification;
use std::collections::BTreeSet;
use std::mem;
use std::path::{Path, PathBuf};

/// Maximum number of diagnostics for one file. Editors do not show more, but become slow.
const MAX_DIAGNOSTICS: usize = 1000;

/// Number of closed files whose diagnostics are sent between two requests. Thousands of files would delay
/// a request by a second.
const FILES_AT_ONCE: usize = 128;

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
        if !mem::take(&mut self.has_unchecked_changes) {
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
        self.is_checking = true;
    }

    /// Checks some of the closed files. Once all are checked, sends some of the diagnostics that have changed.
    pub(super) fn continue_check(&mut self) {
        if !mem::take(&mut self.is_checking) {
            return;
        }

        for folder in &mut self.folders {
            let is_finished = folder.project.check_step();
            if !is_finished {
                self.is_checking = true;
                return;
            }
        }

        let paths = self.next_paths_to_publish();
        self.publish(paths);

        self.is_checking = !self.unpublished.is_empty();
        self.warn_about_skipped_files();
    }

    /// Returns the open documents, the invalid configurations, and the next batch of closed files.
    fn next_paths_to_publish(&mut self) -> BTreeSet<PathBuf> {
        // Whether a suppression in an open document is unused depends on the other files too.
        let mut paths: BTreeSet<PathBuf> = self.documents.keys().cloned().collect();

        if mem::take(&mut self.is_reloaded) {
            self.unpublished.extend(self.published.keys().cloned());
        }
        for ProjectFolder { project, .. } in &mut self.folders {
            paths.extend(project.config_errors().iter().map(config_path));
            if self.client.options.diagnostic_mode == DiagnosticMode::Workspace {
                self.unpublished.extend(project.take_rechecked_paths());
            }
        }

        for _ in 0..FILES_AT_ONCE {
            let Some(path) = self.unpublished.pop_first() else { break };
            paths.insert(path);
        }
        paths
    }

    /// Sends the diagnostics of each file for which they have changed.
    fn publish(&mut self, paths: BTreeSet<PathBuf>) {
        for path in paths {
            let current = self.current_diagnostics(&path);
            let previous = self.published.remove(&path).unwrap_or_default();

            if current != previous {
                self.send_diagnostics(&path, &current);
            }
            if current != PublishedDiagnostics::default() {
                self.published.insert(path, current);
            }
        }
    }

    /// Returns the diagnostics that the client has to show for a file.
    fn current_diagnostics(&self, path: &Path) -> PublishedDiagnostics {
        let view = self.view();

        let mut diagnostics = Vec::new();
        for error in self.folders.iter().flat_map(|folder| folder.project.config_errors()) {
            if config_path(&error) == path {
                diagnostics.push(view.config_error(&error));
            }
        }

        let version = self.documents.get(path).map(|document| document.version);
        let is_shown =
            version.is_some() || self.client.options.diagnostic_mode == DiagnosticMode::Workspace;
        if is_shown
            && let Some(index) = self.folder_index(path)
            && let Some(file) = self.folders[index].project.editor_diagnostics(path)
        {
            let positions = view.positions(file.text);

            // Errors come first, so that the limit only cuts them off if there are too many errors.
            let (errors, warnings): (Vec<_>, Vec<_>) =
                file.diagnostics.iter().partition(|(level, _)| *level == Level::Deny);
            for (level, diagnostic) in errors.into_iter().chain(warnings).take(MAX_DIAGNOSTICS) {
                diagnostics.push(view.diagnostic(path, &positions, *level, diagnostic));
            }
        }

        PublishedDiagnostics { version, diagnostics }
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
                let path = error.path.display();
                warnings.insert(format!(
                    "rf: `{path}` is invalid, so its files are not checked or formatted"
                ));
            }
            warnings.extend(project.baseline_errors().iter().map(|error| format!("rf: {error}")));

            let panics = project.problems().iter().filter(|problem| problem.is_panic());
            warnings.extend(panics.map(|problem| format!("rf: {problem}")));
        }

        for new_warning in &warnings - &self.shown_warnings {
            self.warn(new_warning);
        }
        self.shown_warnings = warnings;
    }
}

impl SessionView<'_> {
    /// Converts a diagnostic of the file at `path`.
    pub(super) fn diagnostic(
        self,
        path: &Path,
        positions: &PositionIndex<'_>,
        level: Level,
        diagnostic: &Diagnostic,
    ) -> gen_lsp_types::Diagnostic {
        let related: Vec<_> = diagnostic
            .related
            .iter()
            .filter_map(|related| self.related_information(path, positions, related))
            .collect();
        let page_link =
            if self.client.shows_pages { pages::link_to(diagnostic.lint) } else { None };

        gen_lsp_types::Diagnostic {
            range: positions.range(diagnostic.span),
            severity: Some(severity(level)),
            code: Some(Code::String(diagnostic.lint.to_owned())),
            code_description: page_link,
            source: Some("rf".to_owned()),
            message: Message::String(full_message(diagnostic)),
            tags: tag(diagnostic).map(|tag| vec![tag]),
            related_information: if related.is_empty() { None } else { Some(related) },
            data: None,
        }
    }

    /// Converts a related location of a diagnostic in the file at `path`.
    fn related_information(
        self,
        path: &Path,
        positions: &PositionIndex<'_>,
        related: &Related,
    ) -> Option<DiagnosticRelatedInformation> {
        let location = match &related.file {
            Some(file) => Location {
                uri: self.uri(&file.path)?,
                range: self.positions(&file.text).range(related.span),
            },
            None => Location { uri: self.uri(path)?, range: positions.range(related.span) },
        };
        Some(DiagnosticRelatedInformation { location, message: related.message.clone() })
    }

    fn config_error(self, error: &ConfigError) -> gen_lsp_types::Diagnostic {
        let message = match &error.help {
            Some(help) => format!("{}\nhelp: {help}", error.message),
            None => error.message.clone(),
        };

        gen_lsp_types::Diagnostic {
            range: self.positions(&error.text).range(error.span.unwrap_or_default()),
            severity: Some(DiagnosticSeverity::Error),
            source: Some("rf".to_owned()),
            message: Message::String(message),
            ..gen_lsp_types::Diagnostic::default()
        }
    }
}

/// Returns the absolute path of the configuration that has an error.
fn config_path(error: &ConfigError) -> PathBuf {
    std::path::absolute(&error.path).unwrap_or_default()
}

const fn severity(level: Level) -> DiagnosticSeverity {
    match level {
        Level::Deny => DiagnosticSeverity::Error,
        Level::Allow | Level::Warn => DiagnosticSeverity::Warning,
    }
}

/// Returns the message with the label and the help on lines of their own.
fn full_message(diagnostic: &Diagnostic) -> String {
    let mut message = diagnostic.message.clone();
    if !diagnostic.label.is_empty() {
        message.push('\n');
        message.push_str(&diagnostic.label);
    }
    if let Some(help) = &diagnostic.help {
        message.push_str("\nhelp: ");
        message.push_str(help);
    }
    message
}

/// Returns the tag with which editors fade or strike out the code.
fn tag(diagnostic: &Diagnostic) -> Option<DiagnosticTag> {
    let lint = LintDeclaration::named(diagnostic.lint);
    let is_unused = lint.is_some_and(|lint| lint.topic == Some(LintTopic::UnusedCode));

    if lint.is_some_and(|lint| lint.group == Group::Deprecated) {
        Some(DiagnosticTag::Deprecated)
    } else if is_unused || is_removed_by_fix(diagnostic) {
        Some(DiagnosticTag::Unnecessary)
    } else {
        None
    }
}

/// Checks whether the fix of a diagnostic removes all code that the diagnostic points to.
fn is_removed_by_fix(diagnostic: &Diagnostic) -> bool {
    let Some(fix) = &diagnostic.fix else { return false };
    fix.edits.iter().any(|edit| edit.text.trim().is_empty() && edit.span.covers(diagnostic.span))
}
