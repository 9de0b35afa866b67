//! Collects the diagnostics of a module: decides their severity, merges repeats, and adds the inputs that
//! cause them.
//!
//! A module is evaluated once for all inputs, and again for each scenario. One mistake can therefore be found many
//! times. Each time gives a *finding*, and the findings of one mistake are merged into one diagnostic.
//!
//! ```hcl
//! zone = var.zones[2]
//! ```
//!
//! If `dev.tfvars` and `test.tfvars` both list too few zones, there are two findings at the same *site*, that is, with
//! the same span and lint. The first finding becomes the diagnostic. The second only adds its *cause*: the place in
//! `test.tfvars` that sets `zones`.

use super::Typing;
use super::analysis::context::Occasions;
use super::analysis::legacy;
use crate::db::Files;
use crate::diagnostic::facts::FailingEnvironment;
use crate::diagnostic::{Diagnostic, QuotedCode, Related, RelatedFile, Severity, UnitDiagnostic};
use crate::id::{DeclarationId, FileId, ScenarioId};
use crate::languages::terraform::model::{Module, has_callers};
use crate::languages::terraform::purpose::{is_certain_root, is_library, may_rely_on_lock_file};
use crate::messages::exposed_value;
use crate::semantic::types::{Certainty, Type, TypeProblem};
use crate::source::file_types::LOCK_FILE;
use crate::span::Span;
use foldhash::HashMap;
use indexmap::IndexMap;
use indexmap::map::Entry;
use std::cell::LazyCell;
use std::collections::BTreeSet;
use std::path::PathBuf;
use std::sync::Arc;

/// A diagnostic with this many related places gets no further places.
pub(crate) const ENOUGH_RELATED: usize = 10;

/// Maximum number of repetitions of a mistake whose causes are traced. Each trace reads the whole input, and thousands
/// of instances can share one cause.
const MAX_TRACED_REPEATS: usize = 200;

/// A mistake in a value.
pub(crate) struct ValueFinding {
    pub(crate) file: FileId,
    pub(crate) diagnostic: Diagnostic,
    /// The [keys](super::analysis::context::ValueContext::known_keys) of the instance with the mistake.
    pub(crate) keys: Vec<Type>,
    /// Whether the value is only a mistake in a root module.
    pub(super) is_only_in_root: bool,
}

impl ValueFinding {
    pub(crate) fn new(file: FileId, diagnostic: Diagnostic) -> Self {
        Self { file, diagnostic, keys: Vec::new(), is_only_in_root: false }
    }

    /// Returns the finding for a problem in a value. The `occasions` say when Terraform evaluates the value.
    ///
    /// If Terraform may not get to the problem, the finding is a warning, or there is no finding.
    pub(super) fn for_problem(
        file: FileId,
        problem: TypeProblem,
        occasions: Occasions,
    ) -> Option<Self> {
        // A test such as `fileexists` can keep Terraform from evaluating the value when it would fail.
        let is_prevented_by_guard = match occasions {
            Occasions::InGuardedPlans => problem.certainty < Certainty::Always,
            Occasions::BehindGuard => true,
            _ => false,
        };
        if is_prevented_by_guard && !problem.is_reported_in_try {
            return None;
        }

        // A problem is at most a warning if only some inputs reach it. This includes unknown names, since
        // Terraform does not even resolve the names in a `dynamic` block without elements.
        let diagnostic = problem.into_diagnostic(occasions == Occasions::Always);
        let severity = Severity::likely_mistake_if(occasions.may_be_skipped());
        Some(Self::new(file, diagnostic.at_most(severity)))
    }

    pub(crate) fn overlaps(&self, file: FileId, span: Span) -> bool {
        self.file == file && self.diagnostic.span.overlaps(span)
    }
}

/// One instance of a declaration in one scenario, or the declaration as it is for all inputs.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct InstanceId {
    pub(crate) declaration: DeclarationId,
    /// Without a scenario, the values hold for all inputs.
    pub(crate) scenario: Option<ScenarioId>,
    /// The position among the instances that `count` or `for_each` creates.
    pub(crate) index: usize,
}

/// The diagnostics of a module, with one for each mistake.
#[derive(Default)]
pub(crate) struct ModuleReporter {
    /// The findings by their site and their message, in the order in which they were reported.
    findings: IndexMap<(FindingSite, String), ValueFinding, foldhash::fast::RandomState>,
    /// The first finding at each site, whatever its message is.
    first_findings: HashMap<FindingSite, FirstFinding>,
}

/// A span at which a lint reports something. Findings with the same site are candidates for merging.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) struct FindingSite {
    file: FileId,
    span: Span,
    lint: &'static str,
    /// Whether another diagnostic reports the same mistake in a better place.
    is_superseded: bool,
}

impl FindingSite {
    pub(crate) fn of(ValueFinding { file, diagnostic, .. }: &ValueFinding) -> Self {
        let is_superseded = diagnostic.is_superseded();
        Self { file: *file, span: diagnostic.span, lint: diagnostic.lint, is_superseded }
    }
}

/// The first finding at a [`FindingSite`].
#[derive(Clone, Copy)]
struct FirstFinding {
    /// The index of the finding in [`ModuleReporter::findings`].
    position: usize,
    origin: FindingOrigin,
    /// The number of later instances and scenarios with the same mistake.
    repeats: usize,
}

/// The evaluation in which a mistake was found.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum FindingOrigin {
    /// The mistake is there whatever the inputs are.
    AllInputs,
    /// The mistake shows in the plan of a scenario.
    Plan,
    /// A lint has found the mistake in one instance, which can have several mistakes at one place.
    Instance(InstanceId),
}

impl FindingOrigin {
    /// Checks whether a finding from this evaluation repeats the `first` finding at its site. Only the findings of
    /// one instance can be different mistakes.
    fn repeats(self, first: Self) -> bool {
        let is_same_instance = matches!(self, Self::Instance(_)) && self == first;
        !is_same_instance
    }
}

impl ModuleReporter {
    /// Reports a mistake that is there for all inputs. A repeat with the same place and message only adds its
    /// related places: a loop or a local value can be checked several times.
    pub(crate) fn report(&mut self, file: FileId, diagnostic: Diagnostic) {
        self.insert(ValueFinding::new(file, diagnostic), FindingOrigin::AllInputs);
    }

    /// Reports several mistakes with one cause as one diagnostic. The first diagnostic lists the other mistakes as
    /// related places, and supersedes their diagnostics.
    pub(crate) fn report_together(
        &mut self,
        mistakes: Vec<UnitDiagnostic>,
        related_file: impl Fn(FileId) -> Arc<RelatedFile>,
    ) {
        let mut mistakes = mistakes.into_iter();
        let Some(mut first) = mistakes.next() else { return };

        for UnitDiagnostic { file, diagnostic } in mistakes {
            let other_file = if file == first.file { None } else { Some(related_file(file)) };
            let place = Related {
                file: other_file,
                span: diagnostic.span,
                message: "also here".to_owned(),
            };
            add_related(&mut first.diagnostic, vec![place]);
            self.report(file, diagnostic.superseded());
        }
        self.report(first.file, first.diagnostic);
    }

    /// Reports a mistake of a lint that only shows in a scenario.
    pub(crate) fn report_in_instance(
        &mut self,
        instance: InstanceId,
        file: FileId,
        diagnostic: Diagnostic,
        causes: impl FnOnce() -> MistakeCause,
    ) {
        self.report_in_scenario(
            ValueFinding::new(file, diagnostic),
            FindingOrigin::Instance(instance),
            causes,
        );
    }

    /// Reports a mistake that depends on the inputs of one scenario. It is a warning, and has no fix, since
    /// other inputs may need the code as it is.
    pub(crate) fn report_in_scenario(
        &mut self,
        mut finding: ValueFinding,
        origin: FindingOrigin,
        causes: impl FnOnce() -> MistakeCause,
    ) {
        // An exposed value keeps its severity, since a value is sensitive whatever its content is.
        if finding.diagnostic.lint != exposed_value::NAME {
            finding.diagnostic = finding.diagnostic.likely_mistake();
        }
        finding.diagnostic.replace_fix_with_help();
        self.report_with_causes(finding, origin, causes);
    }

    /// Reports a mistake with the inputs that cause it. Other scenarios and instances would repeat the diagnostic at
    /// this place, so they only add their inputs.
    pub(crate) fn report_with_causes(
        &mut self,
        finding: ValueFinding,
        origin: FindingOrigin,
        causes: impl FnOnce() -> MistakeCause,
    ) {
        match self.first_at_site(&finding) {
            // No input is the cause of a mistake that is there for all inputs.
            Some(first) if first.origin == FindingOrigin::AllInputs => {}
            Some(first) if origin.repeats(first.origin) => {
                let counted = FirstFinding { repeats: first.repeats + 1, ..first };
                self.first_findings.insert(FindingSite::of(&finding), counted);

                let reported = &mut self.findings[first.position].diagnostic;
                let mut repeat = finding.diagnostic;

                // Tracing the causes is skipped if there is no room to show them.
                if reported.related.len() < ENOUGH_RELATED && first.repeats < MAX_TRACED_REPEATS {
                    let cause = causes();
                    add_cause(&mut repeat, cause.clone());
                    add_cause(reported, cause);
                }
                reported.add_superseders(&repeat);
                reported.add_failing_runs(&repeat);
            }
            _ => {
                let position = self.insert(finding, origin);
                let reported = &mut self.findings[position].diagnostic;
                if reported.related.len() < ENOUGH_RELATED {
                    add_cause(reported, causes());
                }
            }
        }
    }

    /// Adds the runs of a finding to the diagnostic at the `site` that it overlaps.
    pub(crate) fn add_overlapping(&mut self, site: FindingSite, finding: &ValueFinding) {
        if let Some(first) = self.first_findings.get(&site) {
            self.findings[first.position].diagnostic.add_failing_runs(&finding.diagnostic);
        }
    }

    /// Adds the instances of a finding with made-up inputs to the diagnostic at the `site` that it overlaps, unless a
    /// real run has that diagnostic.
    pub(crate) fn add_instances_of_witness(&mut self, site: FindingSite, finding: &ValueFinding) {
        if let Some(first) = self.first_findings.get(&site)
            && let reported = &mut self.findings[first.position].diagnostic
            && !reported.has_runs()
        {
            reported.add_failing_instances(&finding.diagnostic);
        }
    }

    /// Reports the mistakes that inference has found for all inputs and in the scenarios. Their levels depend on
    /// how the module is run.
    pub(crate) fn report_type_errors(
        &mut self,
        typing: &Typing,
        scenario_findings: &[ValueFinding],
        module: &Module,
        files: Files<'_>,
        is_wanted: impl Fn(FileId, &Diagnostic) -> bool,
    ) {
        let is_root = is_certain_root(module);
        // These search the repository, so they are only computed for a finding that needs them.
        let is_called = LazyCell::new(|| {
            (!is_root && is_library(module, files)) || has_callers(&module.directory, files)
        });
        let looks_like_root = LazyCell::new(|| {
            files.file(&module.directory, LOCK_FILE).is_some()
                || may_rely_on_lock_file(module, files)
        });
        let is_legacy = LazyCell::new(|| legacy::is_legacy(module, &typing.findings, files));

        // The lints have run before, so all findings up to here are theirs.
        let lint_finding_count = self.findings.len();

        for finding in typing.findings.iter().chain(scenario_findings) {
            let file = &module.files[finding.file];
            if !file.is_own() || file.is_broken() {
                continue;
            }
            if self.first_at_site(finding).is_some_and(|first| first.position < lint_finding_count)
            {
                continue;
            }
            if finding.is_only_in_root && *is_called {
                continue;
            }
            if !is_wanted(finding.file, &finding.diagnostic) {
                continue;
            }

            // Without a backend or a deployment, the module may still be called from another repository.
            let may_be_valid_in_child = finding.is_only_in_root && !is_root;

            // The version of Terraform that runs a legacy module has different rules.
            let is_error = finding.diagnostic.severity == Severity::Error
                && !may_be_valid_in_child
                && !*is_legacy;
            let severity = if may_be_valid_in_child && !*looks_like_root {
                Severity::Caution
            } else {
                Severity::error_if(is_error)
            };
            let diagnostic = finding.diagnostic.clone().at_most(severity);
            self.report(finding.file, diagnostic);
        }
    }

    /// Reports a mistake unless its lint has reported this place.
    pub(crate) fn report_once(&mut self, UnitDiagnostic { file, diagnostic }: UnitDiagnostic) {
        // A finding from a plan is merged into any earlier finding at its site, whatever the message is.
        self.report_with_causes(
            ValueFinding::new(file, diagnostic),
            FindingOrigin::Plan,
            MistakeCause::default,
        );
    }

    /// Checks whether the lint of a finding has a diagnostic at exactly its span.
    pub(crate) fn has_finding_at_site(&self, finding: &ValueFinding) -> bool {
        self.first_at_site(finding).is_some()
    }

    /// Returns the first finding with the same site as `finding`.
    fn first_at_site(&self, finding: &ValueFinding) -> Option<FirstFinding> {
        self.first_findings.get(&FindingSite::of(finding)).copied()
    }

    /// Adds a finding, or merges it into an earlier one with the same site and message. Returns its position.
    fn insert(&mut self, finding: ValueFinding, origin: FindingOrigin) -> usize {
        let site = FindingSite::of(&finding);
        let entry = self.findings.entry((site, finding.diagnostic.message.clone()));
        let position = entry.index();

        match entry {
            Entry::Vacant(entry) => {
                entry.insert(finding);
            }
            Entry::Occupied(entry) => {
                merge_repeat(&mut entry.into_mut().diagnostic, finding.diagnostic);
            }
        }

        self.first_findings.entry(site).or_insert(FirstFinding { position, origin, repeats: 0 });
        position
    }

    pub(crate) fn into_findings(self) -> Vec<ValueFinding> {
        self.findings.into_values().collect()
    }

    pub(crate) fn into_diagnostics(self) -> Vec<UnitDiagnostic> {
        // `into_values` would first rewrite each entry without its key, which is slow for large values.
        self.findings
            .into_iter()
            .map(|(_, ValueFinding { file, diagnostic, .. })| UnitDiagnostic { file, diagnostic })
            .collect()
    }
}

impl Extend<UnitDiagnostic> for ModuleReporter {
    fn extend<I: IntoIterator<Item = UnitDiagnostic>>(&mut self, diagnostics: I) {
        for UnitDiagnostic { file, diagnostic } in diagnostics {
            self.report(file, diagnostic);
        }
    }
}

/// Adds the inputs and the related places of a `repeat` to the `first` diagnostic with its message.
fn merge_repeat(first: &mut Diagnostic, repeat: Diagnostic) {
    first.add_inputs(repeat.environments(), repeat.input_files());
    first.add_superseders(&repeat);
    first.add_failing_runs(&repeat);
    add_related(first, repeat.related);
}

/// Adds the environment, the files and the places of the inputs that cause a mistake.
fn add_cause(
    diagnostic: &mut Diagnostic,
    MistakeCause { related_notes: places, environment, input_files }: MistakeCause,
) {
    diagnostic.add_inputs(environment.as_slice(), &input_files);

    // The inputs are only named, and not quoted.
    if !places.is_empty()
        && !diagnostic.span.is_empty()
        && diagnostic.quoted_code == QuotedCode::MarkedPlaces
    {
        diagnostic.quoted_code = QuotedCode::Within(diagnostic.span);
    }
    add_related(diagnostic, places);
}

/// Adds related places without repeats, unless enough are shown already.
fn add_related(diagnostic: &mut Diagnostic, places: Vec<Related>) {
    if diagnostic.related.len() >= ENOUGH_RELATED {
        return;
    }

    let location =
        |place: &Related| (place.span, place.file.as_ref().map(|file| file.path.clone()));
    for place in places {
        if diagnostic.related.iter().all(|earlier| location(earlier) != location(&place)) {
            diagnostic.related.push(place);
        }
    }
}

/// The inputs that cause a mistake in one scenario.
#[derive(Clone, Default)]
pub(crate) struct MistakeCause {
    /// The notes that point at the inputs.
    pub(crate) related_notes: Vec<Related>,
    /// The environment, if it gives one of the inputs.
    pub(crate) environment: Option<FailingEnvironment>,
    /// See `Scenario::input_files`.
    pub(crate) input_files: BTreeSet<PathBuf>,
}
