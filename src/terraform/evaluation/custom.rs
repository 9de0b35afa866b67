//! Runs custom lints on each instance of a block, with the values of a scenario.

use super::default_tags::DefaultTags;
use super::focus::Visit;
use super::planner::Planner;
use crate::db::Files;
use crate::diagnostic::full::UnitDiagnostic;
use crate::id::{DeclarationId, FileId};
use crate::lint_files::custom::{CustomCheck, KnownBlock, Recorded, Values};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, Sources, SymbolKind};
use crate::terraform::reporter::{Finding, Origin, Reporter};
use crate::terraform::typing::Typing;
use crate::terraform::typing::custom::Subject;
use crate::terraform::typing::evaluator::Evaluator;
use crate::types::{Field, Type, common_type};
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
        files: Files<'_>,
    ) -> Self {
        let mut blocks = HashMap::default();
        for mut subject in typing.subjects(&check, sources) {
            if let Some(declaration) = subject.declaration {
                subject.block.default_tags =
                    shared_tags(&default_tags(declaration, &check, sources, files));
                blocks.insert(declaration.id, subject.block);
            }
        }
        Self { check, blocks, reporter: Reporter::default() }
    }
}

impl Typing {
    /// Runs the custom lints without a scenario.
    pub(crate) fn check_custom(
        &self,
        check: &CustomCheck<'_>,
        sources: &Sources<'_>,
        files: Files<'_>,
    ) -> Vec<UnitDiagnostic> {
        let mut values = Recorded(|value: Node<'_>| self.types.get(value.file, value.value_span()));

        let mut all = Vec::new();
        for Subject { mut block, declaration } in self.subjects(check, sources) {
            let mut found: Vec<UnitDiagnostic> = Vec::new();
            for tags in declaration.map_or(vec![Type::UNKNOWN], |resource| {
                default_tags(resource, check, sources, files)
            }) {
                block.default_tags = Some(tags);
                check.check(&block, &mut values, &mut |new| {
                    let place =
                        |found: &UnitDiagnostic| (found.diagnostic.lint, found.diagnostic.span);
                    if found.iter().all(|old| place(old) != place(&new)) {
                        found.push(new);
                    }
                });
            }
            all.append(&mut found);
        }
        all
    }
}

/// Returns the tags that hold in each scenario. Which of `all` belongs to a scenario is not known, so they have to
/// agree on their keys.
fn shared_tags(all: &[Type]) -> Option<Type> {
    let keys = all.first()?.names();
    if !all.iter().all(|tags| tags.is_present() && tags.fields().is_some() && tags.names() == keys)
    {
        return Some(Type::UNKNOWN);
    }

    let value = |key| common_type(all.iter().filter_map(move |tags| tags.field(key)));
    Some(Type::object(keys.iter().map(|key| Field::new(*key, value(key)))))
}

/// Returns the different default tags that a block can get. They are only searched if a lint needs them.
fn default_tags(
    block: &Declaration,
    check: &CustomCheck<'_>,
    sources: &Sources<'_>,
    files: Files<'_>,
) -> Vec<Type> {
    if block.symbol.kind != SymbolKind::Resource || !check.reads_all_tags() {
        return vec![Type::UNKNOWN];
    }
    files.get::<DefaultTags>(&sources.module.directory).of_resource(block, sources)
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
            let mut finding = Finding::new(file, diagnostic);
            if let Some(runs) = visit.runs() {
                finding.diagnostic.set_failing_runs(runs.clone());
            }
            custom.reporter.report_with_causes(finding, Origin::Plan, causes);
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
