//! Shortens an expression for a help that shows the user's code.

use super::identifiers::plain_reference;
use crate::syntax::document::ValueTree;
use crate::syntax::parse::{builtin_name, unwrapped};
use hcl_edit::expr::Expression;

/// Returns the names in an expression, with `…` for everything else: `var.ports`, `file(…)` or `"…"`. Literals are
/// omitted because they can be secret.
pub(crate) fn abbreviate(source: &str) -> String {
    let Some(tree) = ValueTree::of_text(source) else { return "…".to_owned() };
    if let Some(names) = plain_reference(tree.expression()) {
        return names.join(".");
    }

    match unwrapped(tree.expression()) {
        Expression::Variable(name) => name.as_str().to_owned(),
        Expression::FuncCall(call) => match builtin_name(call) {
            Some(name) => format!("{name}(…)"),
            None => "…".to_owned(),
        },
        Expression::String(_) | Expression::StringTemplate(_) => "\"…\"".to_owned(),
        Expression::Array(_) => "[…]".to_owned(),
        Expression::Object(_) => "{ … }".to_owned(),
        _ => "…".to_owned(),
    }
}
