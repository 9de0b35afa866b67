//! Checks the data source `template_file`, which renders a file as the function `templatefile` does.
//!
//! ```hcl
//! data "template_file" "init" {
//!   template = file("${path.module}/init.tpl")
//!   vars     = { port = 8080 }
//! }
//! ```

use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::semantic::types::{Marks, TemplateSpans, Type, TypeProblem, check_template_file, infer};
use crate::syntax::document::Node;
use crate::syntax::parse::{builtin_call, unwrapped};

/// Checks the template of a `template_file` with `template = file(…)` against its `vars`. Does nothing for
/// the items of any other block.
pub(crate) fn check_template_source(evaluator: &mut BlockEvaluator<'_>, items: &[Node<'_>]) {
    let Some(owner) = evaluator.owner.map(|owner| &owner.symbol) else { return };
    if owner.kind != SymbolKind::Data || owner.type_name() != Some("template_file") {
        return;
    }

    let Some(template) = item_named(items, "template") else { return };
    let Some(path) = infer_template_path(evaluator, template) else { return };

    let variables = item_named(items, "vars");
    let values = match variables {
        // A diagnostic has one file, but an override file can set `vars` apart from `template`.
        Some(variables) if variables.file != template.file => return,
        Some(variables) => with_string_values(&evaluator.infer_without_reporting(variables)),
        None => Type::object([]),
    };

    evaluator.enter_file(template.file);
    let spans = TemplateSpans {
        path: template.value_span(),
        variables: variables.unwrap_or(template).value_span(),
    };

    // The mistakes are only warnings, since old versions of the provider have a different template syntax.
    for problem in check_template_file(evaluator, &path, &values, spans) {
        let diagnostic = problem.diagnostic.likely_mistake();
        evaluator.report_problem(TypeProblem { diagnostic, ..problem });
    }
}

/// Returns the value of `PATH` in `template = file(PATH)`.
fn infer_template_path(evaluator: &mut BlockEvaluator<'_>, attribute: Node<'_>) -> Option<Type> {
    let tree = attribute.document().template_tree(attribute.value()?)?;
    let call = builtin_call(unwrapped(tree.expression()), "file")?;

    // The mistakes in the path are reported when the attribute itself is checked.
    evaluator.enter_file(attribute.file);
    let path = call.args.get(0)?;
    let inferred = evaluator.without_reporting(|inner| {
        infer(inner, path, tree.source(), &|span| tree.span_in_file(span))
    });
    Some(inferred.value)
}

/// Returns `vars` as the provider receives it: with a string for each name.
fn with_string_values(variables: &Type) -> Type {
    match variables.fields() {
        Some(fields) if variables.is_present() => {
            let strings = Type::object(fields.iter().map(|field| field.with_value(Type::STRING)));
            strings.marked(variables.marks() & Marks::INHERITED)
        }
        _ => Type::UNKNOWN,
    }
}
