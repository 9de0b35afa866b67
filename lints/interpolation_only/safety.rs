//! Decides whether it is safe to remove a *wrapper*, which is the `"${` and `}"` around a single expression.

use super::is_string;
use crate::diagnostic::refusal::FixHazard;
use crate::source::file_types::{FileType, Language, Semantics};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::{EVALUATED_ROOTS, RUNTIME_ROOTS, Wrapper};

/// Returns the case in which an expression means something else without its wrapper, if there is one. `is_hcl2` says
/// whether the rest of the file shows that it's HCL 2.
pub(super) fn fix_hazard(
    wrapper: &Wrapper<'_>,
    language: &Language,
    is_hcl2: impl Fn() -> bool,
) -> Option<FixHazard> {
    // Other programs may convert the value of a wrapper to a string, which only leaves strings unchanged.
    if wrapper_keeps_value(wrapper.expression, language) || is_string(wrapper.expression) {
        return wrapper.may_disambiguate_key().then_some(FixHazard::NeedsString);
    }

    // Packer only reads HCL 2, so a name that it doesn't know is a placeholder.
    let may_need_quotes = language.name == "packer"
        || (language == FileType::HCL.language && !has_only_evaluated_names(wrapper) && !is_hcl2());
    Some(if may_need_quotes { FixHazard::NeedsQuotes } else { FixHazard::NeedsString })
}

/// Checks for a name that Nomad fills in at runtime, like `attr.kernel.name`.
pub(super) fn has_runtime_name(wrapper: &Wrapper<'_>) -> bool {
    roots(wrapper).any(|root| RUNTIME_ROOTS.contains(&root))
}

fn has_only_evaluated_names(wrapper: &Wrapper<'_>) -> bool {
    roots(wrapper).next().is_some() && roots(wrapper).all(|root| EVALUATED_ROOTS.contains(&root))
}

/// Returns the first name of each traversal in a wrapper: `a` and `c` for `"${f(a.b.d, c[0])}"`.
fn roots<'t>(wrapper: &Wrapper<'t>) -> impl Iterator<Item = &'t str> {
    let text = wrapper.around.text;
    wrapper.tokens.windows(3).filter_map(move |tokens| {
        let [previous, name, next] = tokens else { return None };
        let is_root = name.kind == TokenKind::Identifier
            && previous.kind != TokenKind::Dot
            && matches!(next.kind, TokenKind::Dot | TokenKind::OpenBracket);
        is_root.then(|| name.text(text))
    })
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
