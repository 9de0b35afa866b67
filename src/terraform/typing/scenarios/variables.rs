//! The values of variables in a scenario: what a layer gives them, or their defaults.

use super::planner::Planner;
use super::plans::Purpose;
use super::scenario::{Layer, Scenario, Unset};
use crate::diagnostic::Diagnostic;
use crate::messages::wrong_type;
use crate::terraform::model::{Declaration, SymbolKind, is_placeholder};
use crate::terraform::scripts::Scripts;
use crate::terraform::typing::interface::Input;
use crate::terraform::typing::variables::DefaultValue;
use crate::types::{Certainty, Key, Marks, Type, convert};

/// The value of a variable in a scenario.
struct Assignment {
    value: Type,
    /// Whether the validations of the variable are known to accept it.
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
        if needs_validation {
            self.checker.check_validations(variable);
        }

        // A rejected value would only cause further errors.
        if !self.checker.findings.is_empty() {
            self.checker.values[variable.id].clone_from(&self.typing.values[variable.id]);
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

        if let Some((given, layer)) = scenario.given(variable.id) {
            if declared.is_nullable || !given.value.is_null() {
                // An unknown value says no more than that the variable has one.
                if !declared.is_nullable
                    && !given.value.is_never_null()
                    && given.value.marks() == Marks::NONE
                {
                    return None;
                }
                return self.given_value(variable, declared, &given.value, layer);
            }
            // With `nullable = false`, `null` selects the default.
            if !declared.has_default {
                self.reject(variable, wrong_type::not_nullable(variable.name, &declared.name));
            }
        }
        self.unset_value(variable, declared, scenario.unset)
    }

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

        let value = declared.marked(value);
        let mismatch = match convert(&value, &declared.constraint) {
            Ok(value) => return Some(Assignment { value, is_validated: false }),
            Err(mut mismatches) => mismatches.swap_remove(0),
        };

        let is_secret = value.all_marks().has(Marks::SECRET);
        let path = if is_secret { &[] } else { &mismatch.path[..] };
        let name = format!("{}{}", declared.name, Key::written(path));
        self.reject(variable, wrong_type::mismatch(variable.name, &name, &mismatch.reason, None));
        None
    }

    /// Returns the value of a variable that no layer sets.
    fn unset_value(
        &self,
        variable: &Declaration,
        declared: &Input,
        unset: Unset,
    ) -> Option<Assignment> {
        if self.purpose == Purpose::Proof && !declared.has_default {
            let value = self.typing.values[variable.id].clone()?.not_null();
            return Some(Assignment { value, is_validated: true });
        }

        let default = self.typing.given.defaults.get(&variable.id)?;
        if self.purpose == Purpose::Proof {
            return Some(Assignment { value: default.value.clone(), is_validated: true });
        }

        let applies = match unset {
            Unset::Unknown => false,
            Unset::RealDefault => self.is_real_default(default, &declared.name),
            Unset::Default => true,
        };
        applies
            .then(|| Assignment { value: default.value.clone(), is_validated: !default.is_empty })
    }

    /// Checks whether a root module is run with the default of a variable, if no file sets it.
    fn is_real_default(&self, default: &DefaultValue, variable: &str) -> bool {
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
