//! `deprecated-attribute`: an attribute that a schema, a migration or a Terraform module marks as deprecated.
//!
//! The engine reports the deprecations in schemas, with the functions in `messages.rs`. For Terraform, the pass
//! adds the migrations of the configuration, and the variables and outputs of modules:
//!
//! ```hcl
//! module "queue" {
//!   source  = "./queue"
//!   timeout = 30 # the variable `timeout` has `deprecated = "Use idle_timeout."`
//! }
//! ```
//!
//! The pass also reports the attributes of providers that are read through another value.
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/terraform/grammar/backend_settings.rs`
//! - `src/languages/terraform/providers/deprecations.rs`
//! - `src/languages/terragrunt/checks/deprecations.rs`
//! - `src/migration/custom.rs`
//! - `src/migration/terraform/mod.rs`
//! - `src/schema/tool_deprecation/mod.rs`
//! - `src/schema/validate/deprecated.rs`

mod indirect_reads;
pub(crate) mod messages;
mod modules;
mod passed_resources;

use crate::diagnostic::UnitDiagnostic;
use crate::languages::terraform::pass::deprecations::{check_backends, check_remote_states};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::migration;
use foldhash::HashSet;

declare_lint! {
    name: "deprecated-attribute",
    group: Deprecated,
    summary: "use of a deprecated attribute",
    languages: [Terraform, Nomad, Packer, Terragrunt, WithSchema],
    fix: Either,
    reported_for: File,
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    migration::offer_fixes(context);
    indirect_reads::check(context);
    check_backends(context, NAME);
    check_remote_states(context);

    let mut diagnostics = migration::custom_deprecations(context, NAME);
    diagnostics.extend(modules::deprecated_uses(context));

    // A migration may be for a variable that its module deprecates too.
    let mut reported_places = HashSet::default();
    for UnitDiagnostic { file, diagnostic } in diagnostics {
        if reported_places.insert((file, diagnostic.span)) {
            context.report(file, diagnostic);
        }
    }
}
