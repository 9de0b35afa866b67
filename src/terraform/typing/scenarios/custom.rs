//! Runs custom lints on each instance of a block, with the values of a scenario.

use super::causes::Causes;
use super::scenario::Scenario;
use crate::analysis::custom::{CustomCheck, KnownBlock, Values};
use crate::diagnostic::FileDiagnostic;
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Sources};
use crate::terraform::typing::Typing;
use crate::terraform::typing::checker::Checker;
use crate::types::Type;
use foldhash::{HashMap, HashSet};
use std::cell::Cell;

/// The custom lints of a module, and what they have found in its scenarios so far.
pub(super) struct CustomRun<'m> {
    check: CustomCheck<'m>,
    /// The blocks that a custom lint can match, by the ids of their declarations.
    blocks: HashMap<usize, KnownBlock<'m>>,
    /// The file, the span and the lint of each diagnostic in `found`, so that it is only reported once.
    places: HashSet<(usize, Span, &'static str)>,
    pub(super) found: Vec<FileDiagnostic>,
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
        Self { check, blocks, places: HashSet::default(), found: Vec::new() }
    }

    /// Checks the instance of a declaration that the checker is in.
    pub(super) fn check(
        &mut self,
        declaration: &Declaration,
        checker: &mut Checker<'m>,
        scenario: &Scenario,
        is_refined: &dyn Fn(usize) -> bool,
    ) {
        let Some(block) = self.blocks.get(&declaration.id) else { return };

        let cause = &Cell::new(None);
        // The references of a `provider` block are not recorded, so it has no focus.
        let has_focus = declaration.provider().is_none();
        let mut values = InScenario { checker, has_focus, cause, known: HashMap::default() };
        let mut all = Vec::new();
        self.check.check(block, &mut values, &mut |found| all.push((found, cause.get())));

        let causes = Causes::new(checker, scenario, is_refined);
        for (FileDiagnostic { file, mut diagnostic }, cause) in all {
            if self.places.insert((file, diagnostic.span, diagnostic.lint)) {
                // The inputs are searched from the item whose value the scenario has changed.
                diagnostic.related.extend(causes.of(declaration, file, cause.unwrap_or_default()));
                self.found.push(FileDiagnostic { file, diagnostic });
            }
        }
    }
}

/// The values of one instance of a block in a scenario.
struct InScenario<'c, 'm> {
    checker: &'c mut Checker<'m>,
    /// Whether the checker knows which items the scenario affects. Otherwise all of them are checked.
    has_focus: bool,
    /// The span of the first affected item that the current condition reads. `may_have_new_values` sets it.
    cause: &'c Cell<Option<Span>>,
    /// The values so far, by their files and spans. Several lints often read the same one.
    known: HashMap<(usize, Span), Type>,
}

impl<'m> Values<'m> for InScenario<'_, 'm> {
    fn value_of(&mut self, attribute: Node<'m>) -> Type {
        let infer = || self.checker.infer_without_reporting(attribute);
        self.known.entry((attribute.file, attribute.value_span())).or_insert_with(infer).clone()
    }

    fn may_have_new_values(&mut self, items: &mut dyn Iterator<Item = Node<'m>>) -> bool {
        let mut new = items.filter(|item| !self.has_focus || self.checker.is_in_focus(*item));
        self.cause.set(new.next().map(Node::extent));
        self.cause.get().is_some()
    }
}
