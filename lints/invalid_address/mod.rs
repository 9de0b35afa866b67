//! The declaration of `invalid-address`. The engine reports it with the functions in `messages.rs`.

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-address",
    group: Correctness,
    summary: "invalid address in `depends_on`, `lifecycle`, `moved`, and the like",
    languages: [Terraform],
    fix: Unsafe,
    reported_for: Unit,
}
