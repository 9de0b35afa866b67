//! Reports a generated file that stops the run, or that repeats a block of which a module can only have one.

use super::added_code;
use crate::db::EntryKind;
use crate::diagnostic::{Diagnostic, Location};
use crate::messages::{duplicate_definition, missing_file};
use crate::path::{relative_path, with_slashes};
use crate::span::Span;
use crate::terraform::deployment::{FileGenerator, GeneratorAction};
use crate::terraform::model::{FileDefinitions, Module, ModuleFile, Role};
use crate::terraform::unit_files::{CopiedEntry, UnitFiles, is_signed};
use crate::terragrunt::evaluation::ConfigFailure;
use std::path::Path;

/// The type of a block that a module can only have once, and a function that finds it in a file.
type UniqueBlock = (&'static str, fn(&FileDefinitions) -> Option<Span>);

pub(super) const UNIQUE_BLOCKS: [UniqueBlock; 2] = [
    ("backend", |file| file.backend),
    ("required_providers", |file| Some(file.required_providers.first()?.name.span)),
];

/// Returns the failures of the generators of a unit. Generated text has no position, so they are at the headers.
pub(super) fn check(copy: UnitFiles<'_>) -> Vec<ConfigFailure> {
    let generators = copy
        .unit
        .generators
        .iter()
        .filter(|generator| generator.action != GeneratorAction::Unknown);

    let mut failures = Vec::new();
    for generator in generators.clone() {
        failures.extend(
            find_obstacle(generator, copy)
                .map(|diagnostic| ConfigFailure::new(&generator.origin, diagnostic)),
        );
    }

    // `remote_state` comes last, so its file replaces that of a `generate` block.
    let is_replaced = |generator: &FileGenerator| {
        !generator.writes_backend
            && generators.clone().any(|other| other.writes_backend && other.path == generator.path)
    };
    let code_generators: Vec<&FileGenerator> = generators
        .clone()
        .filter(|generator| {
            is_primary_file(&generator.path)
                && copy.has_effect(generator)
                && !is_replaced(generator)
        })
        .collect();
    failures.extend(
        UNIQUE_BLOCKS
            .into_iter()
            .filter_map(|block| find_repetition(block, &code_generators, copy)),
    );

    for generator in code_generators {
        let diagnostic = added_code::check_generated(generator, copy);
        failures
            .extend(diagnostic.map(|diagnostic| ConfigFailure::new(&generator.origin, diagnostic)));
    }
    failures
}

/// Checks whether a file of the module or of the unit is a primary file in the `copy`, on every machine.
pub(super) fn is_certainly_loaded(file: &ModuleFile, copy: UnitFiles<'_>) -> bool {
    file.role == Role::Terraform
        && !file.is_replaced
        && copy.entry(file.path.file_name().unwrap_or_default().as_ref()) != CopiedEntry::Unknown
        && !copy.lacks(&file.path)
        && !copy.files.is_ignored(&file.path, EntryKind::File)
}

/// Checks for a name such as `main.tf`. An override file may repeat any block, and a subdirectory is another module.
fn is_primary_file(path: &Path) -> bool {
    path.components().count() == 1 && Role::of_file(path) == Role::Terraform
}

/// Returns the diagnostic for a generator that cannot write or remove its file.
fn find_obstacle(generator: &FileGenerator, copy: UnitFiles<'_>) -> Option<Diagnostic> {
    let files = copy.files;
    let FileGenerator { header, path, action, .. } = generator;
    if path.has_root() || path.starts_with("..") {
        return None;
    }

    if let Some(directory) = path.parent().filter(|directory| !directory.as_os_str().is_empty())
        && !action.removes()
        && copy.copied_entry(directory) == CopiedEntry::Absent
        && !files.is_build_product(copy.module, directory)
    {
        return Some(missing_file::no_directory_to_generate_in(*header, &with_slashes(directory)));
    }

    let setting = match action {
        GeneratorAction::Stop | GeneratorAction::OverwriteSigned => "if_exists = \"overwrite\"",
        GeneratorAction::RemoveSigned => "if_disabled = \"remove\"",
        _ => return None,
    };
    let (CopiedEntry::FromSource(existing) | CopiedEntry::FromUnit(existing)) =
        copy.copied_entry(path)
    else {
        return None;
    };

    // An ignored file is left from an earlier run on this machine.
    if files.is_ignored(&existing, EntryKind::File)
        || (is_signed(&files.text(&existing)?) && *action != GeneratorAction::Stop)
    {
        return None;
    }

    let shown_path = with_slashes(&relative_path(&files.repository(copy.module), &existing));
    Some(duplicate_definition::existing_file(*header, &shown_path, setting))
}

/// Returns the failure of the first of the `generators` that writes a block which the module already has.
fn find_repetition(
    (block_type, find): UniqueBlock,
    generators: &[&FileGenerator],
    copy: UnitFiles<'_>,
) -> Option<ConfigFailure> {
    let files = copy.files;
    let writes_block = |generator: &&&FileGenerator| {
        if generator.writes_backend {
            return block_type == "backend";
        }

        // With a condition, there are several possible texts. The search only saves their parsing.
        let mut sources =
            copy.unit.generated.iter().filter(|source| generator.writes(source)).peekable();
        sources.peek().is_some()
            && sources.all(|source| {
                source.text.contains(block_type)
                    && find(&ModuleFile::generated(source, files)).is_some()
            })
    };
    let mut writers = generators.iter().filter(writes_block);
    let generator = writers.next()?;

    let in_copied_file = |file: &ModuleFile| {
        let span = find(file)?;
        is_certainly_loaded(file, copy).then(|| (file.path.clone(), span))
    };
    let (other_file, span) = match writers.next() {
        Some(other) => (other.origin.clone(), other.header),
        None => files
            .get::<Module>(copy.module)
            .files
            .iter()
            .chain(&copy.copied_files())
            .find_map(in_copied_file)?,
    };

    let other =
        Location { file: (other_file != generator.origin).then(|| files.get(&other_file)), span };
    let diagnostic = duplicate_definition::generated_block(generator.header, block_type, other);
    Some(ConfigFailure::new(&generator.origin, diagnostic))
}
