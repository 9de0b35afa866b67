//! Checks the data source `template_file`, which renders a file as the function `templatefile` does.

use super::evaluator::{BlockEvaluator, item_named};
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::terraform::model::SymbolKind;
use crate::types::{Marks, TemplateSpans, Type, TypeProblem, check_template_file, infer};

/// Checks the template of a `template_file` with `template = file(…)` against its `vars`. Does nothing for
/// the items of any other block.
pub(crate) fn check_template_source(evaluator: &mut BlockEvaluator<'_>, items: &[Node<'_>]) {
    let Some(owner) = evaluator.owner.map(|owner| &owner.symbol) else { return };
    if owner.kind != SymbolKind::Data || owner.type_name() != Some("template_file") {
        return;
    }

    let Some(template) = item_named(items, "template") else { return };
    let Some(path) = path_of_read_file(evaluator, template) else { return };

    let variables = item_named(items, "vars");
    let values = match variables {
        // A mistake is reported in one file, but an override can be in another.
        Some(variables) if variables.file != template.file => return,
        Some(variables) => as_strings(&evaluator.infer_without_reporting(variables)),
        None => Type::object([]),
    };

    evaluator.file = template.file;
    let spans = TemplateSpans {
        path: template.value_span(),
        variables: variables.unwrap_or(template).value_span(),
    };
    // The provider renders the template, and old versions of it have a different syntax.
    for problem in check_template_file(evaluator, &path, &values, spans) {
        evaluator
            .report_problem(TypeProblem { diagnostic: problem.diagnostic.warning(), ..problem });
    }
}

/// Returns the path in a value that is a call of `file`.
fn path_of_read_file(evaluator: &mut BlockEvaluator<'_>, attribute: Node<'_>) -> Option<Type> {
    let tree = attribute.document().template_tree(attribute.value()?)?;
    let call = unwrapped(tree.expression()).as_func_call()?;
    if call.name.name.as_str() != "file" || call.name.is_namespaced() {
        return None;
    }

    // The mistakes in the path are reported when the attribute itself is checked.
    evaluator.file = attribute.file;
    let path = call.args.get(0)?;
    Some(
        evaluator
            .peek(|inner| infer(inner, path, tree.source(), &|span| tree.span_in_file(span)).value),
    )
}

/// Returns `vars` as the provider receives it: with a string for each name.
fn as_strings(variables: &Type) -> Type {
    match variables.fields() {
        Some(fields) if variables.is_present() => {
            let strings = Type::object(fields.iter().map(|field| field.with_value(Type::STRING)));
            strings.marked(variables.marks() & Marks::INHERITED)
        }
        _ => Type::UNKNOWN,
    }
}
