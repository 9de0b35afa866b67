//! The mistakes that show when Terragrunt hands a unit over to Terraform, in its files or in its inputs.

mod copied_links;
mod copied_paths;
mod generated_code;
mod generated_files;
mod generated_secrets;
mod lacking_paths;
mod lost_names;
mod refused_locks;
pub(super) mod rejected_inputs;
mod repeated_blocks;
mod reserved_files;
mod unevaluated_code;
mod unit_code;

use super::remote_state;
use super::unit_failures::place_in;
use crate::db::{Derived, Files};
use crate::diagnostic::omission::UncheckedValues;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::model::copies::is_downloaded_module;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::languages::terragrunt::model::placement::is_run;
use crate::languages::terragrunt::model::unit_module::UnitModule;
use crate::span::Span;
use std::path::{Path, PathBuf};
use unit_code::UnitCode;

/// The mistakes in the handover of the unit in a directory.
#[derive(Default)]
pub(super) struct HandoverMistakes {
    pub(super) failures: Vec<ConfigFailure>,
    /// The reasons why there may be further failures.
    pub(super) omissions: Vec<UncheckedValues>,
}

impl Derived for HandoverMistakes {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);
        let mut mistakes = Self::with_module(&unit, files);
        mistakes.failures.extend(reserved_files::check(&unit, files));

        if (mistakes.failures.is_empty() && mistakes.omissions.is_empty()) || !is_run(&unit, files)
        {
            return Self::default();
        }
        for failure in &mut mistakes.failures {
            let module = files.get::<UnitModule>(directory);
            failure.diagnostic = module.qualify(failure.diagnostic.clone());
            failure.involved_units = vec![directory.to_owned()];
        }
        mistakes
    }
}

impl HandoverMistakes {
    /// Adds a failure in the code of the copy. One that depends on something unknown is only listed as not checked.
    pub(super) fn add(&mut self, failure: ConfigFailure, is_certain: bool) {
        if is_certain {
            self.failures.push(failure);
        } else {
            self.omissions.push(UncheckedValues::UncertainCodeOfUnit);
        }
    }

    /// Runs the checks that need the files of the module.
    fn with_module(unit: &TerragruntUnit, files: Files<'_>) -> Self {
        let Ok(location) = unit.locate_module(files) else { return Self::default() };

        // The run lists such a unit as not checked.
        if unit.unknown_files.is_some() {
            return Self::default();
        }

        let copy = UnitFiles { unit, module: &location.directory, files };
        let mut mistakes = Self::in_files(unit, copy);
        rejected_inputs::check(unit, copy, &mut mistakes);
        mistakes
    }

    /// Checks the files in the `copy` of a unit.
    fn in_files(unit: &TerragruntUnit, copy: UnitFiles<'_>) -> Self {
        let code = UnitCode::of(copy);
        let mut mistakes = Self::default();

        copied_paths::check(unit, &code, &mut mistakes);
        mistakes.failures.extend(copied_paths::check_variable_files(unit, copy.files));
        generated_files::check(copy, &mut mistakes);
        repeated_blocks::check(unit, &code, &mut mistakes);
        generated_code::check(&code, &mut mistakes);
        refused_locks::check(unit, &code, &mut mistakes);
        if code.loses_definitions {
            lost_names::check(unit, &code, &mut mistakes);
        }
        mistakes.failures.extend(remote_state::check_backend_block(unit, copy));

        if !mistakes.failures.is_empty()
            && let Some(reason) = reason_for_other_files(copy)
        {
            mistakes.failures.clear();
            mistakes.omissions.push(reason);
        }
        mistakes
    }
}

/// Returns the reason why Terraform may get other files than those in `copy`.
fn reason_for_other_files(copy: UnitFiles<'_>) -> Option<UncheckedValues> {
    if is_downloaded_module(copy.module) {
        return Some(UncheckedValues::FilesOfEarlierRun);
    }
    copy.unit.copy.runs_script.then_some(UncheckedValues::FilesAfterHook)
}

/// Returns the file and the span for a mistake in the copy as a whole: the `source`, if the unit has one.
pub(super) fn place_of_source(unit: &TerragruntUnit, files: Files<'_>) -> (PathBuf, Span) {
    unit.source_location.clone().unwrap_or_else(|| {
        let unit_file = &unit.configs[0];
        (unit_file.clone(), place_in(unit_file, "terraform", files).span)
    })
}
