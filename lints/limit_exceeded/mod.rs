//! `limit-exceeded`: a value that is too large. For Rootform, the engine reports it with the functions
//! in `messages.rs`.

pub(crate) mod messages;

use crate::diagnostic::{Diagnostic, Severity};
use crate::lint::declare_lint;
use crate::terraform::pass::{ModuleContext, ModulePass};
use crate::terraform::policies::Size;
use crate::text::grouped;

declare_lint! {
    name: "limit-exceeded",
    group: Correctness,
    summary: "value that exceeds a limit of Rootform or AWS",
    languages: [Rootform, Terraform],
    codes: ["INVALID_EXPRESSION", "INVALID_REFERENCE", "POLICY_INVALID"],
    fix: Safe,
    reported_for: File,
    passes: [ModulePass(check_sizes)],
}

/// Checks the policies and the user data in a Terraform module.
fn check_sizes(context: &ModuleContext<'_>) {
    for Size { place, least, limit } in
        context.policies().sizes.iter().filter(|size| size.least > size.limit.max)
    {
        let message = format!(
            "{} must have at most {} {}, found {}",
            limit.what,
            grouped(limit.max),
            limit.unit,
            grouped(*least)
        );
        let diagnostic = Diagnostic::new(NAME, place.span, message);
        context.report(place.file, diagnostic.at_most(Severity::error_if(limit.is_fixed)));
    }
}
