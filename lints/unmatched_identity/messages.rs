//! Messages of `unmatched-identity`.

use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// The name of the lint.
pub(crate) const NAME: &str = "unmatched-identity";

/// Reports the first `path` of a `by` without any of the `known` identities of a built-in concept.
pub(crate) fn unmatched(span: Span, path: &str, concept: &str, known: &[&str]) -> Diagnostic {
    let target = format!("any rule with the concept `rf.concept.{concept}`");
    Diagnostic {
        lint: NAME,
        code: None,
        ..super::undeclared_identity::undeclared(span, path, &target, known)
    }
}
