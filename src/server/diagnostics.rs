//! Diagnostics, which are sent whenever they have changed.

use super::options::{DiagnosticMode, Feature};
use super::pages;
use super::positions::Positions;
use super::session::{Folder, Session, View};
use crate::config::ConfigError;
use crate::diagnostic::edit::Edit;
use crate::diagnostic::{Diagnostic, Level, Related};
use crate::lint::{Declaration, Group};
use gen_lsp_types::{
    Code, DiagnosticRelatedInformation, DiagnosticSeverity, DiagnosticTag, Location, Message,
    Notification as _, PublishDiagnosticsNotification, PublishDiagnosticsParams,
};
use lsp_server::Notification;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{iter, mem};

/// Maximum number of diagnostics for one file. Editors do not show more, but become slow.
const MAX_DIAGNOSTICS: usize = 1000;

/// Number of closed files whose diagnostics are sent between two requests. Thousands would delay one by a second.
const FILES_AT_ONCE: usize = 128;

/// The diagnostics that the client shows for a file.
#[derive(PartialEq, Eq, Default)]
pub(super) struct Shown {
    /// The version of the document, if it is open.
    version: Option<i32>,
    diagnostics: Vec<gen_lsp_types::Diagnostic>,
}

impl Session {
    /// Checks the open documents if something has changed, and sends their diagnostics.
    pub(super) fn check_open_documents(&mut self) {
        if !mem::take(&mut self.is_changed) {
            return;
        }
        super::inlay_hints::refresh(self);
        if !self.client.options.has(Feature::Diagnostics) {
            return self.warn_about_skipped_files();
        }

        let paths: BTreeSet<PathBuf> = self.documents.keys().cloned().collect();
        for path in &paths {
            if let Some(owner) = self.owner(path) {
                self.folders[owner].project.check_file(path);
            }
        }
        self.publish(paths);
        self.is_checking = true;
    }

    /// Checks some of the other files. After the last one, sends some of the diagnostics that have changed.
    pub(super) fn continue_check(&mut self) {
        if !mem::take(&mut self.is_checking) {
            return;
        }
        self.is_checking = !self.folders.iter_mut().all(|folder| folder.project.check_step());
        if self.is_checking {
            return;
        }

        // Whether a suppression in an open document is unused depends on the other files too.
        let mut paths: BTreeSet<PathBuf> = self.documents.keys().cloned().collect();
        if mem::take(&mut self.is_reloaded) {
            self.unpublished.extend(self.published.keys().cloned());
        }
        for Folder { project, .. } in &mut self.folders {
            paths.extend(project.config_errors().iter().map(path_of));
            if self.client.options.diagnostic_mode == DiagnosticMode::Workspace {
                self.unpublished.extend(project.take_rechecked());
            }
        }
        paths.extend(iter::from_fn(|| self.unpublished.pop_first()).take(FILES_AT_ONCE));
        self.publish(paths);

        self.is_checking = !self.unpublished.is_empty();
        self.warn_about_skipped_files();
    }

    /// Sends the diagnostics of those files for which they are different from before.
    fn publish(&mut self, paths: BTreeSet<PathBuf>) {
        for path in paths {
            let now = self.shown(&path);
            if self.published.remove(&path).unwrap_or_default() != now {
                self.outbox.extend(self.message(&path, &now));
            }
            if now != Shown::default() {
                self.published.insert(path, now);
            }
        }
    }

    /// Returns what the client has to show for a file.
    fn shown(&self, path: &Path) -> Shown {
        let view = self.view();
        let version = self.documents.get(path).map(|document| document.version);
        let errors = self.folders.iter().flat_map(|folder| folder.project.config_errors());
        let mut diagnostics: Vec<_> = errors
            .filter(|error| path_of(error) == path)
            .map(|error| view.config_error(&error))
            .collect();

        if (version.is_some() || self.client.options.diagnostic_mode == DiagnosticMode::Workspace)
            && let Some(file) =
                self.owner(path).and_then(|at| self.folders[at].project.editor_diagnostics(path))
        {
            let positions = view.positions(file.text);
            let (errors, warnings): (Vec<_>, Vec<_>) =
                file.diagnostics.iter().partition(|(level, _)| *level == Level::Deny);
            let first = errors.into_iter().chain(warnings).take(MAX_DIAGNOSTICS);
            diagnostics.extend(
                first.map(|(level, found)| view.diagnostic(path, &positions, *level, found)),
            );
        }
        Shown { version, diagnostics }
    }

    /// Tells the user once about each reason why files are not checked.
    fn warn_about_skipped_files(&mut self) {
        let mut warnings = BTreeSet::new();
        for Folder { project, .. } in &self.folders {
            warnings.extend(project.config_errors().iter().map(|error| {
                format!(
                    "rf: `{}` is invalid, so its files are not checked or formatted",
                    error.path.display()
                )
            }));
            warnings.extend(project.baseline_errors().iter().map(|error| format!("rf: {error}")));
            let panics = project.problems().iter().filter(|problem| problem.is_panic());
            warnings.extend(panics.map(|problem| format!("rf: {problem}")));
        }
        for warning in &warnings - &self.warnings {
            self.warn(warning);
        }
        self.warnings = warnings;
    }

    fn message(&self, path: &Path, shown: &Shown) -> Option<lsp_server::Message> {
        let params = PublishDiagnosticsParams {
            uri: self.view().uri(path)?,
            version: shown.version,
            diagnostics: shown.diagnostics.clone(),
        };
        let method = PublishDiagnosticsNotification::METHOD.as_str().to_owned();
        Some(Notification::new(method, params).into())
    }
}

impl View<'_> {
    /// Converts a diagnostic of the file at `path`.
    pub(super) fn diagnostic(
        self,
        path: &Path,
        positions: &Positions<'_>,
        level: Level,
        found: &Diagnostic,
    ) -> gen_lsp_types::Diagnostic {
        let related = |Related { file, span, message }: &Related| {
            let (path, range) = match file {
                Some(file) => (&*file.path, self.positions(&file.text).range(*span)),
                None => (path, positions.range(*span)),
            };
            let location = Location { uri: self.uri(path)?, range };
            Some(DiagnosticRelatedInformation { location, message: message.clone() })
        };
        let related: Vec<_> = found.related.iter().filter_map(related).collect();

        gen_lsp_types::Diagnostic {
            range: positions.range(found.span),
            severity: Some(severity(level)),
            code: Some(Code::String(found.lint.to_owned())),
            code_description: pages::of(found.lint).filter(|_| self.client.shows_pages),
            source: Some("rf".to_owned()),
            message: Message::String(message(found)),
            tags: tag(found).map(|tag| vec![tag]),
            related_information: (!related.is_empty()).then_some(related),
            data: None,
        }
    }

    fn config_error(self, error: &ConfigError) -> gen_lsp_types::Diagnostic {
        let help = error.help.as_ref().map(|help| format!("\nhelp: {help}"));
        gen_lsp_types::Diagnostic {
            range: self.positions(&error.text).range(error.span.unwrap_or_default()),
            severity: Some(DiagnosticSeverity::Error),
            source: Some("rf".to_owned()),
            message: Message::String(format!("{}{}", error.message, help.unwrap_or_default())),
            ..gen_lsp_types::Diagnostic::default()
        }
    }
}

fn path_of(error: &ConfigError) -> PathBuf {
    std::path::absolute(&error.path).unwrap_or_default()
}

const fn severity(level: Level) -> DiagnosticSeverity {
    match level {
        Level::Deny => DiagnosticSeverity::Error,
        Level::Allow | Level::Warn => DiagnosticSeverity::Warning,
    }
}

/// Returns the message with the label and the help on lines of their own.
fn message(found: &Diagnostic) -> String {
    let mut message = found.message.clone();
    if !found.label.is_empty() {
        message = format!("{message}\n{}", found.label);
    }
    match &found.help {
        Some(help) => format!("{message}\nhelp: {help}"),
        None => message,
    }
}

/// Returns the tag with which editors fade or strike out the code. Code is unnecessary if it is
/// unused or if the fix removes all of it.
fn tag(found: &Diagnostic) -> Option<DiagnosticTag> {
    if Declaration::named(found.lint).is_some_and(|lint| lint.group == Group::Deprecated) {
        return Some(DiagnosticTag::Deprecated);
    }

    let removes = |edit: &Edit| edit.text.trim().is_empty() && edit.span.covers(found.span);
    let is_removed = found.fix.as_ref().is_some_and(|fix| fix.edits.iter().any(removes));
    (found.lint.starts_with("unused-") || is_removed).then_some(DiagnosticTag::Unnecessary)
}
