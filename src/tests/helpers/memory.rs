//! Projects in memory.

use crate::diagnostic::{Diagnostic, Level};
use crate::fmt::canonical::{Options, Rejection};
use crate::fmt::{Formatted, Formatter};
use crate::project::{Overrides, Project};
use crate::source::file_types::FileType;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// A configuration that enables every lint.
pub(crate) const ALL_LINTS: &str = "[lints]\npedantic = \"warn\"\n";

/// The directory of the files. It does not exist.
const DIRECTORY: &str = "/memory";

/// Sources by path.
pub(crate) type Sources = BTreeMap<PathBuf, String>;

/// Returns the path of the file `name` in a [`project`].
pub(crate) fn path_of(name: impl AsRef<Path>) -> PathBuf {
    Path::new(DIRECTORY).join(name)
}

/// Returns a file name that selects this type.
pub(crate) fn name_for(FileType { kind, is_json }: FileType) -> String {
    let names = if is_json { kind.json_files } else { kind.files };
    names[0].replace('*', "a")
}

/// Opens `files`, which are relative paths with their contents, with `config` as their `rf-lint.toml`.
pub(crate) fn project(
    files: impl IntoIterator<Item = (impl AsRef<Path>, impl Into<String>)>,
    config: &str,
    overrides: Overrides,
) -> Project {
    let files = files.into_iter().map(|(name, text)| (path_of(name), text.into()));
    let config = (path_of("rf-lint.toml"), config.to_owned());
    Project::in_memory(files.chain([config]), overrides).expect("the configuration is valid")
}

/// Returns what `rf lint` reports for a project whose only source is `text`.
pub(crate) fn lint_with_config(
    text: &str,
    file_type: FileType,
    config: &str,
) -> Vec<(Level, Diagnostic)> {
    let mut project = project([(name_for(file_type), text)], config, Overrides::default());
    project.check();
    project.diagnostics().flat_map(|file| file.diagnostics).collect()
}

/// Returns the diagnostics of all lints for a project whose only source is `text`.
pub(crate) fn lint_text(text: &str, file_type: FileType) -> Vec<Diagnostic> {
    let found = lint_with_config(text, file_type, ALL_LINTS);
    found.into_iter().map(|(_, diagnostic)| diagnostic).collect()
}

/// Turns the suppressions in `text` into plain comments, without moving anything.
pub(crate) fn without_suppressions(text: &str) -> String {
    text.replace("rf-lint:", "rf lint:")
}

/// Returns the diagnostics of all lints for each of `sources`. Policies can only refer to dialects
/// in `sources`. Suppressions are ignored.
pub(crate) fn lint_sources(sources: &Sources) -> BTreeMap<PathBuf, Vec<Diagnostic>> {
    let config = "[lints]\nall = \"warn\"\n[link]\ncomplete = true\n";
    let files = sources.iter().map(|(path, text)| (path, without_suppressions(text)));
    let mut project = project(files, config, Overrides::default());
    project.check();

    let mut found: BTreeMap<_, _> = sources.keys().map(|path| (path.clone(), Vec::new())).collect();
    for file in project.diagnostics() {
        let path = file.path.strip_prefix(DIRECTORY).expect("a file in memory");
        let diagnostics = file.diagnostics.into_iter().map(|(_, diagnostic)| diagnostic);
        found.insert(path.to_owned(), diagnostics.collect());
    }
    found
}

/// Returns the canonical form of a valid Rootform source, or `None` if it has that form already.
pub(crate) fn canonical(text: &str, options: Options) -> Result<Option<String>, Rejection> {
    match Formatter::default().format(text, FileType::ROOTFORM, options) {
        Formatted::Unchanged => Ok(None),
        Formatted::Changed(text) => Ok(Some(text)),
        Formatted::Rejected(rejection) => Err(rejection),
        Formatted::Invalid(errors) => panic!("{errors:?}"),
    }
}

/// Returns JSON with the standard layout, `None` if it has that already, or its errors.
pub(crate) fn lay_out_json(text: &str) -> Result<Option<String>, Vec<Diagnostic>> {
    match crate::fmt::json::format(text) {
        Formatted::Unchanged => Ok(None),
        Formatted::Changed(text) => Ok(Some(text)),
        Formatted::Invalid(errors) => Err(errors),
        Formatted::Rejected(rejection) => panic!("{rejection}"),
    }
}
