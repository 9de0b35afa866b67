//! Tests that the list of lints and the folders in `lints/` match, and that each folder contains a page
//! in the common format and fixtures. `tests/cases/fixtures.rs` tests the fixtures themselves.

use crate::helpers::program::TestDir;
use indoc::indoc;
use rf_lint::languages::{FileType, Semantics};
use rf_lint::lint::{self, FixKind, Lint};
use rf_lint::lints;
use serde_json::{Value, json};
use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The sections of every page. "Options" follows them if there are any.
const HEADINGS: [&str; 5] =
    ["What it does", "Why", "Example", "What to write instead", "Fix safety"];

fn folder(lint: &Lint) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("lints").join(lint.name.replace('-', "_"))
}

/// Returns the names of the files in the folder of `lint`.
fn names(lint: &Lint) -> Vec<String> {
    let entries = fs::read_dir(folder(lint)).expect("a lint has a folder");
    let name = |entry: fs::DirEntry| entry.file_name().to_string_lossy().into_owned();
    entries.map(|entry| name(entry.expect("a folder can be read"))).collect()
}

#[test]
fn every_lint_has_a_folder() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("lints");
    let folders: BTreeSet<PathBuf> = fs::read_dir(root)
        .expect("the folder can be read")
        .map(|entry| entry.expect("a folder can be read").path())
        .filter(|path| path.is_dir())
        .collect();
    let lints: BTreeSet<PathBuf> = lints::ALL.iter().map(|lint| folder(lint)).collect();
    assert_eq!(folders, lints);
    assert_eq!(lints.len(), lints::ALL.len(), "two lints have one name");
}

#[test]
fn lint_metadata_is_valid() {
    for lint in lints::ALL {
        let name = lint.name;
        assert!(name.chars().all(|c| c.is_ascii_lowercase() || c == '-'), "{name}");
        assert!(!lint.summary.is_empty() && !lint.summary.ends_with('.'), "{name}: summary");
        assert!(lint.summary.len() <= 80, "{name}: the summary is long");
        for code in lint.codes {
            assert!(code.chars().all(|c| c.is_ascii_uppercase() || c == '_'), "{name}: {code}");
        }
    }
}

#[test]
fn lints_are_sorted_by_group() {
    for (earlier, later) in lints::ALL.iter().zip(&lints::ALL[1..]) {
        assert!(
            earlier.group <= later.group,
            "`{}` ({}) stands before `{}` ({}): move one of them below the comment with its group, in the catalog \
             in `lints/mod.rs`",
            earlier.name,
            earlier.group.name(),
            later.name,
            later.group.name(),
        );
    }
}

#[test]
fn pages_have_the_same_sections() {
    for lint in lints::ALL {
        let name = lint.name;
        let mut lines = lint.page.lines();
        assert_eq!(lines.next(), Some(format!("# {name}").as_str()));
        let mut in_code = false;
        let mut headings = Vec::new();
        let mut sections: Vec<String> = Vec::new();
        for line in lines {
            assert!(line.chars().count() <= 80, "{name}: a long line: {line}");
            assert_eq!(line.trim_end(), line, "{name}: spaces at the end of a line: {line}");
            in_code ^= line.starts_with("```");
            match line.strip_prefix("## ").filter(|_| !in_code) {
                Some(heading) => {
                    headings.push(heading);
                    sections.push(String::new());
                }
                None => sections.last_mut().into_iter().for_each(|text| text.push_str(line)),
            }
        }
        assert!(!in_code, "{name}: a block of code is not closed");
        assert_eq!(headings.strip_suffix(&["Options"]).unwrap_or(&headings), HEADINGS, "{name}");
        assert!(sections.iter().all(|text| !text.is_empty()), "{name}: an empty section");
        let [_, _, example, instead, safety, ..] = &sections[..] else { unreachable!() };
        let has_code = |text: &str| text.contains("```hcl") || text.contains("```json");
        assert!(has_code(example), "{name}: no example");
        assert!(has_code(instead), "{name}: nothing to write instead");
        let begins = match lint.fix {
            FixKind::None => "There is no fix",
            FixKind::Safe => "Safe.",
            FixKind::Unsafe => "Unsafe.",
            FixKind::Either => "",
        };
        assert!(safety.starts_with(begins), "{name}: {safety}");
    }
}

#[test]
fn every_lint_has_fixtures() {
    for lint in lints::ALL {
        let names = names(lint);
        for kind in ["bad", "good"] {
            let there = names.iter().any(|name| name.starts_with(kind));
            assert!(there, "{}: no {kind} fixture", lint.name);
        }
        for name in names {
            let known = ["bad", "good", "fixed"].iter().any(|kind| name.starts_with(kind));
            let is_code =
                Path::new(&name).extension().is_some_and(|e| e == "rs") || name == "messages";
            let known = known
                || is_code
                || ["page.md", "flags"].contains(&&*name)
                || FileType::of(Path::new(&name)).semantics() == Semantics::Schema;
            assert!(known, "{}: what is {name} for?", lint.name);
        }
    }
}

#[test]
fn only_errors_that_prevent_parsing_have_a_fixed_level() {
    let fixed: Vec<_> =
        lints::ALL.iter().filter(|lint| lint.fixed_level).map(|lint| lint.name).collect();
    assert_eq!(fixed, ["syntax-error", "nesting-too-deep"]);
    assert!(fixed.iter().all(|name| lint::find(name).is_some()));
}

#[test]
fn the_documentation_lists_all_lints() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let page = fs::read_to_string(root.join("docs/lints.md")).expect("a page of lints");
    for lint in lints::ALL {
        let link = format!("[`{}`](", lint.name);
        assert!(page.contains(&link), "docs/lints.md lacks `{}`: run `.ci/generate`", lint.name);
    }
}

/// Returns the files in the section of a page with this `heading`. A block is `main.tf`, unless its first line is a
/// comment with a path. On a page for several languages, only the block after "In Terraform:" counts.
fn terraform_files<'p>(page: &'p str, heading: &str) -> Vec<(&'p str, &'p str)> {
    let (_, rest) = page.split_once(&format!("\n## {heading}\n")).expect("pages have all sections");
    let section = rest.split("\n## ").next().unwrap();
    let (section, limit) = match section.split_once("In Terraform:\n") {
        Some((_, rest)) => (rest, 1),
        None => (section, usize::MAX),
    };

    let mut files = Vec::new();
    for block in section.split("```").skip(1).step_by(2).take(limit) {
        let (syntax, code) = block.split_once('\n').unwrap();
        let comment = code.lines().next().and_then(|line| line.strip_prefix("# "));
        let path = match (syntax, comment) {
            (_, Some(path)) if path.contains('.') && !path.contains(' ') => path,
            ("json", _) => "main.tf.json",
            ("toml", _) => "rf-lint.toml",
            _ => "main.tf",
        };
        files.push((path, code));
    }
    files
}

#[test]
fn the_terraform_example_of_a_page_is_reported_and_its_replacement_is_not() {
    // The rules of a provider only apply in full to a known release.
    let versions = indoc! {r#"
        terraform {
          required_providers {
            aws = "6.46.0"
            google = "7.33.0"
          }
        }
    "#};
    let catalog = TestDir::new(&[]).rf(&["lints", "--format", "json"]).out;
    let catalog: Vec<Value> = serde_json::from_str(&catalog).unwrap();

    for (lint, row) in lints::ALL.iter().zip(catalog) {
        let has_example = lint.page.contains("In Terraform:\n");
        if lint.page.contains("With the schema") && lint.page.contains("Terraform") {
            assert!(has_example, "{} has no example for Terraform", lint.name);
        }
        if !has_example && row["languages"] != json!(["Terraform"]) {
            continue;
        }

        let dir = TestDir::new(&[]);
        if !terraform_files(lint.page, "Example")
            .iter()
            .any(|(_, code)| code.contains("required_providers"))
        {
            dir.write("versions.tf", versions);
        }
        let flags = fs::read_to_string(folder(lint).join("flags")).unwrap_or_default();
        let mut args = vec!["lint", "--format", "concise", "--select", lint.name];
        if !has_example {
            args.extend(flags.split_whitespace());
        }

        for (heading, is_reported) in [("Example", true), ("What to write instead", false)] {
            for (path, code) in terraform_files(lint.page, heading) {
                dir.write(path, code);
            }

            let out = dir.rf(&args).out;
            assert_eq!(
                out.contains(&format!("[{}]", lint.name)),
                is_reported,
                "{}: {heading}\n{out}",
                lint.name
            );
            assert!(!out.contains("[syntax-error]"), "{}: {heading}\n{out}", lint.name);
        }
    }
}
