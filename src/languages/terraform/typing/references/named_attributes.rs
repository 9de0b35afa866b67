//! Finds unknown attributes of resources in references whose values are not inferred: in
//! `replace_triggered_by`, and in the assertions of tests.

use super::block_references::collection_of;
use crate::languages::terraform::model::ReferencedAddress;
use crate::languages::terraform::providers::{BoundMember, PathStart};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::blocks::bodies::add_dependencies;
use crate::messages::unknown_attribute;
use crate::semantic::types::{
    Certainty, InferenceScope, ResolvedSymbol, TypeProblem, ValueReference, infer_tree,
};
use crate::syntax::document::Node;

/// Returns the problem of a reference that selects an attribute that its resource does not have, such as
/// `aws_instance.web.nmae`.
pub(crate) fn find_unknown_attribute(
    evaluator: &BlockEvaluator<'_>,
    reference: &ValueReference<'_>,
) -> Option<TypeProblem> {
    let address = ReferencedAddress::read(reference.root, |step| reference.name(step))?;
    let resource =
        evaluator.referenced(address).filter(|declaration| declaration.resource().is_some())?;

    let BoundMember { schema_fit, member } = evaluator.facts.schemas.resource_member(resource)?;
    let collection = resource.repetition.map(collection_of);
    let steps = &reference.steps[address.step_count..];
    let diagnostic = schema_fit
        .follow_path(resource, member, collection, PathStart::default(), steps)
        .into_mistake()?;
    if diagnostic.lint != unknown_attribute::NAME {
        return None;
    }

    Some(TypeProblem::failure(Certainty::Possible, diagnostic))
}

/// Checks the attributes in `replace_triggered_by`. Only recent versions of OpenTofu reject unknown attributes.
pub(crate) fn check_triggers(evaluator: &mut BlockEvaluator<'_>, list: Node<'_>) {
    add_dependencies(evaluator, list);

    for address in list.elements().unwrap_or_default() {
        if let Some(tree) = list.document().unquoted_tree(address) {
            let inferred = infer_tree(&mut TriggerScope { evaluator }, &tree);

            // The type does not matter. This call reports the problems.
            evaluator.finish_inference(list, inferred);
        }
    }
}

/// The scope for `replace_triggered_by`, which only checks the attributes of resources.
struct TriggerScope<'a, 'm> {
    evaluator: &'a BlockEvaluator<'m>,
}

impl InferenceScope for TriggerScope<'_, '_> {
    fn resolve(
        &mut self,
        reference: &ValueReference<'_>,
        problems: &mut Vec<TypeProblem>,
    ) -> ResolvedSymbol {
        problems.extend(find_unknown_attribute(self.evaluator, reference));
        ResolvedSymbol::UNKNOWN
    }
}
