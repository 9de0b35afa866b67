//! Runs custom lints on each instance of a block, with the values of a scenario.

use super::planner::{Planner, Visit};
use crate::analysis::custom::{CustomCheck, KnownBlock, Values};
use crate::full_diagnostic::UnitDiagnostic;
use crate::id::{DeclarationId, FileId};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::Sources;
use crate::terraform::reporter::{Finding, Origin, Reporter};
use crate::terraform::typing::Typing;
use crate::terraform::typing::evaluator::Evaluator;
use crate::types::Type;
use foldhash::HashMap;
use std::cell::Cell;

/// The custom lints of a module, and what they have found in its scenarios so far.
pub(super) struct CustomRun<'m> {
    check: CustomCheck<'m>,
    /// The blocks that a custom lint can match, by the ids of their declarations.
    blocks: HashMap<DeclarationId, KnownBlock<'m>>,
    pub(super) reporter: Reporter,
}

impl<'m> CustomRun<'m> {
    pub(super) fn new(
        check: CustomCheck<'m>,
        typing: &'m Typing,
        sources: &'m Sources<'m>,
    ) -> Self {
        let mut blocks = HashMap::default();
        for subject in typing.subjects(&check, sources) {
            if let Some(declaration) = subject.declaration {
                blocks.insert(declaration.id, subject.block);
            }
        }
        Self { check, blocks, reporter: Reporter::default() }
    }
}

impl Planner<'_> {
    /// Runs the custom lints for the current instance of a block.
    pub(super) fn check_custom(&mut self, visit: &mut Visit<'_>) {
        let declaration = visit.declaration;
        let applies = |custom: &mut CustomRun<'_>| {
            !visit.scenario.is_test && custom.blocks.contains_key(&declaration.id)
        };
        let Some(mut custom) = self.custom.take_if(applies) else { return };

        let mut all = Vec::new();
        self.evaluate(visit, |evaluator| {
            // A `provider` block is checked after all others, without a focus.
            let has_focus = declaration.provider().is_none();
            let cause = &Cell::new(None);
            let mut values = InScenario { evaluator, has_focus, cause, known: HashMap::default() };
            let block = &custom.blocks[&declaration.id];
            custom.check.check(block, &mut values, &mut |found| all.push((found, cause.get())));
        });

        // The inputs are searched from the item whose value the scenario has changed.
        for (UnitDiagnostic { file, diagnostic }, cause) in all {
            let causes =
                || self.causes(visit, &visit.instance.keys(), file, cause.unwrap_or_default());
            custom.reporter.report_with_causes(
                Finding::new(file, diagnostic),
                Origin::Plan,
                causes,
            );
        }
        self.custom = Some(custom);
    }
}

/// The values of one instance of a block in a scenario.
struct InScenario<'c, 'm> {
    evaluator: &'c mut Evaluator<'m>,
    /// Whether the walk knows which items the scenario affects. Otherwise all of them are checked.
    has_focus: bool,
    /// The span of the first affected item that the current condition reads. `may_have_new_values` sets it.
    cause: &'c Cell<Option<Span>>,
    /// The values so far, by their files and spans. Several lints often read the same one.
    known: HashMap<(FileId, Span), Type>,
}

impl<'m> Values<'m> for InScenario<'_, '_> {
    fn value_of(&mut self, attribute: Node<'m>) -> Type {
        let infer = || self.evaluator.infer_without_reporting(attribute);
        self.known.entry((attribute.file, attribute.value_span())).or_insert_with(infer).clone()
    }

    fn may_have_new_values(&mut self, items: &mut dyn Iterator<Item = Node<'m>>) -> bool {
        let mut new = items.filter(|item| !self.has_focus || self.evaluator.needs(*item));
        self.cause.set(new.next().map(Node::extent));
        self.cause.get().is_some()
    }
}
