//! Checks the inputs that pass on the output of a dependency unchanged, in any file of a unit.
//!
//! ```hcl
//! inputs = { vpc_id = dependency.vpc.outputs.id }
//! ```
//!
//! Both the output and its mock have to fit the variable.

use super::decoding::may_decode;
use super::input_override::InputOverride;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::{Diagnostic, Location};
use crate::languages::terraform::constructs::identifiers::plain_reference;
use crate::languages::terraform::deployment::InputsObject;
use crate::languages::terraform::deployment::unit_files::UnitFiles;
use crate::languages::terraform::typing::unit_inputs::received_value;
use crate::languages::terraform::typing::{ModuleInterface, ValueSite};
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::checks::handover::rejected_inputs::first_failure;
use crate::languages::terragrunt::known_inputs::UnitInputs;
use crate::languages::terragrunt::model::dependency_outputs::outputs_for;
use crate::languages::terragrunt::model::evaluation::{ConfigFailure, native_tree};
use crate::languages::terragrunt::model::objects::merged_parts;
use crate::languages::terragrunt::model::unit::{UnitDependencies, UnitDependency};
use crate::languages::terragrunt::model::unit_module::{UnitModule, type_in_state};
use crate::messages::wrong_type;
use crate::semantic::types::{StepBudget, Type, TypeShape};
use crate::syntax::parse::keys;
use std::path::Path;
use std::rc::Rc;

/// Returns the failures for outputs and mocks that do not fit the variables of the unit's module.
pub(crate) fn check(
    unit: &TerragruntUnit,
    dependencies: &UnitDependencies,
    files: Files<'_>,
) -> Vec<ConfigFailure> {
    let module = files.get::<UnitModule>(&unit.directory);
    if dependencies.entries.is_empty() || !module.is_known() {
        return Vec::new();
    }
    let Ok(location) = unit.locate_module(files) else { return Vec::new() };
    let copy = UnitFiles { unit, module: &location.directory, files };
    let interface = &ModuleInterface::of(copy.module, files);

    let mut failures = Vec::new();
    for file in unit.merged.iter().map(|file| &file.path) {
        let parsed = files.get::<ParsedFile>(file);
        let inputs = parsed.valid_document().and_then(|file| file.top_level().find("inputs"));
        let Some(tree) = inputs.and_then(native_tree) else { continue };

        for key in merged_parts(tree.expression()).into_iter().flat_map(keys) {
            let names = plain_reference(key.value).unwrap_or_default();
            let ["dependency", label, "outputs", output] = names[..] else { continue };
            let Some(dependency) = dependencies.find(label) else { continue };

            let span = tree.span_of(key.value);
            let site = ValueSite { name: key.name.into(), span, syntax: None };
            let input = PassedOutput { file, site, dependency, output, interface, copy };
            if module.keeps_variable(key.name) && input.reaches_module(unit) {
                for mut failure in input.check_output().into_iter().chain(input.check_mock()) {
                    failure.diagnostic = module.qualify(failure.diagnostic);
                    let units = dependency.target.iter().chain([&unit.directory]);
                    failures.push(failure.involving(units.cloned().collect()));
                }
            }
        }
    }
    failures
}

/// An input in `file` whose value is an `output` of a `dependency`.
struct PassedOutput<'a> {
    file: &'a Path,
    site: ValueSite<'a>,
    dependency: &'a UnitDependency,
    output: &'a str,
    interface: &'a ModuleInterface,
    copy: UnitFiles<'a>,
}

impl PassedOutput<'_> {
    /// Checks that no other value may replace the input, or is merged into it.
    fn reaches_module(&self, unit: &TerragruntUnit) -> bool {
        let inputs = self.copy.files.get::<UnitInputs>(&unit.directory);
        let may_set = |object: &&InputsObject| {
            !object.is_complete || object.values.iter().any(|input| input.name == *self.site.name)
        };
        let mut objects = inputs.objects.iter().rev().filter(may_set);

        let Some(last) = objects.next().filter(|last| last.path == self.file) else { return false };
        last.values.iter().any(|input| input.value_span == self.site.span)
            && (!unit.may_merge_deeply || objects.all(|object| object.path == self.file))
    }

    /// Returns the first reason why the variable rejects the type of the output.
    fn check_output(&self) -> Option<ConfigFailure> {
        let Self { site, interface, copy, .. } = self;
        let variable_type = interface.variable_type(&site.name)?;
        let outputs = outputs_for(self.output, self.dependency, copy.files).ok()?;
        let output = type_in_state(outputs.field(self.output)?);

        // A string variable gets a list as JSON text, which is only useful if the module decodes it.
        let is_string_variable = matches!(variable_type.shape(), TypeShape::String(_));
        if is_string_variable
            && is_plain_list(&output)
            && !may_decode(&site.name, copy.module, copy.files)
        {
            return Some(ConfigFailure::new(
                self.file,
                wrong_type::list_as_text(site.span, &site.name),
            ));
        }

        let value = received_value(&site.name, &output, interface)?;
        let diagnostic = first_failure(site.convert(&value, variable_type))?;
        let is_overridden = matches!(
            InputOverride::of(&site.name, *copy),
            InputOverride::Always | InputOverride::ByArgument
        );
        (!is_overridden).then(|| ConfigFailure::new(self.file, diagnostic))
    }

    /// Returns the first reason why the variable rejects the mock, if `plan` is certainly allowed to use it.
    fn check_mock(&self) -> Option<ConfigFailure> {
        let Self { site, interface, dependency, .. } = self;
        let (mocks, files) = (&dependency.mocks, self.copy.files);
        if mocks.is_allowed_in_plan != Some(true) || dependency.has_unknown_merge {
            return None;
        }

        // A variable without a type gets every value as text. Its validations may not be meant for that text.
        // For a secret variable, the message could show the value.
        if interface.variable_type(&site.name)?.is_unknown()
            || interface.is_secret_variable(&site.name)
        {
            return None;
        }

        let mock = mocks.outputs.as_ref()?.field(self.output)?;
        let value = received_value(&site.name, mock, interface).filter(Type::is_present)?;
        let budget = Rc::new(StepBudget::for_size(0));
        let diagnostic =
            first_failure(interface.variable(&site.name)?.check(site, &value, &budget))?;

        // The mock can be in another file than the input.
        let (file, span) = mocks.locate(self.output, files)?;
        let input =
            Location { file: (file != self.file).then(|| files.get(self.file)), span: site.span };
        let diagnostic = Diagnostic { span, ..diagnostic }
            .label("a plan fails with this mock until the dependency is applied")
            .related_at(input, "passed to the module here");
        Some(ConfigFailure::new(file, diagnostic))
    }
}

/// Checks whether a value is a list without objects. A list of objects may be meant as a JSON document.
fn is_plain_list(value: &Type) -> bool {
    value.is_sequence() && !value.element().is_keyed() && !value.parts().any(Type::is_keyed)
}
