//! The declaration of `missing-companion`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "missing-companion",
    group: Schema,
    summary: "attribute that is set without another one that it requires",
    languages: [Terraform, Bake, WithSchema],
    reported_for: File,
}
