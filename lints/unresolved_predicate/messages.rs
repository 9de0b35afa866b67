//! Messages of `unresolved-predicate`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::{Edit, Fix};
use crate::span::Span;
use crate::text::shorten;

fn error(span: Span, message: String) -> Diagnostic {
    Diagnostic::new(NAME, span, message).code("PREDICATE_UNRESOLVED")
}

/// Reports a value where a condition is needed. `found` is its source in backticks, or a noun such as "a string".
pub(crate) fn not_a_condition(span: Span, found: &str) -> Diagnostic {
    error(span, format!("expected a comparison or a boolean literal, found {found}"))
        .help("write a comparison such as `source.name == \"main\"`")
}

/// Returns the help for a path that is used as a condition, although its value is a `noun` such as "string".
pub(crate) fn not_a_boolean(noun: &str) -> String {
    format!("compare this {noun} with a value; a condition cannot ask whether a value is set")
}

/// Reports an operand that is not a single value, such as "a comparison". `intended` is the
/// expression that was probably meant.
pub(crate) fn operand(
    span: Span,
    operator: &str,
    found: &str,
    intended: Option<&str>,
) -> Diagnostic {
    let message = format!("expected a literal or an attribute for `{operator}`, found {found}");
    let help = match intended {
        Some(intended) => format!("write `{intended}`"),
        None => "combine conditions with `&&` and `||`".to_owned(),
    };
    error(span, message).help(help)
}

/// Reports parentheses around an operand, as in `(source.a)`. `inner` is the source between them.
pub(crate) fn parentheses(span: Span, operator: &str, inner: &str) -> Diagnostic {
    error(span, format!("unexpected parentheses around an operand of `{operator}`"))
        .fix(Fix::unsafe_edits("remove the parentheses", [Edit::replace(span, inner)]))
}

/// Reports an operand such as `!source.a`. `intended` is the comparison that was probably meant.
pub(crate) fn negated_operand(span: Span, operand: &str, intended: Option<&str>) -> Diagnostic {
    let message = format!("`!` applies only to `{operand}`, not to the comparison");
    let help = match intended {
        Some(intended) => format!("write `{intended}`"),
        None => "put the comparison in parentheses".to_owned(),
    };
    error(span, message).help(help)
}

/// Reports a condition that is compared with `literal`. `equivalent` has the same meaning as the whole comparison.
pub(crate) fn compared_with_boolean(span: Span, literal: bool, equivalent: String) -> Diagnostic {
    let title = format!("write `{}`", shorten(&equivalent));
    error(span, format!("a condition cannot be compared with `{literal}`"))
        .fix(Fix::unsafe_edits(title, [Edit::replace(span, equivalent)]))
}

/// Reports chained comparisons such as `1 < x < 5`. `split` is the edit that splits them.
pub(crate) fn chained(span: Span, split: Option<Edit>) -> Diagnostic {
    const TITLE: &str = "split the comparison into two";
    let diagnostic = error(span, "comparison operators cannot be chained".to_owned());
    match split {
        Some(edit) => diagnostic.fix(Fix::unsafe_edits(TITLE, [edit])),
        None => diagnostic.help(TITLE),
    }
}
