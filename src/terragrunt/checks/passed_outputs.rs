//! Checks the inputs that pass on an output unchanged, such as `vpc_id = dependency.vpc.outputs.id`.

use super::dependency_references::allows;
use super::inputs::as_received;
use super::{CHECKED_FILE, DEPENDENCY};
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::id::FileId;
use crate::messages::wrong_type;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::parse::{calls_any, keys};
use crate::table_checker::{Checker, Item};
use crate::terraform::identifiers::plain_reference;
use crate::terraform::model::{Module, References, Sources, SymbolKind};
use crate::terraform::typing::{Interface, Written};
use crate::terragrunt::evaluation::tree_of;
use crate::types::{Problem, Shape, StepBudget, Type};
use std::path::Path;
use std::rc::Rc;

/// Returns the diagnostics for outputs and mocks that do not fit the variables of the module in `source`.
pub(super) fn check<'a>(
    checker: &mut Checker<'a>,
    inputs: Item<'a>,
    source: &Path,
) -> Vec<Diagnostic> {
    let Some(tree) = tree_of(inputs.node) else { return Vec::new() };
    let files = checker.files;
    let interface = Interface::of(source, files);
    let inputs_type = checker.type_of(inputs);
    let budget = Rc::new(StepBudget::for_size(0));

    let mut diagnostics = Vec::new();
    for input in keys(tree.expression()) {
        let names = plain_reference(input.value).unwrap_or_default();
        let ["dependency", label, "outputs", output] = names[..] else { continue };
        let Some(variable) = interface.variable(input.name) else { continue };
        let Some(variable_type) = interface.variable_type(input.name) else { continue };

        if matches!(variable_type.shape(), Shape::String(_))
            && inputs_type.field(input.name).is_some_and(is_plain_list)
            && !may_decode(input.name, source, files)
        {
            diagnostics.push(wrong_type::list_as_text(tree.span_of(input.value), input.name));
        }

        // A variable without a type gets any value as text, for which its validations may not be meant.
        if !variable_type.is_unknown()
            && let Some((mock, span)) = mock_in_plan(checker, label, output)
            && let Some(received) = as_received(&mock, variable_type).filter(Type::is_present)
            && let written = (Written { name: input.name.into(), span, syntax: None })
            && let problems = variable.check(&written, &received, &budget).problems
            && let Some(Problem { diagnostic, .. }) =
                problems.into_iter().find(|found| !found.is_reported_in_try)
            && !interface.is_secret_variable(input.name)
        {
            let diagnostic = diagnostic
                .into_public()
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

/// Checks whether the module in `directory` may decode a variable: it is in a call of a function that decodes,
/// or goes to a place that is not followed.
fn may_decode(variable: &str, directory: &Path, files: Files<'_>) -> bool {
    let module = files.get::<Module>(directory);
    let sources = Sources::new(&module, files);
    let is_passed_on = |file: FileId, span: Span| {
        let mut users = module.symbols(SymbolKind::Local).chain(module.symbols(SymbolKind::Module));
        users.any(|user| user.file == file && user.span.covers(span))
    };
    let is_decoded = |file: FileId, span: Span| {
        let attribute =
            sources.valid_document(file).and_then(|document| document.attribute_at(span));
        let tree = attribute.and_then(Node::tree);
        tree.is_none_or(|tree| {
            calls_any(tree.expression(), &|name| {
                matches!(name, "jsondecode" | "yamldecode" | "templatefile")
            })
        })
    };

    References::of(&module, files).all().any(|(file, reference)| {
        reference.symbol.kind == SymbolKind::Variable
            && reference.symbol.name() == variable
            && (is_passed_on(file, reference.span) || is_decoded(file, reference.span))
    })
}

/// Returns the mock for an output of a dependency with its span, if `plan` certainly may use it.
fn mock_in_plan(checker: &mut Checker<'_>, label: &str, output: &str) -> Option<(Type, Span)> {
    let block = checker.defining(checker.definition(&DEPENDENCY, label, CHECKED_FILE)?);
    let mocks = block.attribute("mock_outputs")?;
    if let Some(commands) = block.attribute("mock_outputs_allowed_terraform_commands")
        && !allows(&checker.type_of(commands), "plan")?
    {
        return None;
    }

    let (_, written) = mocks.node.entries()?.into_iter().find(|(key, _)| key.text == output)?;
    Some((checker.type_of(mocks).field(output)?.clone(), written.span()))
}
