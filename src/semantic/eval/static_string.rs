//! Evaluation of static strings: which expressions are allowed, and their values.

use super::evaluate::span_of;
use super::{Constant, EvalError, NotConstant, Value, evaluate};
use crate::span::Span;
use crate::syntax::parse;
use hcl_edit::expr::Expression;

/// Reason why an expression is not a static string.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum StaticFault {
    /// Template with several parts, even if it is constant.
    SeveralParts {
        /// Span of the template in the parsed text.
        span: Option<Span>,
    },
    /// Constant value that is not a string.
    NotString {
        /// The value.
        value: Value,
        /// Span of the expression in the parsed text.
        span: Option<Span>,
    },
    /// The expression depends on a variable or a function.
    NotConstant(NotConstant),
    /// The expression is invalid.
    Error(EvalError),
}

impl StaticFault {
    /// Returns the span of the error in the parsed text.
    pub(crate) const fn span(&self) -> Option<Span> {
        match self {
            Self::SeveralParts { span } | Self::NotString { span, .. } => *span,
            Self::NotConstant(reason) => reason.span,
            Self::Error(error) => error.span,
        }
    }
}

/// Returns the value of the static string `expr`, which was parsed from `text`.
///
/// Any expression whose value is a constant string is allowed, except a template with several
/// parts, also in parentheses or in a `"${…}"` wrapper. Such a template is allowed as a part of
/// another expression, for example as an operand or as the branch of a conditional.
pub(crate) fn static_string(expr: &Expression, text: &str) -> Result<String, StaticFault> {
    let inner = parse::unwrapped(expr);
    if has_several_parts(inner) {
        return Err(StaticFault::SeveralParts { span: span_of(inner) });
    }

    match evaluate(expr, text) {
        Constant::Known(Value::String(value)) => Ok(value),
        Constant::Known(value) => Err(StaticFault::NotString { value, span: span_of(expr) }),
        Constant::NotConstant(reason) => Err(StaticFault::NotConstant(reason)),
        Constant::Error(error) => Err(StaticFault::Error(error)),
    }
}

/// Returns the value of the static string with the source `source`, as [`static_string`] does.
/// `source` must be one expression without syntax errors, and can contain line breaks. Spans in
/// errors are relative to `source`.
pub(crate) fn source_string(source: &str) -> Result<String, StaticFault> {
    let Some(expr) = parse::expression(source) else {
        let reason = "unsupported heredoc or index, or more than 64 nested levels".to_owned();
        let span = Some(Span::new(0, source.len()));
        return Err(StaticFault::Error(EvalError { reason, span }));
    };
    static_string(&expr, source)
}

/// Checks whether `expr` is a template with an interpolation or a directive, such as `"a${b}"`.
fn has_several_parts(expr: &Expression) -> bool {
    expr.as_template().is_some_and(|template| template.iter().any(|element| !element.is_literal()))
}
