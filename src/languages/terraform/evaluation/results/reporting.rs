//! Collects what a [`Planner`] finds in its scenarios, and hands it over after the last scenario.
//!
//! The findings of a scenario get notes on their *causes*, such as "`size` is set here". The messages of a witness name
//! its inputs instead.

use super::declaration_values::DeclarationValues;
use super::reported_spans::ReportedPlaces;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionKind, Omissions, UncheckedValues};
use crate::id::{DeclarationId, FileId};
use crate::languages::terraform::environments::MAX_EVALUATIONS;
use crate::languages::terraform::evaluation::ScenarioResults;
use crate::languages::terraform::evaluation::causes::CauseFinder;
use crate::languages::terraform::evaluation::planning::calls::CallScenario;
use crate::languages::terraform::evaluation::planning::focus::Focus;
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::evaluation::planning::visit::DeclarationVisit;
use crate::languages::terraform::evaluation::scenarios::dependence::FailingValues;
use crate::languages::terraform::evaluation::scenarios::distinct::DistinctScenarios;
use crate::languages::terraform::evaluation::scenarios::layers::InputLayer;
use crate::languages::terraform::evaluation::scenarios::scenario::{Scenario, ScenarioOrigin};
use crate::languages::terraform::model::Declaration;
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::reporter::{
    FindingOrigin, MistakeCause, ModuleReporter, ValueFinding,
};
use crate::messages::late_repetition;
use crate::semantic::types::Type;
use crate::span::Span;
use crate::syntax::document::Node;
use foldhash::HashMap;
use indexmap::IndexMap;
use std::collections::BTreeSet;
use std::mem;
use std::path::{Path, PathBuf};

/// What a [`Planner`] has collected in its scenarios so far.
pub(crate) struct PlanResults<'m> {
    reporter: ModuleReporter,
    pub(crate) omissions: Omissions,
    /// The data files and templates that were read, each with the declaration that reads it.
    pub(crate) read_files: BTreeSet<(DeclarationId, PathBuf)>,
    /// The places of the diagnostics, including the mistakes that show without a scenario.
    reported_places: ReportedPlaces,
    /// The scenarios for each local child module, by its directory.
    pub(crate) child_scenarios: IndexMap<&'m Path, DistinctScenarios>,
    /// The recorded values of each declaration, in the order of the scenarios.
    pub(crate) evaluations: HashMap<DeclarationId, Vec<DeclarationValues>>,
    /// The addresses of the blocks with more instances than are evaluated.
    pub(crate) truncated_blocks: BTreeSet<&'m str>,
}

impl PlanResults<'_> {
    /// Starts with what is known without a scenario.
    pub(crate) fn new(typing: &Typing) -> Self {
        Self {
            reporter: ModuleReporter::default(),
            omissions: Omissions::default(),
            read_files: typing.read_files.iter().cloned().collect(),
            reported_places: ReportedPlaces::without_scenario(&typing.findings),
            child_scenarios: IndexMap::new(),
            evaluations: HashMap::default(),
            truncated_blocks: BTreeSet::new(),
        }
    }
}

impl Planner<'_> {
    /// Reports the findings in a declaration, and records what could not be checked in it.
    pub(crate) fn report_problems(&mut self, visit: &mut DeclarationVisit<'_>) {
        self.results.omissions.extend(&visit.problems.omissions);
        if visit.problems.findings.is_empty() {
            return;
        }

        // The search for causes borrows the whole planner.
        let mut reporter = mem::take(&mut self.results.reporter);
        for mut finding in mem::take(&mut visit.problems.findings) {
            // In a test, earlier runs and mocks give values to attributes that are otherwise only known after an apply.
            if visit.scenario.is_made_up() && finding.diagnostic.lint == late_repetition::NAME {
                continue;
            }

            let Diagnostic { span, related, .. } = &finding.diagnostic;
            let others = related.iter().filter(|it| it.file.is_none()).map(|it| it.span);
            let places =
                others.chain([*span]).map(|span| (visit.declaration, finding.file, span)).collect();
            self.set_runs(&mut finding.diagnostic, places, visit);

            if let ScenarioOrigin::Witness { message_suffix } = &visit.scenario.origin {
                self.report_with_witness(finding, message_suffix, &mut reporter);
            } else {
                let place = (finding.file, finding.diagnostic.span);
                self.report_with_causes(finding, place, visit, &mut reporter);
            }
        }
        self.results.reporter = reporter;
    }

    /// Gives a diagnostic in the declaration of a `visit` the runs of that visit. See [`FailingValues::places`].
    pub(crate) fn set_runs<'v>(
        &self,
        diagnostic: &mut Diagnostic,
        places: Vec<(&'v Declaration, FileId, Span)>,
        visit: &DeclarationVisit<'v>,
    ) {
        let Some(runs) = visit.run_names().cloned() else { return };
        let values = FailingValues {
            declaration: visit.declaration,
            places,
            layers: &visit.scenario.layers,
        };
        values.set_runs(diagnostic, runs, self.typing, self.facts.files);
    }

    /// Reports a finding outside of the declaration of a `visit`, which an attribute of that declaration causes.
    pub(crate) fn report_caused_by(
        &mut self,
        mut finding: ValueFinding,
        cause: Node<'_>,
        visit: &DeclarationVisit<'_>,
    ) {
        if let Some(runs) = visit.run_names() {
            finding.diagnostic.set_failing_runs(runs.clone());
        }

        let mut reporter = mem::take(&mut self.results.reporter);
        self.report_with_causes(finding, (cause.file, cause.value_span()), visit, &mut reporter);
        self.results.reporter = reporter;
    }

    /// Reports a finding that only shows with a witness. The `message_suffix` describes the inputs of the witness,
    /// as in ``with `backup = true` ``.
    fn report_with_witness(
        &mut self,
        mut finding: ValueFinding,
        message_suffix: &str,
        reporter: &mut ModuleReporter,
    ) {
        if let Some(place) = self.results.reported_places.overlapped_by(&finding) {
            if let Some(site) = place.site {
                reporter.add_instances_of_witness(site, &finding);
            }
            return;
        }
        self.results.reported_places.insert(&finding);

        // No input in the repository leads to this finding, so it is not an error.
        finding.diagnostic = finding.diagnostic.likely_mistake();
        finding.diagnostic.message.extend([", ", message_suffix]);
        if finding.diagnostic.label.is_empty() {
            finding.diagnostic.label.push_str("`rf` made up the input that reaches this");
        }
        reporter.report_in_scenario(finding, FindingOrigin::Plan, MistakeCause::default);
    }

    /// Reports a finding with the inputs of the expression at a `span`, unless it only overlaps an earlier finding.
    fn report_with_causes(
        &mut self,
        mut finding: ValueFinding,
        (file, span): (FileId, Span),
        visit: &DeclarationVisit<'_>,
        reporter: &mut ModuleReporter,
    ) {
        // The reporter itself merges the findings that several scenarios have at the same place.
        let skips_overlap_check =
            reporter.has_finding_at_site(&finding) || finding.diagnostic.is_superseded();
        if !skips_overlap_check {
            if let Some(place) = self.results.reported_places.overlapped_by(&finding) {
                // The finding is dropped, but a baseline has to notice that its runs fail here too.
                if let (Some(site), Some(_)) = (place.site, visit.run_names()) {
                    reporter.add_overlapping(site, &finding);
                }
                return;
            }
            self.results.reported_places.insert(&finding);
        }

        let keys = mem::take(&mut finding.keys);
        reporter.report_in_scenario(finding, FindingOrigin::Plan, || {
            self.find_causes(visit, &keys, file, span)
        });
    }

    /// Reports the values that variables reject in a file that is in no scenario.
    pub(super) fn report_rejections(&mut self, layer: InputLayer) {
        let scenario = Scenario { layers: vec![layer], ..Scenario::default() };

        for given in scenario.given_values().filter(|given| given.rejection.is_some()) {
            let variable = &self.facts.module.declarations[given.variable];
            let mut visit = DeclarationVisit::new(variable, &scenario, Focus::empty(&scenario));
            self.plan_variable(&mut visit);
            self.report_problems(&mut visit);
        }
    }

    /// Returns the inputs from which the instance with these `keys` computes the expression at a span.
    pub(crate) fn find_causes(
        &self,
        visit: &DeclarationVisit<'_>,
        keys: &[Type],
        file: FileId,
        span: Span,
    ) -> MistakeCause {
        let finder = CauseFinder {
            sources: self.facts.sources,
            graph: &self.typing.interface.graph,
            budget: &self.values.budget,
            files: self.facts.files,
            scenario: visit.scenario,
            is_refined: &|id| self.states[id].is_refined,
            overlay_readers: &self.typing.overlay_readers,
            has_secret: visit.focus.has_secret,
            keys,
        };
        finder.find(visit.declaration, file, span)
    }

    /// Adds the diagnostics, the omissions and the calls of all scenarios to `results`, and returns the values of
    /// the declarations.
    pub(crate) fn finish(
        self,
        results: &mut ScenarioResults,
    ) -> HashMap<DeclarationId, Vec<DeclarationValues>> {
        results.omissions.extend(&self.results.omissions);
        if self.has_skipped_instances() {
            let reason = UncheckedValues::TooManyInstances { limit: MAX_EVALUATIONS };
            let addresses = self.results.truncated_blocks.into_iter().map(str::to_owned);
            results.omissions.add(OmissionKind::Values, reason, addresses);
        }

        // A witness leaves the outputs of child modules unknown on purpose.
        if self.output_budget.is_exhausted() && !self.values.witness.exists() {
            results.omissions.add(OmissionKind::Values, UncheckedValues::TooManySteps, None);
        }

        results.findings = self.results.reporter.into_findings();
        results.findings.sort_by_key(|finding| (finding.file, finding.diagnostic.span));
        if let Some(lints) = self.custom_lints {
            results.custom_diagnostics = lints.reporter.into_diagnostics();
            results.custom_decisions = lints.decisions;
        }
        results.read_files = self.results.read_files;

        for (directory, distinct) in self.results.child_scenarios {
            for scenario in distinct.scenarios {
                results.calls.push(CallScenario { directory: directory.to_owned(), scenario });
            }
        }
        self.results.evaluations
    }
}
