//! Messages of `unsupported-feature` that type inference reports.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Reports a failure in an operand that is evaluated for a `reason`, although the left one already has the `result`.
pub(crate) fn unskipped_operand(span: Span, result: bool, reason: &str) -> Diagnostic {
    let (operator, conditional) =
        if result { ("||", "a ? true : b") } else { ("&&", "a ? b : false") };
    Diagnostic::new(
        NAME,
        span,
        format!("this fails although the test before `{operator}` is `{result}`"),
    )
    .label(reason)
    .help(format!("write `({conditional})` instead of `a {operator} b`"))
    .likely_mistake()
}
