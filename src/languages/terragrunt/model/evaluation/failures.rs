//! Finds the expressions that make Terragrunt fail for one unit.
//!
//! ```hcl
//! # root.hcl, which many units include
//! locals {
//!   env  = read_terragrunt_config(find_in_parent_folders("env.hcl"))
//!   tier = local.env.locals.tier # only fails for the units whose `env.hcl` has no `tier`
//! }
//! ```

use super::scope::{ConfigScope, EvaluationState};
use super::{EvaluationGoal, SecretValues, UnitEvaluator, local_attributes};
use crate::db::{Derived, Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionReason, UncheckedValues};
use crate::languages::table_checker::TableAnalyzer;
use crate::languages::terragrunt::TerragruntUnit;
use crate::languages::terragrunt::model::placement::is_run;
use crate::languages::terragrunt::model::unit::UnitPlace;
use crate::messages::missing_file;
use crate::semantic::types::{Certainty, InferenceScope, Type, TypeProblem};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::text::PathText;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

/// An expression that fails.
#[derive(Clone)]
pub(crate) struct ConfigFailure {
    /// The configuration with the expression.
    pub(crate) file: PathBuf,
    pub(crate) diagnostic: Diagnostic,
    /// The configuration whose `locals` lack the name that the expression selects, if that is the cause.
    pub(crate) lacking_file: Option<PathBuf>,
    /// Whether the cause is a name that `values` lacks.
    pub(crate) lacks_value: bool,
    /// What it is about, if it is in the code of a `generate` block. All mistakes in that code have the span of the header.
    pub(crate) generated_subject: Option<String>,
    /// The directories of the units whose files or modules are a part of the cause.
    pub(crate) involved_units: Vec<PathBuf>,
}

impl ConfigFailure {
    pub(crate) fn new(file: &Path, diagnostic: Diagnostic) -> Self {
        Self {
            file: file.to_owned(),
            diagnostic,
            lacking_file: None,
            lacks_value: false,
            generated_subject: None,
            involved_units: Vec::new(),
        }
    }

    pub(crate) fn involving(self, units: Vec<PathBuf>) -> Self {
        Self { involved_units: units, ..self }
    }
}

/// The result of evaluating all expressions for the unit or the stack in a directory.
#[derive(Default)]
pub(crate) struct UnitFailures {
    pub(crate) failures: Vec<ConfigFailure>,
    /// The configurations and data files that the evaluation has read.
    pub(crate) input_files: BTreeSet<PathBuf>,
    /// The reasons why values are unknown although Terragrunt knows them.
    pub(crate) omissions: Vec<UncheckedValues>,
    /// The reasons why references to outputs are not checked, by the names of their dependencies.
    pub(crate) unchecked_outputs: BTreeMap<String, OmissionReason>,
}

impl Derived for UnitFailures {
    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let unit = files.get::<TerragruntUnit>(directory);

        // Most units have nothing to report, and need none of the searches below.
        let result = Self::evaluate(&unit, SecretValues::Unmarked, files);
        let has_values_to_hide = !result.failures.is_empty() || !result.omissions.is_empty();
        if !has_values_to_hide && result.unchecked_outputs.is_empty() {
            return result;
        }

        // An included or copied file is evaluated with other files around it.
        if !is_run(&unit, files) {
            return Self::default();
        }
        if has_values_to_hide { Self::evaluate(&unit, SecretValues::Hidden, files) } else { result }
    }
}

impl UnitFailures {
    fn evaluate(unit: &TerragruntUnit, secrets: SecretValues, files: Files<'_>) -> Self {
        let goal = EvaluationGoal::Failures { secrets };
        let stack_size =
            unit.stack_file.as_ref().and_then(|file| files.text(file)).map_or(0, |text| text.len());
        let evaluator = UnitEvaluator { goal, ..UnitEvaluator::for_size(stack_size, files) };

        let mut state = EvaluationState::default();
        for file in unit.evaluated_files() {
            let config = evaluator.config(file, UnitPlace::of(unit));
            ConfigScope::new(config, &mut state).evaluate_all_attributes(file);
        }

        let mut input_files = BTreeSet::from_iter(evaluator.text_files());
        input_files.extend(evaluator.config_cache.take().into_keys());
        input_files.extend(unit.evaluated_files().chain(unit.stack_files()).cloned());

        let mut omissions = evaluator.omissions.take();
        if evaluator.budget.is_exhausted() {
            omissions.push(UncheckedValues::TooManySteps);
        }
        let unchecked_outputs = evaluator.unchecked_outputs.take();
        Self { failures: state.failures, input_files, omissions, unchecked_outputs }
    }
}

/// What the inference of one expression has met, as far as it explains a failure.
#[derive(Default)]
pub(super) struct FailureTrace {
    /// The objects that parts of the expression have given, with the spans of these parts.
    objects: Vec<(Span, Type)>,
    /// The calls of `read_terragrunt_config` that fail, with the failures in their files.
    failed_reads: Vec<(Span, Vec<ConfigFailure>)>,
    /// The directories of the dependencies that the expression refers to.
    pub(super) dependencies: Vec<PathBuf>,
    /// The spans of misspelled outputs. An unknown condition may guard a name that only some units have, but not a typo.
    pub(super) typos: Vec<Span>,
}

impl FailureTrace {
    pub(super) fn observe(&mut self, span: Span, value: &Type) {
        if value.fields().is_some() {
            self.objects.push((span, value.clone()));
        }
    }

    /// Makes the call at `span` fail if the file that it reads has `failures`. They only count if the failure of the call
    /// does, and is not caught by `try`.
    pub(super) fn pass_on(
        &mut self,
        failures: Vec<ConfigFailure>,
        span: Span,
    ) -> Option<Diagnostic> {
        let ConfigFailure { file, diagnostic: first, .. } = failures.first()?;
        let message = format!("`{}` fails: {}", file.file_name()?.with_slashes(), first.message);
        let diagnostic = Diagnostic::new(first.lint, span, message).with_subjects(first.subjects());
        self.failed_reads.push((span, failures));
        Some(diagnostic)
    }

    /// Returns the object from which the step at `span` selects, as `.name` and `["name"]` do.
    fn object_before(&self, step: Span) -> Option<&Type> {
        // The span of a name does not include its dot.
        let is_before = |span: &Span| span.end == step.start || span.end + 1 == step.start;
        self.objects.iter().rfind(|(span, _)| is_before(span)).map(|(_, object)| object)
    }
}

impl ConfigScope<'_, '_> {
    /// Evaluates each attribute that Terragrunt evaluates in a file, for the failures in it.
    pub(super) fn evaluate_all_attributes(&mut self, file: &Path) {
        let parsed = self.config.files.get::<ParsedFile>(file);
        let Some(document) = parsed.valid_document() else { return };

        self.state.has_outputs = false;
        for local in local_attributes(document) {
            self.evaluate_local(file, &local.name());
        }
        self.state.has_outputs = true;

        // The check of a file reports the path of an `include`. An `expansion` can leave its block without instances.
        for item in document.top_level().iter() {
            let is_skipped =
                item.is("locals") || item.is("include") || item.items().find("expansion").is_some();
            if !is_skipped {
                self.evaluate_item(file, item);
            }
        }
    }

    fn evaluate_item(&mut self, file: &Path, item: Node<'_>) {
        if !item.is_block() {
            self.evaluate_attribute(file, item);
            return;
        }

        // An `autoinclude` is evaluated in the copy.
        for nested_item in item.items().iter().filter(|item| !item.is("autoinclude")) {
            self.evaluate_item(file, nested_item);
        }
    }

    /// Keeps the `problems` of the current expression that make Terragrunt fail.
    pub(super) fn record_failures(&mut self, problems: Vec<TypeProblem>) {
        // A user who asks for a value also needs the failures of a file that is read, since `try` can catch them.
        let evaluator = self.config.evaluator;
        let is_answer_from_read_file =
            evaluator.causes().is_some() && self.state.reading_unit.is_some();
        if !evaluator.collects_failures() && !is_answer_from_read_file {
            return;
        }

        for problem in problems {
            // Keys and archives are often created before the run.
            let span = problem.diagnostic.span;
            if problem.certainty == Certainty::Possible
                && problem.diagnostic.lint == missing_file::NAME
                && evaluator.collects_failures()
                && !TableAnalyzer::has_mistake_at(self.config.file, span, self.config.files)
            {
                self.record_omission(UncheckedValues::MissingFileOfUnit);
            }

            // The check of the file reports a mistake that needs no evaluation, such as an unknown function.
            let is_certain =
                problem.certainty >= Certainty::Evaluated || self.trace.typos.contains(&span);
            if !is_certain || problem.is_reported_in_try {
                continue;
            }

            if let Some((_, failures)) =
                self.trace.failed_reads.iter().find(|(call, _)| *call == span)
            {
                self.state.failures.extend_from_slice(failures);
                continue;
            }

            let object = self.trace.object_before(span);
            self.state.failures.push(ConfigFailure {
                lacking_file: object.and_then(|object| evaluator.file_with_locals(object)),
                lacks_value: object.is_some() && object == self.values().as_ref(),
                involved_units: self.trace.dependencies.clone(),
                ..ConfigFailure::new(self.config.file, problem.diagnostic)
            });
        }
    }
}
