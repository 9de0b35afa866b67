//! Converts the value of a deprecated argument to the form that its replacement expects.

use crate::eval::Number;
use crate::providers::migrations::Conversion;
use crate::source::text::line_break;
use crate::syntax::document::Node;
use crate::syntax::parse::unwrapped;
use crate::terraform::pass::ModuleContext;
use crate::types::{Type, constant_bool, convert, infer_constant};
use hcl_edit::expr::Expression;

/// Returns the source text of the new value, or `None` if the conversion does not cover the old value.
pub(super) fn converted(
    argument: Node<'_>,
    conversion: Conversion,
    context: &ModuleContext<'_>,
) -> Option<String> {
    let can_copy = match conversion {
        Conversion::Any => true,
        Conversion::NotNull => is_always(argument, Type::is_never_null, context),
        Conversion::NotEmpty => is_always(argument, is_set, context),
        Conversion::Document => {
            // Callers in other repositories often pass `""` for no document.
            context.value_of(argument).is_never_empty() && is_always(argument, is_set, context)
        }
        Conversion::Keys(count) => argument.entries()?.len() >= count,
        Conversion::Literal { old, new } => {
            return is_constant(argument, old).then(|| format!("\"{new}\""));
        }
        Conversion::Switch { on, off } => return switch(argument, on, off),
        Conversion::Date => return timestamp(argument),
        Conversion::Url { scheme } => return url(argument, scheme),
    };
    can_copy.then(|| argument.text(argument.value_span()).to_owned())
}

/// Checks whether an argument has the value `text`, if that is converted to a string. `0`, `0.0` and `"0"` all do
/// for `"0"`. A reference does not count, since the fix would remove it.
pub(super) fn is_constant(argument: Node<'_>, text: &str) -> bool {
    let value = convert(&infer_constant(argument).of, &Type::STRING);
    value.is_ok_and(|value| value.as_str() == Some(text))
}

/// Checks whether all values that an argument can have pass a test.
fn is_always(argument: Node<'_>, test: fn(&Type) -> bool, context: &ModuleContext<'_>) -> bool {
    let value = context.value_of(argument);
    if value.is_constant() {
        return test(&value);
    }

    let possible = context.possible_values_at(argument.file, argument.value_span());
    possible.is_some_and(|values| values.iter().all(test))
}

/// Checks that a value is none of `null`, `""` and 0, which the old arguments treat as not set. Booleans are
/// rejected too, since these arguments take strings or numbers.
fn is_set(value: &Type) -> bool {
    value.is_never_null()
        && !matches!(value.as_str(), Some("" | "0"))
        && !value.as_number().is_some_and(Number::is_zero)
        && value.as_bool().is_none()
}

/// Turns a boolean into one of the strings `on` and `off`. For example, `var.enabled` becomes
/// `var.enabled ? "Enabled" : "Disabled"`.
fn switch(argument: Node<'_>, on: &str, off: &str) -> Option<String> {
    if let Some(is_on) = constant_bool(argument) {
        return Some(format!("\"{}\"", if is_on { on } else { off }));
    }

    let written = argument.text(argument.value_span());
    let condition = match argument.tree()?.expression() {
        // A heredoc must be followed by a line break, so the `?` cannot be appended.
        Expression::HeredocTemplate(_) => return None,
        Expression::Conditional(_) => format!("({written})"),
        _ => written.to_owned(),
    };
    Some(format!("{condition} ? \"{on}\" : \"{off}\""))
}

/// Turns `"2030-01-31"` into `"2030-01-31T00:00:00Z"`.
fn timestamp(argument: Node<'_>) -> Option<String> {
    let date = argument.literal()?.text;
    let is_date =
        date.len() == 10 && date.bytes().all(|byte| byte.is_ascii_digit() || byte == b'-');
    is_date.then(|| format!("\"{date}T00:00:00Z\""))
}

/// Moves the scheme of a URL to a separate argument. For example, `"https://example.com"` becomes
/// `"example.com"`, followed by the line `protocol = "https"` if `scheme_argument` is `protocol`.
fn url(argument: Node<'_>, scheme_argument: &str) -> Option<String> {
    let tree = argument.tree()?;
    let string = unwrapped(tree.expression());
    if !matches!(string, Expression::String(_) | Expression::StringTemplate(_)) {
        return None;
    }

    let written = argument.text(tree.span_of(string));
    for scheme in ["https", "http"] {
        if let Some(rest) = written.strip_prefix(&format!("\"{scheme}://")) {
            let line_break = line_break(argument.document().text());
            return Some(format!("\"{rest}{line_break}{scheme_argument} = \"{scheme}\""));
        }
    }

    // A host without a scheme stays as it is. It must be a literal, as an interpolation could add a scheme.
    let host = argument.literal()?.text;
    (!host.is_empty() && !host.contains(':')).then(|| written.to_owned())
}
