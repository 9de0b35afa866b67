//! A part of a repository that cannot be read does not make suppressions or entries of the baseline unused.

use crate::helpers::mdtest::{Variant, cases};
use crate::helpers::program::TestDir;
use crate::helpers::properties::config;
use indoc::formatdoc;
use proptest::prelude::*;
use proptest::sample::{Index, select};
use std::collections::BTreeSet;
use std::fs;

const BASELINE: &str = "rf-baseline.jsonl";

#[derive(Clone, Copy, Debug)]
enum Damage {
    SyntaxError,
    /// As `git-crypt` leaves a file for someone without the key.
    Encrypted,
}

/// Returns the cases that have a diagnostic, and another file that it may depend on.
fn repositories() -> Vec<&'static Variant> {
    let variants = cases().iter().flat_map(|case| &case.variants);
    let has_reports =
        variants.filter(|variant| variant.files.values().any(|file| !file.markers.is_empty()));
    has_reports.filter(|variant| variant.links.is_empty() && sources(variant).len() > 1).collect()
}

fn sources(variant: &Variant) -> Vec<&str> {
    let paths = variant.files.keys().map(String::as_str);
    paths
        .filter(|path| matches!(path.rsplit('.').next(), Some("tf" | "tofu" | "tfvars" | "hcl")))
        .collect()
}

/// Damages a file. An installed module is removed instead, as in a new checkout.
fn hide(dir: &TestDir, path: &str, damage: Damage) {
    match (path.split_once(".terraform/"), damage) {
        (Some((root, _)), _) => fs::remove_dir_all(dir.path(&format!("{root}.terraform"))).unwrap(),
        (None, Damage::SyntaxError) => dir.write(path, format!("/* {}", dir.read(path))),
        (None, Damage::Encrypted) => dir.write(path, b"\0GITCRYPT\0\x9f\x01"),
    }
}

/// Returns the entries that are dropped when the baseline is written again without the `hidden` file.
fn lost_entries(variant: &Variant, hidden: &str, damage: Damage) -> Vec<String> {
    let dir = variant.write();
    let entries = || {
        dir.rf(&["lint", "--write-baseline"]);
        let text = fs::read_to_string(dir.path(BASELINE)).unwrap_or_default();
        text.lines()
            .map(|line| line.split(",\"message\"").next().unwrap().to_owned())
            .collect::<BTreeSet<_>>()
    };

    let before = entries();
    hide(&dir, hidden, damage);
    before.difference(&entries()).cloned().collect()
}

/// Suppresses the expected diagnostics, and returns the comments that `--fix` only removes without the `hidden`
/// file.
fn lost_suppressions(variant: &Variant, hidden: &str, damage: Damage) -> Vec<String> {
    let dir = variant.write();
    let mut others = sources(variant);
    others.retain(|path| *path != hidden && !path.contains(".terraform"));
    for path in &others {
        for marker in &variant.files[*path].markers {
            dir.write(
                path,
                formatdoc!(
                    "
                        # rf-lint: allow-file({}) in {path}
                        {}",
                    marker.lint,
                    dir.read(path)
                ),
            );
        }
    }

    let comments = || {
        dir.rf(&["lint", "--fix"]);
        let text: String = others.iter().map(|path| dir.read(path)).collect();
        text.lines()
            .filter(|line| line.contains("rf-lint:"))
            .map(str::to_owned)
            .collect::<BTreeSet<_>>()
    };

    let before = comments();
    hide(&dir, hidden, damage);
    before.difference(&comments()).cloned().collect()
}

#[test]
fn entries_about_version_constraints_survive_a_broken_caller() {
    let variant = repositories()
        .into_iter()
        .find(|variant| {
            ["leaf/main.tf", "second/main.tf"].iter().all(|path| variant.files.contains_key(*path))
        })
        .unwrap();
    assert_eq!(lost_entries(variant, "second/main.tf", Damage::SyntaxError), [""; 0]);
}

proptest! {
    #![proptest_config(config())]

    #[test]
    fn no_suppression_or_entry_is_lost(
        variant in select(repositories()),
        file: Index,
        damage in select(&[Damage::SyntaxError, Damage::Encrypted]),
    ) {
        let hidden = *file.get(&sources(variant));
        prop_assert_eq!(lost_entries(variant, hidden, damage), [""; 0], "without {}", hidden);
        prop_assert_eq!(lost_suppressions(variant, hidden, damage), [""; 0], "without {}", hidden);
    }
}
