//! Messages of `wrong-path-type`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::text::with_article;

/// Rootform's diagnostic code, if the path is the `via` of a link.
pub(crate) const CODE: &str = "VIA_VALUE_SHAPE";

/// The types that a `via` accepts, as the `expected` text of [`mismatch`].
pub(crate) const VIA: &str = "string, a number or a list of them";
/// The types that an attribute of an `identity` accepts.
pub(crate) const IDENTITY: &str = "string or a number";
/// The types that an operand of a comparison accepts.
pub(crate) const OPERAND: &str = "string, a number or a boolean";

/// Reports a path to a value of the wrong type. `expected` and `found` describe types without the first article.
pub(crate) fn mismatch(span: Span, path: &str, expected: &str, found: &str) -> Diagnostic {
    let message = format!("expected a {expected}, but `{path}` is {}", with_article(found));
    Diagnostic::new(NAME, span, message)
}

/// Adds the effect of a mismatch on a comparison. The edit `literal` gives the other operand the type of the path.
pub(crate) fn comparison(diagnostic: Diagnostic, literal: Option<Edit>) -> Diagnostic {
    let fix =
        literal.map(|edit| Fix::unsafe_edits(format!("compare it with `{}`", edit.text), [edit]));
    Diagnostic { fix, ..diagnostic.label("the comparison is always unknown") }
}

/// Reports a comparison that none of the `allowed` values satisfies.
pub(crate) fn never_true(span: Span, path: &str, allowed: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("no valid value of `{path}` satisfies this comparison"))
        .help(format!("the provider allows {allowed}"))
}
