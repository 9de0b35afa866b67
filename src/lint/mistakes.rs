//! Sorts warnings by how much attention they need. This is the one definition of a *likely mistake*, which the
//! level `mistakes`, the terminal, and `rf explain mistakes` share.

use super::{Group, LintDeclaration, is_error};
use crate::diagnostic::Diagnostic;

/// The name that sets the level of all likely mistakes.
pub(crate) const MISTAKES: &str = "mistakes";

/// What a warning means for the author of the code.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum WarningKind {
    /// The code works and could be better. A terminal only counts these in a long run.
    LowPriority,
    /// The code might fail for reasons outside of it, or is near a limit. These are always shown in full.
    Caution,
    /// The code probably does not do what its author intended.
    LikelyMistake,
}

impl WarningKind {
    /// Returns the kind of a lint's warnings, apart from the [harmless](Diagnostic::harmless) ones.
    pub(crate) fn of_lint(lint: &LintDeclaration) -> Self {
        lint.warning_kind.unwrap_or(match lint.group {
            Group::Style | Group::Deprecated | Group::Pedantic => Self::LowPriority,
            Group::Limits => Self::Caution,
            Group::Suspicious | Group::Correctness | Group::Schema => Self::LikelyMistake,
        })
    }
}

/// Checks whether a diagnostic is a likely mistake, whatever its level. Custom lints never report one.
pub(crate) fn is_likely_mistake(diagnostic: &Diagnostic) -> bool {
    let lint = LintDeclaration::named(diagnostic.lint);
    lint.is_some_and(|lint| WarningKind::of_lint(lint) == WarningKind::LikelyMistake)
        && diagnostic.may_be_mistake()
        && !is_error(diagnostic)
}
