//! Rules for the blocks of a module that depend on its other files, or on other modules, and not on types.

mod calls;
mod providers;
mod refactoring;
mod versions;

use super::grammar::non_constant;
use super::model::{Module, ModuleFile, Role, Sources, SymbolKind};
use super::pass::ModuleQueries;
use crate::db::Files;
use crate::diagnostic::{Diagnostic, FileDiagnostic, Location, Severity};
use crate::messages::{duplicate_block, unknown_symbol};
use crate::span::Span;
use foldhash::HashMap;

pub(super) fn check(
    module: &Module,
    sources: &Sources<'_>,
    queries: &dyn ModuleQueries,
    files: Files<'_>,
) -> Vec<FileDiagnostic> {
    let mut checker = Checker { module, sources, queries, files, found: Vec::new() };
    checker.check_settings();
    checker.check_values();
    checker.check_sources();
    checker.check_test_sources();
    checker.check_calls();
    checker.check_refactorings();
    checker.check_versions();
    if module.is_complete {
        checker.check_overrides();
        checker.check_aliases();
        checker.check_provider_functions();
    }
    checker.found
}

struct Checker<'a> {
    module: &'a Module,
    sources: &'a Sources<'a>,
    queries: &'a dyn ModuleQueries,
    files: Files<'a>,
    found: Vec<FileDiagnostic>,
}

/// A span in a file of the module.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Position {
    file: usize,
    span: Span,
}

impl Checker<'_> {
    fn report(&mut self, file: usize, diagnostic: Diagnostic) {
        self.found.push(FileDiagnostic { file, diagnostic });
    }

    /// Returns a position, for a diagnostic in the file `from`.
    fn location(&self, from: usize, Position { file, span }: Position) -> Location {
        Location { file: (file != from).then(|| self.queries.related(file)), span }
    }

    /// Reports the settings that a module has more than once.
    fn check_settings(&mut self) {
        let mut seen = HashMap::default();
        let is_read = |file: &ModuleFile| {
            !file.settings.is_empty() && (file.role == Role::Override || file.is_primary())
        };
        for settings in self.sources.blocks("terraform", is_read) {
            let file = settings.file;
            // Each override file can replace the backend.
            let layer = (self.module.files[file].role == Role::Override).then_some(file);
            for block in settings.items().iter().filter(|item| item.is_block()) {
                let noun = match &*block.name() {
                    "backend" | "cloud" => "`backend` or `cloud`",
                    "required_providers" if layer.is_none() => "`required_providers`",
                    _ => continue,
                };
                let position = Position { file, span: block.header() };
                let first = *seen.entry((noun, layer)).or_insert(position);
                if first != position {
                    self.report(
                        file,
                        duplicate_block::in_module(position.span, noun, self.location(file, first)),
                    );
                }
            }
        }
    }

    /// Reports values in `*.tfvars` that are not constant. Those of unknown variables are not read.
    fn check_values(&mut self) {
        let files = self.module.files.iter().enumerate();
        for (index, _) in files.filter(|(_, file)| file.role == Role::Values && !file.is_broken()) {
            for attribute in self.sources.top_level(index) {
                let name = attribute.name();
                if let Some(found) = attribute
                    .value()
                    .and_then(|value| non_constant(attribute.document(), &name, value))
                {
                    let is_read = self.module.named(SymbolKind::Variable, &[&name]).is_some();
                    self.report(index, found.at_most(Severity::error_if(is_read)));
                }
            }
        }
    }

    /// Reports definitions in override files that have nothing to override.
    fn check_overrides(&mut self) {
        let module = self.module;
        // Without other files, they are probably copied into a module.
        let severity = Severity::error_if(module.files.iter().any(ModuleFile::is_primary));
        for (file, definition) in module.definitions() {
            let symbol = &definition.symbol;
            if module.files[file].role == Role::Override
                && symbol.kind != SymbolKind::Provider
                && module.symbol(&symbol.address).is_some_and(|first| module.lacks_base(first))
            {
                let found = unknown_symbol::nothing_to_override(
                    definition.header,
                    symbol.kind.noun(),
                    symbol.full_name(),
                );
                self.report(file, found.at_most(severity));
            }
        }
    }
}
