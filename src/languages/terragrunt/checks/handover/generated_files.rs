//! Reports a `generate` block that stops the run, since it cannot write, sign or remove its file.

use super::HandoverMistakes;
use super::generated_secrets::shown_path;
use crate::db::EntryKind;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::deployment::unit_files::{CopiedEntry, UnitFiles, is_signed};
use crate::languages::terraform::deployment::{
    FileGenerator, GeneratedFiles, GeneratorAction, GeneratorFlaw,
};
use crate::languages::terragrunt::model::evaluation::{ConfigFailure, UNKNOWN};
use crate::messages::{duplicate_definition, invalid_template, missing_file};
use crate::source::file_types::{Role, is_loaded_automatically};
use crate::source::path::relative_path;
use crate::span::Span;
use crate::text::PathText;
use std::path::{Path, PathBuf};

/// The setting with which a generator replaces any file.
const OVERWRITE: &str = "if_exists = \"overwrite\"";

/// Checks the generators of a unit. Generated text has no position, so the failures are at their headers.
pub(super) fn check(copy: UnitFiles<'_>, mistakes: &mut HandoverMistakes) {
    for generator in &copy.unit.generators {
        check_flaw(generator, copy, mistakes);

        let mut add = |diagnostic, is_certain| {
            mistakes.add(ConfigFailure::new(&generator.origin, diagnostic), is_certain);
        };

        let obstacle =
            find_missing_directory(generator, copy).or_else(|| find_existing_file(generator, copy));
        if let Some(diagnostic) = obstacle {
            add(diagnostic, generator.is_certain);
        } else if generator.action == GeneratorAction::Stop
            && let Some(earlier) = copy.earlier_writer(generator)
        {
            let path = shown_path(&generator.path, &generator.origin, generator.header, copy);
            let diagnostic =
                duplicate_definition::existing_file(generator.header, &path, OVERWRITE);
            add(diagnostic, generator.is_certain && earlier.is_certain);
        }
    }
}

fn check_flaw(generator: &FileGenerator, copy: UnitFiles<'_>, mistakes: &mut HandoverMistakes) {
    let generated = copy.files.get::<GeneratedFiles>(&copy.unit.directory);
    let is_own = |(origin, header): &(PathBuf, Span)| {
        *header == generator.header && *origin == generator.origin
    };
    let flaw =
        generated.sensitive_blocks.iter().any(is_own).then_some(GeneratorFlaw::SensitiveSetting);

    let help = match flaw.or(generator.flaw) {
        None => return,
        // That is a bug in Terragrunt, which another release may not have.
        Some(GeneratorFlaw::SensitiveSetting) => {
            mistakes.omissions.push(UncheckedValues::SensitiveGenerator);
            return;
        }
        Some(GeneratorFlaw::SignedJson) if generator.writes_backend => {
            "`remote_state` does not write JSON; end the `path` with `.tf`"
        }
        Some(GeneratorFlaw::SignedJson) => "JSON has no comments; add `disable_signature = true`",
        Some(GeneratorFlaw::WrongCommentPrefix) => "start the `comment_prefix` with `#`",
    };
    if generator.action.removes() || !copy.has_effect(generator) {
        return;
    }

    let path = &generator.path;
    let is_loaded = generator.writes_into_module()
        && (matches!(Role::of_file(path), Role::Terraform | Role::Override)
            || is_loaded_automatically(path));
    let diagnostic = invalid_template::generated_signature(generator.header).help(help);
    mistakes.add(
        ConfigFailure::new(&generator.origin, diagnostic),
        is_loaded && copy.certainly_writes(generator),
    );
}

fn find_missing_directory(generator: &FileGenerator, copy: UnitFiles<'_>) -> Option<Diagnostic> {
    let directory = generator.path.parent().filter(|directory| directory.file_name().is_some())?;
    let is_unknown = directory.to_string_lossy().contains(UNKNOWN);

    // A stack creates the directories of its instances.
    let may_be_in_instance = directory.has_root() && copy.unit.instance.is_some();
    if generator.action.removes() || is_unknown || may_be_in_instance {
        return None;
    }

    let is_missing =
        matches!(entry_at(directory, copy), CopiedEntry::Absent | CopiedEntry::LeftOut(_))
            && !copy.files.is_build_product(copy.module, directory);
    if !is_missing {
        return None;
    }

    let directory =
        if directory.has_root() { &from_repository(directory, copy) } else { directory };
    let name = shown_path(directory, &generator.origin, generator.header, copy);
    Some(missing_file::no_directory_to_generate_in(generator.header, &name))
}

fn find_existing_file(generator: &FileGenerator, copy: UnitFiles<'_>) -> Option<Diagnostic> {
    let files = copy.files;
    let FileGenerator { header, path, action, .. } = generator;
    let setting = match action {
        GeneratorAction::Stop | GeneratorAction::OverwriteSigned | GeneratorAction::Unknown => {
            OVERWRITE
        }
        GeneratorAction::RemoveSigned => "if_disabled = \"remove\"",
        GeneratorAction::Overwrite | GeneratorAction::Skip | GeneratorAction::Remove => {
            return None;
        }
    };
    let (CopiedEntry::FromSource(existing) | CopiedEntry::FromUnit(existing)) =
        entry_at(path, copy)
    else {
        return None;
    };

    // An ignored file is left from an earlier run on this machine.
    if files.is_ignored(&existing, EntryKind::File) {
        return None;
    }

    let has_signature = is_signed(&files.text(&existing)?)
        || copy
            .earlier_writer(generator)
            .is_some_and(|earlier| earlier.action == GeneratorAction::Overwrite);
    if has_signature && *action != GeneratorAction::Stop {
        return None;
    }

    let name = from_repository(&existing, copy).with_slashes();
    Some(duplicate_definition::existing_file(*header, &name, setting))
}

/// Returns what a generator finds at a path. An absolute path leads to the repository, and not into the copy.
fn entry_at(path: &Path, copy: UnitFiles<'_>) -> CopiedEntry {
    if !path.has_root() {
        return copy.copied_entry(path);
    }
    match copy.files.locate(copy.module, path) {
        Some((_, EntryKind::Unreadable)) => CopiedEntry::Unknown,
        Some((path, _)) => CopiedEntry::FromSource(path),
        None => CopiedEntry::Absent,
    }
}

fn from_repository(path: &Path, copy: UnitFiles<'_>) -> PathBuf {
    relative_path(&copy.files.repository(copy.module), path)
}
