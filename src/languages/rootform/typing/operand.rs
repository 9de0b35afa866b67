//! Names of expressions for messages.

use super::{PATH_ROOTS, form};
use crate::semantic::condition::expr::{Expr, Kind};

/// Returns the name of an expression, as in "found a number".
pub(super) fn noun(expr: &Expr) -> String {
    let expr = expr.bare();
    match &expr.kind {
        Kind::String(_) => "a string".to_owned(),
        Kind::Bool(_) => "a boolean".to_owned(),
        Kind::Integer(_) => "a number".to_owned(),
        Kind::Traversal(traversal) if traversal.steps.is_empty() => "a name".to_owned(),
        Kind::Traversal(traversal) if PATH_ROOTS.contains(&&*traversal.root.text) => {
            "a traversal".to_owned()
        }
        Kind::Traversal(_) => "a reference".to_owned(),
        Kind::Not(_) => "a negation".to_owned(),
        Kind::Binary(binary) if binary.operator.is_logical() => {
            format!("an expression with `{}`", binary.operator.as_str())
        }
        Kind::Binary(_) => "a comparison".to_owned(),
        Kind::Call(_) => "a function call".to_owned(),
        Kind::Paren(inner) | Kind::Wrapper(inner) => noun(inner),
        Kind::Rejected(form) => form::noun(*form).to_owned(),
    }
}
