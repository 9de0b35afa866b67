//! Completes the diagnostic for an unformatted file with its first change, and with a command that formats it.

use super::format_preview::{UnformattedText, with_first_change, without_change};
use crate::diagnostic::Diagnostic;
use crate::project::file::{FilePurpose, ProjectFile};
use crate::project::{FileDiagnostics, Project};
use crate::report::format_advice::UnformattedFile;
use crate::text::PathText;

impl Project {
    /// Returns the diagnostic for a file that is not formatted, if the run checks that. `results` are its other ones.
    pub(super) fn unformatted_diagnostic(
        &self,
        file: &ProjectFile,
        results: &FileDiagnostics<'_>,
    ) -> Option<Diagnostic> {
        let mut diagnostic = file.unformatted(self)?.clone();
        let FileDiagnostics { text, sensitive, .. } = *results;
        let source = UnformattedText { text, file_type: file.entry.file_type, secrets: sensitive };
        if !diagnostic.is_fixed_by_formatting() {
            return Some(diagnostic);
        }

        let path = file.entry.path.with_slashes();
        let target = self.target_outside_run(&file.entry.path);
        let unformatted = match &target {
            Some(target) => UnformattedFile::Symlink { target },
            None if file.purpose == FilePurpose::Requested => UnformattedFile::Requested(&path),
            None => UnformattedFile::Affected(&path),
        };
        diagnostic.help = self.scope.options.format_advice.help(unformatted);
        if file.purpose != FilePurpose::Requested {
            diagnostic = diagnostic.fixed_by_formatting_elsewhere();
        }

        Some(match self.formatted_text(&file.entry.path, text, None) {
            Some(formatted) if formatted != text => {
                with_first_change(diagnostic, source, &formatted)
            }
            _ => without_change(diagnostic, source),
        })
    }
}
