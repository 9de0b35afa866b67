//! Misspelled inputs in a file whose local values a unit passes on, as in
//! `inputs = read_terragrunt_config("dev.hcl").locals`.
//!
//! Such a file often has values for several modules. So a name is only reported if it resembles a variable
//! that a unit needs and does not get.

use super::CHECKED_FILE;
use super::inputs::missing_variables;
use super::unit_module::UnitModule;
use crate::db::Files;
use crate::messages::unknown_argument;
use crate::span::Span;
use crate::suggest::similar_name;
use crate::table_checker::Checker;
use crate::terragrunt::known_inputs::UnitInputs;
use crate::terragrunt::readers::runs_in_place;
use crate::terragrunt::{Readers, Unit};
use std::collections::BTreeMap;
use std::path::PathBuf;

/// A local value whose name is probably meant to be that of a variable.
pub(super) struct Misspelling {
    file: PathBuf,
    span: Span,
    name: String,
    pub(super) variable: String,
}

/// Returns the inputs that a unit reads from other files, and that resemble one of the `missing` variables.
pub(super) fn misspellings(unit: &Unit, missing: &[&str], files: Files<'_>) -> Vec<Misspelling> {
    let module = files.get::<UnitModule>(&unit.directory);
    let all_inputs = files.get::<UnitInputs>(&unit.directory);

    let mut found = Vec::new();
    for inputs in all_inputs.0.iter().filter(|inputs| !unit.configs.contains(&inputs.path)) {
        for input in inputs.values.iter().filter(|input| !module.variables.contains(&*input.name)) {
            if let Some(variable) = similar_name(&input.name, missing) {
                found.push(Misspelling {
                    file: inputs.path.clone(),
                    span: input.name_span,
                    name: input.name.to_string(),
                    variable: variable.to_owned(),
                });
            }
        }
    }
    found
}

/// Checks a file that is not the configuration of a unit.
pub(super) fn check(checker: &mut Checker<'_>) {
    let files = checker.files;
    let path = &checker.unit.paths[CHECKED_FILE];
    let readers = Readers::around(path, files);

    // Many units can read the same name.
    let mut diagnostics = BTreeMap::new();
    for unit in
        readers.readers_of(path).into_iter().flat_map(|reader| readers.units_using(reader, files))
    {
        let module = files.get::<UnitModule>(&unit.directory);
        let missing = missing_variables(&unit, &module, files);
        if missing.is_empty() || !runs_in_place(&unit.configs[0], files) {
            continue;
        }

        for found in
            misspellings(&unit, &missing, files).into_iter().filter(|found| found.file == *path)
        {
            let mut diagnostic =
                unknown_argument::ignored(found.span, &found.name, Some(&found.variable));
            // Other readers may use the name as it is, so the rename is a help and not a fix.
            diagnostic.fix_in_words();
            diagnostics.entry(found.span).or_insert(diagnostic);
        }
    }
    checker.report_in(CHECKED_FILE, diagnostics.into_values().collect::<Vec<_>>());
}
