//! A file gets the same diagnostics however `rf` is started, in generated repositories.

use crate::project::{Overrides, Project};
use crate::properties::config;
use crate::tests::helpers::disk::tree;
use indoc::indoc;
use proptest::collection::{btree_map, vec};
use proptest::prelude::*;
use proptest::sample::select;
use std::fs;
use std::os::unix::fs::symlink;
use std::path::PathBuf;
use tempfile::TempDir;

const DIRECTORIES: &[&str] = &["a", "b", "c"];
const NAMES: &[&str] =
    &["main.tf", "more.tf", "override.tf", "main.tofu", "x.tfvars", "terragrunt.hcl", "d.rf.hcl"];

/// Items with `@` for a name and `DIR` for a directory.
const TERRAFORM: &[&str] = &[
    "variable \"@\" {}",
    indoc! {"
        locals {
          @ = var.x
        }"},
    indoc! {r#"
        output "@" {
          value = [local.@, var.y]
        }"#},
    indoc! {r#"
        output "o" {
          value = module.x.@
        }"#},
    indoc! {r#"
        module "x" {
          source = "../DIR"
          @ = 1
        }"#},
    "terraform {}",
];
const TERRAGRUNT: &[&str] = &[
    indoc! {r#"
        terraform {
          source = "../DIR"
        }"#},
    indoc! {r#"
        generate "g" {
          path = "g.tf"
          contents = "variable \"@\" {}"
        }"#},
    indoc! {r#"
        generate "f" {
          path = "f.tf"
          contents = file("../DIR/more.tf")
        }"#},
];
const ROOTFORM: &[&str] = &[
    indoc! {r#"
        dialect "OWN" {
          version = "0.1.0"
        }
        concept "@" {}"#},
    indoc! {r#"
        policy_pack "p" {
          version = "0.1.0"
        }
        policy "q" {
          target {
            concept = DIR.concept.@
          }
        }"#},
];

type Items = Vec<(usize, &'static str, &'static str)>;

fn items() -> impl Strategy<Value = Items> {
    vec((0..6_usize, select(&["x", "y"]), select(DIRECTORIES)), 1..4)
}

fn text(path: &str, items: &Items) -> String {
    let forms = match &path[2..] {
        "terragrunt.hcl" => TERRAGRUNT,
        "d.rf.hcl" => ROOTFORM,
        "x.tfvars" => &["@ = 1"],
        _ => TERRAFORM,
    };
    let item = |(at, name, directory): &(usize, &str, &str)| {
        forms[at % forms.len()]
            .replace('@', name)
            .replace("DIR", directory)
            .replace("OWN", &path[..1])
            + "\n"
    };
    items.iter().map(item).collect()
}

/// Returns the absolute path of a file, after creating its directory.
fn new_file(dir: &TempDir, path: &str) -> PathBuf {
    let path = dir.path().join(path);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    path
}

fn open(dir: &TempDir, path: &str) -> Project {
    // Only the whole repository has enough files to be checked in parallel.
    let overrides =
        Overrides { threads: if path.is_empty() { 2 } else { 1 }, ..Overrides::default() };
    let mut project = Project::open(&[dir.path().join(path)], overrides).unwrap();
    project.check();
    project
}

fn diagnostics(project: &Project, dir: &TempDir, path: &str) -> Vec<String> {
    let found = project
        .editor_diagnostics(&dir.path().join(path))
        .into_iter()
        .flat_map(|file| file.diagnostics);
    let mut found: Vec<_> = found
        .map(|(level, found)| format!("{level:?} {:?} {}", found.span, found.message))
        .collect();
    found.sort();
    found
}

proptest! {
    #![proptest_config(config())]

    #[test]
    #[ignore = "slow: checks each repository in four ways"]
    fn repository_directory_file_and_editor_agree(
        files in btree_map((select(DIRECTORIES), select(NAMES)), (items(), items()), 4..12),
        links in btree_map(select(DIRECTORIES), select(DIRECTORIES), 0..3),
    ) {
        let dir = tree(&[(".git/HEAD", "")]);
        let mut paths: Vec<String> = files.keys().map(|(at, name)| format!("{at}/{name}")).collect();
        for (path, (first, _)) in paths.iter().zip(files.values()) {
            fs::write(new_file(&dir, path), text(path, first)).unwrap();
        }
        for (from, to) in links.iter().filter(|(_, to)| files.contains_key(&(**to, "main.tf"))) {
            paths.push(format!("{from}/link.tf"));
            symlink(format!("../{to}/main.tf"), new_file(&dir, paths.last().unwrap())).unwrap();
        }
        // An editor changes one file after the other.
        let mut editor = open(&dir, "");
        for (path, (_, second)) in paths.iter().zip(files.values()) {
            editor.set_text(&dir.path().join(path), Some(&text(path, second)));
            editor.check();
            fs::write(dir.path().join(path), text(path, second)).unwrap();
        }
        let whole = open(&dir, "");
        let mut directories = std::collections::BTreeMap::new();
        for path in &paths {
            let expected = diagnostics(&whole, &dir, path);
            let directory = directories.entry(&path[..1]).or_insert_with(|| open(&dir, &path[..1]));
            for other in [&editor, directory, &open(&dir, path)] {
                prop_assert_eq!(&diagnostics(other, &dir, path), &expected, "{}", path);
            }
        }
    }
}
