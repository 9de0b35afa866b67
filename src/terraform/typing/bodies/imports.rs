//! Checks the values in `import` blocks: the `id`, and the key of the target.

use super::check_items_except;
use crate::diagnostic::Assumptions;
use crate::messages::{invalid_address, invalid_value, late_repetition};
use crate::syntax::document::Node;
use crate::terraform::address::{Address, Step, lacks_key};
use crate::terraform::deployment::orchestrator;
use crate::terraform::typing::evaluator::{Evaluator, find};
use crate::terraform::typing::provider_schemas::check_identity;
use crate::terraform::typing::repetition::check_iteration;
use crate::types::{Certainty, Marks, Type};

pub(super) fn check_import(evaluator: &mut Evaluator<'_>, block: Node<'_>) {
    // With `for_each`, the import can be turned off where its target does not exist.
    match block.attribute("for_each") {
        Some(for_each) => evaluator.context.each = Some(check_iteration(evaluator, for_each)),
        None => {
            check_import_key(evaluator, block);
        }
    }

    if let Some(id) = block.attribute("id") {
        check_import_id(evaluator, id);
    }

    let skipped = ["for_each", "to", "provider", "id", "identity"];
    check_items_except(evaluator, block.items().iter(), &skipped);
    check_identity(evaluator, block);
}

fn check_import_id(evaluator: &mut Evaluator<'_>, id: Node<'_>) {
    let value = evaluator.infer(id);
    evaluator.expect_type(id, &value, &Type::STRING);

    let span = id.value_span();
    if value.as_str() == Some("") {
        let diagnostic = invalid_value::expected(span, "id", "a string that is not empty")
            .given(Assumptions::TERRAFORM_1_7);
        evaluator.fail(Certainty::of(&value).min(Certainty::Evaluated), diagnostic);
    } else if value.marks().has(Marks::LATE) && !has_state(evaluator) {
        evaluator.fail(Certainty::Possible, late_repetition::import_id(span));
    }
}

/// Checks whether the module has a stored state. Imports adopt what exists, so that state probably has the
/// resources that their IDs are from.
fn has_state(evaluator: &Evaluator<'_>) -> bool {
    evaluator.facts.module.has_backend()
        || !orchestrator(evaluator.facts.files)
            .deployments_of(&evaluator.facts.module.directory, evaluator.facts.files)
            .is_empty()
}

/// Reports a target that starts with a literal key, which a constant `count` or `for_each` does not have.
fn check_import_key(evaluator: &mut Evaluator<'_>, block: Node<'_>) -> Option<()> {
    let to = block.attribute("to")?;
    let address = Address::of(to.document().text(), to.value()?)?;
    let object = address.first_object()?;
    let Step::Key(key) = address.key_of(object)? else { return None };

    let target = evaluator.facts.module.symbol(&address.symbol_of(object))?;
    if evaluator.facts.module.may_be_overridden() || !target.alternatives.is_empty() {
        return None;
    }
    let repetition = target.repetition?;
    let instances = evaluator.infer_without_reporting(find(
        &evaluator.facts.sources.items(target),
        repetition.argument(),
    )?);

    if lacks_key(&instances, repetition, key)? {
        let reason = format!("its `{}` does not have this key", repetition.argument());
        let address = &target.symbol.address;
        evaluator.file = to.file;
        evaluator.fail(
            Certainty::Possible,
            invalid_address::missing_import_instance(to.value_span(), address, &reason),
        );
    }
    Some(())
}
