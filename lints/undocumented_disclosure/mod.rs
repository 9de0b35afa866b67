//! `undocumented-disclosure`: `disclose` without a comment that explains it.

use crate::diagnostic::Diagnostic;
use crate::lint::declare_lint;
use crate::rootform::passes::{Source, SourcePass, without_comment};

declare_lint! {
    name: "undocumented-disclosure",
    group: Style,
    summary: "`disclose` without a comment that explains it",
    languages: [Rootform],
    passes: [SourcePass(check)],
}

fn check(source: &Source<'_, '_>, out: &mut Vec<Diagnostic>) {
    let emissions = source.file.rules.iter().flat_map(|rule| &rule.emissions);
    let disclose = emissions.filter_map(|emission| emission.disclose.as_ref());
    for field in disclose.filter(|field| field.value.value != "none") {
        if let Some(help) = without_comment(source, field.span) {
            let value = &field.value.value;
            let message = format!("`disclose = \"{value}\"` has no comment that explains it");
            out.push(Diagnostic::new(NAME, field.span, message).help(help));
        }
    }
}
