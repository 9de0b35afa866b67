//! Evaluates an expression that a user asks for, in each run of a module.
//!
//! With `size = 2` in `dev.tfvars` and `size = 8` in `prod.tfvars`, the *question* `var.size * 2` has the *answers* `4`
//! and `16`.

use super::expression_file::ExpressionFile;
use super::terragrunt_unit::values_of_unit;
use crate::db::Files;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::{OmissionReason, Omissions, UncheckedValues};
use crate::languages::terraform::deployment::{Deployment, orchestrator};
use crate::languages::terraform::environments::origin::EnvironmentOrigin;
use crate::languages::terraform::environments::request::EvalRequest;
use crate::languages::terraform::evaluation::EvaluationPurpose;
use crate::languages::terraform::evaluation::planning::arguments::{
    ArgumentConverter, ResourceView,
};
use crate::languages::terraform::evaluation::planning::expression_walk::ExpressionWalk;
use crate::languages::terraform::evaluation::planning::focus::Focus;
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::evaluation::scenarios::run_search::ModuleRuns;
use crate::languages::terraform::evaluation::scenarios::runs::{ModuleRun, deployed_typing};
use crate::languages::terraform::evaluation::scenarios::scenario::Scenario;
use crate::languages::terraform::model::{Declaration, Module, ModuleSources, Reference};
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::analysis::evaluator::BlockEvaluator;
use crate::languages::terraform::typing::analysis::legacy::is_untyped;
use crate::messages::{invalid_value, unknown_symbol};
use crate::semantic::types::{CauseTable, Marks, Type, UnknownCause};
use crate::syntax::document::Node;
use crate::syntax::reach::visit_parts;
use crate::text::PathText;
use foldhash::HashMap;
use hcl_edit::expr::{Expression, TraversalOperator};
use hcl_edit::{Decorated, Span as _};
use std::path::Path;
use std::slice;
use std::sync::Arc;

/// The runs in which a directory can be asked for values.
pub(crate) struct QuestionSubject {
    /// The module in the directory. A Terragrunt unit or a stack has none, since each of its runs names a module.
    typing: Option<Arc<Typing>>,
    pub(crate) runs: Vec<ModuleRun>,
}

impl QuestionSubject {
    /// Returns the runs of the module, the Terragrunt unit or the stack in a directory. Fails with the reason.
    pub(crate) fn at(directory: &Path, files: Files<'_>) -> Result<Self, String> {
        let runs = runs_of_units(directory, files);
        if !runs.is_empty() {
            for module in runs.iter().flat_map(|run| &run.module_of_unit) {
                check_module(&files.get(module), files)?;
            }
            return Ok(Self { typing: None, runs });
        }

        let module = files.get::<Module>(directory);
        if module.configuration_files().next().is_none() {
            return Err(
                "no Terraform module or Terragrunt unit here; pass its directory".to_owned()
            );
        }
        check_module(&module, files)?;

        // A module that nothing runs can still be asked for the values that do not depend on its inputs.
        let mut runs = files.get::<ModuleRuns>(directory).runs.clone();
        if runs.is_empty() {
            runs.push(ModuleRun::new(
                "default",
                EnvironmentOrigin::Guessed,
                Ok(Scenario::default()),
            ));
        }
        Ok(Self { typing: Some(deployed_typing(directory, files)), runs })
    }

    /// Checks whether the module is run as a root, and has no variable with this name.
    pub(crate) fn lacks_variable(&self, name: &str) -> bool {
        self.runs.iter().all(|run| run.caller.is_none())
            && self.typing.as_ref().is_some_and(|typing| typing.interface.variable(name).is_none())
    }
}

/// Fails with the reason if a module cannot be evaluated.
fn check_module(module: &Module, files: Files<'_>) -> Result<(), String> {
    if let Some((_, broken_file)) = module.configuration_files().find(|(_, file)| file.is_broken())
    {
        let path = files.shown(&broken_file.path).with_slashes();
        return Err(format!("`{path}` cannot be read or has a syntax error"));
    }
    if is_untyped(module, files) {
        return Err("the module is for Terraform 0.11".to_owned());
    }
    Ok(())
}

/// Returns the runs of the Terragrunt unit in a directory and of its instances, or of the units of the stack there.
fn runs_of_units(directory: &Path, files: Files<'_>) -> Vec<ModuleRun> {
    let terragrunt = orchestrator(files);
    let run_of =
        |unit: &Arc<Deployment>| ModuleRun::of_unit(unit, EvaluationPurpose::Answer, files);

    let unit = terragrunt.deployment_in(directory, files);
    if !unit.is_unit() {
        let (units, _) = terragrunt.units_of_stack(directory, files);
        return units.iter().map(run_of).collect();
    }

    let instances = terragrunt.instances_of_unit(directory, files);
    let mut runs: Vec<ModuleRun> =
        instances.iter().map(|instance| ModuleRun::of_other_unit(instance, files)).collect();
    if runs.is_empty() || terragrunt.is_planned_in_place(directory, files) {
        runs.insert(0, run_of(&unit));
    }
    runs
}

/// The value of an expression in one run.
pub(crate) struct RunAnswer {
    pub(crate) value: Type,
    /// The mistakes in the expression. Their spans are in its text.
    pub(crate) mistakes: Vec<Diagnostic>,
    /// The reasons why parts of the value are unknown.
    pub(crate) notes: Vec<String>,
}

/// Returns an answer for each run, or the mistakes that do not depend on a run.
pub(crate) fn answer_question(
    expression: &str,
    subject: &QuestionSubject,
    files: Files<'_>,
) -> Result<Vec<RunAnswer>, Vec<Diagnostic>> {
    let file = ExpressionFile::new(expression);
    if let Some(typing) = &subject.typing {
        return answer_in_module(&file, typing, &subject.runs, HashMap::default(), files);
    }

    // In the directory of a Terragrunt unit, the expression can also use the values of that unit.
    let mut results = Vec::new();
    for (run, module) in
        subject.runs.iter().filter_map(|run| Some((run, run.module_of_unit.as_ref()?)))
    {
        let typing = deployed_typing(module, files);
        let unit_values = values_of_unit(run, &file.references(), &typing.interface.module, files);
        results.push(answer_in_module(&file, &typing, slice::from_ref(run), unit_values, files));
    }
    if results.iter().all(Result::is_err) {
        return results.swap_remove(0);
    }

    // The units of a stack run different modules, so a name may only exist in some of them.
    let unanswered = |mistakes: Vec<Diagnostic>| {
        let notes = mistakes.into_iter().map(|mistake| mistake.message).collect();
        vec![RunAnswer { value: Type::UNKNOWN, mistakes: Vec::new(), notes }]
    };
    Ok(results.into_iter().flat_map(|result| result.unwrap_or_else(unanswered)).collect())
}

/// Like [`answer_question`], for some `runs` of one module.
fn answer_in_module(
    file: &ExpressionFile,
    typing: &Typing,
    runs: &[ModuleRun],
    unit_values: HashMap<String, Type>,
    files: Files<'_>,
) -> Result<Vec<RunAnswer>, Vec<Diagnostic>> {
    let attribute = file.attribute().map_err(|error| vec![file.relocate(*error)])?;
    let module = &typing.interface.module;
    let references = file.references();

    let mut unknown_names = Vec::new();
    for reference in &references {
        let address = &*reference.symbol.address;
        if module.symbol(address).is_none() && !unit_values.contains_key(address) {
            unknown_names.push(file.relocate(unknown_name_diagnostic(reference, module)));
        }
    }
    if !unknown_names.is_empty() {
        return Err(unknown_names);
    }

    let question = Question {
        file,
        attribute,
        references: &references,
        unit_values,
        typing,
        sources: &ModuleSources::new(module, files),
        files,
    };
    Ok(runs.iter().map(|run| question.answer_in(run)).collect())
}

/// Returns the diagnostic for a reference to a symbol that the module lacks.
fn unknown_name_diagnostic(reference: &Reference, module: &Module) -> Diagnostic {
    let symbol = &reference.symbol;
    let report = |name, suggestion| {
        unknown_symbol::unknown_without_fix(reference.span, symbol.kind.noun(), name, suggestion)
    };

    let Some(suggestion) = module.suggest_symbol(symbol) else {
        return report(&symbol.address, None);
    };
    let differs_only_in_name =
        suggestion.kind == symbol.kind && suggestion.type_name() == symbol.type_name();
    if differs_only_in_name {
        report(symbol.name(), Some(suggestion.name()))
    } else {
        report(&symbol.address, Some(&suggestion.address))
    }
}

/// An expression whose names are all known, with the module that it is about.
struct Question<'q> {
    file: &'q ExpressionFile,
    /// The attribute in `file` whose value is the expression.
    attribute: Node<'q>,
    references: &'q [Reference],
    /// The values of a Terragrunt unit that the expression uses, by their addresses.
    unit_values: HashMap<String, Type>,
    typing: &'q Typing,
    sources: &'q ModuleSources<'q>,
    files: Files<'q>,
}

impl Question<'_> {
    /// Evaluates the expression in one run.
    fn answer_in(&self, run: &ModuleRun) -> RunAnswer {
        let without_inputs = Scenario::default();
        let scenario = run.scenario.as_ref().unwrap_or(&without_inputs);

        let targets: Vec<_> = self.declarations().map(|declaration| declaration.id).collect();
        let mut planner = Planner::for_answer(&targets, self.typing, self.sources, self.files);
        planner.run(scenario);
        planner.values.replaced_values.clone_from(&self.unit_values);
        if !self.selects_attribute() {
            self.reduce_resources_to_arguments(&mut planner, scenario);
        }

        let (mut answer, omissions) = self.evaluate(&planner, scenario);

        // A mistake in the expression itself already explains an unknown value.
        if answer.mistakes.is_empty()
            && let Some(causes) = &planner.values.causes
        {
            answer = self.explain_unknown_parts(answer.value, causes);
        }

        // If all inputs are unknown, one note says more than a note for each of them.
        if let Err(reason) = &run.scenario
            && !answer.notes.is_empty()
        {
            answer.notes = vec![format!("the inputs are unknown because {reason}")];
        }

        answer.notes.extend(planner.describe_assumptions(run, scenario));
        answer.notes.extend(self.describe_unit_assumptions(run));

        // Other omissions make a value unknown, and so have a note already.
        let manifest = OmissionReason::Values(UncheckedValues::ManifestInFileset);
        if omissions
            .iter()
            .chain(planner.results.omissions.iter())
            .any(|omission| omission.reason == manifest)
        {
            answer.notes.push(manifest.to_string());
        }

        let hides_files =
            self.files.option::<EvalRequest>().is_some_and(|request| !request.shows_files);
        if hides_files && answer.value.all_marks().intersects(Marks::FROM_FILE) {
            answer.notes.push("pass `--show-files` to see file contents".to_owned());
        }
        answer
    }

    /// Returns the declarations of the module that the expression refers to.
    fn declarations(&self) -> impl Iterator<Item = &Declaration> {
        let module = self.sources.module;
        self.references.iter().filter_map(|reference| module.symbol(&reference.symbol.address))
    }

    /// Checks for an attribute that is not a part of an address, such as `id` in `aws_vpc.main.id`.
    fn selects_attribute(&self) -> bool {
        let Some(tree) = self.attribute.tree() else { return false };
        let is_selection = |step: &Decorated<TraversalOperator>| {
            let Some(range) = step.span() else { return false };
            let span = tree.span_in_file(range.into());
            matches!(step.value(), TraversalOperator::GetAttr(_))
                && !self.references.iter().any(|reference| reference.span.overlaps(span))
        };

        let mut has_selection = false;
        visit_parts(tree.expression(), &mut |part, _| {
            if let Expression::Traversal(traversal) = part {
                has_selection |= traversal.operators.iter().any(is_selection);
            }
        });
        has_selection
    }

    /// Makes each resource in the expression stand for its written arguments, since a long list of unknown
    /// attributes would not help the user.
    fn reduce_resources_to_arguments(&self, planner: &mut Planner<'_>, scenario: &Scenario) {
        let Planner { typing, facts, .. } = *planner;
        let converter = ArgumentConverter { typing, view: ResourceView::Arguments, mock: None };

        // The results are added last, since the arguments of one resource can read the attributes of another.
        let mut resource_values = Vec::new();
        for resource in self.declarations().filter(|declaration| declaration.resource().is_some()) {
            let walk = &mut Focus::on_all(scenario, planner.has_secret(resource));
            let (value, _problems) =
                BlockEvaluator::run(&facts, &planner.values, walk, Some(resource), |evaluator| {
                    converter.resource_value(resource, &facts.sources.items(resource), evaluator)
                });
            if let Some(value) = value {
                resource_values.push((resource.symbol.address.to_string(), value));
            }
        }
        planner.values.replaced_values.extend(resource_values);
    }

    /// Evaluates the expression with the values that a planner has computed. The answer has no notes yet.
    fn evaluate(&self, planner: &Planner<'_>, scenario: &Scenario) -> (RunAnswer, Omissions) {
        let walk = &mut ExpressionWalk { callers: &scenario.callers };
        let (value, problems) =
            BlockEvaluator::run(&planner.facts, &planner.values, walk, None, |evaluator| {
                evaluator.infer_from_outside(self.attribute)
            });

        let mut mistakes = Vec::new();
        for finding in problems.findings {
            let mut mistake = finding.diagnostic.with_note_in_help();
            mistake.replace_fix_with_help();
            mistakes.push(self.file.relocate(mistake));
        }
        (RunAnswer { value, mistakes, notes: Vec::new() }, problems.omissions)
    }

    /// Returns an answer that says why parts of its `value` are not known.
    fn explain_unknown_parts(&self, value: Type, causes: &CauseTable) -> RunAnswer {
        let mut mistakes = Vec::new();
        let mut notes = Vec::new();
        for cause in causes.causes_of(&value) {
            match cause {
                UnknownCause::Unknown(reason) | UnknownCause::Provider(reason) => {
                    notes.push(reason);
                }
                // Code that the expression depends on has failed.
                UnknownCause::Failure(message) => {
                    let span = self.attribute.value_span();
                    let mistake = Diagnostic::new(invalid_value::NAME, span, message);
                    mistakes.push(self.file.relocate(mistake));
                }
            }
        }
        RunAnswer { value, mistakes, notes }
    }

    /// Returns what the Terragrunt unit of a run has assumed for its own values in the expression.
    fn describe_unit_assumptions(&self, run: &ModuleRun) -> Vec<String> {
        self.references
            .iter()
            .map(|reference| &*reference.symbol.address)
            .filter(|address| self.sources.module.symbol(address).is_none())
            .filter_map(|address| run.assumption_about(address))
            .collect()
    }
}
