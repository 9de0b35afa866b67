//! Checks that need more than one file of a module, or other modules.
//!
//! Examples are a second `backend` block, a `source` that does not exist, and conflicting versions.

mod backend_config;
mod calls;
mod computed_settings;
mod environments;
mod imports;
mod local_sources;
mod overrides;
mod provider_sources;
mod providers;
mod refactoring;
mod repeated_settings;
mod test_runs;
mod variable_files;
mod version_demands;
mod versions;

use super::model::{Module, ModuleSources};
use super::pass::ModuleQueries;
use crate::db::Files;
use crate::diagnostic::{Diagnostic, Location, UnitDiagnostic};
use crate::id::FileId;
use crate::languages::terraform::tool::Toolchain;
use crate::span::Span;

/// Runs all of these checks on a module.
pub(super) fn check(
    module: &Module,
    sources: &ModuleSources<'_>,
    queries: &dyn ModuleQueries,
    files: Files<'_>,
) -> Vec<UnitDiagnostic> {
    let mut checks = BuiltInChecks { module, sources, queries, files, diagnostics: Vec::new() };

    checks.check_repeated_settings();
    checks.check_computed_settings();
    checks.check_variable_files();
    checks.check_environments();
    checks.check_local_sources();
    checks.check_test_sources();
    checks.check_calls();
    checks.check_refactorings();
    checks.check_imports();
    checks.check_versions();
    checks.check_overrides();
    checks.check_aliases();
    checks.check_inherited_sources();
    checks.check_provider_functions();
    checks.check_test_runs();
    checks.diagnostics
}

/// The module that is checked, and the diagnostics so far.
struct BuiltInChecks<'a> {
    module: &'a Module,
    sources: &'a ModuleSources<'a>,
    queries: &'a dyn ModuleQueries,
    files: Files<'a>,
    diagnostics: Vec<UnitDiagnostic>,
}

/// A span in a file of the module.
#[derive(Clone, Copy, PartialEq, Eq)]
struct ModuleSpan {
    file: FileId,
    span: Span,
}

impl BuiltInChecks<'_> {
    fn report(&mut self, file: FileId, diagnostic: Diagnostic) {
        self.diagnostics.push(UnitDiagnostic::new(file, diagnostic));
    }

    fn toolchain(&self) -> &Toolchain<'_> {
        &self.queries.analysis().toolchain
    }

    /// Converts a position to a related location of a diagnostic in the file `from`.
    fn location(&self, from: FileId, ModuleSpan { file, span }: ModuleSpan) -> Location {
        let other_file = if file == from { None } else { Some(self.queries.as_related_file(file)) };
        Location { file: other_file, span }
    }
}
