//! The values of variables in a scenario: what a layer gives them, or their defaults.

use super::UnknownInputReason;
use super::focus::Visit;
use super::instances::plan_conditions;
use super::planner::Planner;
use super::scenario::{Scenario, Unset};
use super::values::Purpose;
use crate::id::DeclarationId;
use crate::terraform::model::{Declaration, SymbolKind};
use crate::terraform::purpose::is_placeholder;
use crate::terraform::reporter::Finding;
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::input::Input;
use crate::terraform::typing::inputs::Given;
use crate::terraform::typing::variables::DefaultValue;
use crate::types::{Marks, Type};

/// The value of a variable in a scenario.
struct Assignment {
    value: Type,
    /// Whether the `validation` blocks need not be evaluated for this value, usually because they were
    /// already evaluated where the value is written.
    is_validated: bool,
}

impl Planner<'_> {
    /// Gives a variable its value in a scenario, and checks its validations.
    pub(super) fn plan_variable(&mut self, visit: &mut Visit<'_>) {
        let Visit { declaration: variable, scenario, .. } = *visit;
        let given = scenario.given(variable.id).map(|(given, _)| given);
        if let Some(rejection) = given.and_then(|given| given.rejection.as_deref()) {
            visit.focus.has_secret = self.typing.interface.is_secret(variable.id);
            let finding = Finding::new(rejection.file, rejection.diagnostic.clone());
            return visit.problems.findings.push(finding);
        }

        // A validation that refers to other values can fail because of them.
        let mut needs_validation =
            !self.typing.interface.graph.references(variable.id).is_empty() || visit.is_affected;
        if let Some(assignment) = self.assignment(variable, given, scenario) {
            needs_validation |= !assignment.is_validated;
            self.set_value(variable, assignment.value);
        }
        let has_validations = || {
            let input = self.typing.interface.input(variable.id);
            input.is_some_and(|input| !input.validations.is_empty())
        };
        if needs_validation && has_validations() && self.purpose != Purpose::Outputs {
            let items = self.facts.sources.items(variable);
            self.evaluate(visit, |evaluator| plan_conditions(evaluator, items, "validation"));
        }

        // A rejected value would only cause further errors.
        if !visit.problems.findings.is_empty() {
            self.values.of[variable.id].clone_from(&self.typing.declaration_values[variable.id]);
        }
    }

    /// Returns the primitive constants that variables have in the latest scenario.
    pub(super) fn variable_values(&self) -> Vec<(DeclarationId, Type)> {
        let ids = self.facts.module.symbols(SymbolKind::Variable).map(|variable| variable.id);
        ids.filter_map(|id| {
            let value = self.refined_value(id)?;
            (value.is_primitive() && value.is_constant()).then(|| (id, value.clone()))
        })
        .collect()
    }

    /// Returns the value of a variable, if anything is known of it.
    fn assignment(
        &self,
        variable: &Declaration,
        given: Option<&Given>,
        scenario: &Scenario,
    ) -> Option<Assignment> {
        let interface = &self.typing.interface;
        // Of two variables with one name, callers only set the first.
        if interface.find(SymbolKind::Variable, variable.symbol.name()) != Some(variable.id) {
            return None;
        }
        let declared = interface.input(variable.id)?;

        let Some(Given { value, .. }) =
            given.filter(|given| !declared.selects_default(&given.value))
        else {
            return self.unset_value(variable, declared, scenario);
        };

        // An unknown value that may be `null` would lose the fact that a variable with `nullable = false` never is.
        // So that keeps its declared type, unless the value has marks to pass on, such as `sensitive`.
        let says_less =
            !declared.is_nullable && !value.is_never_null() && value.marks() == Marks::NONE;
        if says_less || *value == Type::UNKNOWN {
            return None;
        }
        Some(Assignment { value: value.clone(), is_validated: true })
    }

    /// Returns the value of a variable that no layer sets.
    fn unset_value(
        &self,
        variable: &Declaration,
        declared: &Input,
        scenario: &Scenario,
    ) -> Option<Assignment> {
        if self.purpose == Purpose::Proof {
            return self.unset_value_for_proof(variable, declared);
        }

        let default = self.typing.given.defaults.get(&variable.id)?;
        let applies = match scenario.unset {
            Unset::RealDefault if scenario.is_test && default.is_empty => false,
            Unset::Unknown => false,
            Unset::RealDefault => self.doubt_about_default(default, &declared.name).is_none(),
            Unset::Default => true,
        };
        if !applies {
            return None;
        }

        // The check of the declaration lets an empty default fail its validations, since that is a way to
        // require a value. In this scenario the default is really used, so a failure counts.
        Some(Assignment { value: default.value.clone(), is_validated: !default.is_empty })
    }

    /// Returns the value that [`Purpose::Proof`] assumes for a variable that no layer sets: its default, or
    /// else any value of its type other than `null`.
    fn unset_value_for_proof(
        &self,
        variable: &Declaration,
        declared: &Input,
    ) -> Option<Assignment> {
        let value = if declared.has_default {
            self.typing.given.defaults.get(&variable.id)?.value.clone()
        } else {
            self.typing.declaration_values[variable.id].clone()?.not_null()
        };
        Some(Assignment { value, is_validated: true })
    }

    /// Returns the reason why a root module may not be run with the default of a variable that no file sets.
    pub(crate) fn doubt_about_default(
        &self,
        default: &DefaultValue,
        variable: &str,
    ) -> Option<UnknownInputReason> {
        // Defaults such as `""` and `"CHANGE_ME"` are meant to be replaced.
        if (default.is_empty && !self.is_asked())
            || default.value.as_str().is_some_and(is_placeholder)
        {
            return Some(UnknownInputReason::PlaceholderDefault);
        }

        let search = || Scripts::around(&self.facts.module.directory, self.facts.files);
        let scripts = self.scripts.get_or_init(search);
        scripts.passes(variable).then_some(UnknownInputReason::PassedByScript)
    }
}
