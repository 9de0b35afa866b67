//! Checks the syntax and the names of generated code, and the names that a module loses with a replaced file.
//!
//! ```hcl
//! generate "outputs" {
//!   path      = "region.tf"
//!   if_exists = "overwrite"
//!   contents  = "output \"region\" { value = var.region }" # fails if the module has no such variable
//! }
//! ```

use super::handover::{HandoverMistakes, place_of_source};
use super::unit_code::UnitCode;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::omission::UncheckedValues;
use crate::diagnostic::{Diagnostic, Location};
use crate::messages::{invalid_template, unknown_symbol};
use crate::span::{Name, Span};
use crate::syntax::document::Node;
use crate::terraform::backend_settings::BackendSchema;
use crate::terraform::deployment::UNKNOWN_NAME;
use crate::terraform::grammar::find_non_constant;
use crate::terraform::model::{Module, ModuleFile, Reference, Role, Symbol, SymbolKind, Usage};
use crate::terragrunt::TerragruntUnit;
use crate::terragrunt::evaluation::ConfigFailure;
use crate::types::Type;
use std::path::Path;

/// Checks the generated files. Their text has no position, so the failures are at the headers of the generators.
pub(super) fn check_generated(code: &UnitCode<'_>, mistakes: &mut HandoverMistakes) {
    let files = code.copy.files;

    for file in &code.files {
        let Some(generator) = file.generator else { continue };
        let header = generator.header;
        let shown = |text: &str| shown_part(text, &generator.origin, header, files).to_owned();
        let is_loaded = file.versions.len() == 1 && file.is_certainly_loaded(code.copy);

        for version in &file.versions {
            let mut add = |diagnostic, is_certain| {
                mistakes.add(
                    ConfigFailure::new(&generator.origin, diagnostic),
                    is_loaded && is_certain,
                );
            };

            // An unknown part can be what the syntax lacks.
            if version.is_broken() {
                add(
                    invalid_template::generated_syntax(header),
                    !version.text(files).contains(UNKNOWN_NAME),
                );
                continue;
            }

            if let Some(diagnostic) = find_unknown_setting(version, header, files) {
                add(diagnostic, true);
            }
            for symbol in overridden_symbols(version).filter(|symbol| !defines(code, symbol)) {
                let diagnostic = unknown_symbol::nothing_to_override(
                    header,
                    symbol.kind.noun(),
                    &shown(symbol.full_name()),
                );
                add(diagnostic, is_certainly_absent(symbol, code));
            }
            for Reference { symbol, span, .. } in undefined_references(version, code) {
                // A secret without its quotes looks like a resource, but not like a name after `var.` or `local.`.
                let name = if symbol.kind.is_named_value() {
                    symbol.full_name()
                } else {
                    &shown(symbol.full_name())
                };
                let diagnostic =
                    unknown_symbol::in_generated_file(header, symbol.kind.noun(), name);
                add(
                    diagnostic,
                    is_certainly_absent(&symbol, code) && is_evaluated(version, span, code),
                );
            }

            if has_computed_setting(version, files) {
                mistakes.omissions.push(UncheckedValues::ComputedBackendSetting);
            }

            let is_setup = |kind| matches!(kind, SymbolKind::Provider | SymbolKind::Variable);
            if version.has_other_blocks
                || !version.definitions.iter().all(|definition| is_setup(definition.symbol.kind))
            {
                mistakes.omissions.push(UncheckedValues::GeneratedCode);
            }
        }
    }
}

/// Returns a part of generated code for a message, or `…` unless it is spelled out in the `generate` block with this
/// `header`. Any other text is interpolated or read from a file, and so may be a secret.
pub(super) fn shown_part<'t>(
    text: &'t str,
    config: &Path,
    header: Span,
    files: Files<'_>,
) -> &'t str {
    let parsed = files.get::<ParsedFile>(config);
    let block = parsed
        .document()
        .and_then(|document| document.top_level().iter().find(|item| item.extent().covers(header)));
    let source = block.map_or("", |block| block.text(block.extent()));

    // The names of an address are separate labels in a definition.
    let is_spelled_out =
        text.split('.').all(|name| source.contains(name)) && !source.contains("sensitive(");
    if is_spelled_out { text } else { "…" }
}

/// Reports the references of the module to definitions in the files that the unit replaces or leaves out.
pub(super) fn check_lost_names(
    unit: &TerragruntUnit,
    code: &UnitCode<'_>,
    mistakes: &mut HandoverMistakes,
) {
    let copy = code.copy;
    let module = copy.files.get::<Module>(copy.module);

    // Terragrunt stops if no code is left.
    if code.files.is_empty() {
        mistakes.omissions.push(UncheckedValues::UncertainFileInCopy);
    }

    // Fast path: most replaced files are the committed output of an earlier run, and are written again.
    if module.declarations.iter().all(|declaration| defines(code, &declaration.symbol)) {
        return;
    }

    for file in code.files.iter().filter(|file| !file.is_added()) {
        let user = &file.versions[0];
        for Reference { symbol, span, .. } in undefined_references(user, code) {
            // The check of the module reports a name that it never had.
            let Some(declaration) = module.symbol(&symbol.address) else { continue };

            let (config, source) = place_of_source(unit, copy.files);
            let lost_file = module.files[declaration.file].name();
            let diagnostic = unknown_symbol::lost_in_unit(source, &symbol.address, &lost_file)
                .related_at(
                    Location { file: Some(copy.files.get(&user.path)), span },
                    "needed here",
                );

            let is_certain = file.is_certainly_loaded(copy)
                && is_certainly_absent(&symbol, code)
                && is_evaluated(user, span, code);
            mistakes.add(ConfigFailure::new(&config, diagnostic), is_certain);
        }
    }
}

/// Returns the symbols for which a file needs a definition to override. A provider needs none.
fn overridden_symbols(file: &ModuleFile) -> impl Iterator<Item = &Symbol> {
    let symbols = file.definitions.iter().map(|definition| &definition.symbol);
    symbols.filter(|symbol| file.role == Role::Override && symbol.kind != SymbolKind::Provider)
}

/// Returns the references in a file to values that no file in the copy defines.
fn undefined_references(file: &ModuleFile, code: &UnitCode<'_>) -> Vec<Reference> {
    let is_undefined = |Reference { symbol, usage, .. }: &&Reference| {
        *usage != Usage::Address
            && symbol.kind != SymbolKind::Provider
            && !symbol.address.contains(UNKNOWN_NAME)
            && !defines(code, symbol)
    };
    file.references(code.copy.files).references.iter().filter(is_undefined).cloned().collect()
}

fn defines(code: &UnitCode<'_>, symbol: &Symbol) -> bool {
    let module = code.module();
    module.symbol(&symbol.address).is_some_and(|declaration| !module.lacks_base(declaration))
}

/// Checks that no unknown or missing part of the code can define a symbol.
fn is_certainly_absent(symbol: &Symbol, code: &UnitCode<'_>) -> bool {
    let (module, copy) = (code.module(), code.copy);
    let has_unknown_name = |symbol: &Symbol| symbol.address.contains(UNKNOWN_NAME);

    module.gaps.is_empty()
        && module.files.iter().any(|file| file.is_own() && file.is_primary())
        && !module.symbols(symbol.kind).any(|declaration| has_unknown_name(&declaration.symbol))
        && copy.files.get::<Module>(copy.unit.home()).missing_files().is_empty()
        && !copy.generated_files().any(|source| source.name.has_root())
}

/// Checks whether Terraform certainly evaluates the code at `span`. It skips overridden code and unused providers.
fn is_evaluated(file: &ModuleFile, span: Span, code: &UnitCode<'_>) -> bool {
    let module = code.module();
    let Some(owner) = file.definitions.iter().find(|definition| definition.span.covers(span))
    else {
        return false;
    };
    if module.symbol(&owner.symbol.address).is_some_and(|merged| !merged.overrides.is_empty()) {
        return false;
    }

    owner.provider().is_none()
        || module.declarations.iter().any(|user| {
            user.resource().is_some_and(|resource| resource.provider.is_none())
                && user.provider_name() == Some(owner.symbol.full_name())
        })
}

/// Returns a diagnostic at `header` if a generated `backend` block has a setting that its backend lacks.
fn find_unknown_setting(file: &ModuleFile, header: Span, files: Files<'_>) -> Option<Diagnostic> {
    let parsed = file.parsed(files);
    let block = backend_block(&parsed)?;
    let backend = block.label()?;
    let schema = BackendSchema::named(&backend.text)?;

    let keys = block.items().iter().map(|item| Name { span: header, ..item.key() });
    let mut diagnostic = keys
        .filter(|key| !key.text.contains(UNKNOWN_NAME))
        .find_map(|key| schema.check_setting(&key, &Type::UNKNOWN, &[]))?;
    diagnostic.fix_in_words();
    Some(diagnostic)
}

/// Checks for a setting such as `bucket = var.bucket` in a generated `backend` block.
fn has_computed_setting(file: &ModuleFile, files: Files<'_>) -> bool {
    let parsed = file.parsed(files);
    let Some(block) = backend_block(&parsed) else { return false };

    block.items().iter().any(|item| {
        item.value()
            .is_some_and(|value| find_non_constant(item.document(), &item.name(), value).is_some())
            && !item.has_name_in_code(UNKNOWN_NAME)
    })
}

fn backend_block(file: &ParsedFile) -> Option<Node<'_>> {
    let mut blocks = file.valid_document()?.top_level().blocks("terraform", 0);
    blocks.find_map(|block| block.items().blocks("backend", 1).next())
}
