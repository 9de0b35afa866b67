//! Messages of `limit-exceeded`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::messages::{invalid_expression, invalid_policy};
use crate::span::Span;
use crate::text::grouped;

/// Limit of the Rootform language.
pub(crate) struct RootformLimit<'a> {
    /// Subject of the message, such as "an expression".
    pub(crate) subject: &'a str,
    /// Counted unit in the plural.
    pub(crate) unit: &'a str,
    /// Maximum count.
    pub(crate) max: usize,
}

/// Reports a value that exceeds a limit. `count` is `None` if the actual count is unknown.
pub(crate) fn exceeded(
    span: Span,
    limit: &RootformLimit<'_>,
    count: Option<usize>,
    code: &'static str,
) -> Diagnostic {
    let max = grouped(limit.max);
    let mut message = format!("{} must have at most {max} {}", limit.subject, limit.unit);
    if let Some(count) = count {
        message = format!("{message}, found {}", grouped(count));
    }
    Diagnostic::new(NAME, span, message).code(code)
}

/// The quantity that a limit for expressions counts.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ExpressionMeasure {
    Bytes,
    Depth,
    Nodes,
}

impl ExpressionMeasure {
    /// Returns the counted unit in the plural.
    pub(crate) const fn unit(self) -> &'static str {
        match self {
            Self::Bytes => "bytes",
            Self::Depth => "levels of nesting",
            Self::Nodes => "operators and operands",
        }
    }
}

/// Reports an expression that exceeds a limit.
pub(crate) fn expression(
    span: Span,
    measure: ExpressionMeasure,
    max: usize,
    count: Option<usize>,
    code: &'static str,
) -> Diagnostic {
    let limit = RootformLimit { subject: "an expression", unit: measure.unit(), max };
    let diagnostic = exceeded(span, &limit, count, code);

    // The code tells a `where` in a rule from an `assert` in a policy.
    let block = match code {
        invalid_expression::CODE => "rule",
        invalid_policy::CODE => "policy",
        _ => return diagnostic,
    };
    let help = match measure {
        ExpressionMeasure::Depth => format!("group operands with parentheses or split the {block}"),
        ExpressionMeasure::Bytes | ExpressionMeasure::Nodes => format!("split the {block}"),
    };
    diagnostic.help(help)
}

/// Reports the block with which a Terragrunt stack passes `max` instances. That is a limit of `rf`.
pub(crate) fn too_many_instances(span: Span, max: usize) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the stack generates more than {max} units and stacks"))
        .label("none of them is checked")
        .help("split it into several stacks")
        .likely_mistake()
}
