//! The branches that one evaluation takes at conditions that are not known.

/// Maximum number of evaluations of one expression.
const MAX_ALTERNATIVES: usize = 16;

/// A path through the conditions of an expression, in the order in which they are evaluated.
///
/// The first path takes the first branch everywhere. [`Self::next`] then counts up like an odometer.
#[derive(Default)]
pub(super) struct Choices {
    taken: Vec<Choice>,
    /// The number of conditions that the current evaluation has passed.
    position: usize,
}

struct Choice {
    branch: usize,
    branch_count: usize,
}

impl Choices {
    /// Returns the branch for the next condition, or `None` if there would be too many alternatives.
    pub(super) fn choose(&mut self, branch_count: usize) -> Option<usize> {
        if self.position == self.taken.len() {
            let so_far: usize = self.taken.iter().map(|choice| choice.branch_count).product();
            if so_far * branch_count > MAX_ALTERNATIVES {
                return None;
            }
            self.taken.push(Choice { branch: 0, branch_count });
        }

        // If an earlier evaluation skipped this condition because of the limit, the entry belongs to a later
        // one, which has a different number of branches.
        let choice = &self.taken[self.position];
        if choice.branch_count != branch_count {
            return None;
        }
        self.position += 1;
        Some(choice.branch)
    }

    /// Returns the path after this one, unless it is the last.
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
