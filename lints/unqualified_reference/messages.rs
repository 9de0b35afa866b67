//! Messages of `unqualified-reference`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::edit::{Edit, Fix};
use crate::span::Span;

/// Reports a reference without a dialect in a policy, such as `concept.function`. `built_in` is
/// true if `rf` defines such a symbol.
pub(crate) fn unqualified(span: Span, reference: &str, built_in: bool) -> Diagnostic {
    let dialect = if built_in { "rf" } else { "aws" };
    Diagnostic::new(NAME, span, format!("missing dialect in `{reference}`"))
        .code("POLICY_REFERENCE_UNQUALIFIED")
        .help(format!("add the name of a dialect, such as `{dialect}.{reference}`"))
        .fix_if_any(built_in.then(|| {
            Fix::risky(
                format!("write `rf.{reference}`"),
                [Edit::insert(span.start as usize, "rf.")],
            )
        }))
}
