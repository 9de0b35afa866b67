//! Misspelled keys in the `inputs` of an included file.
//!
//! Such a file often has inputs for several modules, and some that no module needs. So a key is only reported if
//! nothing uses it, and it resembles a variable that a unit leaves unset.

use super::may_be_read;
use super::unset_variables::{find_unset_variables, retain_unset};
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::full::DiagnosticPrecedence;
use crate::languages::terragrunt::checks::unit_failures::place_in;
use crate::languages::terragrunt::checks::unit_module::UnitModule;
use crate::languages::terragrunt::evaluation::ConfigFailure;
use crate::languages::terragrunt::input_keys::InputKeys;
use crate::languages::terragrunt::known_inputs::UnitInputs;
use crate::languages::terragrunt::{ConfigReaders, TerragruntUnit};
use crate::messages::{missing_argument, unknown_argument};
use crate::span::Span;
use crate::suggest::{are_siblings, similar_name};
use std::path::Path;

/// A misspelled key in an included file.
pub(super) struct SharedTypo {
    failure: ConfigFailure,
    /// The variable that is probably meant.
    pub(super) variable: String,
}

/// Returns the failures for the typos in the files that a unit includes, and for the missing inputs that they explain.
pub(crate) fn check(unit: &TerragruntUnit, files: Files<'_>) -> Vec<ConfigFailure> {
    let typos = find_shared_typos(unit, files);
    if typos.is_empty() {
        return Vec::new();
    }

    let module = files.get::<UnitModule>(&unit.directory);
    let missing = find_unset_variables(unit, &module, files);
    let unit_file = &unit.configs[0];
    let inputs = place_in(unit_file, "inputs", files);

    // If other inputs are missing too, the unit reports those, and needs no second warning in a run without the typo.
    let is_only_cause = missing.iter().all(|name| typos.iter().any(|typo| typo.variable == *name));

    let mut failures = Vec::new();
    let mut places = Vec::new();
    for SharedTypo { mut failure, variable } in typos {
        if missing.contains(&variable.as_str()) {
            failure.precedence = DiagnosticPrecedence::Supersedes(vec![inputs.clone()]);
            places.push((failure.file.clone(), failure.diagnostic.span));
        }
        failures.push(failure.involving(vec![unit.directory.clone()]));
    }

    // The superseded warning keeps the suppressions and the baseline entries of the unit working.
    if !places.is_empty() {
        let diagnostic = module.qualify(missing_argument::missing(inputs.span, "input", &missing));
        let by = if is_only_cause { places } else { Vec::new() };
        let precedence = DiagnosticPrecedence::Superseded { by };
        failures.push(ConfigFailure { precedence, ..ConfigFailure::new(unit_file, diagnostic) });
    }
    failures
}

/// Returns the unused keys in the files that a unit includes, if they resemble a variable that it leaves unset.
pub(super) fn find_shared_typos(unit: &TerragruntUnit, files: Files<'_>) -> Vec<SharedTypo> {
    let module = files.get::<UnitModule>(&unit.directory);
    if unit.merged_includes().is_empty() || !module.is_known() {
        return Vec::new();
    }

    let inputs = files.get::<UnitInputs>(&unit.directory);
    let is_included = |path: &Path| unit.merged_includes().iter().any(|file| file.path == path);

    let mut typos = Vec::new();
    for object in inputs.objects.iter().filter(|object| is_included(&object.path)) {
        for input in object.values.iter().filter(|input| !module.variables.contains(&*input.name)) {
            let Some(variable) = intended_variable(&input.name, unit, &module, files) else {
                continue;
            };

            // This comes last, since it reads the modules of all units that include the file. A module that is not
            // known may declare the key, so only a missing input is then evidence enough.
            let unused = files.get::<UnusedKeys>(&object.path);
            let is_certain =
                unused.are_modules_known || module.required_variables.contains(variable);
            if is_certain && unused.spans.contains(&input.name_span) {
                let diagnostic =
                    unknown_argument::ignored(input.name_span, &input.name, Some(variable))
                        .label(unknown_argument::UNDECLARED);
                let failure = ConfigFailure::new(&object.path, module.qualify(diagnostic));
                typos.push(SharedTypo { failure, variable: variable.to_owned() });
            }
        }
    }
    typos
}

/// Returns the variable that resembles `key`, among those that a unit leaves unset.
fn intended_variable<'m>(
    key: &str,
    unit: &TerragruntUnit,
    module: &'m UnitModule,
    files: Files<'_>,
) -> Option<&'m str> {
    // `zone_a` is no typo of `zone_b`, unless the unit fails without that variable.
    let is_similar = |name: &&str| {
        similar_name(key, &[name]).is_some()
            && (module.required_variables.contains(*name) || !are_siblings(key, name))
    };
    let similar = module.variables.iter().map(String::as_str).filter(is_similar).collect();
    similar_name(key, &retain_unset(similar, unit, module, files))
}

/// The keys in the `inputs` of an included file that no known module declares, and that no configuration reads.
struct UnusedKeys {
    spans: Vec<Span>,
    /// Whether the variables are known for all units that include the file.
    are_modules_known: bool,
}

impl Derived for UnusedKeys {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let units = ConfigReaders::around(path, files).units_using(path, files);
        let modules: Vec<_> =
            units.iter().map(|unit| files.get::<UnitModule>(&unit.directory)).collect();

        let file = files.get::<ParsedFile>(path);
        let mut keys = file.document().map(InputKeys::collect).unwrap_or_default().literal_keys;
        keys.retain(|key| !modules.iter().any(|module| module.variables.contains(&key.name)));
        keys.retain(|key| !may_be_read(path, &key.name, files));

        let are_modules_known = modules.iter().all(|module| module.is_known());
        Self { spans: keys.iter().map(|key| key.span).collect(), are_modules_known }
    }
}
