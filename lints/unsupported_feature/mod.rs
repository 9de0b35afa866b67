//! `unsupported-feature`: a feature that no allowed version of Terraform or OpenTofu has.
//!
//! ```hcl
//! terraform {
//!   required_version = "~> 1.3.0"
//! }
//!
//! output "is_test" {
//!   value = strcontains(terraform.workspace, "test") # needs Terraform 1.5
//! }
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/semantic/types/infer/operators.rs`

mod empty_defaults;
pub(crate) mod messages;
mod releases;
mod winrm;

use crate::diagnostic::Diagnostic;
use crate::languages::terraform::feature_uses::{Feature, FeatureUse, find_feature_uses};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::lint::declare_lint;
use releases::{report_with_cause, unsupported_feature};

declare_lint! {
    name: "unsupported-feature",
    group: Suspicious,
    summary: "feature unavailable in every allowed Terraform version",
    languages: [Terraform, Nomad],
    reported_for: Unit,
    traits: [BlocksFixes],
    passes: [ModulePass(check)],
}

fn check(context: &ModuleContext<'_>) {
    let toolchain = context.toolchain();
    if !toolchain.has_known_limit() || context.module.may_be_overridden() {
        return;
    }

    for feature_use in find_feature_uses(context, &|since| toolchain.lacks(since)) {
        report(&feature_use, context);
    }
    empty_defaults::check(context);
    winrm::check(context);
}

fn report(feature_use: &FeatureUse, context: &ModuleContext<'_>) {
    let &FeatureUse { ref feature, since, file, span } = feature_use;
    let diagnostic_at = |span| unsupported_feature(since, feature, span, context);

    let diagnostic = match feature {
        Feature::Named(_) => diagnostic_at(span),
        Feature::OpenValidation { variable, .. } => {
            // The diagnostic at the reference supersedes the diagnostic at the header of the variable.
            let variable = &context.module.declarations[*variable];
            context.report(variable.file, diagnostic_at(variable.header).superseded());

            let header = context.location(variable.file, variable.header, file);
            diagnostic_at(span).superseding(header, "in this variable")
        }
        Feature::ShortCircuit { reference, result_for_null } => {
            let tool = context.toolchain().tool();
            let Some(release) = since.for_tool(tool) else { return };

            Diagnostic::new(NAME, span, format!("this fails if `{reference}` is `null`"))
                .label(format!("before {tool} {release}, both operands are evaluated"))
                .help(format!("write `{reference} == null ? {result_for_null} : …`"))
        }
    };
    report_with_cause(diagnostic, since, file, context);
}
