//! Enumerates the branches of conditions whose values are not known.
//!
//! To find all values of `x ? "a" : "b"`, it is evaluated twice, once with each branch.

/// Maximum number of evaluations of one expression.
const MAX_ALTERNATIVES: usize = 16;

/// The branches that one evaluation takes, in the order in which it reaches the conditions.
///
/// With two conditions of two branches each, the first evaluation takes the branches `[0, 0]`.
/// [`Self::next`] then gives `[0, 1]`, `[1, 0]` and `[1, 1]`.
#[derive(Default)]
pub(super) struct BranchChoices {
    taken: Vec<BranchChoice>,
    /// The number of conditions that the current evaluation has passed.
    position: usize,
}

/// The branch that is taken at one condition.
struct BranchChoice {
    branch: usize,
    branch_count: usize,
}

impl BranchChoices {
    /// Returns the branch for the next condition, or `None` if there would be too many alternatives.
    pub(super) fn choose(&mut self, branch_count: usize) -> Option<usize> {
        if self.position == self.taken.len() {
            let alternative_count: usize =
                self.taken.iter().map(|choice| choice.branch_count).product();
            if alternative_count * branch_count > MAX_ALTERNATIVES {
                return None;
            }
            self.taken.push(BranchChoice { branch: 0, branch_count });
        }

        // If an earlier evaluation skipped this condition because of the limit, the entry belongs to a later
        // condition, which has a different number of branches.
        let choice = &self.taken[self.position];
        if choice.branch_count != branch_count {
            return None;
        }
        self.position += 1;
        Some(choice.branch)
    }

    /// Returns the choices for the next evaluation, or `None` if all combinations have been taken.
    pub(super) fn next(mut self) -> Option<Self> {
        self.position = 0;
        while let Some(last) = self.taken.last_mut() {
            last.branch += 1;
            if last.branch < last.branch_count {
                return Some(self);
            }
            self.taken.pop();
        }
        None
    }
}
