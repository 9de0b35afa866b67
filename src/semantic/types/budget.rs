//! A limit on the work of inference for one unit. It is counted in steps, so that results do not
//! depend on the speed of the machine.

use foldhash::HashSet;
use std::cell::{Cell, RefCell};

/// Steps that every unit has. One step is the work of copying a part of a value.
const BASE_STEPS: usize = 2_000_000;

/// Further steps for each byte of source, so that a unit is not limited for its size alone.
const STEPS_PER_BYTE: usize = 1;

/// Further steps for each byte of a data file, which is decoded and then visited in loops.
const STEPS_PER_BYTE_OF_DATA: usize = 8;

/// Steps for an expression, besides one for each part of its value.
const STEPS_PER_EXPRESSION: usize = 8;

/// The steps that are left for a unit. Once they are used up, all values are unknown.
pub(crate) struct StepBudget {
    remaining: Cell<usize>,
    /// The keys that [`Self::spend_once`] has seen, and the paths that [`Self::allow_for_file`] has seen.
    counted: RefCell<HashSet<String>>,
}

impl StepBudget {
    /// Returns the budget for a unit with this number of bytes.
    pub(crate) fn for_size(bytes: usize) -> Self {
        Self::with_steps(BASE_STEPS + STEPS_PER_BYTE * bytes)
    }

    /// Returns a budget with this number of steps, such as the [rest](Self::remaining_steps) of another
    /// budget.
    pub(crate) fn with_steps(steps: usize) -> Self {
        Self { remaining: Cell::new(steps), counted: RefCell::default() }
    }

    pub(crate) fn remaining_steps(&self) -> usize {
        self.remaining.get()
    }

    pub(crate) fn is_exhausted(&self) -> bool {
        self.remaining.get() == 0
    }

    pub(crate) fn spend(&self, steps: usize) {
        self.remaining.set(self.remaining.get().saturating_sub(steps));
    }

    /// Spends the steps for an expression whose value costs `value_steps`.
    pub(super) fn spend_on_expression(&self, value_steps: usize) {
        self.spend(STEPS_PER_EXPRESSION + value_steps);
    }

    /// Adds the steps for a data file, the first time that it is read.
    pub(crate) fn allow_for_file(&self, path: &str, bytes: usize) {
        if self.is_exhausted() {
            return;
        }

        let is_first_read = self.counted.borrow_mut().insert(path.to_owned());
        if is_first_read {
            self.remaining.set(self.remaining_steps() + STEPS_PER_BYTE_OF_DATA * bytes);
        }
    }

    /// Spends steps for work whose result is cached, such as compiling a pattern. Each `key` is
    /// only counted once for a unit.
    pub(crate) fn spend_once(&self, key: &str, steps: impl FnOnce() -> usize) {
        if !self.counted.borrow().contains(key) {
            self.counted.borrow_mut().insert(key.to_owned());
            self.spend(steps());
        }
    }
}
