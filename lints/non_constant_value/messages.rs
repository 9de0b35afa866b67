//! Messages of `non-constant-value`.

pub(crate) use super::NAME;
use crate::diagnostic::Diagnostic;
use crate::diagnostic::name_remedies::name_remedy;
use crate::span::Span;

/// Reports a reference in the value of `name`.
pub(crate) fn reference(span: Span, name: &str) -> Diagnostic {
    not_constant(span, name, "a reference")
}

/// Reports a call of a function in the value of `name`.
pub(crate) fn call(span: Span, name: &str) -> Diagnostic {
    not_constant(span, name, "a function call")
}

fn not_constant(span: Span, name: &str, found: &str) -> Diagnostic {
    let message = format!("expected a constant for `{name}`, found {found}");
    Diagnostic::new(NAME, span, message).help_if_any(name_remedy("constant", name))
}

/// Reports a `variable` without `const` that the value of `name` depends on.
pub(crate) fn lacks_const(span: Span, name: &str, variable: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("`{name}` uses `{variable}`, which needs `const = true`"))
        .help(format!("write the value itself, or add `const = true` to `{variable}`"))
}

/// Reports a reference to a resource or a module in a value that `init` needs.
pub(crate) fn not_known_yet(span: Span, name: &str) -> Diagnostic {
    let message = format!("`{name}` must be known during `init`");
    Diagnostic::new(NAME, span, message)
        .label("only known in a plan")
        .help("write the value itself")
}

/// Like [`only_in_opentofu`], for a setting that the repository also passes to `init`.
pub(crate) fn replaced_at_init(span: Span, name: &str) -> Diagnostic {
    only_in_opentofu(span, name)
        .help("`init -backend-config` already replaces this setting, so you can remove it here")
        .caution()
}

/// Reports a computed setting of a backend.
pub(crate) fn only_in_opentofu(span: Span, name: &str) -> Diagnostic {
    let message = format!("Terraform needs a constant for `{name}`");
    Diagnostic::new(NAME, span, message)
        .label("only OpenTofu 1.8 and later evaluate this")
        .help("set it with `init -backend-config`, or move the block to a `*.tofu` file")
        .likely_mistake()
}
