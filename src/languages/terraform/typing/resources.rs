//! Checks `resource`, `data` and `ephemeral` blocks, with their `lifecycle` blocks and provisioners.

use super::bodies::{add_dependencies, check_conditions, check_item, check_items_except};
use super::body_rules::check_body_rules;
use super::context::{BlockSection, Occasions};
use super::cycles::ReferringPart;
use super::evaluator::{BlockEvaluator, item_named};
use super::ignored_changes::check_ignored_changes;
use super::named_attributes::check_triggers;
use super::remote_state::check_remote_state;
use super::repetition::check_repetition;
use super::template_source::check_template_source;
use crate::languages::terraform::model::Declaration;
use crate::semantic::types::Type;
use crate::syntax::document::Node;

/// Checks the arguments and nested blocks of a resource.
pub(super) fn check_resource(evaluator: &mut BlockEvaluator<'_>, resource: &Declaration) {
    let items = &evaluator.facts.sources.items(resource);
    check_repetition(evaluator, items);
    check_lifecycle(evaluator, items);
    check_template_source(evaluator, items);
    check_remote_state(evaluator, items);

    let mut connection = None;
    let mut connection_section = BlockSection::AfterApply;
    for &item in items {
        match &*item.name() {
            "count" | "for_each" | "provider" | "lifecycle" => {}
            "depends_on" => add_dependencies(evaluator, item),
            "provisioner" => {
                for provisioner in item.blocks(1) {
                    let section = section_of_provisioner(provisioner);
                    check_provisioner_or_connection(evaluator, provisioner, section);

                    // All provisioners use the connection of the resource, so the rules for `when = destroy`
                    // also apply to the connection.
                    if section == BlockSection::BeforeDestroy {
                        connection_section = section;
                    }
                }
            }
            "connection" if item.is_block() => connection = Some(item),
            _ => check_item(evaluator, item),
        }
    }

    if let Some(connection) = connection {
        check_provisioner_or_connection(evaluator, connection, connection_section);
    }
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

/// Returns the section of a provisioner, which depends on whether it has `when = destroy`.
fn section_of_provisioner(provisioner: Node<'_>) -> BlockSection {
    match provisioner.attribute("when") {
        Some(when) if when.word() == "destroy" => BlockSection::BeforeDestroy,
        _ => BlockSection::AfterApply,
    }
}

/// Checks a `provisioner` or a `connection` block.
fn check_provisioner_or_connection(
    evaluator: &mut BlockEvaluator<'_>,
    block: Node<'_>,
    section: BlockSection,
) {
    evaluator.in_section(section, |evaluator| {
        evaluator.context.limit(Occasions::InSomePlans);
        check_items_except(evaluator, block.items().iter(), &["when", "on_failure"]);
    });
}
