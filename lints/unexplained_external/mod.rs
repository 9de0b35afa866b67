//! `unexplained-external`: `external = "allow"` without a comment that explains it.
//!
//! ```hcl
//! relation "reads" {
//!   to       = concept.queue
//!   external = "allow"
//! }
//! ```

use crate::diagnostic::Diagnostic;
use crate::languages::rootform::passes::{Source, SourcePass, without_comment};
use crate::lint::declare_lint;

declare_lint! {
    name: "unexplained-external",
    group: Style,
    summary: "`external = \"allow\"` without an explanatory comment",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    for emission in source.file.rules.iter().flat_map(|rule| &rule.emissions) {
        if let Some(external) = &emission.external
            && external.value.value == "allow"
            && let Some(help) = without_comment(source, external.span)
        {
            let message = "`external = \"allow\"` has no comment that explains it";
            out.push(Diagnostic::new(NAME, external.span, message).help(help));
        }
    }
}
