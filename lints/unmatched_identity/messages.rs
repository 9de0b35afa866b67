//! Messages of `unmatched-identity`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::messages::undeclared_identity::undeclared;
use crate::span::Span;

/// Reports a `by` in which no path is among the `identities` of a built-in concept. `path` is its first path.
pub(crate) fn unmatched(span: Span, path: &str, concept: &str, identities: &[&str]) -> Diagnostic {
    let target = format!("any rule with the concept `rf.concept.{concept}`");

    // It reads like `undeclared-identity`, but has no diagnostic code in Rootform.
    Diagnostic { lint: NAME, code: None, ..undeclared(span, path, &target, identities) }
}
