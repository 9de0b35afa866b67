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
use super::model::{Module, ModuleFile, Role, Sources, SymbolKind};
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
    sources: &Sources<'_>,
    queries: &dyn ModuleQueries,
    files: Files<'_>,
) -> Vec<UnitDiagnostic> {
    let mut checker = Checker { module, sources, queries, files, found: Vec::new() };

    checker.check_settings();
    checker.check_computed_settings();
    checker.check_values();
    checker.check_environments();
    checker.check_sources();
    checker.check_test_sources();
    checker.check_calls();
    checker.check_refactorings();
    checker.check_imports();
    checker.check_versions();
    checker.check_overrides();
    checker.check_aliases();
    checker.check_provider_functions();
    checker.check_test_runs();
    checker.found
}

/// The module that is checked, and the diagnostics so far.
struct Checker<'a> {
    module: &'a Module,
    sources: &'a Sources<'a>,
    queries: &'a dyn ModuleQueries,
    files: Files<'a>,
    found: Vec<UnitDiagnostic>,
}

/// A span in a file of the module.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Position {
    file: FileId,
    span: Span,
}

impl Checker<'_> {
    fn report(&mut self, file: FileId, diagnostic: impl Into<FullDiagnostic>) {
        self.found.push(UnitDiagnostic::new(file, diagnostic));
    }

    fn toolchain(&self) -> &Toolchain<'_> {
        &self.queries.analysis().toolchain
    }

    /// Converts a position to a related location of a diagnostic in the file `from`.
    fn location(&self, from: FileId, Position { file, span }: Position) -> Location {
        let other_file = if file == from { None } else { Some(self.queries.related(file)) };
        Location { file: other_file, span }
    }

    /// Reports a second `backend`, `cloud` or `required_providers` block in a module.
    fn check_settings(&mut self) {
        let mut seen = HashMap::default();
        let is_read = |file: &ModuleFile| {
            !file.settings.is_empty() && (file.role == Role::Override || file.is_primary())
        };

        for settings in self.sources.blocks("terraform", is_read) {
            let file = settings.file;
            // Each override file can replace the backend, so its blocks are counted separately.
            let override_file = (self.module.files[file].role == Role::Override).then_some(file);

            for block in settings.items().iter().filter(|item| item.is_block()) {
                let noun = match &*block.name() {
                    "backend" | "cloud" => "`backend` or `cloud`",
                    "required_providers" if override_file.is_none() => "`required_providers`",
                    _ => continue,
                };

                let position = Position { file, span: block.header() };
                let first = *seen.entry((noun, override_file)).or_insert(position);
                if first != position {
                    let first = self.location(file, first);
                    self.report(file, duplicate_block::in_module(position.span, noun, first));
                }
            }
        }
    }

    /// Reports values in `*.tfvars` that are not constant, or that do not fit a module in another directory.
    fn check_values(&mut self) {
        for (index, file) in FileId::enumerate(&self.module.files) {
            if file.role != Role::Values || file.is_broken() {
                continue;
            }

            for mistake in self.queries.analysis().mistakes_in_values(file) {
                self.report(index, mistake);
            }

            for attribute in self.sources.top_level(index) {
                let name = attribute.name();
                if let Some(value) = attribute.value()
                    && let Some(diagnostic) = non_constant(attribute.document(), &name, value)
                {
                    // Terraform does not read the value of an undeclared variable.
                    let is_declared = self.module.named(SymbolKind::Variable, &[&name]).is_some();
                    self.report(index, diagnostic.at_most(Severity::error_if(is_declared)));
                }
            }
        }
    }

    /// Reports definitions in override files that have nothing to override.
    fn check_overrides(&mut self) {
        let module = self.module;

        for (file, definition) in module.definitions() {
            let symbol = &definition.symbol;
            if module.files[file].role == Role::Override
                && symbol.kind != SymbolKind::Provider
                && module.symbol(&symbol.address).is_some_and(|first| module.lacks_base(first))
                && let Some(severity) = module.lacks(symbol.name())
            {
                let diagnostic = unknown_symbol::nothing_to_override(
                    definition.header,
                    symbol.kind.noun(),
                    symbol.full_name(),
                );
                self.report(file, diagnostic.at_most(severity));
            }
        }
    }
}
