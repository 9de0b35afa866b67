//! Checks `resource`, `data` and `ephemeral` blocks, with their `lifecycle` blocks and provisioners.

use super::bodies::{add_dependencies, check_conditions, check_item, check_provisioners};
use super::ignored_changes::check_ignored_changes;
use super::remote_state::check_remote_state;
use super::repetition::check_repetition;
use super::template_source::check_template_source;
use crate::languages::terraform::constructs::provisioners::ProvisionedResource;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::analysis::context::{BlockSection, Occasions};
use crate::languages::terraform::typing::analysis::evaluator::{BlockEvaluator, item_named};
use crate::languages::terraform::typing::dependencies::cycles::ReferringPart;
use crate::languages::terraform::typing::provider_rules::body_rules::check_body_rules;
use crate::languages::terraform::typing::references::named_attributes::check_triggers;
use crate::semantic::types::Type;
use crate::syntax::document::Node;

/// Checks the arguments and nested blocks of a resource.
pub(crate) fn check_resource(evaluator: &mut BlockEvaluator<'_>, resource: &Declaration) {
    let items = &evaluator.facts.sources.items(resource);
    check_repetition(evaluator, items);
    check_lifecycle(evaluator, items);
    check_template_source(evaluator, items);
    check_remote_state(evaluator, items);

    for &item in items {
        match &*item.name() {
            "count" | "for_each" | "provider" | "lifecycle" | "provisioner" => {}
            "connection" if item.is_block() => {}
            "depends_on" => add_dependencies(evaluator, item),
            _ => check_item(evaluator, item),
        }
    }

    check_provisioners(evaluator, &ProvisionedResource::new(resource, items));
    check_body_rules(evaluator, resource, items);
}

/// Checks the `lifecycle` block among the items of a block.
pub(super) fn check_lifecycle(evaluator: &mut BlockEvaluator<'_>, items: &[Node<'_>]) {
    let Some(lifecycle) = item_named(items, "lifecycle") else { return };
    for item in lifecycle.items().iter() {
        match &*item.name() {
            "precondition" => check_conditions(evaluator, item, BlockSection::Condition),
            "postcondition" => check_conditions(evaluator, item, BlockSection::Postcondition),
            "ignore_changes" => check_ignored_changes(evaluator, item),
            "replace_triggered_by" => check_triggers(evaluator, item),
            "enabled" => {
                evaluator.context.referring_part = ReferringPart::Repetition;
                let value = evaluator.infer(item);
                evaluator.context.referring_part = ReferringPart::Whole;

                evaluator.expect_type(item, &value, &Type::BOOL);
                // Like `count`, OpenTofu's `enabled` can keep a plan from evaluating the block.
                evaluator.context.limit(Occasions::InGuardedPlans);
            }
            _ => {}
        }
    }
}
