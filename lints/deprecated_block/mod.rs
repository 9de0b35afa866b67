//! `deprecated-block`: a block whose type a schema or a migration marks as deprecated.
//!
//! ```hcl
//! server { … }                                 # its schema has `replaced_by = "listener"`
//! resource "aws_s3_bucket_object" "logo" { … } # use `aws_s3_object` instead
//! ```
//!
//! In plain HCL, `src/schema/validate/deprecated.rs` does the whole check, including the fix, while it compares a file
//! with its schema.
//!
//! In Terraform, the provider's schema has the deprecations, and the pass below adds the fixes, the backends, the archived
//! providers, and the migrations of the configuration.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/packer/components.rs`
//! - `src/languages/terraform/`
//! - `src/migration/custom.rs`
//! - `src/schema/tool_deprecation/mod.rs`
//! - `src/schema/validate/deprecated.rs`

pub(crate) mod messages;

mod archived;

use crate::diagnostic::UnitDiagnostic;
use crate::languages::terraform::pass::deprecations::check_backends;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::migration;

declare_lint! {
    name: "deprecated-block",
    group: Deprecated,
    summary: "use of a deprecated block",
    languages: [Terraform, Nomad, Packer, WithSchema],
    fix: Either,
    reported_for: File,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    migration::offer_fixes(context);
    check_backends(context, NAME);
    archived::check(context);

    for UnitDiagnostic { file, diagnostic } in migration::custom_deprecations(context, NAME) {
        context.report(file, diagnostic);
    }
}
