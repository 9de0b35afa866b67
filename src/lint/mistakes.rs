//! Tells errors, likely mistakes, and advice apart. The levels, the terminal, and `rf explain mistakes` all share these
//! definitions, none of which depends on the configuration.

use super::LintDeclaration;
use crate::diagnostic::{Diagnostic, Severity};

/// The name that sets the level of all likely mistakes.
pub(crate) const MISTAKES: &str = "mistakes";

/// Returns the lower of the severities of a diagnostic and of its lint.
fn severity_of(diagnostic: &Diagnostic) -> Severity {
    // Only its author knows what a custom lint means.
    let of_lint = diagnostic.declaration().map_or(Severity::Caution, |lint| lint.severity);
    diagnostic.severity.min(of_lint)
}

/// Checks whether a diagnostic is an error at the default levels.
pub(crate) fn is_error(diagnostic: &Diagnostic) -> bool {
    severity_of(diagnostic) == Severity::Error
}

/// Checks whether the level of `mistakes` applies to a diagnostic.
pub(crate) fn is_likely_mistake(diagnostic: &Diagnostic) -> bool {
    severity_of(diagnostic) == Severity::LikelyMistake
}

/// Checks whether a diagnostic is about code that probably does what its author meant.
pub(crate) fn is_advice(diagnostic: &Diagnostic) -> bool {
    severity_of(diagnostic) == Severity::Advice
}

/// Checks whether the lint of a diagnostic finds errors. Unlike [`is_error`], this includes a diagnostic that is
/// only a warning because it is not certain.
pub(crate) fn is_of_error_lint(diagnostic: &Diagnostic) -> bool {
    diagnostic.declaration().is_some_and(LintDeclaration::finds_errors)
}

/// Checks whether a diagnostic means that the rest of its file may have been misread.
pub(crate) fn is_syntax_error(diagnostic: &Diagnostic) -> bool {
    diagnostic.declaration().is_some_and(|lint| lint.fixed_level)
}
