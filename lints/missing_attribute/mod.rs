//! `missing-attribute`: a block without a required attribute.
//!
//! The engine reports the attributes that a schema requires, with the functions in `messages.rs`. The passes add the
//! `host` of a connection, and the attributes that only the migrations of a provider know about:
//!
//! ```hcl
//! data "aws_ami" "ubuntu" {
//!   most_recent = true # needs `owners` in an upgrade to version 6 of `aws`
//! }
//! ```
//!
//! Besides its passes, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/nomad/groups.rs`
//! - `src/languages/packer/builds.rs`
//! - `src/languages/packer/requirements.rs`
//! - `src/languages/rootform/model/bodies.rs`
//! - `src/languages/table_checker/structure.rs`
//! - `src/languages/terraform/`
//! - `src/languages/terragrunt/checks/remote_state.rs`
//! - `src/schema/match_body/diagnostics.rs`
//! - `src/schema/validate/missing_attributes.rs`

mod connections;
pub(crate) mod messages;

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use crate::migration::{MigrationMatch, new_demands};

declare_lint! {
    name: "missing-attribute",
    group: Correctness,
    summary: "block missing a required attribute",
    languages: [Rootform, Terraform, Nomad, Packer, Bake, Terragrunt, WithSchema],
    codes: ["MISSING_ATTRIBUTE"],
    fix: Unsafe,
    reported_for: File,
    passes: [ModulePass(check_new_demands), ModulePass(connections::check)],
}

/// Reports the arguments that a new version of a provider needs in some cases, although its schema does not say so.
fn check_new_demands(context: &ModuleContext<'_>) {
    // `changed-default` reports the required arguments that used to have a default.
    let demands =
        new_demands(context, |migration| migration.is_required && migration.default.is_none());

    for demand in demands {
        let MigrationMatch { migration, setting, block, .. } = demand.matched;
        if !setting.items.is_empty() {
            continue;
        }

        let message = format!("missing attribute `{}`, which is now required here", setting.name);
        let missing = Diagnostic::new(NAME, block.header(), message).with_subjects([&setting.name]);
        let mut diagnostic = demand.schema_fit.adjust_error(missing);
        diagnostic.help.clone_from(&migration.help);
        context.report(block.file, diagnostic);
    }
}
