//! `unexplained-external`: `external = "allow"` without a comment that explains it.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::rootform::passes::{Source, SourcePass, without_comment};

declare_lint! {
    name: "unexplained-external",
    group: Style,
    summary: "`external = \"allow\"` without a comment that explains it",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let emissions = source.file.rules.iter().flat_map(|rule| &rule.emissions);
    let external = emissions.filter_map(|emission| emission.external.as_ref());
    for field in external.filter(|field| field.value.value == "allow") {
        if let Some(help) = without_comment(source, field.span) {
            let message = "`external = \"allow\"` has no comment that explains it";
            out.push(Diagnostic::new(NAME, field.span, message).help(help));
        }
    }
}
