//! Decides whether it is safe to remove a *wrapper*, which is the `"${` and `}"` around a single expression.

use super::is_string;
use crate::diagnostic::edit::Safety;
use crate::source::file_types::{Language, Semantics};
use crate::syntax::token::Token;
use crate::syntax::unwrap::Wrapper;

/// Returns `Safe` if an expression means the same without its wrapper.
pub(super) fn fix_safety(wrapper: &Wrapper<'_>, language: &Language) -> Safety {
    // Other programs may convert the value of a wrapper to a string, which only leaves strings unchanged.
    if !wrapper_keeps_value(wrapper.expression, language) && !is_string(wrapper.expression) {
        return Safety::Unsafe;
    }
    if wrapper.may_disambiguate_key() { Safety::Unsafe } else { Safety::Safe }
}

/// Checks whether a wrapper in this language is known to have the value of its `expression`, whatever its type is.
fn wrapper_keeps_value(expression: &[Token], language: &Language) -> bool {
    match language.name {
        // Packer does not know a bare name as in `"${name}"`, so another program must be replacing it.
        "packer" => expression.len() > 1,
        "bake" | "terragrunt" => true,
        // `terraform fmt` removes these interpolations too.
        _ => language.semantics == Semantics::Terraform,
    }
}
