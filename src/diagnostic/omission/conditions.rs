//! Why the condition of a custom lint or of a test assertion is not decided.

use thiserror::Error;

/// Reason why a condition is neither known to hold nor known to fail.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UndecidedCondition {
    /// No check before an `apply` can decide such a condition, so it is [not listed](super::Omissions::add_undecided).
    #[error("the condition depends on values that only exist after `apply`")]
    AfterApply,

    // Custom lints.
    #[error("the custom lint `{lint}` depends on unknown values")]
    CustomLint { lint: &'static str },

    // Assertions of tests.
    #[error("an assertion depends on unknown values")]
    UnknownValues,
    #[error("an assertion reads files, which an `apply` may write")]
    ReadsFiles,
    #[error("a provider may normalize the strings that an assertion compares")]
    NormalizedStrings,
    #[error(
        "a test run has `expect_failures` or `plan_options`, so it only plans part of its module"
    )]
    PartialPlan,
    #[error("a test run's `module` block does not point to a readable local module")]
    UnknownModule,
}
