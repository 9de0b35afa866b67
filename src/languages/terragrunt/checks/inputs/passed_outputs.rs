//! Checks the inputs that pass on the output of a dependency unchanged.
//!
//! ```hcl
//! inputs = { vpc_id = dependency.vpc.outputs.id }
//! ```
//!
//! Both the output and its mock have to fit the variable.

use super::decoding::may_decode;
use crate::diagnostic::Diagnostic;
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terraform::deployment::unit_inputs::received_value;
use crate::languages::terraform::identifiers::plain_reference;
use crate::languages::terraform::typing::{ModuleInterface, ValueSite};
use crate::languages::terragrunt::checks::mocks::{MockPermission, mock_permission};
use crate::languages::terragrunt::checks::unit_module::UnitModule;
use crate::languages::terragrunt::checks::{CHECKED_FILE, DEPENDENCY};
use crate::languages::terragrunt::evaluation::native_tree;
use crate::messages::wrong_type;
use crate::semantic::types::{StepBudget, Type, TypeShape};
use crate::span::Span;
use crate::syntax::parse::keys;
use std::path::Path;
use std::rc::Rc;

/// Returns the diagnostics for outputs and mocks that do not fit the variables of the unit's module.
pub(super) fn check<'a>(
    checker: &mut TableChecker<'a>,
    inputs: TableItem<'a>,
    module: &UnitModule,
    module_directory: &Path,
) -> Vec<Diagnostic> {
    let Some(tree) = native_tree(inputs.node) else { return Vec::new() };
    let files = checker.files;
    let interface = ModuleInterface::of(module_directory, files);
    let inputs_type = checker.type_of(inputs);
    let budget = Rc::new(StepBudget::for_size(0));

    let mut diagnostics = Vec::new();
    for input in keys(tree.expression()).filter(|input| module.keeps_variable(input.name)) {
        let names = plain_reference(input.value).unwrap_or_default();
        let ["dependency", label, "outputs", output] = names[..] else { continue };
        let Some(variable_type) = interface.variable_type(input.name) else { continue };

        // A string variable gets a list as JSON text, which is only useful if the module decodes it.
        let is_string_variable = matches!(variable_type.shape(), TypeShape::String(_));
        if is_string_variable
            && inputs_type.field(input.name).is_some_and(is_plain_list)
            && !may_decode(input.name, module_directory, files)
        {
            diagnostics.push(wrong_type::list_as_text(tree.span_of(input.value), input.name));
        }

        // A variable without a type gets every value as text. Its validations may not be meant for that text.
        if variable_type.is_unknown() {
            continue;
        }

        if let Some(mock) = mock_in_plan(checker, label, output)
            && let Some(diagnostic) = check_mock(&mock, input.name, &interface, &budget)
        {
            let diagnostic = diagnostic
                .label("a plan fails with this mock until the dependency is applied")
                .related(tree.span_of(input.value), "passed to the module here");
            diagnostics.push(diagnostic.warning());
        }
    }
    diagnostics
}

/// Checks whether a value is a list without objects. A list of objects may be meant as a JSON document.
fn is_plain_list(value: &Type) -> bool {
    value.is_sequence() && !value.element().is_keyed() && !value.parts().any(Type::is_keyed)
}

/// The value of one key in `mock_outputs`.
struct MockValue {
    value: Type,
    span: Span,
}

/// Returns the mock for an output of a dependency, if `plan` is certainly allowed to use it.
fn mock_in_plan(checker: &mut TableChecker<'_>, label: &str, output: &str) -> Option<MockValue> {
    let block = checker.defining_item(checker.definition(&DEPENDENCY, label, CHECKED_FILE)?);
    let mocks = block.attribute("mock_outputs")?;
    if mock_permission(checker, block, "plan") != MockPermission::Allowed {
        return None;
    }

    let (_, syntax) = mocks.node.entries()?.into_iter().find(|(key, _)| key.text == output)?;
    let value = checker.type_of(mocks).field(output)?.clone();
    Some(MockValue { value, span: syntax.span() })
}

/// Returns the first reason why the variable `name` rejects a mock, unless the variable is secret.
fn check_mock(
    mock: &MockValue,
    name: &str,
    interface: &ModuleInterface,
    budget: &Rc<StepBudget>,
) -> Option<Diagnostic> {
    let value = received_value(name, &mock.value, interface)?;
    if !value.is_present() {
        return None;
    }

    let argument = ValueSite { name: name.into(), span: mock.span, syntax: None };
    let problems = interface.variable(name)?.check(&argument, &value, budget).problems;
    let problem = problems.into_iter().find(|problem| !problem.is_reported_in_try)?;

    // The message could show the value.
    if interface.is_secret_variable(name) {
        return None;
    }
    Some(problem.diagnostic.into_public())
}
