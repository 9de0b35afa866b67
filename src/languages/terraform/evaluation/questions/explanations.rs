//! Explains to a user who asks for a value why an input is not known, and what the answer assumes.
//!
//! An unknown value carries its *cause*, so that the answer for `upper(var.zone)` can say why `var.zone` is unknown.

use crate::db::Files;
use crate::id::DeclarationId;
use crate::languages::terraform::deployment::ValueSource;
use crate::languages::terraform::environments::guess::find_stray_files;
use crate::languages::terraform::environments::origin::EnvironmentOrigin;
use crate::languages::terraform::evaluation::planning::planner::Planner;
use crate::languages::terraform::evaluation::planning::used_outputs::{
    ResourceParts, needed_declarations,
};
use crate::languages::terraform::evaluation::planning::visit::DeclarationVisit;
use crate::languages::terraform::evaluation::scenarios::layers::ScenarioInput;
use crate::languages::terraform::evaluation::scenarios::names::from_repository;
use crate::languages::terraform::evaluation::scenarios::runs::ModuleRun;
use crate::languages::terraform::evaluation::scenarios::scenario::{Scenario, UnsetVariables};
use crate::languages::terraform::evaluation::{EvaluationPurpose, UnknownInputReason};
use crate::languages::terraform::model::{Declaration, ModuleSources};
use crate::languages::terraform::typing::Typing;
use crate::languages::terraform::typing::analysis::facts::ModuleFacts;
use crate::semantic::types::{CauseTable, Type, UnknownCause};
use std::cell::LazyCell;
use std::path::PathBuf;

impl<'m> Planner<'m> {
    /// Returns a planner for the `targets` and the declarations that they need.
    pub(crate) fn for_answer(
        targets: &[DeclarationId],
        typing: &'m Typing,
        sources: &'m ModuleSources<'m>,
        files: Files<'m>,
    ) -> Self {
        let targets = targets.iter().copied().collect();
        let order = needed_declarations(&typing.interface, &targets, ResourceParts::Arguments);
        Self::with_order(typing, sources, EvaluationPurpose::Answer, order, files)
    }

    /// Checks whether a user asks for the values of this module, or of a caller.
    pub(crate) const fn is_answering(&self) -> bool {
        self.values.causes.is_some()
    }

    /// Checks whether a secret is written anywhere in a declaration.
    pub(crate) fn has_secret(&self, declaration: &Declaration) -> bool {
        self.facts.sources.nodes(declaration).any(|node| {
            self.typing.secrets[node.file].iter().any(|secret| secret.overlaps(node.extent()))
        })
    }

    /// Returns the reason why a scenario gives a variable no known value.
    pub(crate) fn find_unknown_reason(
        &self,
        variable: &Declaration,
        scenario: &Scenario,
    ) -> Option<UnknownInputReason> {
        let Some(ScenarioInput { given, layer }) = scenario.input(variable.id) else {
            if scenario.unset == UnsetVariables::Unknown {
                return Some(UnknownInputReason::UnknownKeys);
            }
            return match self.typing.given_values.defaults.get(&variable.id) {
                Some(default) => self.doubt_about_default(default, variable.symbol.name()),
                None => Some(UnknownInputReason::NoDefault),
            };
        };

        if given.value.is_present() || given.value.is_null() {
            return None;
        }

        // A value with a name is really written, so the value itself is the problem.
        if layer.is_inline() || given.name_span.is_some() {
            return Some(UnknownInputReason::UnusableValue);
        }

        // A value without a name only stands for whatever its file may set.
        if scenario.environment_path.as_ref() == Some(&layer.path) {
            return Some(UnknownInputReason::DoubtfulFile);
        }

        let path = from_repository(&layer.path, self.facts.files).to_owned();
        Some(UnknownInputReason::UnreadableFile { path })
    }

    /// Gives a cause to a variable whose value is not known, and to a block whose instances are not known.
    pub(crate) fn explain_unknown_value(&mut self, visit: &mut DeclarationVisit<'_>) {
        let Some(causes) = self.values.causes.clone() else { return };
        let declaration = visit.declaration;
        let value = self.values.by_declaration[declaration.id].clone().unwrap_or(Type::UNKNOWN);

        if declaration.variable().is_some() {
            self.values.by_declaration[declaration.id] =
                Some(self.explain_variable(visit, value, &causes));
        } else if !value.is_present()
            && let Some(repetition) = declaration.repetition
            && let Some(attribute) = self.facts.sources.argument(declaration, repetition.argument())
        {
            let name = self.facts.name_of(declaration);
            let instances =
                self.evaluate(visit, |evaluator| evaluator.infer_without_reporting(attribute));

            let value = value.due_to(instances.first_cause());
            let reason =
                || format!("{name} has too many instances or an invalid `count` or `for_each`");
            self.values.by_declaration[declaration.id] = Some(causes.explain(value, &reason));
        }
    }

    /// Returns the `value` of a variable with a cause for its unknown parts.
    fn explain_variable(
        &self,
        visit: &DeclarationVisit<'_>,
        value: Type,
        causes: &CauseTable,
    ) -> Type {
        let DeclarationVisit { declaration: variable, scenario, .. } = *visit;
        let name = self.facts.name_of(variable);

        let is_rejected = !visit.problems.findings.is_empty();
        let value = match scenario.input(variable.id) {
            Some(_) if is_rejected => {
                let message = format!("the type or a validation of {name} rejects its value");
                value.due_to(causes.add(UnknownCause::Failure(message)))
            }
            Some(input) => value.due_to(input.given.value.first_cause()),
            None => value,
        };

        causes.explain(value, &|| {
            let reason = self.describe_unknown_variable(variable, scenario);
            format!("{name} is unknown: {reason}")
        })
    }

    /// Returns the part of a note that says why a variable is unknown, and what the user can do.
    fn describe_unknown_variable(&self, variable: &Declaration, scenario: &Scenario) -> String {
        if let Some(call) = scenario.call_site() {
            return format!("the argument of `{}` is not known", call.block().symbol.address);
        }
        if let Some(input) = scenario.input(variable.id)
            && input.layer.path.extension() == Some("hcl".as_ref())
        {
            return "Terragrunt passes a `null` or another type, which `rf` does not convert"
                .to_owned();
        }
        if scenario.layers.is_empty() && scenario.unset == UnsetVariables::Unknown {
            return "no known environment sets it".to_owned();
        }

        match self.find_unknown_reason(variable, scenario) {
            Some(reason) => format!("{reason}; pass `--var`"),
            None => "part of it is invalid or a placeholder; pass `--var`".to_owned(),
        }
    }

    /// Returns a note for each evaluated input of a root module that the real run may set differently.
    pub(crate) fn describe_assumptions(&self, run: &ModuleRun, scenario: &Scenario) -> Vec<String> {
        let ModuleFacts { module, files, .. } = self.facts;
        let is_guessed = run.origin == EnvironmentOrigin::Guessed && scenario.callers.is_empty();
        let stray_paths = LazyCell::new(|| find_stray_files(module, files));

        let mut notes = run.notes.clone();
        for &id in &self.order.vertices {
            let declaration = &module.declarations[id];
            if declaration.variable().is_none() {
                continue;
            }

            notes.extend(run.assumption_about(&declaration.symbol.address));
            if is_guessed && !scenario.sets(id) {
                notes.extend(self.describe_unset_variable(declaration, &stray_paths));
            }
        }
        notes
    }

    /// Returns a note if the real run may set a variable that a guessed environment does not set. The
    /// `stray_paths` are the variable files that belong to no environment.
    fn describe_unset_variable(
        &self,
        variable: &Declaration,
        stray_paths: &[PathBuf],
    ) -> Option<String> {
        let files = self.facts.files;
        let name = self.facts.name_of(variable);

        for path in stray_paths {
            if ValueSource::File(path.clone()).may_set(variable.symbol.name(), files) {
                let path = files.shown_name(path);
                return Some(format!(
                    "`{path}` sets {name}, but no environment uses that file; pass `--var-file`"
                ));
            }
        }

        let default = self.typing.given_values.defaults.get(&variable.id)?;
        if default.is_blank && self.refined_value(variable.id).is_some() {
            return Some(format!("{name} uses its empty default, which CI might override"));
        }
        None
    }
}
