//! Terraform code that looks wrong and is right: no lint that checks modules may report it.

mod evidence;
mod files;
mod fixes;
mod inputs;
mod installed;
mod migrations;
mod modules;
mod policies;
mod providers;
mod references;
mod saved_schemas;
mod scenarios;
pub(crate) mod types;
mod unused_removal;
mod working_code;

use crate::helpers::lint_sources::{Sources, lint};
use std::path::PathBuf;

/// Lints that check whole modules, except for those that report a missing version or type.
const LINTS: [&str; 5] = [
    "unknown-symbol",
    "duplicate-definition",
    "unused-definition",
    "unknown-argument",
    "missing-argument",
];

/// Returns the messages of these lints for files, each with its path and text.
fn messages(files: &[(&str, &str)]) -> Vec<String> {
    messages_of(&LINTS, files)
}

fn messages_of(lints: &[&str], files: &[(&str, &str)]) -> Vec<String> {
    let files = files.iter().map(|(path, text)| (PathBuf::from(path), (*text).to_owned()));
    let found = lint(&files.collect::<Sources>()).into_values().flatten();
    found.filter(|found| lints.contains(&found.lint)).map(|found| found.message).collect()
}

fn assert_right(files: &[(&str, &str)]) {
    // A syntax error keeps the other lints from reporting anything.
    let lints = [&LINTS[..], &["syntax-error"]].concat();
    assert_eq!(messages_of(&lints, files), [""; 0], "{files:?}");
}

/// Checks that `text` is right as `main.tf`, next to a variable `v`, a local value `l`, a resource
/// `a.b` and a data source `a.d`.
fn assert_main_right(text: &str) {
    let others = r#"variable "v" {}

locals {
  l = var.v
}

resource "a" "b" {
  x = [local.l, data.a.d.id]
}

data "a" "d" {}
"#;
    assert_right(&[("main.tf", text), ("others.tf", others)]);
}

/// Checks the messages for `text` as the only file of a module.
fn assert_messages(text: &str, expected: &[&str]) {
    assert_eq!(messages(&[("main.tf", text)]), expected, "{text}");
}
