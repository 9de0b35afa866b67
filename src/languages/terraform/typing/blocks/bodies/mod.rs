//! Checks the bodies of blocks: arguments, nested and `dynamic` blocks, and conditions.

mod imports;
mod other_blocks;
mod outputs;
mod provisioners;

use super::repetition::check_iteration;
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::analysis::context::{
    BlockIterator, BlockSection, Occasions,
};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::walk::WalkEvent;
use crate::languages::terraform::typing::provider_rules::provider_schemas::check_against_provider_schema;
use crate::languages::terraform::typing::provider_rules::unknown_arguments::check_unknown_argument;
use crate::messages::invalid_address;
use crate::messages::invalid_reference::terraform as invalid_reference;
use crate::semantic::types::{Type, infer};
use crate::syntax::document::{DynamicNode, Node};
use std::rc::Rc;

pub(crate) use imports::ImportedInstance;
pub(crate) use other_blocks::check_other_blocks;
pub(crate) use outputs::{OutputValue, check_output, infer_output_value};
pub(crate) use provisioners::{check_provisioners, provisioner_argument_type};

/// Maximum depth of nested blocks that are checked.
pub(crate) const MAX_DEPTH: usize = 32;

/// Checks an argument or a nested block that Terraform itself does not define, such as `ami` in an
/// `aws_instance`.
pub(super) fn check_item(evaluator: &mut BlockEvaluator<'_>, item: Node<'_>) {
    // The `providers` of a `run` block are names of configurations, such as `aws.west`, and not values.
    if evaluator.context.section == BlockSection::Test && item.is("providers") {
        return;
    }

    record_if_optional(evaluator, item);
    check_argument_or_enter(evaluator, item, |evaluator| {
        if item.is("dynamic") {
            for dynamic in item.dynamic_blocks() {
                check_dynamic(evaluator, &dynamic);
            }
        } else {
            check_items_except(evaluator, item.items().iter(), &[]);
        }
    });
}

/// Checks an item if it is an argument. If the item is a nested block, runs `check_block` one level deeper.
pub(crate) fn check_argument_or_enter(
    evaluator: &mut BlockEvaluator<'_>,
    item: Node<'_>,
    check_block: impl FnOnce(&mut BlockEvaluator<'_>),
) {
    let has_schema = check_against_provider_schema(evaluator, item);
    if has_schema {
        return;
    }

    if !item.is_block() {
        check_unknown_argument(evaluator, item);
    } else if evaluator.context.depth < MAX_DEPTH {
        evaluator.context.depth += 1;
        check_block(evaluator);
        evaluator.context.depth -= 1;
    }
}

/// Records the value of an item if Terraform may never look at it: in a
/// `dynamic` block that may have no elements, or in an unused provider.
fn record_if_optional(evaluator: &mut BlockEvaluator<'_>, item: Node<'_>) {
    let may_have_no_elements =
        !evaluator.context.iterators.is_empty() && evaluator.context.occasions.may_be_skipped();
    if may_have_no_elements || evaluator.context.is_in_unused_provider {
        evaluator.walk.on_event(WalkEvent::OptionalValue(item));
    }
}

/// Checks arguments and nested blocks, unless their name is in `skipped`.
pub(super) fn check_items_except<'m>(
    evaluator: &mut BlockEvaluator<'_>,
    items: impl Iterator<Item = Node<'m>>,
    skipped: &[&str],
) {
    for item in items.filter(|item| !skipped.iter().any(|name| item.is(name))) {
        check_item(evaluator, item);
    }
}

/// Checks a `dynamic` block, with its iterator in scope.
fn check_dynamic(evaluator: &mut BlockEvaluator<'_>, dynamic: &DynamicNode<'_>) {
    check_iterator_name(evaluator, dynamic);

    evaluator.with_saved_context(|evaluator| {
        let element = match dynamic.for_each() {
            Some(for_each) => {
                record_if_optional(evaluator, for_each);
                check_iteration(evaluator, for_each)
            }
            None => Type::UNKNOWN,
        };
        if evaluator.context.occasions == Occasions::BehindGuard {
            for content in dynamic.generated() {
                evaluator.walk.on_event(WalkEvent::GuardedContent(content));
            }
        }

        let iterator =
            BlockIterator { name: Rc::from(&*dynamic.iterator), element, position: None };
        evaluator.context.iterators.push(iterator);
        check_items_except(evaluator, dynamic.block.items().iter(), &["for_each", "iterator"]);
    });
}

/// Reports `iterator = "port"`. In JSON, the name has to be a string.
fn check_iterator_name(evaluator: &mut BlockEvaluator<'_>, dynamic: &DynamicNode<'_>) {
    let Some(iterator) = dynamic.block.attribute("iterator") else { return };
    let Some(string) = iterator.literal().filter(|_| !iterator.is_json()) else { return };

    let diagnostic = if hcl_edit::Ident::try_new(&*string.text).is_ok() {
        invalid_address::quoted(&string)
    } else {
        invalid_address::expected(string.span, "a name for `iterator`")
            .help("write one word without quotes, as in `iterator = item`")
    };
    evaluator.enter_file(iterator.file);
    evaluator.report_mistake(diagnostic);
}

/// Records the dependencies in a list of addresses, as in `depends_on = [aws_vpc.main, "module.db"]`.
pub(crate) fn add_dependencies(evaluator: &mut BlockEvaluator<'_>, list: Node<'_>) {
    evaluator.enter_file(list.file);
    evaluator.in_section(BlockSection::Addresses, |evaluator| {
        for address in list.elements().unwrap_or_default() {
            if let Some(tree) = list.document().unquoted_tree(address) {
                // The type does not matter: resolving the address records the dependency. Each span is mapped to
                // the whole address, which is where a cycle is reported.
                infer(evaluator, tree.expression(), tree.source(), &|_| address.span());
            }
        }
    });
}

/// Checks the `condition` and the `error_message` of a block.
pub(super) fn check_conditions(
    evaluator: &mut BlockEvaluator<'_>,
    block: Node<'_>,
    section: BlockSection,
) {
    for item in block.items().iter() {
        evaluator.in_section(section, |evaluator| match &*item.name() {
            "condition" => check_condition(evaluator, item, block),
            "error_message" => check_error_message(evaluator, item),
            _ => {}
        });
    }
}

/// Checks that an `error_message` is a string.
fn check_error_message(evaluator: &mut BlockEvaluator<'_>, attribute: Node<'_>) {
    evaluator.context.limit(Occasions::InSomePlans);
    if let Some(message) = evaluator.try_infer(attribute) {
        evaluator.expect_type(attribute, &message, &Type::STRING);
    }
}

/// Checks that the condition in `block` is a boolean and refers to something. The condition of a `validation`
/// has to refer to its own variable.
fn check_condition(evaluator: &mut BlockEvaluator<'_>, condition: Node<'_>, block: Node<'_>) {
    // The condition refers to something if inferring it increases the counts of references.
    let counts_before = evaluator.reference_counts;
    let Some(value) = evaluator.try_infer(condition) else { return };
    evaluator.expect_type(condition, &value, &Type::BOOL);

    let span = condition.value_span();
    if block.is("validation")
        && let Some(variable) = evaluator.owner
    {
        let refers_to_variable = evaluator.reference_counts.to_owner != counts_before.to_owner;
        if !refers_to_variable && resolves_to_itself(evaluator, variable) {
            let address = &variable.symbol.address;
            evaluator.report_mistake(invalid_reference::unrelated_validation(span, address));
        }
    } else if evaluator.reference_counts.total == counts_before.total {
        evaluator.report_mistake(invalid_reference::constant_condition(span));
    }
}

/// Checks whether the name of a declaration resolves to the declaration in the current file. A syntax error
/// can prevent this, and references to the declaration are then not counted.
fn resolves_to_itself(evaluator: &BlockEvaluator<'_>, declaration: &Declaration) -> bool {
    let target = evaluator.declaration(declaration.symbol.kind, &[declaration.symbol.name()]);
    target.is_some_and(|target| target.id == declaration.id)
}
