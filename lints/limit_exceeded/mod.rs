//! `limit-exceeded`: a value that is too large. For Rootform, the engine reports it with the functions
//! in `messages.rs`.
//!
//! ```hcl
//! resource "aws_instance" "web" {
//!   user_data = file("setup.sh") # has more than 16,384 bytes
//! }
//! ```
//!
//! Besides its pass, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/languages/rootform/model/manifest.rs`
//! - `src/languages/rootform/model/policy.rs`
//! - `src/languages/rootform/root/pack_limits.rs`
//! - `src/languages/rootform/typing/limits.rs`
//! - `src/languages/terragrunt/checks/instances.rs`

pub(crate) mod messages;

use crate::diagnostic::{Diagnostic, Severity};
use crate::languages::terraform::pass::policies::LimitedSize;
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::typing::provider_rules::SizeLimit;
use crate::lint::declare_lint;
use crate::text::grouped;

declare_lint! {
    name: "limit-exceeded",
    group: Correctness,
    summary: "value exceeding a Rootform or AWS limit",
    languages: [Rootform, Terraform, Terragrunt],
    codes: ["INVALID_EXPRESSION", "INVALID_REFERENCE", "POLICY_INVALID"],
    fix: Safe,
    reported_for: File,
    passes: [ModulePass(check_sizes)],
}

/// Checks the values in a Terraform module whose size AWS limits.
fn check_sizes(context: &ModuleContext<'_>) {
    for &LimitedSize { file, name_span: name, min_size, limit, instance } in context.limited_sizes()
    {
        // Parts of the value may be unknown, so only its minimum size is known.
        if min_size <= limit.max {
            continue;
        }

        let SizeLimit { subject, unit, max, is_hard_limit, .. } = limit;
        let max = grouped(max);
        let size = grouped(min_size);
        let message = format!("{subject} must have at most {max} {unit}, found {size}");

        // Exceeding a limit that AWS raises on request is only a warning.
        let diagnostic =
            Diagnostic::new(NAME, name, message).at_most(Severity::error_if(is_hard_limit));
        context.report_in_instance(instance, file, diagnostic);
    }
}
