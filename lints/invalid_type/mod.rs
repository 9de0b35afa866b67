//! The declaration of `invalid-type`. Its texts are in `messages.rs`, and it is reported by:
//!
//! - `src/languages/nomad/mod.rs`
//! - `src/languages/packer/requirements.rs`
//! - `src/languages/terraform/typing/blocks/variables.rs`
//! - `src/schema/load/attribute.rs`
//! - `src/schema/types/mod.rs`
//! - `src/semantic/types/constraint.rs`

pub(crate) mod messages;

use crate::lint::declare_lint;

declare_lint! {
    name: "invalid-type",
    group: Correctness,
    summary: "invalid type constraint",
    languages: [Terraform, Nomad, Packer, Bake],
    fix: Unsafe,
    reported_for: Unit,
    traits: [ReportsUnknownNames],
}
