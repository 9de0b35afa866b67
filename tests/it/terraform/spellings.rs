//! Two spellings of the same code get the same diagnostics and fixes.

use super::structure::{cases_in, files_of};
use crate::helpers::lint_sources::lint;

/// Returns the severity of each diagnostic of one lint in a case, and whether it has a fix.
fn findings(case: &str, name: &str) -> Vec<String> {
    let sources = files_of(case).into_iter().map(|(name, text)| (name.into(), text)).collect();
    let all: Vec<_> = lint(&sources).into_values().flatten().collect();
    assert!(all.iter().all(|found| found.lint != "syntax-error"), "{case}");

    let of_lint = all.iter().filter(|found| found.lint == name);
    of_lint.map(|found| format!("mild: {:?}, fix: {}", found.mild, found.fix.is_some())).collect()
}

#[test]
fn both_spellings_have_the_same_findings() {
    let mut failures = Vec::new();
    for (verdict, case) in cases_in(include_str!("spellings.txt")) {
        let (before, rest) = case.split_once('«').unwrap();
        let (spellings, after) = rest.split_once('»').unwrap();
        let (is_reported, name) = (verdict.starts_with('+'), &verdict[1..]);

        let all: Vec<_> = spellings
            .split('¦')
            .map(|it| findings(&format!("{before}{it}{after}"), name))
            .collect();
        if all[0].is_empty() == is_reported || all.iter().any(|found| *found != all[0]) {
            failures.push(format!("{verdict} {case}\n  {all:?}"));
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
