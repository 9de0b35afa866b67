//! Finds the mistakes that a variable file causes in other files.
//!
//! ```hcl
//! # prod.tfvars
//! stage = "prod" # the cause
//!
//! # main.tf
//! size = local.sizes[var.stage] # unknown key `prod`
//! ```

use crate::diagnostic::{Diagnostic, Level, Related};
use crate::project::Project;
use crate::project::file::ProjectFile;
use crate::source::file_types::Role;
use crate::span::Span;
use std::path::Path;

/// A diagnostic in another file, which a value in a variable file causes.
pub(crate) struct CausedDiagnostic<'p> {
    /// The span in the variable file.
    pub(crate) cause: Span,
    pub(crate) level: Level,
    pub(crate) diagnostic: Diagnostic,
    /// The file of the diagnostic.
    pub(crate) path: &'p Path,
    pub(crate) text: &'p str,
}

impl Project {
    /// Returns the diagnostics of the last check that name the variable file at `path` as a cause.
    pub(crate) fn diagnostics_caused_by(&self, path: &Path) -> Vec<CausedDiagnostic<'_>> {
        if Role::of_file(path) != Role::Values {
            return Vec::new();
        }

        let key = self.workspace.key(path);
        let find_cause = |related: &[Related]| {
            let is_cause = |related: &&Related| {
                related.file.as_ref().is_some_and(|file| self.workspace.key(&file.path) == key)
            };
            related.iter().find(is_cause).map(|related| related.span)
        };
        let is_affected = |file: &&ProjectFile| {
            let mut diagnostics = file.checked().into_iter().flat_map(|checked| &checked.from_unit);
            diagnostics.any(|diagnostic| find_cause(&diagnostic.related).is_some())
        };

        let mut caused = Vec::new();
        for file in self.files.requested().filter(is_affected) {
            let path = &file.entry.path;
            let Some(results) = self.editor_diagnostics(path) else { continue };

            for (level, diagnostic) in results.diagnostics {
                if let Some(cause) = find_cause(&diagnostic.related) {
                    caused.push(CausedDiagnostic {
                        cause,
                        level,
                        diagnostic,
                        path,
                        text: results.text,
                    });
                }
            }
        }
        caused
    }
}
