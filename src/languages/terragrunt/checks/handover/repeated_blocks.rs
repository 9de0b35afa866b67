//! Reports a block that a unit adds to its module, although another file already has it.
//!
//! ```hcl
//! generate "provider" {
//!   path      = "provider.tf"
//!   if_exists = "overwrite"
//!   contents  = "provider \"aws\" {}" # fails if `main.tf` has this block too
//! }
//! ```

use super::unit_code::{CodeFile, UnitCode};
use super::{HandoverMistakes, place_of_source};
use crate::db::Files;
use crate::diagnostic::{Diagnostic, Location};
use crate::languages::terraform::model::{ModuleFile, UNKNOWN_NAME, UniqueSetting};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::messages::duplicate_definition;
use crate::source::file_types::Role;
use crate::span::Span;
use foldhash::HashSet;

/// A block that a module can only have once.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum UniqueBlock<'a> {
    Setting(UniqueSetting),
    /// The definition of this address.
    Definition(&'a str),
}

impl<'a> UniqueBlock<'a> {
    const fn name(self) -> &'a str {
        match self {
            Self::Setting(setting) => setting.block_type(),
            Self::Definition(address) => address,
        }
    }
}

/// Compares each added file with the files before it.
pub(super) fn check(unit: &TerragruntUnit, code: &UnitCode<'_>, mistakes: &mut HandoverMistakes) {
    let copy = code.copy;

    for (position, added) in code.files.iter().enumerate().filter(|(_, file)| file.is_added()) {
        let added_blocks: HashSet<_> =
            added.versions.iter().flat_map(unique_blocks).map(|(block, _)| block).collect();

        for other in code.files[..position].iter().filter(|other| added.can_conflict_with(other)) {
            // The files in the directory of the unit are compared when that directory is checked.
            if added.generator.is_none() && other.is_added() {
                continue;
            }

            let mut other_blocks = other.versions.iter().flat_map(unique_blocks);
            let Some((block, span)) = other_blocks.find(|(block, _)| added_blocks.contains(block))
            else {
                continue;
            };

            let is_certain = [added, other]
                .iter()
                .all(|file| always_has(file, block) && file.is_certainly_loaded(copy));
            mistakes.add(
                diagnose(unit, added, block, (&other.versions[0], span), copy.files),
                is_certain,
            );
        }
    }
}

/// Reports the unique blocks that one generated file has twice. The spans are in its text.
pub(super) fn find_repeats_within(file: &ModuleFile, files: Files<'_>) -> Vec<Diagnostic> {
    let parsed = file.parsed(files);
    let Some(document) = parsed.document() else {
        return Vec::new();
    };

    let items = document.top_level().blocks("terraform", 0).flat_map(|block| block.items().iter());
    let settings = items.filter_map(|item| {
        Some((UniqueBlock::Setting(UniqueSetting::of(item, file.role)?), item.name_span()))
    });
    let definitions = unique_definitions(file).filter(|_| file.role != Role::Override);

    let mut seen_blocks = HashSet::default();
    let mut diagnostics = Vec::new();
    for (block, span) in settings.chain(definitions) {
        let name = block.name();
        if !seen_blocks.insert(block) && !name.contains(UNKNOWN_NAME) {
            diagnostics.push(duplicate_definition::generated_twice(span, name));
        }
    }
    diagnostics
}

/// Returns the unique blocks in a file, with the spans at which they can be shown.
fn unique_blocks(file: &ModuleFile) -> impl Iterator<Item = (UniqueBlock<'_>, Span)> {
    let settings = [
        (UniqueSetting::Backend, file.backend),
        (UniqueSetting::RequiredProviders, file.required_providers_header),
    ]
    .into_iter()
    .filter_map(|(setting, span)| Some((UniqueBlock::Setting(setting), span?)));

    settings.chain(unique_definitions(file)).map(|(block, span)| (block, file.written_span(span)))
}

fn unique_definitions(file: &ModuleFile) -> impl Iterator<Item = (UniqueBlock<'_>, Span)> {
    // An entry of `configuration_aliases` asks for a `provider` block, and so does not repeat it.
    file.definitions
        .iter()
        .filter(|definition| {
            definition.provider().is_none_or(|provider| !provider.is_passed_by_caller)
        })
        .map(|definition| (UniqueBlock::Definition(&definition.symbol.address), definition.name))
}

/// Checks whether all versions of a file certainly have a block.
fn always_has(file: &CodeFile<'_>, block: UniqueBlock<'_>) -> bool {
    file.versions.iter().all(|version| {
        // An unknown part can be a name, or the `alias` of a provider.
        let may_differ = match block {
            UniqueBlock::Definition(address) => {
                version.is_broken() || address.contains(UNKNOWN_NAME)
            }
            UniqueBlock::Setting(_) => false,
        };
        !may_differ && unique_blocks(version).any(|(other, _)| other == block)
    })
}

/// Returns the failure of an `added` file. A copied file is reported at the `source` of its unit.
fn diagnose(
    unit: &TerragruntUnit,
    added: &CodeFile<'_>,
    block: UniqueBlock<'_>,
    (other_file, other_span): (&ModuleFile, Span),
    files: Files<'_>,
) -> ConfigFailure {
    let (config, span) = match added.generator {
        Some(generator) => (generator.origin.clone(), generator.header),
        None => place_of_source(unit, files),
    };
    let other = Location {
        file: (other_file.path != config).then(|| files.get(&other_file.path)),
        span: other_span,
    };

    let name = block.name();
    let diagnostic = match (block, added.generator) {
        (UniqueBlock::Setting(_), Some(_)) => {
            duplicate_definition::generated_block(span, name, other)
        }
        (UniqueBlock::Definition(_), Some(_)) => {
            duplicate_definition::added_by_unit(span, name, other)
        }
        (_, None) => {
            let file_name = added.versions[0].name();
            duplicate_definition::added_by_unit(span, name, other)
                .label(format!("`{file_name}` is copied from the unit into this module"))
        }
    };
    ConfigFailure::new(&config, diagnostic)
}
