//! Checks the top-level blocks that have no value: `import`, `check`, `provider` and `action`.

use super::imports::check_import;
use super::{check_conditions, check_items_except};
use crate::id::FileId;
use crate::languages::terraform::providers;
use crate::languages::terraform::typing::analysis::context::{
    BlockSection, Occasions, ValueContext,
};
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::languages::terraform::typing::blocks::repetition::check_repetition;
use crate::syntax::document::Node;

/// Checks the `import`, `check`, `provider` and `action` blocks of a file.
pub(crate) fn check_other_blocks(evaluator: &mut BlockEvaluator<'_>, file: FileId) {
    for item in evaluator.facts.sources.top_level(file) {
        match &*item.name() {
            "import" => check_each_block(evaluator, item, 0, check_import),
            "check" => check_each_block(evaluator, item, 1, check_assertions),
            "provider" => check_each_block(evaluator, item, 1, check_provider),
            "action" => check_each_block(evaluator, item, 2, check_action),
            _ => {}
        }
    }
}

/// Runs `check` in a new context for each block of a top-level item. In JSON, an item can have several blocks.
fn check_each_block(
    evaluator: &mut BlockEvaluator<'_>,
    item: Node<'_>,
    label_count: usize,
    check: fn(&mut BlockEvaluator<'_>, Node<'_>),
) {
    for block in item.blocks(label_count) {
        evaluator.context = ValueContext::default();
        check(evaluator, block);
    }
}

/// Checks the `assert` blocks of a `check` block.
fn check_assertions(evaluator: &mut BlockEvaluator<'_>, check: Node<'_>) {
    evaluator.context.limit(Occasions::InSomePlans);
    for assertion in check.items().iter().filter(|item| item.is("assert")) {
        check_conditions(evaluator, assertion, BlockSection::Condition);
    }
}

/// Checks the arguments of a `provider` block.
fn check_provider(evaluator: &mut BlockEvaluator<'_>, block: Node<'_>) {
    let ModuleFacts { module, files, .. } = *evaluator.facts;
    let definitions = &module.files[block.file].definitions;
    let definition = definitions.iter().find(|definition| definition.node == Some(block.id()));

    if let Some(definition) = definition
        && providers::is_provider_used(definition, module, files)
    {
        // With an owner, the references in the block are recorded, so that each plan evaluates the block too.
        // Only the first block with an address is its declaration.
        if let Some(declaration) = module.symbol(&definition.symbol.address)
            && declaration.file == block.file
            && block.extent().covers(declaration.header)
        {
            evaluator.owner = Some(declaration);
        }
    } else {
        // Terraform may never look at the arguments of an unused provider.
        evaluator.context.is_in_unused_provider = true;
        evaluator.context.limit(Occasions::ForSomeInputs);
    }

    check_provider_or_action_body(evaluator, block);
    evaluator.owner = None;
}

/// Checks the arguments of an `action` block.
fn check_action(evaluator: &mut BlockEvaluator<'_>, block: Node<'_>) {
    evaluator.context.is_in_action = true;
    check_provider_or_action_body(evaluator, block);
}

/// Checks the body of a provider or an action.
fn check_provider_or_action_body(evaluator: &mut BlockEvaluator<'_>, block: Node<'_>) {
    let items: Vec<_> = block.items().iter().collect();
    check_repetition(evaluator, &items);

    let meta_arguments = ["count", "for_each", "alias", "version", "provider"];
    check_items_except(evaluator, items.into_iter(), &meta_arguments);
}
