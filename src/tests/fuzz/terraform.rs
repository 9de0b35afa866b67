//! Terraform modules with several files: the spans of all names are valid, and so are the
//! diagnostics.

use super::FILE_SEPARATOR;
use super::sound::diagnostics_are_sound;
use crate::project::Overrides;
use crate::tests::helpers::memory::{ALL_LINTS, path_of, project};

/// The names of the files that are not configuration, by the text that they start with.
const OTHER_FILES: [(&str, &str); 4] = [
    ("#auto", "terraform.tfvars"),
    ("#env", "env/live.tfvars"),
    ("#unit", "live/terragrunt.hcl"),
    ("---", "data.yaml"),
];

/// Checks all of these properties for `text`. Its files are a project, in which the second file is
/// the module `./m`.
pub(crate) fn assert_modules_are_checked(text: &str) {
    let files: Vec<&str> = text.split(FILE_SEPARATOR).take(8).collect();
    let name = |at: usize| {
        let is_first =
            |start: &str| files.iter().position(|text| text.starts_with(start)) == Some(at);
        if let Some((_, name)) = OTHER_FILES.iter().find(|(start, _)| is_first(start)) {
            return (*name).to_owned();
        }
        let directory = if at == 1 { "m/" } else { "" };
        let end = if files[at].trim_start().starts_with('{') { ".json" } else { "" };
        format!("{directory}{at}.tf{end}")
    };

    let named = files.iter().enumerate().map(|(at, text)| (name(at), *text));
    let mut project = project(named, ALL_LINTS, Overrides::default());
    project.check();
    for file in project.diagnostics() {
        let at =
            (0..files.len()).find(|at| path_of(name(*at)) == file.path).expect("one of the files");
        for (_, diagnostic) in file.diagnostics {
            assert_ne!(diagnostic.lint, "unchecked-file", "{}", diagnostic.message);
            diagnostics_are_sound(files[at], &[diagnostic]);
        }
    }

    for (at, text) in files.iter().enumerate() {
        for occurrence in project.symbols_in(&path_of(name(at)), text) {
            assert!(text.get(occurrence.name.range()).is_some(), "{occurrence:?}");
        }
    }
}
