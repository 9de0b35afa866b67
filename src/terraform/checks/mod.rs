//! Rules for the blocks of a module that depend on its other files, or on other modules.

mod calls;
mod providers;
mod refactoring;

use super::grammar::{MODULE, non_constant};
use super::{Module, ModuleFile, ModuleFiles, Role, SymbolKind};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, FileDiagnostic, Location, Texts};
use crate::messages::{duplicate_block, unknown_symbol};
use crate::schema::built_in::BuiltIn;
use crate::span::Span;
use crate::syntax::document::{Block, BodyRef, Document, Item, ValueRef};
use foldhash::HashMap;

/// Checks a module. `texts` returns its files for diagnostics.
pub(crate) fn check(
    unit: &ModuleFiles,
    module: &Module<'_>,
    texts: Texts<'_>,
    files: Files<'_>,
) -> Vec<FileDiagnostic> {
    let mut checker = Checker { unit, module, texts, files, out: Vec::new() };
    checker.settings();
    checker.values();
    checker.sources();
    checker.test_sources();
    checker.calls();
    checker.refactorings();
    if module.is_complete {
        checker.overrides();
        checker.aliases();
        checker.provider_functions();
    }
    checker.out
}

struct Checker<'a> {
    unit: &'a ModuleFiles,
    module: &'a Module<'a>,
    texts: Texts<'a>,
    files: Files<'a>,
    out: Vec<FileDiagnostic>,
}

/// A top-level block in a file of a module.
struct TopLevel<'a> {
    file: usize,
    document: Document<'a>,
    block: Block<'a>,
}

impl<'a> TopLevel<'a> {
    fn value(&self, name: &str) -> Option<ValueRef<'a>> {
        Some(self.document.values(self.block.body).into_iter().find(|(key, _)| key.text == name)?.1)
    }
}

/// Checks whether a file of `unit` is configuration that is not an override, and that no `*.tofu` file
/// replaces.
fn is_primary(unit: &ModuleFiles, file: &ModuleFile) -> bool {
    let names = &file.index.names;
    let replaces = |other: &ModuleFile| {
        other.index.names.role == Role::OpenTofu && other.index.names.stem == names.stem
    };
    names.role == Role::OpenTofu
        || (names.role == Role::Terraform && !unit.files.iter().any(replaces))
}

/// Returns the top-level blocks of a type in the primary files of a module.
fn blocks<'a>(unit: &'a ModuleFiles, block_type: &str) -> Vec<TopLevel<'a>> {
    blocks_in(unit, block_type, &MODULE, |file| is_primary(unit, file))
}

fn blocks_in<'a>(
    unit: &'a ModuleFiles,
    block_type: &str,
    grammar: &BuiltIn,
    is_wanted: impl Fn(&ModuleFile) -> bool,
) -> Vec<TopLevel<'a>> {
    let (schema, root) = grammar.root();
    let mut found = Vec::new();
    for (file, source) in unit.files.iter().enumerate().filter(|(_, file)| !file.is_generated) {
        let Some(document) = source.parsed.valid_document() else { continue };
        let blocks = document.top_level_blocks(block_type, schema, root);
        if !blocks.is_empty() && is_wanted(source) {
            found.extend(blocks.into_iter().map(|block| TopLevel { file, document, block }));
        }
    }
    found
}

impl Checker<'_> {
    fn report(&mut self, file: usize, diagnostic: Diagnostic) {
        self.out.push(FileDiagnostic { file, diagnostic });
    }

    /// Returns a place in a file, for a diagnostic in the file `from`.
    fn location(&self, from: usize, (file, span): (usize, Span)) -> Location {
        Location { file: (file != from).then(|| (self.texts)(file)), span }
    }

    /// Reports the settings that a module has more than once.
    fn settings(&mut self) {
        let mut first = HashMap::default();
        let is_read = |file: &ModuleFile| {
            file.index.names.role == Role::Override || is_primary(self.unit, file)
        };
        for TopLevel { file, document, block } in
            blocks_in(self.unit, "terraform", &MODULE, is_read)
        {
            // Each override file can replace the backend.
            let layer = (self.module.files[file].role == Role::Override).then_some(file);
            for item in document.plain_items(block.body) {
                let Item::Block(block) = item else { continue };
                let noun = match &*block.block_type.text {
                    "backend" | "cloud" => "`backend` or `cloud`",
                    "required_providers" if layer.is_none() => "`required_providers`",
                    _ => continue,
                };
                let first = *first.entry((noun, layer)).or_insert((file, block.header));
                if first != (file, block.header) {
                    self.report(
                        file,
                        duplicate_block::in_module(block.header, noun, self.location(file, first)),
                    );
                }
            }
        }
    }

    /// Reports values in `*.tfvars` that are not constant. Those of unknown variables are not read.
    fn values(&mut self) {
        for (at, file) in self
            .unit
            .files
            .iter()
            .enumerate()
            .filter(|(_, file)| file.index.names.role == Role::Values)
        {
            let Some(document) = file.parsed.valid_document() else { continue };
            for (name, value) in document.values(BodyRef::Native(None)) {
                if let Some(mut found) = non_constant(document, &name.text, value) {
                    found.mild = self.module.symbol(&format!("var.{}", name.text)).is_none();
                    self.report(at, found);
                }
            }
        }
    }

    /// Reports definitions in override files that have nothing to override.
    fn overrides(&mut self) {
        let module = self.module;
        // Without other files, they are probably copied into a module.
        let is_alone =
            module.files.iter().all(|file| !matches!(file.role, Role::Terraform | Role::OpenTofu));
        for (at, file) in
            module.files.iter().enumerate().filter(|(_, file)| file.role == Role::Override)
        {
            for definition in
                file.definitions.iter().filter(|it| it.symbol.kind != SymbolKind::Provider)
            {
                let symbol = &definition.symbol;
                if module
                    .symbol(&symbol.address)
                    .is_some_and(|it| module.files[it.file].role == Role::Override)
                {
                    let found = unknown_symbol::nothing_to_override(
                        definition.header,
                        symbol.kind.noun(),
                        symbol.full_name(),
                    );
                    self.report(at, Diagnostic { mild: is_alone, ..found });
                }
            }
        }
    }
}
