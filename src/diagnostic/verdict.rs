//! The result of a check that may be unable to decide.

/// The result of checking one piece of code. A caller has to handle each variant, so that a check which could not
/// decide does not look like a check that passed.
#[must_use]
#[derive(Clone, Debug)]
pub(crate) enum Verdict<Failure, Reason> {
    Passed,
    /// The code is wrong, which becomes a diagnostic.
    Failed(Failure),
    /// The code may be right or wrong, which becomes an [omission](super::omission).
    Undecided(Reason),
}

impl<Failure, Reason> Verdict<Failure, Reason> {
    /// Changes the failure, if there is one.
    pub(crate) fn map<T>(self, change: impl FnOnce(Failure) -> T) -> Verdict<T, Reason> {
        match self {
            Self::Passed => Verdict::Passed,
            Self::Failed(failure) => Verdict::Failed(change(failure)),
            Self::Undecided(reason) => Verdict::Undecided(reason),
        }
    }
}
