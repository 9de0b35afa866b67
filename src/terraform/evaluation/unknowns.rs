//! The evaluation for a user who asks: why an input is not known, and what the answer assumes.

use super::Purpose;
use super::UnknownInputReason;
use super::focus::Visit;
use super::outputs::needed_declarations;
use super::planner::Planner;
use super::runs::Run;
use super::scenario::{Scenario, Unset, from_repository};
use crate::db::Files;
use crate::id::DeclarationId;
use crate::terraform::environments::declared::ValueSource;
use crate::terraform::environments::guess::stray_files;
use crate::terraform::environments::origin::EnvironmentOrigin;
use crate::terraform::model::{Declaration, Sources};
use crate::terraform::typing::Typing;
use crate::terraform::typing::facts::Facts;
use crate::types::{Cause, Type};
use std::cell::LazyCell;
use std::path::PathBuf;

impl<'m> Planner<'m> {
    /// Returns a planner for the `wanted` declarations and those that they need.
    pub(super) fn for_answer(
        wanted: &[DeclarationId],
        typing: &'m Typing,
        sources: &'m Sources<'m>,
        files: Files<'m>,
    ) -> Self {
        let order = needed_declarations(&typing.interface, &wanted.iter().copied().collect(), true);
        Self::with_order(typing, sources, Purpose::Answer, order, files)
    }

    /// Checks whether a user asks for the values of this module, or of a caller.
    pub(super) const fn is_asked(&self) -> bool {
        self.values.causes.is_some()
    }

    pub(super) fn has_secret(&self, declaration: &Declaration) -> bool {
        self.facts.sources.nodes(declaration).any(|node| {
            self.typing.secrets[node.file].iter().any(|secret| secret.overlaps(node.extent()))
        })
    }

    /// Returns the reason why a scenario gives a variable no known value.
    pub(crate) fn why_unknown(
        &self,
        variable: &Declaration,
        scenario: &Scenario,
    ) -> Option<UnknownInputReason> {
        let Some((given, layer)) = scenario.given(variable.id) else {
            if scenario.unset == Unset::Unknown {
                return Some(UnknownInputReason::UnknownKeys);
            }
            return match self.typing.given.defaults.get(&variable.id) {
                Some(default) => self.doubt_about_default(default, variable.symbol.name()),
                None => Some(UnknownInputReason::NoDefault),
            };
        };

        if given.value.is_present() || given.value.is_null() {
            return None;
        }
        if layer.is_inline() || !given.name_span.is_empty() {
            return Some(UnknownInputReason::UnusableValue);
        }
        if scenario.environment.as_ref() == Some(&layer.path) {
            return Some(UnknownInputReason::DoubtfulFile);
        }

        let path = from_repository(&layer.path, self.facts.files).to_owned();
        Some(UnknownInputReason::UnreadableFile { path })
    }

    /// Gives a cause to a variable that is not known, and to a block whose instances are not.
    pub(super) fn explain(&mut self, visit: &mut Visit<'_>) {
        let Some(causes) = self.values.causes.clone() else { return };
        let Visit { declaration, scenario, .. } = *visit;
        let value = self.values.of[declaration.id].clone().unwrap_or(Type::UNKNOWN);
        let name = self.facts.name_of(declaration);

        if declaration.variable().is_some() {
            let given = scenario.given(declaration.id).map(|(given, _)| given);
            let value = match given {
                Some(_) if !visit.problems.findings.is_empty() => value.due_to(causes.add(
                    Cause::Failure(format!("the type or a validation of {name} rejects its value")),
                )),
                Some(given) => value.due_to(given.value.first_cause()),
                None => value,
            };
            self.values.of[declaration.id] = Some(causes.explain(value, &|| {
                let reason = self.why_variable_is_unknown(declaration, scenario);
                format!("{name} is unknown: {reason}")
            }));
        } else if let Some(repetition) = declaration.repetition.filter(|_| !value.is_present())
            && let Some(attribute) = self.facts.sources.argument(declaration, repetition.argument())
        {
            let instances =
                self.evaluate(visit, |evaluator| evaluator.infer_without_reporting(attribute));
            let reason = || format!("the instances of {name} are invalid, or too many");
            self.values.of[declaration.id] =
                Some(causes.explain(value.due_to(instances.first_cause()), &reason));
        }
    }

    fn why_variable_is_unknown(&self, variable: &Declaration, scenario: &Scenario) -> String {
        match (scenario.given(variable.id), scenario.call_site()) {
            (_, Some(call)) => {
                format!("the argument of `{}` is not known", call.block().symbol.address)
            }
            (Some((_, layer)), _) if layer.path.extension() == Some("hcl".as_ref()) => {
                "Terragrunt passes a `null` or another type, which `rf` does not convert".to_owned()
            }
            _ if scenario.layers.is_empty() && scenario.unset == Unset::Unknown => {
                "no known run sets it".to_owned()
            }
            _ => match self.why_unknown(variable, scenario) {
                Some(reason) => format!("{reason}; pass `--var`"),
                None => "a part of it is a placeholder or invalid; pass `--var`".to_owned(),
            },
        }
    }

    /// Returns a note for each evaluated input of a root module that the real run may set differently.
    pub(super) fn assumptions(&self, run: &Run, scenario: &Scenario) -> Vec<String> {
        let Facts { module, files, .. } = self.facts;
        let mut notes = run.notes.clone();
        let is_guessed = run.origin == EnvironmentOrigin::Guessed && scenario.callers.is_empty();
        let stray = LazyCell::new(|| stray_files(module, files));

        let evaluated = self.order.vertices.iter().map(|id| &module.declarations[*id]);
        for variable in evaluated.filter(|found| found.variable().is_some()) {
            let name = self.facts.name_of(variable);
            notes.extend(run.assumption_about(&variable.symbol.address));
            if !is_guessed || scenario.given(variable.id).is_some() {
                continue;
            }

            let default = self.typing.given.defaults.get(&variable.id);
            let is_empty = default.is_some_and(|default| default.is_empty);
            let sets_it = |path: &&PathBuf| {
                ValueSource::File((*path).clone()).may_set(variable.symbol.name(), files)
            };
            if let Some(path) = stray.iter().find(sets_it) {
                notes.push(format!(
                    "`{}` sets {name}, but is in no environment; pass `--var-file`",
                    files.shown_name(path)
                ));
            } else if is_empty && self.refined_value(variable.id).is_some() {
                notes.push(format!("{name} has its empty default, which CI may replace"));
            }
        }
        notes
    }
}
