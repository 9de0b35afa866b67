//! Runs each case in other forms, so that a check cannot work for its example and be silent elsewhere.
//! `README.md` in the directory above lists the variations.

mod diffs;
pub(crate) mod exceptions;
mod failed_values;
mod gates;
mod hook;
mod instances;
pub(crate) mod misquoted;
mod repository;
mod rewrite;
mod secrets;
mod used_files;

use crate::helpers::mdtest::{Case, Variant};
use repository::{Diagnostic, Report, Repository};
use rewrite::Rewritten;
use secrets::Secrecy;
use std::collections::{BTreeMap, BTreeSet};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::Path;
use std::sync::Mutex;

/// One in so many cases is in the sample that `cargo test` runs.
const SAMPLE: u64 = 64;

/// The start of the names of the cases that are in each sample. Together, they have all kinds of variations.
const ALWAYS_VARIED: &str = "variations/all_kinds";

/// The lints whose diagnostics hide other errors until they're fixed.
const HIDING_LINTS: [&str; 2] = ["legacy-syntax", "syntax-error"];

/// The kinds of variations, each with the least number that all cases must have. With fewer, a
/// pattern no longer matches the cases.
const KINDS: [(&str, usize); 29] = [
    ("affected", 1000),
    ("declared values", 5),
    ("default path", 1000),
    ("failed value", 100),
    ("fixes", 1000),
    ("hook", 1000),
    (hook::DELETION, 300),
    (hook::LIKELY_MISTAKE, 1000),
    ("ignored values", 5),
    (instances::FAILING_COPY, 30),
    (instances::VALID_COPY, 10),
    ("kept comments", 1000),
    ("line suppression", 50),
    ("literal from a variable file", 30),
    ("literal from a local value", 30),
    ("moved values", 5),
    ("named causes", 1000),
    ("newer lock file", 50),
    ("one directory", 100),
    ("one file", 1000),
    ("one lint", 1000),
    ("open constraint", 50),
    ("secret after a migration", 15),
    ("secret file", 15),
    ("secret in a diff", 100),
    ("secret local value", 5),
    ("secret variable", 10),
    ("used file", 200),
    ("values by flag", 3),
];

/// The number of variations that have run, by their kinds.
static COUNTS: Mutex<BTreeMap<&str, usize>> = Mutex::new(BTreeMap::new());

pub(crate) fn applies_to(case: &Case) -> bool {
    case.variants.iter().any(can_be_copied)
}

fn can_be_copied(variant: &Variant) -> bool {
    variant.links.is_empty()
}

/// Checks whether `cargo test` varies a case. `PROPTEST_RNG_SEED` selects another sample.
pub(crate) fn is_in_sample(case: &Case) -> bool {
    let mut hasher = DefaultHasher::new();
    (&case.name, std::env::var("PROPTEST_RNG_SEED").ok()).hash(&mut hasher);
    case.name.starts_with(ALWAYS_VARIED) || hasher.finish().is_multiple_of(SAMPLE)
}

/// Checks that each kind has run often enough, after the sample or after all cases.
pub(crate) fn assert_counts(is_sample: bool) {
    let counts = COUNTS.lock().unwrap();
    if !is_sample {
        for (kind, count) in counts.iter() {
            eprintln!("{count:6} variations: {kind}");
        }
    }

    for (kind, least) in KINDS {
        let least = if is_sample { 1 } else { least };
        assert!(
            counts.get(kind).is_some_and(|count| *count >= least),
            "expected {least} of the kind `{kind}`"
        );
    }
}

/// Runs all variations of a case. The error lists those that fail.
pub(crate) fn run(case: &Case) -> Result<(), String> {
    let mut failures = Vec::new();
    for variant in case.variants.iter().filter(|variant| can_be_copied(variant)) {
        let repository = Repository::of(variant);
        if repository.after_if_valid(&["lint"]).is_none() {
            continue;
        }

        let original = repository.lint(&[]);
        let mut check = Check {
            case,
            line: variant.line,
            repository: &repository,
            original: &original,
            failures: &mut failures,
        };

        check.gates();
        check.failed_values();
        check.fixes();
        if !variant.starts_with_plain_lint() {
            continue;
        }
        check.rewritten_files();
        check.parts_of_the_run();
        check.instances();
        check.secrets();
        check.used_files();
    }
    if failures.is_empty() { Ok(()) } else { Err(failures.join("\n")) }
}

/// The variations of one variant of a case.
struct Check<'a> {
    case: &'a Case,
    line: usize,
    repository: &'a Repository,
    /// The result of `rf lint` for the case as it is written.
    original: &'a Report,
    failures: &'a mut Vec<String>,
}

impl Check<'_> {
    /// Counts a variation, and records its faults. Each of them has the lint that it is about, and a description.
    fn record(&mut self, kind: &'static str, faults: Vec<(&str, String)>) {
        *COUNTS.lock().unwrap().entry(kind).or_default() += 1;
        for (lint, fault) in faults {
            if !exceptions::covers(kind, lint, &self.case.name) {
                self.failures
                    .push(format!("{}:{}: {kind}: {lint}: {fault}", self.case.document, self.line));
            }
        }
    }

    /// Expects that each of the `mistakes` is reported, or that the run says what it could not check.
    fn expect(
        &mut self,
        kind: &'static str,
        mistakes: &[&Diagnostic],
        varied: &Report,
        is_same: impl Fn(&Diagnostic, &Diagnostic) -> bool,
    ) {
        let is_silent = |mistake: &&&Diagnostic| {
            !varied.diagnostics.iter().any(|found| is_same(mistake, found))
                && !varied.has_new_omission_for(mistake, self.original, self.repository)
        };
        let silent = mistakes.iter().filter(is_silent);
        let faults =
            silent.map(|mistake| (&*mistake.lint, format!("silent about {}", mistake.message)));
        self.record(kind, faults.collect());
    }

    /// Checks what suppressions hide, what safe fixes keep, what a failing run names, what diffs hide, and what the hook finds.
    fn gates(&mut self) {
        for (kind, outcomes) in [
            ("line suppression", gates::line_suppressions(self.repository, self.original)),
            ("kept comments", gates::kept_comments(self.repository)),
            ("named causes", gates::named_causes(self.repository)),
            ("default path", gates::default_path(self.repository)),
        ] {
            for fault in outcomes {
                self.record(kind, Vec::from_iter(fault.map(|fault| ("", fault))));
            }
        }

        if let Some(faults) = diffs::differences(self.repository) {
            self.record("secret in a diff", faults.into_iter().map(|fault| ("", fault)).collect());
        }

        for (kind, fault) in hook::check(self.repository) {
            self.record(kind, Vec::from_iter(fault.map(|fault| ("", fault))));
        }
    }

    /// Expects that `rf lint` reports a mistake if `rf eval` shows an error.
    fn failed_values(&mut self) {
        for fault in failed_values::check(self.repository, self.original) {
            self.record("failed value", Vec::from_iter(fault.map(|fault| ("", fault))));
        }
    }

    /// Expects that a baseline reports a further instance that fails, but not one that is valid.
    fn instances(&mut self) {
        for instances::Outcome { kind, lint, fault } in instances::check(self.repository) {
            self.record(kind, Vec::from_iter(fault.map(|fault| (&*lint, fault))));
        }
    }

    /// Expects that each file whose content a root uses affects that root.
    fn used_files(&mut self) {
        if self.repository.files.len() > 1 {
            for fault in used_files::check(self.repository) {
                self.record("used file", Vec::from_iter(fault.map(|fault| ("", fault))));
            }
        }
    }

    /// Changes the versions of providers, the variable files, and the places of wrong literals.
    fn rewritten_files(&mut self) {
        let mistakes: Vec<_> = self.original.mistakes().collect();
        if mistakes.is_empty() {
            return;
        }

        // The place of a report can move with the code.
        let has_same_lint = |mistake: &Diagnostic, found: &Diagnostic| mistake.lint == found.lint;
        for Rewritten { kind, repository, flags } in rewrite::whole(self.repository) {
            let flags: Vec<&str> = flags.iter().map(String::as_str).collect();
            self.expect(kind, &mistakes, &repository.lint(&flags), has_same_lint);
        }
        for mistake in mistakes {
            for Rewritten { kind, repository, .. } in
                rewrite::moved_literal(self.repository, mistake)
            {
                self.expect(kind, &[mistake], &repository.lint(&[]), has_same_lint);
            }
        }
    }

    /// Checks only a file, a directory, a lint, or what a file affects.
    fn parts_of_the_run(&mut self) {
        let mut runs: BTreeMap<(&'static str, Vec<&str>), Vec<&Diagnostic>> = BTreeMap::new();
        for mistake in self.original.mistakes() {
            let mut add = |kind, args| runs.entry((kind, args)).or_default().push(mistake);
            add("one file", vec![&*mistake.path]);
            add("one lint", vec!["--select", &mistake.lint]);

            let directory = Path::new(&mistake.path).parent().and_then(Path::to_str);
            if let Some(directory) = directory.filter(|directory| !directory.is_empty()) {
                add("one directory", vec![directory]);
            }
            for cause in mistake.related.iter().map(|related| &related.path).chain([&mistake.path])
            {
                add("affected", vec!["--affected", cause]);
            }
        }

        // If an ignored variable file is in the run, its mistakes move from their variables into it.
        let has_same_place = |mistake: &Diagnostic, found: &Diagnostic| {
            let is_at_cause = found.path != mistake.path
                && mistake.related.iter().any(|cause| cause.path == found.path);
            let is_in_place = found.path == mistake.path && found.span.start == mistake.span.start;
            found.lint == mistake.lint && (is_in_place || is_at_cause)
        };
        for ((kind, args), mistakes) in runs {
            self.expect(kind, &mistakes, &self.repository.lint(&args), has_same_place);
        }
    }

    /// Applies all fixes, and those of each lint. They must not add a failure, and must be complete after one run.
    fn fixes(&mut self) {
        let fixable = self.original.diagnostics.iter().filter(|found| found.fix.is_some());
        let lints: BTreeSet<&str> = fixable.map(|found| &*found.lint).collect();
        if lints.is_empty() {
            return;
        }

        for lint in lints.iter().copied().map(Some).chain([None]) {
            let uncovers_errors = HIDING_LINTS.iter().any(|hiding| {
                lints.contains(hiding) && lint.is_none_or(|selected| selected == *hiding)
            });

            let mut args = vec!["lint", "--fix", "--unsafe-fixes"];
            args.extend(lint.into_iter().flat_map(|lint| ["--select", lint]));
            let fixed = self.repository.after(&args);

            let mut faults = Vec::new();
            let report = fixed.lint(&[]);
            for error in report.failures() {
                let count = |report: &Report| {
                    report.failures().filter(|other| other.lint == error.lint).count()
                };
                if count(&report) > count(self.original) && !uncovers_errors {
                    faults.push((&*error.lint, format!("{args:?} causes {}", error.message)));
                }
            }
            if fixed.after(&args) != fixed {
                faults.push((lint.unwrap_or("all"), format!("a second {args:?} changes more")));
            }
            self.record("fixes", faults);
        }
    }

    /// Makes one string at a time a secret, which no output may show.
    fn secrets(&mut self) {
        if self.original.mistakes().next().is_none() {
            return;
        }

        for (index, literal) in rewrite::recognizable_strings(self.repository).iter().enumerate() {
            // The ways take turns, since each needs many commands.
            let in_turn = [Secrecy::ALL[(self.line + index) % Secrecy::ALL.len()]];
            let ways = if self.case.name.starts_with(ALWAYS_VARIED) {
                &Secrecy::ALL[..]
            } else {
                &in_turn
            };

            for way in ways {
                let faults = way.faults(literal, self.repository);
                self.record(way.kind(), faults.into_iter().map(|fault| ("all", fault)).collect());
            }
        }
    }
}
