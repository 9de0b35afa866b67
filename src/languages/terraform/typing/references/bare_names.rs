//! Diagnoses a name that stands alone and is not defined, and guesses what was meant.
//!
//! ```hcl
//! region = region # probably `var.region`
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::functions::FUNCTIONS;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::semantic::types::ValueReference;
use crate::suggest::{did_you_mean, similar_name};

/// Returns the diagnostic for a single name that is not defined. For `region`, it suggests a
/// declaration such as `var.region`, or else a similar name that is in scope.
pub(super) fn diagnose_bare_name(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Diagnostic {
    let ValueReference { root, span, .. } = *reference;
    let diagnostic = invalid_reference::bare_name(span, root);

    // Only the validation of a variable can refer to its own declaration.
    let same_named_declaration = [SymbolKind::Variable, SymbolKind::Local, SymbolKind::Module]
        .into_iter()
        .filter_map(|kind| evaluator.declaration(kind, &[root]))
        .find(|declaration| !evaluator.is_owner(declaration) || declaration.variable().is_some());
    let suggestion = match same_named_declaration {
        Some(declaration) => Some(&*declaration.symbol.address),
        None => similar_name(root, &names_in_scope(evaluator, reference)),
    };
    if let Some(suggestion) = suggestion {
        return diagnostic.suggest(span, suggestion);
    }

    if let Some(expression) = find_longer_expression(evaluator, reference) {
        return diagnostic.help(did_you_mean(&expression));
    }
    diagnostic.with_word_remedy(root, evaluator.facts.sources.text(evaluator.current_file()), span)
}

/// Returns an expression that contains the name, such as `user.name` for `name`, or `timestamp()` for `timestamp`.
fn find_longer_expression(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Option<String> {
    let name = reference.root;
    let context = &evaluator.context;
    if let Some((element, _)) =
        reference.loop_variables.iter().rfind(|(_, value)| value.field(name).is_some())
    {
        return Some(format!("{element}.{name}"));
    }

    let iterators =
        context.iterators.iter().rev().map(|iterator| (&*iterator.name, &iterator.element));
    for (iterator, element) in iterators.chain(context.each.iter().map(|each| ("each", each))) {
        if element.field(name).is_some() {
            return Some(format!("{iterator}.{name}"));
        }
        if element.field("value").is_some_and(|value| value.field(name).is_some()) {
            return Some(format!("{iterator}.value.{name}"));
        }
    }

    match name {
        "index" | "i" if context.count_index.is_some() => Some("count.index".to_owned()),
        "workspace" => Some("terraform.workspace".to_owned()),
        _ if FUNCTIONS.get(name).is_some_and(|function| function.parameters.is_empty()) => {
            Some(format!("{name}()"))
        }
        // `aws_vpc` for `aws_vpc.main`, and `main[0]` for `aws_vpc.main[0]`
        _ => {
            let resources = evaluator.facts.module.symbols(SymbolKind::Resource);
            let mut symbols = resources.map(|resource| &resource.symbol);
            let has_index = !reference.steps.is_empty();
            let resource = symbols.find(|symbol| {
                symbol.type_name() == Some(name) || (has_index && symbol.name() == name)
            })?;
            Some(resource.address.to_string())
        }
    }
}

/// Returns the names that are valid without any step: loop variables, iterators and keywords.
fn names_in_scope<'a>(
    evaluator: &'a BlockEvaluator<'_>,
    reference: &ValueReference<'a>,
) -> Vec<&'a str> {
    let loop_variables = reference.loop_variables.iter().map(|(name, _)| *name);
    let iterators = evaluator.context.iterators.iter().map(|iterator| &*iterator.name);
    loop_variables.chain(iterators).chain(["true", "false", "null"]).collect()
}
