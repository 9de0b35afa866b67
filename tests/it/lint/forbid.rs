//! A stricter setting never lifts `forbid`, however the two levels are set.

use crate::helpers::program::TestDir;
use indoc::indoc;

const MODULE: &str = indoc! {r#"
    # rf-lint: allow(untyped-variable, described)
    variable "zone" {}

    output "zone" {
      value = var.zone
    }
"#};

const CUSTOM_LINT: &str = indoc! {r#"
    lint "described" {
      blocks    = ["variable.*"]
      condition = self.description != null
      message   = "describe the variable"
    }
"#};

/// The ways to set a level. A later one takes precedence.
#[derive(Clone, Copy, Debug)]
enum Source {
    Extended,
    Table,
    Override,
    Inline,
    Flag,
}

const SOURCES: [Source; 5] =
    [Source::Extended, Source::Table, Source::Override, Source::Inline, Source::Flag];

/// Checks whether `lint` is reported despite its suppression, with these sources, names, and levels.
fn is_reported(lint: &str, settings: [(Source, &str, &str); 2]) -> bool {
    let [mut extended, mut table, mut overrides] = [const { String::new() }; 3];
    let mut flags = Vec::new();
    for (source, name, level) in settings {
        let entry = format!("{name} = '{level}'\n");
        match source {
            Source::Extended => extended += &entry,
            Source::Table => table += &entry,
            Source::Override => overrides += &entry,
            Source::Inline => flags.push(format!("--config=lints.{entry}")),
            Source::Flag => flags.push(format!("--{level}={name}")),
        }
    }

    let config = format!(
        "extend = 'base.toml'\ncustom-lints = ['team.lint.hcl']\n[lints]\n{table}\
         [[overrides]]\nfiles = ['*.tf']\n[overrides.lints]\n{overrides}"
    );
    let dir = TestDir::new(&[
        ("main.tf", MODULE),
        ("team.lint.hcl", CUSTOM_LINT),
        ("base.toml", &format!("[lints]\n{extended}")),
        ("rf-lint.toml", &config),
    ]);

    let args: Vec<&str> = ["lint", "--format", "concise"]
        .into_iter()
        .chain(flags.iter().map(|flag| flag.trim()))
        .collect();
    let run = dir.rf(&args);
    let is_reported = run.out.contains(&format!("error[{lint}]"));
    assert_ne!(run.status, Some(2), "{settings:?}: {run:#?}");
    assert!(!(is_reported && run.err.contains("no effect")), "{settings:?}: {run:#?}");
    is_reported
}

/// Returns each source with itself and with each later one. `--config` is applied before the overrides.
fn pairs_of_sources() -> impl Iterator<Item = (Source, Source)> {
    let pairs = (0..SOURCES.len())
        .flat_map(|first| SOURCES[first..].iter().map(move |second| (SOURCES[first], *second)));
    pairs.filter(|pair| !matches!(pair, (Source::Override, Source::Inline)))
}

#[test]
fn denying_a_group_keeps_a_lint_forbidden() {
    for (first, second) in pairs_of_sources() {
        for group in ["style", "all", "warnings", "mistakes"] {
            let settings = [(first, "untyped-variable", "forbid"), (second, group, "deny")];
            assert!(is_reported("untyped-variable", settings), "{settings:?}");
        }
    }
}

#[test]
fn denying_a_forbidden_group_keeps_it_forbidden() {
    // A table can't have the same key twice.
    for (first, second) in
        pairs_of_sources().filter(|(first, second)| *first as u8 != *second as u8)
    {
        let settings = [(first, "style", "forbid"), (second, "style", "deny")];
        assert!(is_reported("untyped-variable", settings), "{settings:?}");
    }
}

#[test]
fn denying_a_group_keeps_a_custom_lint_forbidden() {
    for second in [Source::Table, Source::Override, Source::Flag] {
        for group in ["custom", "all"] {
            let settings = [(Source::Table, "described", "forbid"), (second, group, "deny")];
            assert!(is_reported("described", settings), "{settings:?}");
        }
    }
}

#[test]
fn naming_the_lint_or_relaxing_its_group_lifts_forbid() {
    for second in [Source::Override, Source::Inline, Source::Flag] {
        for (name, level) in [("untyped-variable", "deny"), ("style", "warn"), ("all", "allow")] {
            let settings = [(Source::Table, "untyped-variable", "forbid"), (second, name, level)];
            assert!(!is_reported("untyped-variable", settings), "{settings:?}");
        }
    }
}
