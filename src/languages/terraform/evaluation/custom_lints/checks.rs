//! Runs custom lints on the blocks of a module.
//!
//! ```hcl
//! resource "aws_ebs_volume" "data" {
//!   type = "gp2"    # checked once, with the value that holds for all inputs
//!   size = var.size # checked again for each instance in each scenario
//! }
//! ```
//!
//! A scenario *affects* the items whose values it can change.

use super::decisions::CustomDecisions;
use super::default_tags::DefaultTags;
use crate::db::Files;
use crate::diagnostic::UnitDiagnostic;
use crate::diagnostic::omission::{Omissions, UndecidedCondition};
use crate::diagnostic::verdict::Verdict;
use crate::id::{DeclarationId, FileId};
use crate::languages::lint_files::custom::{
    AttributeValues, BlockWithSchema, CheckSite, CustomCheck, CustomVerdict, RecordedValues,
};
use crate::languages::terraform::evaluation::ScenarioResults;
use crate::languages::terraform::evaluation::planning::focus::Focus;
use crate::languages::terraform::evaluation::planning::instances::InstancePresence;
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::evaluation::planning::visit::DeclarationVisit;
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::model::{Declaration, ModuleSources, SymbolKind};
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::blocks::custom_lints::CustomLintSubject;
use crate::languages::terraform::typing::reporter::{FindingOrigin, ModuleReporter, ValueFinding};
use crate::semantic::types::{ObjectField, Type, common_type};
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::HashMap;
use std::cell::Cell;

/// The custom lints of a module, and what they have found in its scenarios so far.
pub(crate) struct CustomLintState<'m> {
    check: CustomCheck<'m>,
    /// The blocks that a custom lint can match, by the ids of their declarations.
    blocks: HashMap<DeclarationId, BlockWithSchema<'m>>,
    pub(crate) reporter: ModuleReporter,
    pub(crate) decisions: CustomDecisions,
}

impl<'m> CustomLintState<'m> {
    pub(crate) fn new(
        check: CustomCheck<'m>,
        typing: &'m Typing,
        sources: &'m ModuleSources<'m>,
        files: Files<'_>,
    ) -> Self {
        let mut blocks = HashMap::default();
        for mut subject in typing.custom_lint_subjects(&check, sources) {
            if let Some(declaration) = subject.declaration {
                let possible_tags = possible_default_tags(declaration, &check, sources, files);
                subject.block.default_tags = shared_tags(&possible_tags);
                blocks.insert(declaration.id, subject.block);
            }
        }
        Self {
            check,
            blocks,
            reporter: ModuleReporter::default(),
            decisions: CustomDecisions::default(),
        }
    }
}

impl Typing {
    /// Runs the custom lints without a scenario. A condition that cannot be decided in this way is added to
    /// `omissions`, unless the `scenarios` have decided it.
    pub(crate) fn check_custom(
        &self,
        check: &CustomCheck<'_>,
        sources: &ModuleSources<'_>,
        scenarios: &ScenarioResults,
        omissions: &mut Omissions,
        files: Files<'_>,
    ) -> Vec<UnitDiagnostic> {
        let mut values =
            RecordedValues(|value: Node<'_>| self.types.get(value.file, value.value_span()));

        let mut diagnostics = Vec::new();
        for CustomLintSubject { mut block, declaration } in
            self.custom_lint_subjects(check, sources)
        {
            let possible_tags = match declaration {
                Some(declaration) => possible_default_tags(declaration, check, sources, files),
                None => vec![Type::UNKNOWN],
            };

            // A mistake can show with several sets of tags, and is only reported once.
            let block_start = diagnostics.len();
            for tags in possible_tags {
                block.default_tags = Some(tags);
                check.check(&block, &mut values, &mut |site, verdict| match verdict {
                    Verdict::Passed => {}
                    Verdict::Failed(diagnostic) => {
                        if !is_repeated(&diagnostic, &diagnostics[block_start..]) {
                            diagnostics.push(diagnostic);
                        }
                    }
                    Verdict::Undecided(reason) => match declaration {
                        Some(declaration)
                            if scenarios.custom_decisions.is_decided(declaration.id, site) => {}
                        Some(declaration) => {
                            omissions.add_undecided(reason, declaration.symbol.address.to_string());
                        }
                        None => omissions.add_undecided(reason, block.name()),
                    },
                });
            }
        }
        diagnostics
    }
}

/// Checks whether one of the `earlier` diagnostics has the same lint and the same span.
fn is_repeated(candidate: &UnitDiagnostic, earlier: &[UnitDiagnostic]) -> bool {
    earlier.iter().any(|UnitDiagnostic { diagnostic, .. }| {
        diagnostic.lint == candidate.diagnostic.lint && diagnostic.span == candidate.diagnostic.span
    })
}

/// Returns the default tags that hold in every scenario.
///
/// It is not known which of the `possible_tags` belong to which scenario. So `{ Stage = "dev" }` and
/// `{ Stage = "prod" }` give a `Stage` with an unknown text, and tags with different keys give an unknown value.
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

/// Returns the different default tags that a block can get.
fn possible_default_tags(
    block: &Declaration,
    check: &CustomCheck<'_>,
    sources: &ModuleSources<'_>,
    files: Files<'_>,
) -> Vec<Type> {
    if block.symbol.kind != SymbolKind::Resource {
        return vec![Type::UNKNOWN];
    }

    // The search evaluates all callers, so it only runs if a lint needs the tags.
    if !check.reads_all_tags() {
        return vec![Type::UNKNOWN];
    }
    files.get::<DefaultTags>(&sources.module.directory).values_for_resource(block, sources)
}

impl Planner<'_> {
    /// Ends a scenario: checks the `provider` blocks, and records which conditions the scenario has decided.
    pub(crate) fn finish_custom_lints(&mut self, scenario: &Scenario) {
        if self.custom_lints.is_none() || scenario.is_made_up() {
            return;
        }
        self.check_custom_in_providers(scenario);

        let Some(CustomLintState { blocks, decisions, .. }) = &mut self.custom_lints else {
            return;
        };
        for &id in blocks.keys() {
            match self.states[id].presence {
                InstancePresence::Absent => decisions.finish_absent(id),
                InstancePresence::Present | InstancePresence::Unknown => {
                    decisions.finish_present(id);
                }
            }
        }
    }

    /// Runs the custom lints for all `provider` blocks. The lints also apply to an unused `provider` block, whose
    /// references are not recorded, so each block is checked in full.
    fn check_custom_in_providers(&mut self, scenario: &Scenario) {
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
    pub(crate) fn check_custom(&mut self, visit: &mut DeclarationVisit<'_>) {
        // Lints do not see the made-up values of tests and witnesses.
        if visit.scenario.is_made_up() {
            return;
        }

        // The lints are taken out of the planner, since the evaluation and the search for causes borrow all of it.
        let declaration = visit.declaration;
        let Some(mut lints) =
            self.custom_lints.take_if(|lints| lints.blocks.contains_key(&declaration.id))
        else {
            return;
        };

        for CustomFinding { site, verdict, affected_item } in self.find_custom(visit, &lints) {
            let is_decided =
                !matches!(verdict, Verdict::Undecided(UndecidedCondition::CustomLint { .. }));
            lints.decisions.record(declaration.id, site, is_decided);

            let Verdict::Failed(UnitDiagnostic { file, diagnostic }) = verdict else { continue };
            let mut finding = ValueFinding::new(file, diagnostic);
            finding.diagnostic.nest_in_instance(&visit.instance.instance_path());
            self.set_runs(&mut finding.diagnostic, Vec::new(), visit);
            visit.fails_custom_lint = true;

            // The inputs are searched from the item whose value the scenario has changed.
            let span = affected_item.unwrap_or_default();
            let causes = || self.find_causes(visit, &visit.instance.known_keys(), file, span);
            lints.reporter.report_with_causes(finding, FindingOrigin::Plan, causes);
        }
        self.custom_lints = Some(lints);
    }

    /// Returns what the custom `lints` find in the current instance of a block.
    fn find_custom(
        &self,
        visit: &mut DeclarationVisit<'_>,
        lints: &CustomLintState<'_>,
    ) -> Vec<CustomFinding> {
        let declaration = visit.declaration;
        let checked_items = if declaration.provider().is_some() {
            CheckedItems::All
        } else {
            CheckedItems::Affected
        };

        let mut findings = Vec::new();
        self.evaluate(visit, |evaluator| {
            let affected_item = Cell::new(None);
            let mut values = ScenarioLookup {
                evaluator,
                checked_items,
                affected_item: &affected_item,
                cache: HashMap::default(),
            };

            let block = &lints.blocks[&declaration.id];
            lints.check.check(block, &mut values, &mut |site, verdict| {
                findings.push(CustomFinding { site, verdict, affected_item: affected_item.get() });
            });
        });
        findings
    }
}

/// A verdict of a custom lint in a scenario.
struct CustomFinding {
    site: CheckSite,
    verdict: CustomVerdict,
    /// The span of the first affected item that the condition of the lint reads.
    affected_item: Option<Span>,
}

/// The items of a block that custom lints check again in a scenario.
#[derive(Clone, Copy, PartialEq, Eq)]
enum CheckedItems {
    Affected,
    /// All items, for a `provider` block. It is not known which of its items the scenario affects.
    All,
}

/// Gives custom lints the values of one instance of a block in a scenario.
struct ScenarioLookup<'c, 'm> {
    evaluator: &'c mut BlockEvaluator<'m>,
    checked_items: CheckedItems,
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
            if self.checked_items == CheckedItems::All || self.evaluator.needs_item(item) {
                self.affected_item.set(Some(item.extent()));
                return true;
            }
        }

        self.affected_item.set(None);
        false
    }
}
