//! `undocumented-disclosure`: `disclose` without a comment that explains it.
//!
//! ```hcl
//! relation "reads" {
//!   external = "allow" # The queue can be in another account.
//!
//!   disclose = "report"
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::passes::{Source, SourcePass, without_comment};
use crate::lint::declare_lint;

declare_lint! {
    name: "undocumented-disclosure",
    group: Style,
    summary: "`disclose` without an explanatory comment",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for emission in source.file.rules.iter().flat_map(|rule| &rule.emissions) {
        let Some(disclose) = &emission.disclose else { continue };

        let level = &disclose.value.value;
        if level != "none"
            && let Some(help) = without_comment(source, disclose.span)
        {
            let message = format!("`disclose = \"{level}\"` has no comment that explains it");
            out.push(Diagnostic::new(NAME, disclose.span, message).help(help));
        }
    }
}
