//! Makes up a witness that fulfills a guard.

use super::VariableAssignment;
use crate::id::FileId;
use crate::languages::terraform::guards::Guard;
use crate::languages::terraform::model::SymbolKind;
use crate::languages::terraform::typing::Typing;
use crate::semantic::types::{StepBudget, Type, convert};
use crate::span::Span;
use std::rc::Rc;

/// A way to fulfill a guard.
pub(super) enum GuardWitness {
    /// Each condition requires one value of a variable, as in `var.on && var.stage == "prod"`.
    Exact { assignments: Vec<VariableAssignment> },
    /// Many values fulfill the `condition`, such as `var.size > 2`, so it is assumed to hold. The `assignments` fulfill
    /// all other conditions.
    Assuming { condition: (FileId, Span), assignments: Vec<VariableAssignment> },
}

impl GuardWitness {
    /// Returns the witness for a guard, or `None` if it is not certain that any inputs fulfill the guard.
    pub(super) fn find(guard: &Guard, typing: &Typing, budget: &Rc<StepBudget>) -> Option<Self> {
        let mut assignments = Vec::new();
        let mut assumed_conditions = Vec::new();
        for requirement in guard.requirements(typing) {
            if let Some((name, value)) = requirement.input {
                assignments.push(valid_assignment(name, &value, &assignments, typing, budget)?);
            } else {
                assumed_conditions.push(requirement.place);
            }
        }

        if guard.is_contradictory() {
            return None;
        }
        match assumed_conditions[..] {
            [] => Some(Self::Exact { assignments }),
            [condition] => Some(Self::Assuming { condition, assignments }),
            // Two assumptions can exclude each other in ways that do not show, as `var.size > 2` and `var.size < 1` do.
            _ => None,
        }
    }

    pub(super) fn assignments(&self) -> &[VariableAssignment] {
        match self {
            Self::Exact { assignments } | Self::Assuming { assignments, .. } => assignments,
        }
    }

    /// Returns the end of a message, such as ``with `on = true` `` or ``if `var.size > 2` ``.
    pub(super) fn describe(&self, guard: &Guard, typing: &Typing) -> String {
        let Self::Exact { assignments } = self else { return format!("if `{guard}`") };

        let mut descriptions = Vec::new();
        for VariableAssignment { variable, value } in assignments {
            let name = typing.interface.module.declarations[*variable].symbol.name();
            descriptions.push(format!("`{name} = {}`", value.written()));
        }
        format!("with {}", descriptions.join(" and "))
    }
}

/// Assigns a value to the variable `name`, if the variable certainly accepts it after the `earlier` assignments.
fn valid_assignment(
    name: &str,
    value: &Type,
    earlier: &[VariableAssignment],
    typing: &Typing,
    budget: &Rc<StepBudget>,
) -> Option<VariableAssignment> {
    let variable = typing.interface.find_declaration(SymbolKind::Variable, name)?;
    let input = typing.interface.input(variable)?;
    let value = convert(value, &input.constraint).ok()?;

    if value.is_null() {
        return None;
    }

    // A variable cannot have two values.
    if earlier.iter().any(|assignment| assignment.variable == variable) {
        return None;
    }
    if !input.is_certainly_valid(&value, budget) {
        return None;
    }
    Some(VariableAssignment { variable, value })
}
