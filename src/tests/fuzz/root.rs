//! Source roots with several files, a dialect and a policy pack: the diagnostics are valid and do
//! not depend on the order of the files.

use super::FILE_SEPARATOR;
use super::sound::diagnostics_are_sound;
use crate::diagnostic::{Diagnostic, Level};
use crate::project::Overrides;
use crate::tests::helpers::memory::{ALL_LINTS, project};

/// Checks all of these properties for `text`. The first half of its files (rounded up) is in one
/// directory, and the rest in another.
pub(crate) fn assert_roots_are_checked(text: &str) {
    let texts: Vec<&str> = text.split(FILE_SEPARATOR).take(8).collect();
    let mut files = Vec::new();
    for (index, text) in texts.iter().enumerate() {
        let directory = if index < texts.len().div_ceil(2) { "first" } else { "second" };
        let extension = if text.trim_start().starts_with('{') { "json" } else { "hcl" };
        files.push((format!("{directory}/{index}.rf.{extension}"), *text));
    }

    for is_complete in [false, true] {
        let config = format!("{ALL_LINTS}[link]\ncomplete = {is_complete}\n");
        let found = checked_diagnostics(files.iter().cloned(), &config);
        assert_eq!(found, checked_diagnostics(files.iter().cloned().rev(), &config));
    }
}

/// Returns the diagnostics of `files`, after checking that they are valid.
fn checked_diagnostics<'t>(
    files: impl Iterator<Item = (String, &'t str)>,
    config: &str,
) -> Vec<(Level, Diagnostic)> {
    let mut project = project(files, config, Overrides::default());
    project.check();
    assert!(project.problems().is_empty(), "{:?}", project.problems());

    let mut found = Vec::new();
    for file in project.diagnostics() {
        for (_, diagnostic) in &file.diagnostics {
            assert_ne!(diagnostic.lint, "unchecked-file", "{}", diagnostic.message);
            diagnostics_are_sound(file.text, std::slice::from_ref(diagnostic));
        }
        found.extend(file.diagnostics);
    }
    found
}
