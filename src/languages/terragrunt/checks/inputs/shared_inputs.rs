//! Misspelled inputs in a file that a unit includes, or that it reads, as in `inputs = local.env.locals`.
//!
//! Such a file often has inputs for several modules, and some that no module needs. So a key is only reported if
//! nothing uses it, and it resembles a variable that a unit leaves unset.

use super::may_be_read;
use super::unset_variables::{diagnose_unset, find_unset_variables, retain_unset};
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::facts::DiagnosticPrecedence;
use crate::languages::terragrunt::checks::unit_failures::place_in;
use crate::languages::terragrunt::input_keys::InputKeys;
use crate::languages::terragrunt::known_inputs::UnitInputs;
use crate::languages::terragrunt::model::evaluation::ConfigFailure;
use crate::languages::terragrunt::model::unit_module::UnitModule;
use crate::languages::terragrunt::{ConfigReaders, STACK_FILE, TerragruntUnit};
use crate::messages::unknown_argument;
use crate::span::Span;
use crate::suggest::{are_siblings, similar_name};
use crate::syntax::selections::Selections;
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// A misspelled key in a shared file.
pub(super) struct SharedTypo {
    failure: ConfigFailure,
    /// The variable that is probably meant.
    pub(super) variable: String,
}

/// Returns the failures for the typos in the shared files of a unit, and for the missing inputs that they explain.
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
            failure
                .diagnostic
                .set_precedence(DiagnosticPrecedence::Supersedes(vec![inputs.clone()]));
            places.push((failure.file.clone(), failure.diagnostic.span));
        }
        failures.push(failure.involving(vec![unit.directory.clone()]));
    }

    // The superseded warning keeps the suppressions and the baseline entries of the unit working.
    if !places.is_empty() {
        // Only the text is kept: after a typo, a missing input is never harmless, even a sensitive one.
        let text = diagnose_unset(inputs.span, &missing, unit, files).without_facts();
        let mut failure = ConfigFailure::new(unit_file, module.qualify(text));

        let by = if is_only_cause { places } else { Vec::new() };
        failure.diagnostic.set_precedence(DiagnosticPrecedence::Superseded { by });
        failures.push(failure);
    }
    failures
}

/// Returns the unused keys in the shared files of a unit, if they resemble a variable that it leaves unset.
pub(super) fn find_shared_typos(unit: &TerragruntUnit, files: Files<'_>) -> Vec<SharedTypo> {
    let module = files.get::<UnitModule>(&unit.directory);
    if !module.is_known() {
        return Vec::new();
    }

    let mut typos = Vec::new();
    for object in files.get::<UnitInputs>(&unit.directory).objects.iter() {
        let path = &object.path;
        let is_included = unit.merged_includes().iter().any(|file| file.path == *path);
        let is_read = !unit.configs.contains(path) && !path.ends_with(STACK_FILE);
        if !is_included && !is_read {
            continue;
        }

        for input in object.values.iter().filter(|input| !module.variables.contains(&*input.name)) {
            let Some(variable) = intended_variable(&input.name, unit, &module, files) else {
                continue;
            };
            let is_required = module.required_variables.contains(variable);

            // This comes last, because it reads the modules of all units that share the file. An unknown module may
            // declare the key, in which case only a missing input is evidence enough.
            let users = files.get::<SharedFileUsers>(path);
            let is_undeclared =
                !users.variables.contains(&*input.name) && (users.are_modules_known || is_required);
            let is_typo = if is_included {
                is_undeclared
                    && users.input_keys.contains(&input.name_span)
                    && !may_be_read(path, &input.name, files)
            } else {
                // A local can have other uses and still be the reason why a required input is missing.
                is_required || (is_undeclared && !users.read_by_name(&input.name, files))
            };

            if is_typo {
                let diagnostic =
                    unknown_argument::ignored(input.name_span, &input.name, Some(variable))
                        .label(unknown_argument::UNDECLARED);
                let failure = ConfigFailure::new(path, module.qualify(diagnostic));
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
    let (required, optional): (Vec<_>, Vec<_>) = retain_unset(similar, unit, module, files)
        .into_iter()
        .partition(|name| module.required_variables.contains(*name));
    similar_name(key, &required).or_else(|| similar_name(key, &optional))
}

/// What the units that include or read a file could need its keys for.
struct SharedFileUsers {
    /// The variables of all their known modules.
    variables: HashSet<String>,
    are_modules_known: bool,
    /// The file itself, and the configurations that may see its values.
    configs: BTreeSet<PathBuf>,
    /// The spans of the keys that are written directly in its `inputs`.
    input_keys: HashSet<Span>,
}

impl Derived for SharedFileUsers {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        let readers = ConfigReaders::around(path, files);
        let mut configs = readers.readers_of(path);
        configs.insert(path);

        let units = configs.iter().flat_map(|config| readers.units_using(config, files));
        let modules: Vec<_> = units.map(|unit| files.get::<UnitModule>(&unit.directory)).collect();

        let file = files.get::<ParsedFile>(path);
        let keys = file.document().map_or_default(InputKeys::collect).literal_keys;
        Self {
            variables: modules.iter().flat_map(|module| module.variables.iter().cloned()).collect(),
            are_modules_known: modules.iter().all(|module| module.is_known()),
            configs: configs.into_iter().map(Path::to_owned).collect(),
            input_keys: keys.iter().map(|key| key.span).collect(),
        }
    }
}

impl SharedFileUsers {
    /// Checks whether any configuration may select `name`, as in `local.NAME` and `local.env.locals.NAME`.
    fn read_by_name(&self, name: &str, files: Files<'_>) -> bool {
        self.configs.iter().filter(|config| files.may_contain(config, name)).any(|config| {
            let file = files.get::<ParsedFile>(config);
            file.valid_document().is_none_or(|document| {
                Selections::with_name(document, name).may_have(|chain| chain.selects(name))
            })
        })
    }
}
