//! The values of variables in a scenario.
//!
//! ```hcl
//! variable "size" { default = 2 }           # 8 if the scenario has `size = 8`, or else 2
//! variable "key" { default = "CHANGE_ME" }  # unknown in a root module, since the default is meant to be replaced
//! ```
//!
//! A *layer* is the values that one file, one `--var` or one call gives.

use super::bodies::plan_conditions;
use super::planner::Planner;
use super::visit::DeclarationVisit;
use crate::id::DeclarationId;
use crate::languages::terraform::environments::placeholders::is_placeholder;
use crate::languages::terraform::evaluation::scenarios::scenario::{Scenario, UnsetVariables};
use crate::languages::terraform::evaluation::witnesses::VariableAssignment;
use crate::languages::terraform::evaluation::{EvaluationPurpose, UnknownInputReason};
use crate::languages::terraform::model::{Declaration, SymbolKind};
use crate::languages::terraform::scripts::RepositoryScripts;
use crate::languages::terraform::typing::ModuleInterface;
use crate::languages::terraform::typing::blocks::variables::DefaultValue;
use crate::languages::terraform::typing::inputs::GivenValue;
use crate::languages::terraform::typing::inputs::requirements::VariableInput;
use crate::languages::terraform::typing::reporter::ValueFinding;
use crate::semantic::types::{Marks, Type};

/// The value of a variable in a scenario.
struct ResolvedValue {
    value: Type,
    /// Whether the `validation` blocks need not be evaluated for this value, usually because they were
    /// already evaluated where the value is written.
    is_validated: bool,
}

impl Planner<'_> {
    /// Gives a variable its value in a scenario, and checks its validations.
    pub(crate) fn plan_variable(&mut self, visit: &mut DeclarationVisit<'_>) {
        let DeclarationVisit { declaration: variable, scenario, .. } = *visit;
        let given = scenario.input(variable.id).map(|input| input.given);

        // The value was already checked where it is written, and the variable has rejected it.
        if let Some(rejection) = given.and_then(|given| given.rejection.as_deref()) {
            visit.focus.has_secret = self.typing.interface.is_secret(variable.id);
            let finding = ValueFinding::new(rejection.file, rejection.diagnostic.clone());
            visit.problems.findings.push(finding);
            return;
        }

        // A validation that refers to other values can fail because of them.
        let mut needs_validation =
            !self.typing.interface.graph.references(variable.id).is_empty() || visit.is_affected;
        if let Some(resolved) = self.resolve_value(variable, given, scenario) {
            needs_validation |= !resolved.is_validated;
            self.set_value(variable, resolved.value);
        }

        if needs_validation {
            self.check_validations(visit);
        }

        // A rejected value would only cause further errors.
        if !visit.problems.findings.is_empty() {
            self.values.by_declaration[variable.id]
                .clone_from(&self.typing.declaration_values[variable.id]);
        }
    }

    /// Evaluates the `validation` blocks of a variable, unless only the outputs of its module are needed.
    fn check_validations(&self, visit: &mut DeclarationVisit<'_>) {
        let variable = visit.declaration;
        if self.purpose != EvaluationPurpose::Outputs
            && has_validations(variable.id, &self.typing.interface)
        {
            let items = self.facts.sources.items(variable);
            self.evaluate(visit, |evaluator| plan_conditions(evaluator, items, "validation"));
        }
    }

    /// Returns the primitive constants that variables have in the latest scenario.
    pub(crate) fn constant_inputs(&self) -> Vec<VariableAssignment> {
        let mut values = Vec::new();
        for variable in self.facts.module.symbols(SymbolKind::Variable) {
            if let Some(value) = self.refined_value(variable.id)
                && value.is_primitive()
                && value.is_constant()
            {
                values.push(VariableAssignment { variable: variable.id, value: value.clone() });
            }
        }
        values
    }

    /// Returns the value of a variable, if anything is known of it.
    fn resolve_value(
        &self,
        variable: &Declaration,
        given: Option<&GivenValue>,
        scenario: &Scenario,
    ) -> Option<ResolvedValue> {
        let interface = &self.typing.interface;

        // If two variables have the same name, callers only set the first.
        if interface.find_declaration(SymbolKind::Variable, variable.symbol.name())
            != Some(variable.id)
        {
            return None;
        }
        let input = interface.input(variable.id)?;

        let value = match given {
            Some(given) if !input.selects_default(&given.value) => &given.value,
            _ => return self.unset_value(variable, input, scenario),
        };

        // An unknown value that may be `null` would lose the fact that a variable with `nullable = false` never is.
        // So the variable keeps its declared type, unless the value has marks to pass on, such as `sensitive`.
        let is_less_precise =
            !input.is_nullable && !value.is_never_null() && value.marks() == Marks::empty();
        if is_less_precise {
            return None;
        }

        // The declared type says more than a value of which nothing is known.
        if *value == Type::UNKNOWN {
            return None;
        }
        Some(ResolvedValue { value: value.clone(), is_validated: true })
    }

    /// Returns the value of a variable that no layer sets.
    fn unset_value(
        &self,
        variable: &Declaration,
        input: &VariableInput,
        scenario: &Scenario,
    ) -> Option<ResolvedValue> {
        if self.purpose == EvaluationPurpose::Proof {
            return self.unset_value_for_proof(variable, input);
        }

        let default = self.typing.given_values.defaults.get(&variable.id)?;
        if !self.uses_default(default, input, scenario) {
            return None;
        }

        // Without a scenario, an empty default may fail its validations, since that is a way to
        // require a value. In this scenario the default is really used, so a failure counts.
        Some(ResolvedValue { value: default.value.clone(), is_validated: !default.is_blank })
    }

    /// Checks whether a variable that no layer sets really has its `default` in a scenario.
    fn uses_default(
        &self,
        default: &DefaultValue,
        input: &VariableInput,
        scenario: &Scenario,
    ) -> bool {
        match scenario.unset {
            UnsetVariables::Unknown => false,
            UnsetVariables::RealDefault if scenario.is_made_up() && default.is_blank => false,
            UnsetVariables::RealDefault => self.doubt_about_default(default, &input.name).is_none(),
            UnsetVariables::Default => true,
        }
    }

    /// Returns the value that [`EvaluationPurpose::Proof`] assumes for a variable that no layer sets: its default, or
    /// else any value of its type other than `null`.
    fn unset_value_for_proof(
        &self,
        variable: &Declaration,
        input: &VariableInput,
    ) -> Option<ResolvedValue> {
        let value = if input.has_default {
            self.typing.given_values.defaults.get(&variable.id)?.value.clone()
        } else {
            self.typing.declaration_values[variable.id].clone()?.not_null()
        };
        Some(ResolvedValue { value, is_validated: true })
    }

    /// Returns the reason why a root module may not be run with the default of a variable that no file sets.
    pub(crate) fn doubt_about_default(
        &self,
        default: &DefaultValue,
        variable: &str,
    ) -> Option<UnknownInputReason> {
        // Defaults such as `""` and `"CHANGE_ME"` are meant to be replaced.
        let is_blank = default.is_blank && !self.is_answering();
        if is_blank || default.value.as_str().is_some_and(is_placeholder) {
            return Some(UnknownInputReason::PlaceholderDefault);
        }

        let scripts = self.scripts.get_or_init(|| {
            RepositoryScripts::around(&self.facts.module.directory, self.facts.files)
        });
        scripts.passes(variable).then_some(UnknownInputReason::PassedByScript)
    }
}

/// Checks whether a variable has any `validation` block.
pub(crate) fn has_validations(variable: DeclarationId, interface: &ModuleInterface) -> bool {
    interface.input(variable).is_some_and(|input| !input.validations.is_empty())
}
