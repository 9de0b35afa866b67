//! Limits the work of inference, since a few nested loops can build a huge value.
//!
//! The *budget* is shared by all values of a unit. Once it is exhausted, every value is unknown. The *fuel* belongs
//! to one value. Once it is used up, loops are no longer evaluated element by element.

use super::Inference;
use crate::diagnostic::omission::UncheckedValues;
use crate::semantic::types::StepBudget;
use crate::semantic::types::value::Type;
use crate::semantic::types::value::marks::Marks;
use std::rc::Rc;

/// The fuel of a value without a budget, in steps.
const MAX_FUEL: usize = 50_000;

/// Number of parts of a referenced value that cost one step, since its user may visit them. Building a part costs two.
const SHARING_DISCOUNT: usize = 16;

/// How an expression gets its value, which decides the cost of the value.
#[derive(Clone, Copy)]
pub(crate) enum ValueCost {
    /// The expression builds the value.
    Built,
    /// The expression refers to an existing value, and shares its parts.
    Shared,
}

impl ValueCost {
    /// Returns the number of steps that `value` costs.
    const fn steps(self, value: &Type) -> usize {
        let weight = if value.exceeds_limits() { Type::MAX_WEIGHT } else { value.weight() };
        match self {
            Self::Built => 2 * weight,
            Self::Shared => weight.div_ceil(SHARING_DISCOUNT),
        }
    }
}

/// The work that is left for the inference of one value.
pub(crate) struct WorkAllowance {
    fuel: usize,
    pub(crate) budget: Option<Rc<StepBudget>>,
}

impl WorkAllowance {
    /// Creates the allowance of a value. With a budget, the fuel lasts until that budget is exhausted.
    pub(super) const fn new(budget: Option<Rc<StepBudget>>) -> Self {
        let fuel = if budget.is_some() { usize::MAX } else { MAX_FUEL };
        Self { fuel, budget }
    }

    pub(crate) const fn has_fuel(&self) -> bool {
        self.fuel > 0
    }

    /// Deducts `steps` from the fuel, but not from the budget.
    pub(crate) const fn burn_fuel(&mut self, steps: usize) {
        self.fuel = self.fuel.saturating_sub(steps);
    }
}

impl Inference<'_> {
    /// Deducts the size of a value from the fuel and the budget. Returns the value, or the unknown
    /// type if it exceeds a limit.
    #[inline]
    pub(crate) fn charge(&mut self, value: Type, cost: ValueCost) -> Type {
        let steps = cost.steps(&value);
        self.work.burn_fuel(steps);

        if let Some(budget) = &self.work.budget {
            budget.spend_on_expression(steps);
            if budget.is_exhausted() {
                self.work.fuel = 0;
                return self.abandoned_value(&|| {
                    "the values need more steps than their budget has".to_owned()
                });
            }
        }

        if value.exceeds_limits() {
            self.scope.record_omission(UncheckedValues::TooLarge);
            return self.abandoned_value(&|| UncheckedValues::TooLarge.to_string());
        }
        value
    }

    /// Returns the type that replaces a value beyond the limits. The real value may be a condition that prevents
    /// a failure, so its replacement is marked as a guard.
    #[cold]
    fn abandoned_value(&self, reason: &dyn Fn() -> String) -> Type {
        self.explain(Type::UNKNOWN.marked(Marks::GUARD), reason)
    }
}
