//! Misspelled inputs in a file whose local values a unit passes on, as in
//! `inputs = read_terragrunt_config("dev.hcl").locals`.
//!
//! Such a file often has values for several modules. So a name is only reported if it resembles a variable
//! that a unit needs and does not get.

use super::unset_variables::find_unset_variables;
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::languages::table_checker::TableChecker;
use crate::languages::terragrunt::checks::CHECKED_FILE;
use crate::languages::terragrunt::checks::unit_module::UnitModule;
use crate::languages::terragrunt::known_inputs::UnitInputs;
use crate::languages::terragrunt::placement::is_run;
use crate::languages::terragrunt::{ConfigReaders, STACK_FILE, TerragruntUnit};
use crate::messages::unknown_argument;
use crate::span::Span;
use crate::suggest::similar_name;
use std::collections::BTreeMap;
use std::path::PathBuf;

/// Reports the local values of a shared file that are misspelled inputs of the units that read the file.
pub(in crate::languages::terragrunt::checks) fn check(checker: &mut TableChecker<'_>) {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];

    let readers = ConfigReaders::around(path, files);
    let reading_units =
        readers.readers_of(path).into_iter().flat_map(|reader| readers.units_using(reader, files));

    // Many units can read the same name, which is reported once.
    let mut diagnostics = BTreeMap::new();
    for unit in reading_units {
        let module = files.get::<UnitModule>(&unit.directory);
        let unset_variables = find_unset_variables(&unit, &module, files);
        if unset_variables.is_empty() {
            continue;
        }

        // In another directory, the unit may read a different file.
        if !is_run(&unit, files) {
            continue;
        }

        for input in misspelled_inputs(&unit, &unset_variables, files) {
            if input.file == *path {
                diagnostics.entry(input.span).or_insert_with(|| module.qualify(input.diagnostic()));
            }
        }
    }
    checker.report_in(CHECKED_FILE, diagnostics.into_values());
}

/// A local value that is passed as an input, and whose name is probably a misspelled variable name.
pub(super) struct MisspelledInput {
    file: PathBuf,
    span: Span,
    name: String,
    /// The variable that is probably meant.
    pub(super) variable: String,
}

impl MisspelledInput {
    fn diagnostic(&self) -> Diagnostic {
        let mut diagnostic = unknown_argument::ignored(self.span, &self.name, Some(&self.variable));
        // Other readers may use the name as it is, so the rename is a help and not a fix.
        diagnostic.fix_in_words();
        diagnostic
    }
}

/// Returns the inputs that a unit reads from other files, and that resemble one of the `unset_variables`.
pub(super) fn misspelled_inputs(
    unit: &TerragruntUnit,
    unset_variables: &[&str],
    files: Files<'_>,
) -> Vec<MisspelledInput> {
    let module = files.get::<UnitModule>(&unit.directory);
    let inputs = files.get::<UnitInputs>(&unit.directory);
    let imported_objects = inputs.objects.iter().filter(|object| {
        !unit.configs.contains(&object.path) && !object.path.ends_with(STACK_FILE)
    });

    let mut typos = Vec::new();
    for object in imported_objects {
        for input in &object.values {
            if !module.variables.contains(&*input.name)
                && let Some(variable) = similar_name(&input.name, unset_variables)
            {
                typos.push(MisspelledInput {
                    file: object.path.clone(),
                    span: input.name_span,
                    name: input.name.to_string(),
                    variable: variable.to_owned(),
                });
            }
        }
    }
    typos
}
