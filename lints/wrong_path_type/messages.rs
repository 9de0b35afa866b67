//! Messages of `wrong-path-type`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::text::with_article;

/// The code for the `via` of a link.
pub(crate) const CODE: &str = "VIA_VALUE_SHAPE";

pub(crate) const VIA: &str = "string, a number or a list of them";
pub(crate) const IDENTITY: &str = "string or a number";
pub(crate) const OPERAND: &str = "string, a number or a boolean";

pub(crate) fn mismatch(span: Span, path: &str, expected: &str, found: &str) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("expected a {expected}, but `{path}` is {}", with_article(found)),
    )
}

/// Adds the effect on a comparison. `literal` converts the other operand.
pub(crate) fn comparison(diagnostic: Diagnostic, literal: Option<Edit>) -> Diagnostic {
    let fix = literal.map(|edit| Fix::risky(format!("compare it with `{}`", edit.text), [edit]));
    Diagnostic { fix, ..diagnostic.label("the comparison is always unknown") }
}

/// Reports a comparison that none of the `allowed` values satisfies.
pub(crate) fn never_true(span: Span, path: &str, allowed: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("no valid value of `{path}` satisfies this comparison"))
        .help(format!("the provider allows {allowed}"))
}
