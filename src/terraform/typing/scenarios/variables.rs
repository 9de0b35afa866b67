//! The values of variables in a scenario: what a layer gives them, or their defaults.

use super::planner::Planner;
use super::plans::Purpose;
use super::scenario::{Layer, Scenario, Unset};
use crate::diagnostic::Diagnostic;
use crate::messages::wrong_type;
use crate::terraform::model::{Declaration, SymbolKind, is_placeholder};
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::input::Input;
use crate::terraform::typing::variables::DefaultValue;
use crate::types::{Certainty, Marks, Type};

/// The value of a variable in a scenario.
struct Assignment {
    value: Type,
    /// Whether the `validation` blocks need not be evaluated for this value, usually because they were
    /// already evaluated where the value is written.
    is_validated: bool,
}

impl Planner<'_> {
    /// Gives a variable its value in a scenario, and checks its validations.
    pub(super) fn plan_variable(&mut self, variable: &Declaration, scenario: &Scenario) {
        // A validation that refers to other values can fail because of them.
        let mut needs_validation = !self.checker.graph.references(variable.id).is_empty();
        if let Some(assignment) = self.assignment(variable, scenario) {
            needs_validation |= !assignment.is_validated;
            self.set_value(variable, assignment.value);
        }
        if needs_validation && self.purpose != Purpose::Outputs {
            self.checker.check_validations(variable);
        }

        // A rejected value would only cause further errors.
        if !self.checker.findings.is_empty() {
            self.checker.declaration_values[variable.id]
                .clone_from(&self.typing.declaration_values[variable.id]);
        }
    }

    /// Returns the value of a variable, if anything is known of it and its type is right.
    fn assignment(&mut self, variable: &Declaration, scenario: &Scenario) -> Option<Assignment> {
        let interface = &self.typing.interface;
        // Of two variables with one name, callers only set the first.
        if interface.find(SymbolKind::Variable, variable.symbol.name()) != Some(variable.id) {
            return None;
        }
        let declared = interface.input(variable.id)?;

        let Some((given, layer)) = scenario.given(variable.id) else {
            return self.unset_value(variable, declared, scenario.unset);
        };
        if declared.is_nullable {
            return self.given_value(variable, declared, &given.value, layer);
        }

        // With `nullable = false`, `null` selects the default.
        if given.value.is_null() {
            if !declared.has_default {
                self.reject(variable, wrong_type::not_nullable(variable.name, &declared.name));
            }
            return self.unset_value(variable, declared, scenario.unset);
        }

        // An unknown value that may be `null` would lose the fact that this variable never is. So the
        // variable keeps its declared type, unless the value has marks to pass on, such as `sensitive`.
        if !given.value.is_never_null() && given.value.marks() == Marks::NONE {
            return None;
        }
        self.given_value(variable, declared, &given.value, layer)
    }

    /// Returns the `value` from `layer`, converted to the type of the variable. Returns `None` if nothing is
    /// known of the value, or after reporting that it has the wrong type.
    fn given_value(
        &mut self,
        variable: &Declaration,
        declared: &Input,
        value: &Type,
        layer: &Layer,
    ) -> Option<Assignment> {
        if *value == Type::UNKNOWN {
            return None;
        }
        if layer.is_checked {
            return Some(Assignment { value: value.clone(), is_validated: true });
        }

        match declared.convert(value, variable.name) {
            Ok(value) => Some(Assignment { value, is_validated: false }),
            Err(diagnostic) => {
                self.reject(variable, *diagnostic);
                None
            }
        }
    }

    /// Returns the value of a variable that no layer sets.
    fn unset_value(
        &self,
        variable: &Declaration,
        declared: &Input,
        unset: Unset,
    ) -> Option<Assignment> {
        if self.purpose == Purpose::Proof {
            return self.unset_value_for_proof(variable, declared);
        }

        let default = self.typing.given.defaults.get(&variable.id)?;
        let applies = match unset {
            Unset::Unknown => false,
            Unset::RealDefault => self.is_real_default(default, &declared.name),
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

    /// Checks whether a root module is run with the default of a variable, if no file sets it.
    fn is_real_default(&self, default: &DefaultValue, variable: &str) -> bool {
        // Defaults such as `""` and `"CHANGE_ME"` are meant to be replaced.
        if default.is_empty || default.value.as_str().is_some_and(is_placeholder) {
            return false;
        }

        let search = || Scripts::around(&self.checker.module.directory, self.checker.files);
        !self.scripts.get_or_init(search).passes(variable)
    }

    /// Reports that a variable does not accept its value.
    fn reject(&mut self, variable: &Declaration, diagnostic: Diagnostic) {
        self.checker.file = variable.file;
        self.checker.fail(Certainty::Evaluated, diagnostic);
    }
}
