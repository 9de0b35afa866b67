//! Lints for a single file in every language, with suppressions: the diagnostics are valid, and
//! their number is proportional to the length of the text.

#![expect(deprecated, reason = "also tests the released functions for single texts")]

use super::sound::diagnostics_are_sound;
use rf_lint::languages::{FileType, Semantics};
use rf_lint::lint::Linter;
use rf_lint::project::{Overrides, Project};
use std::cell::RefCell;
use std::path::Path;

thread_local! {
    /// Reused for all texts, to detect state that is left over from the previous text.
    static LINTER: RefCell<Linter> = RefCell::default();
}

/// The name of a file of each kind that is read with its unit.
const NATIVE_NAMES: [&str; 10] = [
    "a.tf",
    "a.tofu",
    "a.tfvars",
    "a.tftest.hcl",
    "terragrunt.hcl",
    "terragrunt.stack.hcl",
    "a.nomad.hcl",
    "a.pkr.hcl",
    "docker-bake.hcl",
    "a.schema.hcl",
];
const JSON_NAMES: [&str; 5] =
    ["a.tf.json", "a.tfvars.json", "terragrunt.hcl.json", "a.pkr.json", "docker-bake.json"];

/// Checks all of these properties for `text`.
pub fn assert_diagnostics_are_valid(text: &str) {
    let json = text.trim_start_matches(['\u{feff}', ' ', '\t', '\r', '\n']).starts_with(['{', '[']);
    let file_types = if json {
        [FileType::HCL_JSON, FileType::ROOTFORM_JSON]
    } else {
        [FileType::HCL, FileType::ROOTFORM]
    };
    LINTER.with_borrow_mut(|linter| {
        for file_type in file_types {
            let found = linter.lint(text, file_type);
            assert_eq!(found.index.is_some(), file_type.semantics() == Semantics::Rootform);
            diagnostics_are_sound(text, &found.diagnostics);
            let all = found.diagnostics.len();
            let kept = found.apply(|_| true, true);
            diagnostics_are_sound(text, &kept);
            let count = |word: &str| text.matches(word).count();
            assert!(kept.len() <= all + count("allow") * text.len().max(1));
        }
    });
    check_as_files(text, if json { &JSON_NAMES } else { &NATIVE_NAMES });
}

/// Checks a project that has the text under each of these names, in directories of their own.
fn check_as_files(text: &str, names: &[&str]) {
    let path = |name: &&str| Path::new("/memory").join(name.replace('.', "-")).join(name);
    let texts = names.iter().map(|name| (path(name), text.to_owned()));
    let Ok(mut project) = Project::in_memory(texts, Overrides::default()) else {
        panic!("there is no configuration")
    };
    project.check();
    assert!(project.problems().is_empty(), "{:?}", project.problems());
    for file in project.diagnostics() {
        for (_, diagnostic) in file.diagnostics {
            diagnostics_are_sound(file.text, &[diagnostic]);
        }
    }
}
