//! The declaration of `invalid-source`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-source",
    group: Correctness,
    summary: "invalid module or provider source, or missing module directory",
    languages: [Terraform, Terragrunt],
    reported_for: Unit,
    is_explained_by_tags: true,
}
