//! Checks the inputs that pass on an output unchanged, such as `vpc_id = dependency.vpc.outputs.id`.

use super::input_types::as_received;
use super::mocks::allows_mocks;
use super::{CHECKED_FILE, DEPENDENCY};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::messages::wrong_type;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::{calls_any, keys};
use crate::table_checker::{TableChecker, TableItem};
use crate::terraform::identifiers::plain_reference;
use crate::terraform::model::{Module, ModuleReferences, ModuleSources, SymbolKind};
use crate::terraform::typing::{ModuleInterface, WrittenValue};
use crate::terragrunt::evaluation::tree_of;
use crate::types::{StepBudget, Type, TypeShape};
use std::path::Path;
use std::rc::Rc;

/// The functions with which a module may turn a JSON text into a value.
const DECODING_FUNCTIONS: [&str; 3] = ["jsondecode", "yamldecode", "templatefile"];

/// Returns the diagnostics for outputs and mocks that do not fit the variables of the module in `source`.
pub(super) fn check<'a>(
    checker: &mut TableChecker<'a>,
    inputs: TableItem<'a>,
    source: &Path,
) -> Vec<Diagnostic> {
    let Some(tree) = tree_of(inputs.node) else { return Vec::new() };
    let files = checker.files;
    let interface = ModuleInterface::of(source, files);
    let inputs_type = checker.type_of(inputs);
    let budget = Rc::new(StepBudget::for_size(0));

    let mut diagnostics = Vec::new();
    for input in keys(tree.expression()) {
        let names = plain_reference(input.value).unwrap_or_default();
        let ["dependency", label, "outputs", output] = names[..] else { continue };
        let Some(variable_type) = interface.variable_type(input.name) else { continue };

        // A string variable gets a list as JSON text.
        if matches!(variable_type.shape(), TypeShape::String(_))
            && inputs_type.field(input.name).is_some_and(is_plain_list)
            && !may_decode(input.name, source, files)
        {
            diagnostics.push(wrong_type::list_as_text(tree.span_of(input.value), input.name));
        }

        // A variable without a type gets any value as text, for which its validations may not be meant.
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

/// Checks whether the module in `directory` may decode a variable, itself or in a place that is not followed.
fn may_decode(variable: &str, directory: &Path, files: Files<'_>) -> bool {
    let module = files.get::<Module>(directory);
    let sources = ModuleSources::new(&module, files);

    ModuleReferences::of(&module, files).all().any(|(file, reference)| {
        reference.symbol.kind == SymbolKind::Variable
            && reference.symbol.name() == variable
            && (is_passed_on(&module, file, reference.span)
                || may_be_decoded(&sources, file, reference.span))
    })
}

/// Checks whether the reference at `span` is in a local value or in a `module` block.
fn is_passed_on(module: &Module, file: FileId, span: Span) -> bool {
    module
        .symbols(SymbolKind::Local)
        .chain(module.symbols(SymbolKind::Module))
        .any(|declaration| declaration.file == file && declaration.span.covers(span))
}

/// Checks whether the attribute with the reference at `span` may call one of the [`DECODING_FUNCTIONS`].
fn may_be_decoded(sources: &ModuleSources<'_>, file: FileId, span: Span) -> bool {
    let attribute = sources.valid_document(file).and_then(|document| document.attribute_at(span));
    let Some(tree) = attribute.and_then(Node::tree) else { return true };
    calls_any(tree.expression(), &|name| DECODING_FUNCTIONS.contains(&name))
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
    if allows_mocks(checker, block, "plan") != Some(true) {
        return None;
    }

    let (_, syntax) = mocks.node.entries()?.into_iter().find(|(key, _)| key.text == output)?;
    let value = checker.type_of(mocks).field(output)?.clone();
    Some(MockValue { value, span: syntax.span() })
}

/// Returns the first reason why the variable `name` rejects a mock, unless that variable is secret.
fn check_mock(
    mock: &MockValue,
    name: &str,
    interface: &ModuleInterface,
    budget: &Rc<StepBudget>,
) -> Option<Diagnostic> {
    let received = as_received(&mock.value, interface.variable_type(name)?)?;
    if !received.is_present() {
        return None;
    }

    let place = WrittenValue { name: name.into(), span: mock.span, syntax: None };
    let problems = interface.variable(name)?.check(&place, &received, budget).problems;
    let problem = problems.into_iter().find(|problem| !problem.is_reported_in_try)?;

    if interface.is_secret_variable(name) {
        return None;
    }
    Some(problem.diagnostic.into_public())
}
