//! Lints for a single file in every language, with suppressions: the diagnostics are valid, and
//! their number is proportional to the length of the text.

use super::sound::diagnostics_are_sound;
use crate::project::Overrides;
use crate::source::file_types::FileType;
use crate::tests::helpers::memory::{lint_text, project, without_suppressions};
use std::path::Path;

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
pub(crate) fn assert_diagnostics_are_valid(text: &str) {
    let json = text.trim_start_matches(['\u{feff}', ' ', '\t', '\r', '\n']).starts_with(['{', '[']);
    let file_types = if json {
        [FileType::HCL_JSON, FileType::ROOTFORM_JSON]
    } else {
        [FileType::HCL, FileType::ROOTFORM]
    };
    let unsuppressed = without_suppressions(text);
    for file_type in file_types {
        let all = lint_text(&unsuppressed, file_type);
        diagnostics_are_sound(&unsuppressed, &all);
        if unsuppressed != text {
            let kept = lint_text(text, file_type);
            diagnostics_are_sound(text, &kept);
            assert!(kept.len() <= all.len() + text.matches("rf-lint:").count() * text.len());
        }
    }
    check_as_files(text, if json { &JSON_NAMES } else { &NATIVE_NAMES });
}

/// Checks a project that has the text under each of these names, in directories of their own.
fn check_as_files(text: &str, names: &[&str]) {
    let files = names.iter().map(|name| (Path::new(&name.replace('.', "-")).join(name), text));
    let mut project = project(files, "", Overrides::default());
    project.check();
    assert!(project.problems().is_empty(), "{:?}", project.problems());
    for file in project.diagnostics() {
        for (_, diagnostic) in file.diagnostics {
            diagnostics_are_sound(file.text, &[diagnostic]);
        }
    }
}
