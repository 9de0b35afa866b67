//! `near-limit`: a value that is close to a limit of Rootform or AWS.
//!
//! ```hcl
//! concept "queue" {
//!   description = "…" # 900 of at most 1,024 bytes
//! }
//! ```
//!
//! `limit-exceeded` reports the values of Rootform that are over their limit.

mod rootform;

use crate::config::{OptionDefault, OptionEntry};
use crate::diagnostic::Diagnostic;
use crate::languages::interface::LintOptions;
use crate::languages::rootform::passes::{PresentationPass, RootPass, SourcePass};
use crate::languages::terraform::pass::{ModuleContext, ModulePass};
use crate::languages::terraform::typing::provider_rules::SizeLimit;
use crate::lint::declare_lint;
use crate::span::Span;
use crate::text::grouped;

declare_lint! {
    name: "near-limit",
    group: Limits,
    summary: "value approaching a Rootform or AWS limit",
    languages: [Rootform, Terraform],
    fix: Safe,
    options: [OptionEntry {
        name: "percent",
        default: OptionDefault::Integer { value: 80, within: 1..=100 },
        about: "report a value once it reaches this percentage of its limit",
    }],
    passes: [
        SourcePass(rootform::check_source),
        RootPass(rootform::check_root),
        PresentationPass(rootform::check_presentation),
        ModulePass(check_terraform),
    ],
}

/// Checks the policies and the user data in a Terraform module.
fn check_terraform(context: &ModuleContext<'_>) {
    let percent = percent_option(context.options);
    for size in &context.policies().sizes {
        let SizeLimit { max, unit, .. } = size.limit;
        if is_near(size.min_size, max, percent) {
            let diagnostic = near_limit(size.name_span, "this value", size.min_size, max, unit)
                .help("shorten or split it before it reaches the limit, which AWS enforces");
            context.report_in_instance(size.instance, size.file, diagnostic);
        }
    }
}

/// Returns the percentage of a limit from which values are reported.
fn percent_option(options: LintOptions<'_>) -> usize {
    usize::try_from(options.integer("percent")).unwrap_or(100)
}

/// Checks whether `count` is close to `limit` but does not exceed it.
fn is_near(count: usize, limit: usize, percent: usize) -> bool {
    count <= limit && count * 100 >= limit * percent
}

/// Returns a diagnostic such as "this message has 1,000 of at most 1,024 bytes".
fn near_limit(span: Span, subject: &str, count: usize, limit: usize, unit: &str) -> Diagnostic {
    let message = format!("{subject} has {} of at most {} {unit}", grouped(count), grouped(limit));
    Diagnostic::new(NAME, span, message)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_are_reported_from_the_percentage_on() {
        let reported = [51, 52, 64, 65].map(|count| is_near(count, 64, 80));
        assert_eq!(reported, [false, true, true, false]);
        assert!(is_near(1, 64, 1) && !is_near(0, 64, 1));
    }
}
