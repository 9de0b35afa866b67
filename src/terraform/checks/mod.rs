//! Checks that need more than one file of a module, or other modules.
//!
//! Examples are a second `backend` block, a `source` that does not exist, and conflicting versions.

mod calls;
mod computed_settings;
mod environments;
mod imports;
mod local_sources;
mod providers;
mod refactoring;
mod test_runs;
mod versions;

use super::grammar::non_constant;
use super::model::{Module, ModuleFile, ModuleSources, Role, SymbolKind};
use super::pass::ModuleQueries;
use crate::db::Files;
use crate::diagnostic::full::{FullDiagnostic, UnitDiagnostic};
use crate::diagnostic::{Location, Severity};
use crate::id::{FileId, Id};
use crate::messages::{duplicate_block, unknown_symbol};
use crate::span::Span;
use crate::terraform::tool::Toolchain;
use foldhash::HashMap;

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
    checks.check_sources();
    checks.check_test_sources();
    checks.check_calls();
    checks.check_refactorings();
    checks.check_imports();
    checks.check_versions();
    checks.check_overrides();
    checks.check_aliases();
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

/// A block in `terraform` that a module can only have once.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum UniqueSetting {
    /// A `backend` or a `cloud` block.
    Backend,
    RequiredProviders,
}

impl UniqueSetting {
    const fn noun(self) -> &'static str {
        match self {
            Self::Backend => "`backend` or `cloud`",
            Self::RequiredProviders => "`required_providers`",
        }
    }
}

impl BuiltInChecks<'_> {
    fn report(&mut self, file: FileId, diagnostic: impl Into<FullDiagnostic>) {
        self.diagnostics.push(UnitDiagnostic::new(file, diagnostic));
    }

    fn toolchain(&self) -> &Toolchain<'_> {
        &self.queries.analysis().toolchain
    }

    /// Converts a position to a related location of a diagnostic in the file `from`.
    fn location(&self, from: FileId, ModuleSpan { file, span }: ModuleSpan) -> Location {
        let other_file = if file == from { None } else { Some(self.queries.related(file)) };
        Location { file: other_file, span }
    }

    /// Reports a second `backend`, `cloud` or `required_providers` block in a module.
    fn check_repeated_settings(&mut self) {
        let mut first_positions = HashMap::default();
        let has_settings = |file: &ModuleFile| {
            !file.settings.is_empty() && (file.role == Role::Override || file.is_primary())
        };

        for settings in self.sources.blocks("terraform", has_settings) {
            let file = settings.file;
            // Each override file can replace the backend, so its blocks are counted separately.
            let is_override = self.module.files[file].role == Role::Override;
            let override_file = is_override.then_some(file);

            for block in settings.items().iter().filter(|item| item.is_block()) {
                let setting = match &*block.name() {
                    "backend" | "cloud" => UniqueSetting::Backend,
                    "required_providers" if !is_override => UniqueSetting::RequiredProviders,
                    _ => continue,
                };

                let span = block.header();
                let position = ModuleSpan { file, span };
                let first = *first_positions.entry((setting, override_file)).or_insert(position);
                if first != position {
                    let first = self.location(file, first);
                    self.report(file, duplicate_block::in_module(span, setting.noun(), first));
                }
            }
        }
    }

    /// Reports values in `*.tfvars` that are not constant, or that do not fit a module in another directory.
    fn check_variable_files(&mut self) {
        for (file_id, file) in FileId::enumerate(&self.module.files) {
            if file.role != Role::Values || file.is_broken() {
                continue;
            }

            for mistake in self.queries.analysis().mistakes_in_values(file) {
                self.report(file_id, mistake);
            }

            for attribute in self.sources.top_level(file_id) {
                let name = attribute.name();
                if let Some(value) = attribute.value()
                    && let Some(diagnostic) = non_constant(attribute.document(), &name, value)
                {
                    // Terraform does not read the value of an undeclared variable.
                    let is_declared = self.module.named(SymbolKind::Variable, &[&name]).is_some();
                    self.report(file_id, diagnostic.at_most(Severity::error_if(is_declared)));
                }
            }
        }
    }

    /// Reports definitions in override files that have nothing to override.
    fn check_overrides(&mut self) {
        let module = self.module;

        for (file, definition) in module.definitions() {
            let symbol = &definition.symbol;
            if module.files[file].role != Role::Override || symbol.kind == SymbolKind::Provider {
                continue;
            }

            let Some(declaration) = module.symbol(&symbol.address) else { continue };
            if !module.lacks_base(declaration) {
                continue;
            }
            let Some(severity) = module.lacks(symbol.name()) else { continue };

            let diagnostic = unknown_symbol::nothing_to_override(
                definition.header,
                symbol.kind.noun(),
                symbol.full_name(),
            );
            self.report(file, diagnostic.at_most(severity));
        }
    }
}
