//! Messages of `unmatched-identity`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports the first `path` of a `by` without any of the `known` identities of a built-in concept.
pub(crate) fn unmatched(span: Span, path: &str, concept: &str, known: &[&str]) -> Diagnostic {
    let target = format!("any rule with the concept `rf.concept.{concept}`");
    Diagnostic {
        lint: NAME,
        code: None,
        ..crate::messages::undeclared_identity::undeclared(span, path, &target, known)
    }
}
