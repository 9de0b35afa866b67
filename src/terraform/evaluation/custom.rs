//! Runs custom lints on each instance of a block, with the values of a scenario.

use super::default_tags::DefaultTags;
use super::focus::{DeclarationVisit, Focus};
use super::planner::Planner;
use super::scenario::Scenario;
use crate::db::Files;
use crate::diagnostic::full::UnitDiagnostic;
use crate::id::{DeclarationId, FileId};
use crate::lint_files::custom::{AttributeValues, BlockWithSchema, CustomCheck, RecordedValues};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::terraform::reporter::{FindingOrigin, ModuleReporter, ValueFinding};
use crate::terraform::typing::Typing;
use crate::terraform::typing::custom::CustomLintSubject;
use crate::terraform::typing::evaluator::BlockEvaluator;
use crate::types::{ObjectField, Type, common_type};
use foldhash::HashMap;
use std::cell::Cell;

/// The custom lints of a module, and what they have found in its scenarios so far.
pub(super) struct CustomRun<'m> {
    check: CustomCheck<'m>,
    /// The blocks that a custom lint can match, by the ids of their declarations.
    blocks: HashMap<DeclarationId, BlockWithSchema<'m>>,
    pub(super) reporter: ModuleReporter,
}

impl<'m> CustomRun<'m> {
    pub(super) fn new(
        check: CustomCheck<'m>,
        typing: &'m Typing,
        sources: &'m ModuleSources<'m>,
        files: Files<'_>,
    ) -> Self {
        let mut blocks = HashMap::default();
        for mut subject in typing.subjects(&check, sources) {
            if let Some(declaration) = subject.declaration {
                let possible_tags = default_tags(declaration, &check, sources, files);
                subject.block.default_tags = shared_tags(&possible_tags);
                blocks.insert(declaration.id, subject.block);
            }
        }
        Self { check, blocks, reporter: ModuleReporter::default() }
    }
}

impl Typing {
    /// Runs the custom lints without a scenario.
    pub(crate) fn check_custom(
        &self,
        check: &CustomCheck<'_>,
        sources: &ModuleSources<'_>,
        files: Files<'_>,
    ) -> Vec<UnitDiagnostic> {
        let mut values =
            RecordedValues(|value: Node<'_>| self.types.get(value.file, value.value_span()));

        let mut diagnostics = Vec::new();
        for CustomLintSubject { mut block, declaration } in self.subjects(check, sources) {
            let possible_tags = match declaration {
                Some(declaration) => default_tags(declaration, check, sources, files),
                None => vec![Type::UNKNOWN],
            };

            // A mistake can show with several sets of tags, and is only reported once.
            let block_start = diagnostics.len();
            for tags in possible_tags {
                block.default_tags = Some(tags);
                check.check(&block, &mut values, &mut |diagnostic| {
                    if !is_repeated(&diagnostic, &diagnostics[block_start..]) {
                        diagnostics.push(diagnostic);
                    }
                });
            }
        }
        diagnostics
    }
}

/// Checks whether one of the `earlier` diagnostics has the same lint and the same span.
fn is_repeated(new: &UnitDiagnostic, earlier: &[UnitDiagnostic]) -> bool {
    earlier.iter().any(|UnitDiagnostic { diagnostic, .. }| {
        diagnostic.lint == new.diagnostic.lint && diagnostic.span == new.diagnostic.span
    })
}

/// Returns the tags that hold in each scenario. It is not known which of the `possible_tags` belong to a scenario, so
/// they have to agree on their keys.
fn shared_tags(possible_tags: &[Type]) -> Option<Type> {
    let keys = possible_tags.first()?.names();
    let have_same_keys = possible_tags
        .iter()
        .all(|tags| tags.is_present() && tags.fields().is_some() && tags.names() == keys);
    if !have_same_keys {
        return Some(Type::UNKNOWN);
    }

    let fields = keys.iter().map(|&key| {
        let values = possible_tags.iter().filter_map(|tags| tags.field(key));
        ObjectField::new(key, common_type(values))
    });
    Some(Type::object(fields))
}

/// Returns the different default tags that a block can get. They are only searched if a lint needs them.
fn default_tags(
    block: &Declaration,
    check: &CustomCheck<'_>,
    sources: &ModuleSources<'_>,
    files: Files<'_>,
) -> Vec<Type> {
    if block.symbol.kind != SymbolKind::Resource || !check.reads_all_tags() {
        return vec![Type::UNKNOWN];
    }
    files.get::<DefaultTags>(&sources.module.directory).of_resource(block, sources)
}

impl Planner<'_> {
    /// Runs the custom lints for all `provider` blocks. They also apply to an unused block, whose references are not
    /// recorded.
    pub(super) fn check_custom_in_providers(&mut self, scenario: &Scenario) {
        if self.custom.is_none() {
            return;
        }

        for declaration in &self.facts.module.declarations {
            if declaration.provider().is_some() {
                self.check_custom(&mut DeclarationVisit::new(
                    declaration,
                    scenario,
                    Focus::empty(scenario),
                ));
            }
        }
    }

    /// Runs the custom lints for the current instance of a block.
    pub(super) fn check_custom(&mut self, visit: &mut DeclarationVisit<'_>) {
        if visit.scenario.is_test {
            return;
        }

        // The lints are taken out of the planner, since the evaluation and the search for causes borrow all of it.
        let declaration = visit.declaration;
        let Some(mut custom) =
            self.custom.take_if(|custom| custom.blocks.contains_key(&declaration.id))
        else {
            return;
        };

        let mut diagnostics = Vec::new();
        self.evaluate(visit, |evaluator| {
            let affected_item = Cell::new(None);
            let mut values = ScenarioLookup {
                evaluator,
                // A `provider` block is checked after all others, without a focus.
                has_focus: declaration.provider().is_none(),
                affected_item: &affected_item,
                cache: HashMap::default(),
            };

            let block = &custom.blocks[&declaration.id];
            custom.check.check(block, &mut values, &mut |diagnostic| {
                diagnostics.push((diagnostic, affected_item.get()));
            });
        });

        for (UnitDiagnostic { file, diagnostic }, affected_item) in diagnostics {
            let mut finding = ValueFinding::new(file, diagnostic);
            if let Some(runs) = visit.runs() {
                finding.diagnostic.set_failing_runs(runs.clone());
            }

            // The inputs are searched from the item whose value the scenario has changed.
            let span = affected_item.unwrap_or_default();
            let causes = || self.causes(visit, &visit.instance.keys(), file, span);
            custom.reporter.report_with_causes(finding, FindingOrigin::Plan, causes);
        }
        self.custom = Some(custom);
    }
}

/// The values of one instance of a block in a scenario.
struct ScenarioLookup<'c, 'm> {
    evaluator: &'c mut BlockEvaluator<'m>,
    /// Whether the walk knows which items the scenario affects. Otherwise all items are checked.
    has_focus: bool,
    /// The span of the first affected item that the current condition reads. `may_have_new_values` sets it.
    affected_item: &'c Cell<Option<Span>>,
    /// The values so far, by their files and spans. Several lints often read the same value.
    cache: HashMap<(FileId, Span), Type>,
}

impl<'m> AttributeValues<'m> for ScenarioLookup<'_, '_> {
    fn value_of(&mut self, attribute: Node<'m>) -> Type {
        self.cache
            .entry((attribute.file, attribute.value_span()))
            .or_insert_with(|| self.evaluator.infer_without_reporting(attribute))
            .clone()
    }

    fn may_have_new_values(&mut self, items: &mut dyn Iterator<Item = Node<'m>>) -> bool {
        for item in items {
            if !self.has_focus || self.evaluator.needs(item) {
                self.affected_item.set(Some(item.extent()));
                return true;
            }
        }

        self.affected_item.set(None);
        false
    }
}
