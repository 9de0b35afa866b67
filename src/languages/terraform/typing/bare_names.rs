//! Diagnoses a name that stands alone and is not defined, and guesses what was meant.
//!
//! ```hcl
//! region = region # probably `var.region`
//! ```

use super::evaluator::BlockEvaluator;
use crate::diagnostic::Diagnostic;
use crate::languages::terraform::model::SymbolKind;
use crate::messages::invalid_reference::terraform::{self as invalid_reference, IntendedCode};
use crate::semantic::types::ValueReference;
use crate::span::Span;
use crate::suggest::similar_name;

/// Returns the diagnostic for a single name that is not defined. For `region`, it suggests a
/// declaration such as `var.region`, or else a similar name that is in scope.
pub(super) fn diagnose_bare_name(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Diagnostic {
    let ValueReference { root, span, .. } = *reference;

    let same_named_declaration = [SymbolKind::Variable, SymbolKind::Local, SymbolKind::Module]
        .into_iter()
        .filter_map(|kind| evaluator.declaration(kind, &[root]))
        .find(|declaration| !evaluator.is_owner(declaration));
    let suggestion = match same_named_declaration {
        Some(declaration) => Some(&*declaration.symbol.address),
        None => similar_name(root, &names_in_scope(evaluator, reference)),
    };

    let intended_code = match suggestion {
        Some(suggestion) => IntendedCode::Reference(suggestion),
        None if starts_interpolation(evaluator, span) => IntendedCode::LiteralInterpolation,
        None => IntendedCode::String,
    };
    invalid_reference::bare_name(span, root, intended_code)
}

/// Checks whether the code at `span` directly follows `${`. It reads the text, since a string in JSON has no tokens.
fn starts_interpolation(evaluator: &BlockEvaluator<'_>, span: Span) -> bool {
    let text = evaluator.facts.sources.text(evaluator.current_file());
    text.get(..span.start as usize).is_some_and(|before| before.trim_end().ends_with("${"))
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
