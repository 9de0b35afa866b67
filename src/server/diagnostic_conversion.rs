//! Conversion of diagnostics and of errors in configurations to the types of the protocol.

use super::pages;
use super::positions::PositionIndex;
use super::session::SessionView;
use crate::config::ConfigError;
use crate::diagnostic::{Diagnostic, Level, Related};
use crate::lint::Group;
use crate::lint::LintTrait;
use crate::project::CausedDiagnostic;
use crate::text::PathText;
use gen_lsp_types::{
    Code, DiagnosticRelatedInformation, DiagnosticSeverity, DiagnosticTag, Location, Message,
};
use std::path::Path;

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

    /// Converts a diagnostic of another file, so that it is shown at its cause. `positions` indexes the file with the
    /// cause.
    pub(super) fn at_cause(
        self,
        caused: &CausedDiagnostic<'_>,
        positions: &PositionIndex<'_>,
    ) -> Option<gen_lsp_types::Diagnostic> {
        let CausedDiagnostic { cause, level, diagnostic, path, text } = caused;
        let original = self.diagnostic(path, &self.positions(path, text), *level, diagnostic);

        let file_name = path.file_name()?.with_slashes();
        let line = original.range.start.line + 1;
        let location = Location { uri: self.uri(path)?, range: original.range };
        let effect =
            DiagnosticRelatedInformation { location, message: "the value is used here".to_owned() };

        Some(gen_lsp_types::Diagnostic {
            range: positions.range(*cause),
            message: Message::String(format!(
                "in `{file_name}:{line}`: {}",
                full_message(diagnostic)
            )),
            related_information: Some(vec![effect]),
            tags: None,
            ..original
        })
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
                range: self.positions(&file.path, &file.text).range(related.span),
            },
            None => Location { uri: self.uri(path)?, range: positions.range(related.span) },
        };
        Some(DiagnosticRelatedInformation { location, message: related.message.clone() })
    }

    pub(super) fn config_error(
        self,
        level: Level,
        error: &ConfigError,
    ) -> gen_lsp_types::Diagnostic {
        let message = match &error.help {
            Some(help) => format!("{}\nhelp: {help}", error.message),
            None => error.message.clone(),
        };

        gen_lsp_types::Diagnostic {
            range: self.positions(&error.path, &error.text).range(error.span.unwrap_or_default()),
            severity: Some(severity(level)),
            source: Some("rf".to_owned()),
            message: Message::String(message),
            ..gen_lsp_types::Diagnostic::default()
        }
    }
}

const fn severity(level: Level) -> DiagnosticSeverity {
    match level {
        Level::Deny | Level::Forbid => DiagnosticSeverity::Error,
        Level::Allow | Level::Warn => DiagnosticSeverity::Warning,
    }
}

/// Returns the message with the label, the help and the note on lines of their own.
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
    for note in diagnostic.note().into_iter().chain(diagnostic.fix_note()) {
        message.push_str("\nnote: ");
        message.push_str(&note);
    }
    message
}

/// Returns the tag with which editors fade or strike out the code.
fn tag(diagnostic: &Diagnostic) -> Option<DiagnosticTag> {
    let lint = diagnostic.declaration();
    let is_unused = diagnostic.lint_has(LintTrait::ReportsUnusedCode);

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
