//! Finds the variables of a module that a unit leaves without a value.

use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::purpose::IgnoredFileSample;
use crate::languages::terraform::scripts::RepositoryScripts;
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::arguments::may_pass_variable;
use crate::languages::terragrunt::known_inputs::UnitInputs;
use crate::languages::terragrunt::model::unit_module::UnitModule;
use crate::messages::missing_argument;
use crate::semantic::types::Marks;
use crate::span::Span;
use crate::text::PathText;
use foldhash::HashSet;

/// Returns the required variables that no input, variable file, argument or script may set.
pub(super) fn find_unset_variables<'m>(
    unit: &TerragruntUnit,
    module: &'m UnitModule,
    files: Files<'_>,
) -> Vec<&'m str> {
    retain_unset(
        module.required_variables.iter().map(String::as_str).collect(),
        unit,
        module,
        files,
    )
}

/// Returns those of the variable `names` that no input, variable file, argument or script may set.
pub(super) fn retain_unset<'m>(
    mut names: Vec<&'m str>,
    unit: &TerragruntUnit,
    module: &UnitModule,
    files: Files<'_>,
) -> Vec<&'m str> {
    if names.is_empty() || !module.is_known() {
        return Vec::new();
    }

    // An object with unknown keys, as in `merge(local.unknown, { … })`, may set any variable.
    let inputs = files.get::<UnitInputs>(&unit.directory);
    if !inputs.objects.iter().all(|object| object.is_complete) {
        return Vec::new();
    }

    let input_names: HashSet<&str> =
        inputs.objects.iter().flat_map(|object| &object.values).map(|input| &*input.name).collect();
    names.retain(|name| !input_names.contains(name) && !module.variables_in_tfvars.contains(*name));

    // These searches come last, since they take longer and are rarely needed.
    names.retain(|name| !may_pass_variable(unit, name, files));
    names.retain(|name| !RepositoryScripts::around(&unit.directory, files).may_pass(name));
    names
}

/// Reports the required variables with these `names`. It's only a warning, because the environment or `-var-file` can
/// set them. That's to be expected for a sensitive variable, and for one in the sample of an ignored variable file.
pub(super) fn diagnose_unset(
    span: Span,
    names: &[&str],
    unit: &TerragruntUnit,
    files: Files<'_>,
) -> Diagnostic {
    let module = unit.locate_module(files).ok().map(|module| module.directory);
    let interface = module.as_ref().map(|module| ModuleInterface::of(module, files));
    let is_sensitive = |name: &str| {
        let variable = interface.as_ref().and_then(|interface| interface.variable(name));
        variable.is_some_and(|variable| variable.marks.intersects(Marks::SENSITIVE))
    };

    let directories = [unit.home()].into_iter().chain(module.as_deref());
    let samples: Vec<_> =
        directories.flat_map(|directory| IgnoredFileSample::all_in(directory, files)).collect();
    let sample_with = |name: &str| samples.iter().find(|sample| sample.variables.contains(name));

    let ordinary = names.iter().find(|name| !is_sensitive(name) && sample_with(name).is_none());
    let help = match (ordinary, sample_with(names[0])) {
        (Some(name), _) => format!("add `{name} = …`"),
        (None, Some(IgnoredFileSample { path, copy, .. })) => format!(
            "copy `{}` to `{}`, which Git ignores",
            files.shown(path).with_slashes(),
            files.shown(copy).with_slashes()
        ),
        (None, None) => format!(
            "set `TF_VAR_{}` in the environment, which keeps the secret out of Git",
            names[0]
        ),
    };
    let diagnostic = missing_argument::missing(span, "input", names).help(help).likely_mistake();
    diagnostic.advice_if(ordinary.is_none())
}
