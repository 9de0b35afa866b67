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
use crate::messages::exposed_value;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::types::{Certainty, CollectionKind, Marks, ObjectField, Type, ValueReference};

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
                    check_provisioner(evaluator, provisioner, section);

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
        check_provisioner(evaluator, connection, connection_section);
    }
    check_body_rules(evaluator, resource, items);
}

/// Checks an argument that no schema defines, such as an argument of a provisioner or of an unknown provider.
/// Reports an ephemeral value that Terraform would store.
pub(super) fn check_unknown_argument(evaluator: &mut BlockEvaluator<'_>, argument: Node<'_>) {
    let Some(value) = evaluator.infer_unless_literal(argument) else { return };
    let Some(owner) = evaluator.owner.map(|owner| &owner.symbol) else { return };

    let is_stored = evaluator.context.section == BlockSection::Arguments
        && !matches!(owner.kind, SymbolKind::Ephemeral | SymbolKind::Provider);
    if !is_stored || !value.all_marks().has(Marks::EPHEMERAL) {
        return;
    }

    let is_nested = evaluator.context.depth > 0;
    let is_never_write_only = owner.kind == SymbolKind::Data
        || (owner.type_name() == Some("terraform_data") && !is_nested);

    // A write-only argument accepts ephemeral values, and only the provider knows which arguments are write-only.
    // Nested arguments are not reported.
    if !is_never_write_only && (is_nested || has_write_only_name(argument)) {
        return;
    }

    let certainty = if is_never_write_only { Certainty::of(&value) } else { Certainty::Possible };
    let place = "an argument that is not write-only";
    evaluator.fail(certainty, exposed_value::ephemeral(argument.value_span(), place));
}

/// Checks whether the name of an argument has the word `wo`, as `password_wo` does. That is the convention for
/// write-only arguments.
fn has_write_only_name(argument: Node<'_>) -> bool {
    argument.name().split('_').any(|word| word == "wo")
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
                evaluator.context.carrier = ReferringPart::Repetition;
                let value = evaluator.infer(item);
                evaluator.context.carrier = ReferringPart::Whole;

                evaluator.expect_type(item, &value, &Type::BOOL);
                // Like `count`, OpenTofu's `enabled` can keep a plan from evaluating the block.
                evaluator.context.limit(Occasions::InGuardedPlans);
            }
            _ => {}
        }
    }
}

fn section_of_provisioner(provisioner: Node<'_>) -> BlockSection {
    match provisioner.attribute("when") {
        Some(when) if when.word() == "destroy" => BlockSection::BeforeDestroy,
        _ => BlockSection::AfterApply,
    }
}

/// Checks a `provisioner` or a `connection` block.
fn check_provisioner(evaluator: &mut BlockEvaluator<'_>, block: Node<'_>, section: BlockSection) {
    evaluator.in_section(section, |evaluator| {
        evaluator.context.limit(Occasions::InSomePlans);
        check_items_except(evaluator, block.items().iter(), &["when", "on_failure"]);
    });
}

thread_local! {
    /// Object with unknown attributes. Each thread has its own copy, since every use changes its reference count.
    static OBJECT: Type = Type::collection(CollectionKind::Mapping, Type::UNKNOWN).unmarked(Marks::DEFERRED);
}

/// Returns the type of an object with unknown attributes.
pub(super) fn open_object() -> Type {
    OBJECT.with(Type::clone)
}

/// The attributes of the `random` provider that are only known after the apply, besides `id`.
const RANDOM_RESULTS: [&str; 5] = ["result", "hex", "dec", "b64_std", "b64_url"];

/// Marks the parts of an instance that are only known after the apply, if the plan creates it.
pub(super) fn as_created(
    instance: Type,
    resource: &Declaration,
    reference: &ValueReference<'_>,
) -> Type {
    if resource.symbol.kind != SymbolKind::Resource {
        return instance;
    }

    let address = &resource.symbol.address;
    if address.starts_with("random_") && selects_random_result(reference) {
        instance.marked(Marks::LATE)
    } else if address.starts_with("terraform_data.")
        && let Some(fields) = instance.fields()
    {
        // Unlike providers, Terraform knows that the `id` will not be `null`.
        let id = ObjectField::new("id", Type::some_string());
        Type::object(fields.iter().cloned().chain([id]))
            .or_null()
            .marked(instance.marks() | Marks::CREATED)
    } else {
        instance.marked(Marks::CREATED)
    }
}

/// Checks whether the last name in a reference is one of [`RANDOM_RESULTS`], as in `random_id.a.hex`.
fn selects_random_result(reference: &ValueReference<'_>) -> bool {
    let mut names = (1..reference.steps.len()).filter_map(|step| reference.name(step));
    names.next_back().is_some_and(|name| RANDOM_RESULTS.contains(&name))
}
