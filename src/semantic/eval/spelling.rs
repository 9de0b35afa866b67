//! Writes a constant string as a literal, with the escapes that its author chose.

use super::{Constant, Value, evaluate, static_string};
use crate::syntax::escape::in_quotes;
use crate::syntax::parse::unwrapped;
use crate::syntax::reach::visit_parts;
use hcl_edit::Span as _;
use hcl_edit::expr::Expression;

/// Returns the quoted literal for the constant `expr` in `text`, whose value is `string`.
///
/// Returns `None` if an escape like `\u00a0` might turn into a character that a reader can't see.
pub(crate) fn as_literal(expr: &Expression, text: &str, string: &str) -> Option<String> {
    if let Some(literal) = find_literal(text, expr, string) {
        return Some(literal.to_owned());
    }

    let source = text.get(expr.span()?)?;
    let may_lose_escape = !string.is_ascii() && (source.contains("\\u") || source.contains("\\U"));
    (!may_lose_escape).then(|| in_quotes(string))
}

/// Returns the source of the quoted literal that the constant `expr` takes its `string` from.
fn find_literal<'t>(text: &'t str, expr: &Expression, string: &str) -> Option<&'t str> {
    // The other branch can spell the same string differently.
    if let Expression::Conditional(conditional) = unwrapped(expr)
        && let Constant::Known(Value::Bool(holds)) = evaluate(&conditional.cond_expr, text)
    {
        let branch = if holds { &conditional.true_expr } else { &conditional.false_expr };
        return find_literal(text, branch, string);
    }

    let mut found = None;
    visit_parts(expr, &mut |part, _| {
        if found.is_none()
            && matches!(part, Expression::String(_))
            && static_string(part, text).as_deref() == Ok(string)
        {
            found = part.span();
        }
    });
    text.get(found?)
}
