//! Messages of `duplicate-definition`.

pub(crate) use super::NAME;
use crate::diagnostic::{Diagnostic, Location};
use crate::span::Span;

pub(crate) const CODE: &str = "DUPLICATE_ID";

/// Reports a second definition with the same `kind`, such as "concept", and name.
pub(crate) fn duplicate(
    span: Span,
    kind: &str,
    name: &str,
    first: impl Into<Location>,
) -> Diagnostic {
    let help = match kind {
        "provider" => "combine the version constraints with a comma",
        _ => "rename or remove one of them",
    };
    Diagnostic::new(NAME, span, format!("{kind} `{name}` is already defined"))
        .related_at(first.into(), "first defined here")
        .help(help)
}

/// Reports an emission (a `context`, `relation` or `contribution` block) that repeats the block at `first`.
pub(crate) fn emission(span: Span, block_type: &str, first: Span) -> Diagnostic {
    let message = format!("another `{block_type}` block has the same name and settings");
    Diagnostic::new(NAME, span, message)
        .code(CODE)
        .related(first, "first defined here")
        .help("remove one of them")
}

/// Reports an emission that repeats the block at `first` with another `on_null` or `on_empty`. Rootform compiles both.
pub(crate) fn emission_with_other_nulls(span: Span, block_type: &str, first: Span) -> Diagnostic {
    let message = format!("another `{block_type}` block only differs in `on_null` or `on_empty`");
    Diagnostic::new(NAME, span, message)
        .label("if one of them is indeterminate, an unset `via` never proves absence")
        .related(first, "first defined here")
        .help("remove one of them, or change its `to` or `via`")
        .likely_mistake()
}

/// Reports a `generate` block that stops at the file at `path`. With `setting`, it would not.
pub(crate) fn existing_file(span: Span, path: &str, setting: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("Terragrunt stops here, since `{path}` already exists"))
        .with_subjects(path.rsplit('/').next())
        .help(format!("rename one of the files, or set `{setting}`"))
}

/// Reports a generated file with a block that a module can only have once.
pub(crate) fn generated_block(span: Span, block_type: &str, other: Location) -> Diagnostic {
    Diagnostic::new(
        NAME,
        span,
        format!("the generated file gives the module a second `{block_type}` block"),
    )
    .related_at(other, "the other block")
    .with_subjects([block_type])
    .help("remove one of them, or end the name of the generated file with `_override.tf`")
}

/// Reports a `generate` block of Terragrunt whose code has a `name`, such as `provider.aws` or `backend`, twice.
pub(crate) fn generated_twice(span: Span, name: &str) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the generated file defines `{name}` twice"))
        .with_subjects([name])
}

/// Reports a Terragrunt unit that adds a `name`, such as `provider.aws`, which its module already has.
pub(crate) fn added_by_unit(span: Span, name: &str, first: Location) -> Diagnostic {
    Diagnostic::new(NAME, span, format!("the unit adds `{name}`, which the module already has"))
        .with_subjects([name])
        .related_at(first, "first defined here")
        .help("remove one of them, or end the name of the added file with `_override.tf`")
}

/// Reports a variable file with a `name` that Terragrunt needs for its `variables` blocks.
pub(crate) fn reserved_by_terragrunt(span: Span, name: &str) -> Diagnostic {
    let new_name = name.replace("terragrunt", "unit");
    Diagnostic::new(NAME, span, format!("Terragrunt deletes `{name}` before Terraform reads it"))
        .with_subjects([name])
        .label("the name is reserved since Terragrunt 1.3")
        .help(format!("give the file another name, like `{new_name}`"))
}
