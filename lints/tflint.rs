//! The rules of `tflint` for Terraform that report the same problems as a lint.

pub use crate::compat::lint::RULES;

use crate::diagnostic::lint_aliases::TFLINT_RULES;
use crate::lint::LintDeclaration;

/// Returns all rules with their lints.
pub(crate) fn rules() -> impl Iterator<Item = (&'static str, &'static LintDeclaration)> {
    TFLINT_RULES.iter().map(|&(rule, lint)| (rule, LintDeclaration::named(lint).expect(lint)))
}
