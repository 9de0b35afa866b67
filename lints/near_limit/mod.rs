//! `near-limit`: a value that is close to a limit of a schema, Rootform, or AWS.
//!
//! ```hcl
//! concept "queue" {
//!   description = "…" # 900 of at most 1,024 bytes
//! }
//! ```
//!
//! `limit-exceeded` reports the values of Rootform that are over their limit.
//!
//! Besides its passes, these modules report it, with the texts in `messages.rs`:
//!
//! - `src/schema/validate/near_caps.rs`

pub(crate) mod messages;
mod rootform;

use crate::config::{OptionDefault, OptionEntry};
use crate::languages::interface::{LintOptions, Options};
use crate::languages::rootform::passes::{PresentationPass, RootPass, SourcePass};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::typing::provider_rules::SizeLimit;
use crate::lint::declare_lint;
use messages::{Threshold, near_limit};

declare_lint! {
    name: "near-limit",
    group: Limits,
    summary: "value approaching a schema, Rootform, or AWS limit",
    languages: [Rootform, Terraform, WithSchema],
    fix: Safe,
    options: [OptionEntry {
        name: "percent",
        default: OptionDefault::Integer { value: 80, within: 1..=100 },
        about: "report a value once it reaches this percentage of its limit",
    }],
    reported_for: File,
    passes: [
        SourcePass(rootform::check_source),
        RootPass(rootform::check_root),
        PresentationPass(rootform::check_presentation),
        ModulePass(check_terraform),
    ],
}

impl Threshold {
    /// Reads the `percent` option from the options of all lints.
    pub(crate) fn of(options: &Options) -> Self {
        Self::of_lint(DECLARATION.options_in(options))
    }

    fn of_lint(options: LintOptions<'_>) -> Self {
        Self { percent: usize::try_from(options.integer("percent")).unwrap_or(100) }
    }
}

impl Default for Threshold {
    fn default() -> Self {
        Self::of(&Options::default())
    }
}

/// Checks the policies and the user data in a Terraform module.
fn check_terraform(context: &ModuleContext<'_>) {
    let threshold = Threshold::of_lint(context.options);
    for size in context.limited_sizes() {
        let SizeLimit { max, unit, is_hard_limit, is_often_filled, .. } = size.limit;
        if is_often_filled || !threshold.is_near(size.min_size, max) {
            continue;
        }

        let help = if is_hard_limit {
            "shorten or split it before it reaches the limit, which AWS enforces"
        } else {
            "shorten it, or ask AWS to raise the quota"
        };
        let diagnostic = near_limit(size.name_span, "this value", size.min_size, max, unit);
        context.report_in_instance(size.instance, size.file, diagnostic.help(help));
    }
}
