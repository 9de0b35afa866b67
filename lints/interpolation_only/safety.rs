//! Decides whether it is safe to remove a *wrapper*, which is the `"${` and `}"` around a single expression.

use super::is_string;
use crate::diagnostic::refusal::FixHazard;
use crate::source::file_types::{FileType, Language, Semantics};
use crate::syntax::token::{Token, TokenKind};
use crate::syntax::unwrap::{EVALUATED_ROOTS, RUNTIME_ROOTS, Wrapper};

/// Returns the case in which an expression means something else without its wrapper, if there is one. `is_for_hcl1` says
/// whether the file has the signature of a program that reads HCL 1.
pub(super) fn fix_hazard(
    wrapper: &Wrapper<'_>,
    language: &Language,
    is_for_hcl1: impl Fn() -> bool,
) -> Option<FixHazard> {
    if language == FileType::HCL.language {
        return hazard_in_plain_hcl(wrapper, is_for_hcl1);
    }

    // Other programs may convert the value of a wrapper to a string, which only leaves strings unchanged.
    if wrapper_keeps_value(wrapper.expression, language) || is_string(wrapper.expression) {
        return wrapper.may_disambiguate_key().then_some(FixHazard::NeedsString);
    }

    // Packer only reads HCL 2, so a name that it doesn't know is a placeholder.
    Some(if language.name == "packer" { FixHazard::NeedsQuotes } else { FixHazard::NeedsString })
}

/// HCL 2 returns the value of a wrapper unconverted, so the quotes only matter to other readers, or in a key.
fn hazard_in_plain_hcl(wrapper: &Wrapper<'_>, is_for_hcl1: impl Fn() -> bool) -> Option<FixHazard> {
    let is_evaluated =
        is_string(wrapper.expression) || (has_only_evaluated_names(wrapper) && !is_for_hcl1());
    if !is_evaluated {
        return Some(FixHazard::NeedsQuotes);
    }
    wrapper.may_disambiguate_key().then_some(FixHazard::AmbiguousKey)
}

/// Checks for a name that Nomad fills in at runtime, like `attr.kernel.name`.
pub(super) fn has_runtime_name(wrapper: &Wrapper<'_>) -> bool {
    roots(wrapper).any(|root| RUNTIME_ROOTS.contains(&root))
}

/// Checks whether a wrapper has names, and all are like `var.a` or `local.b`. Any other name may be a placeholder.
fn has_only_evaluated_names(wrapper: &Wrapper<'_>) -> bool {
    let text = wrapper.around.text;
    let mut names = wrapper
        .tokens
        .windows(3)
        .filter(|tokens| {
            tokens[1].kind == TokenKind::Identifier
                && tokens[0].kind != TokenKind::Dot
                && tokens[2].kind != TokenKind::OpenParen
                && !matches!(tokens[1].text(text), "true" | "false" | "null")
        })
        .peekable();

    names.peek().is_some()
        && names.all(|tokens| {
            EVALUATED_ROOTS.contains(&tokens[1].text(text)) && tokens[2].kind == TokenKind::Dot
        })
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
