//! Checks the values in `import` blocks: the `id`, the `identity`, and the key of the target.
//!
//! ```hcl
//! import {
//!   to = aws_instance.web["a"]
//!   id = "i-0123"
//! }
//! ```

use super::check_items_except;
use crate::diagnostic::{Assumptions, Diagnostic};
use crate::messages::{invalid_address, invalid_value, late_repetition};
use crate::syntax::document::Node;
use crate::terraform::address::{AddressStep, ObjectAddress, lacks_key};
use crate::terraform::providers::BoundMember;
use crate::terraform::purpose::has_state;
use crate::terraform::typing::evaluator::{BlockEvaluator, item_named};
use crate::terraform::typing::facts::ModuleFacts;
use crate::terraform::typing::inputs::ValueSite;
use crate::terraform::typing::repetition::check_iteration;
use crate::types::{Certainty, Marks, Type, TypeProblem};

/// Checks one `import` block.
pub(super) fn check_import(evaluator: &mut BlockEvaluator<'_>, block: Node<'_>) {
    // With `for_each`, the import can be turned off where its target does not exist.
    if let Some(for_each) = block.attribute("for_each") {
        evaluator.context.each = Some(check_iteration(evaluator, for_each));
    } else if let Some(target) = block.attribute("to")
        && let Some(diagnostic) = check_target_key(evaluator, target)
    {
        evaluator.enter_file(target.file);
        evaluator.report_failure(Certainty::Possible, diagnostic);
    }

    if let Some(id) = block.attribute("id") {
        check_import_id(evaluator, id);
    }

    let meta_arguments = ["for_each", "to", "provider", "id", "identity"];
    check_items_except(evaluator, block.items().iter(), &meta_arguments);
    check_identity(evaluator, block);
}

/// Checks that the `id` of an import is a string that is not empty, and is known in the plan.
fn check_import_id(evaluator: &mut BlockEvaluator<'_>, id: Node<'_>) {
    let value = evaluator.infer(id);
    evaluator.expect_type(id, &value, &Type::STRING);

    let span = id.value_span();
    if value.as_str() == Some("") {
        let diagnostic = invalid_value::expected(span, "id", "a string that is not empty")
            .given(Assumptions::TERRAFORM_1_7);
        evaluator.report_failure(Certainty::of(&value).min(Certainty::Evaluated), diagnostic);
    } else if value.marks().has(Marks::LATE)
        && !has_state(evaluator.facts.module, evaluator.facts.files)
    {
        // With a state, an `id` such as `aws_vpc.main.id` is probably known in the plan.
        evaluator.report_failure(Certainty::Possible, late_repetition::import_id(span));
    }
}

/// Returns the diagnostic for a target that starts with a literal key which a constant `count` or `for_each` does
/// not have, such as `aws_instance.web[2]` with `count = 2`.
fn check_target_key(evaluator: &mut BlockEvaluator<'_>, to: Node<'_>) -> Option<Diagnostic> {
    let ModuleFacts { module, sources, .. } = *evaluator.facts;

    let address = ObjectAddress::of(to.document().text(), to.value()?)?;
    let object = address.first_object()?;
    let AddressStep::Key(key) = address.instance_key_of(object)? else { return None };

    let target = module.symbol(&address.object_symbol(object))?;

    // An override may change the `count` or `for_each`.
    if module.may_be_overridden() {
        return None;
    }

    // Another declaration with this address may have the key.
    if !target.alternatives.is_empty() {
        return None;
    }

    let repetition = target.repetition?;
    let argument = item_named(&sources.items(target), repetition.argument())?;
    let instances = evaluator.infer_without_reporting(argument);
    if !lacks_key(&instances, repetition, key)? {
        return None;
    }

    let reason = format!("its `{}` does not have this key", repetition.argument());
    Some(invalid_address::missing_import_instance(to.value_span(), &target.symbol.address, &reason))
}

/// Checks the `identity` of an `import` block against the schema of the resource that `to` names.
fn check_identity(evaluator: &mut BlockEvaluator<'_>, import: Node<'_>) {
    let Some(attribute) = import.attribute("identity") else { return };
    let Some(value) = evaluator.try_infer(attribute) else { return };
    let Some(resource) = imported_resource(import, evaluator.facts) else { return };
    let Some(identity) = resource.identity() else { return };

    let conversion = ValueSite::of(attribute).convert(&value, &identity.constraint());
    for problem in conversion.problems {
        let diagnostic = resource.schema_fit.adjust_error(problem.diagnostic);
        evaluator.report_problem(TypeProblem { diagnostic, ..problem });
    }
}

/// Returns the schema of the target of an `import` block, if the target is a resource of this module.
fn imported_resource<'m>(import: Node<'_>, facts: &ModuleFacts<'m>) -> Option<BoundMember<'m>> {
    let address = ObjectAddress::of(import.document().text(), import.attribute("to")?.value()?)?;
    let object = address.first_object()?;

    // The address goes on into a called module, as in `module.network.aws_vpc.main`.
    if object.end != address.steps.len() {
        return None;
    }

    let resource = facts.module.symbol(&address.object_symbol(object))?;
    facts.schemas.resource_member(resource)
}
