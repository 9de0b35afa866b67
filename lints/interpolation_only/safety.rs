//! Decides whether it is safe to remove a *wrapper*, which is the `"${` and `}"` around a single expression.

use super::is_string;
use crate::diagnostic::edit::Safety;
use crate::source::file_types::{Language, Semantics};
use crate::syntax::literal::is_trivia;
use crate::syntax::token::{Token, TokenKind as T};

/// Returns `Safe` if an expression means the same without its wrapper. The tokens `after` follow the wrapper.
pub(super) fn fix_safety(expression: &[Token], after: &[Token], language: &Language) -> Safety {
    // Other programs may convert the value of a wrapper to a string, which only leaves strings unchanged.
    if !wrapper_keeps_value(expression, language) && !is_string(expression) {
        return Safety::Unsafe;
    }

    // An index in an object key can make the key ambiguous, but not if it is a reference such as `var.name`.
    let is_reference = expression.get(1).is_some_and(|token| token.kind == T::Dot);
    if is_reference || !may_index_key(after) { Safety::Safe } else { Safety::Unsafe }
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

/// Checks whether the tokens `after` a value may be the rest of an object key in which it is an
/// index. `{ a["${0}"] = b }` is valid, but `{ a[0] = b }` is not.
fn may_index_key(after: &[Token]) -> bool {
    let mut kinds = after.iter().map(|token| token.kind).skip_while(|kind| is_trivia(*kind));
    if kinds.next() != Some(T::CloseBracket) {
        return false;
    }

    // Skip the rest of the traversal, and look at what follows it.
    let mut depth = 0;
    for kind in kinds {
        let is_step =
            matches!(kind, T::Dot | T::Identifier | T::Number | T::OpenBracket | T::BlockComment);
        if depth <= 0 && !is_step {
            return matches!(kind, T::Equal | T::Colon);
        }
        depth += kind.nesting();
    }
    false
}
