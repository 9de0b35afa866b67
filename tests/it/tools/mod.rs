//! Nomad, Packer, Bake and Terragrunt.
//!
//! Each `*.txt` has cases, which `real_tools` also gives to the tool. Fields are separated by ` | `, and
//! `; ` is a line break. A line with `=` has the paths and texts of the files of the following cases. A
//! case has a verdict with a lint, the text for the `@` in the first file, and further files.
//!
//! | Verdict | `rf` | The offline command of the tool |
//! | --- | --- | --- |
//! | `ok` | nothing | accepts |
//! | `error` | error | rejects |
//! | `warning` | warning | accepts |
//! | `rejected` | warning | rejects |
//! | `later` | error | accepts, but a run would fail |

mod editor;
mod files;

use crate::helpers::lint_sources::lint;
use crate::helpers::program::TestDir;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use std::collections::BTreeSet;

pub(crate) const NOMAD: &str = include_str!("nomad.txt");
pub(crate) const PACKER: &str = include_str!("packer.txt");
pub(crate) const STACK: &str = include_str!("stack.txt");
pub(crate) const BAKE: &str = include_str!("bake.txt");
pub(crate) const TERRAGRUNT: &str = include_str!("terragrunt.txt");

#[derive(Clone, Debug)]
pub(crate) struct Case {
    pub(crate) line: &'static str,
    files: Vec<(&'static str, String)>,
}

/// Reads alternating paths and texts.
fn files(line: &str) -> Vec<(&str, String)> {
    let fields: Vec<_> = line.split(" | ").collect();
    fields.chunks_exact(2).map(|pair| (pair[0], pair[1].replace("; ", "\n") + "\n")).collect()
}

fn borrowed<'a>(files: &'a [(&str, String)]) -> Vec<(&'a str, &'a str)> {
    files.iter().map(|(path, text)| (*path, &**text)).collect()
}

pub(crate) fn cases(table: &'static str) -> Vec<Case> {
    let (mut all, mut common) = (Vec::new(), Vec::new());
    for line in table.lines().filter(|line| !line.is_empty()) {
        if let Some(line) = line.strip_prefix("= ") {
            common = files(line);
        } else {
            let (mut own, mut files) = (files(line), common.clone());
            files[0].1 = files[0].1.replace('@', &own.remove(0).1);
            all.push(Case { line, files: [files, own].concat() });
        }
    }
    all
}

impl Case {
    pub(crate) fn write(&self) -> TestDir {
        TestDir::new(&borrowed(&self.files))
    }
}

/// Returns the levels and lints of the diagnostics that are not about style.
fn reported(dir: &TestDir, args: &[&str]) -> Vec<String> {
    let run = dir.rf(&[&["lint", "--format", "json"], args].concat());
    let report: serde_json::Value = serde_json::from_str(&run.out).expect(&run.err);
    let all = report["diagnostics"].as_array().unwrap().iter().filter(|it| it["group"] != "style");
    let all: BTreeSet<_> =
        all.map(|it| format!("{} {}", it["level"], it["lint"]).replace('"', "")).collect();
    all.into_iter().collect()
}

fn all_cases() -> Vec<Case> {
    [NOMAD, PACKER, BAKE, TERRAGRUNT, STACK].into_iter().flat_map(cases).collect()
}

#[test]
fn each_mistake_is_reported_by_one_lint() {
    let wrong = all_cases().into_iter().filter_map(|case| {
        let expected =
            case.line.split(" | ").next()?.replace("rejected", "warning").replace("later", "error");
        let found = reported(&case.write(), &[]).join(", ");
        (found != expected.trim_start_matches("ok"))
            .then(|| format!("{}\n  found: {found}\n", case.line))
    });
    let wrong: String = wrong.collect();
    assert!(wrong.is_empty(), "{wrong}");
}

proptest! {
    #![proptest_config(crate::helpers::cases::config())]

    #[test]
    fn cycles_are_reported_exactly_if_there_is_one(next in prop::collection::vec(0..40_usize, 1..30)) {
        let value = |to: usize| if to < next.len() { format!("[local.a{to}]") } else { "1".to_owned() };
        let lines: Vec<_> = next.iter().enumerate().map(|(at, to)| format!("a{at} = {}\n", value(*to))).collect();
        let has_cycle = (0..next.len()).any(|at| (0..=next.len()).try_fold(at, |at, _| next.get(at).copied()).is_some());
        for name in ["a.nomad", "a.pkr.hcl", "terragrunt.hcl"] {
            let found = lint(&[(name.into(), format!("locals {{\n{}}}\n", lines.concat()))].into());
            prop_assert_eq!(found.values().flatten().any(|it| it.lint == "reference-cycle"), has_cycle);
        }
    }

    #[test]
    fn diagnostics_of_damaged_files_are_in_their_text(mut case in select(all_cases()), at: Index, new in "[é\"{}.= \n]{0,2}") {
        let text = &mut case.files[0].1;
        let at = at.index(text.len());
        text.replace_range(at..=at, &new);
        let sources = case.files.into_iter().map(|(path, text)| (path.into(), text)).collect();
        for (path, found) in lint(&sources) {
            prop_assert!(found.iter().all(|it| sources[&path].get(it.span.range()).is_some()));
        }
    }
}
