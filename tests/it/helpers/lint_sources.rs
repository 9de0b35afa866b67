//! Checks Rootform sources and their source roots in memory.

use rf_lint::diagnostic::Diagnostic;
use rf_lint::project::{Overrides, Project};
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

/// Sources by path.
pub(crate) type Sources = BTreeMap<PathBuf, String>;

/// Directory of the sources. It does not exist.
const DIRECTORY: &str = "/memory";

/// Returns the diagnostics of all lints for each of `sources`. Policies can only refer to dialects
/// in `sources`. Suppressions are ignored.
pub(crate) fn lint(sources: &Sources) -> BTreeMap<PathBuf, Vec<Diagnostic>> {
    let config = (Path::new("rf-lint.toml"), "[lints]\nall = \"warn\"\n[link]\ncomplete = true\n");
    let texts = sources.iter().map(|(path, text)| (path.as_path(), text.as_str())).chain([config]);
    let texts = texts.map(|(path, text)| {
        (Path::new(DIRECTORY).join(path), text.replace("rf-lint:", "rf lint:"))
    });
    let project = Project::in_memory(texts, Overrides::default());
    let Ok(mut project) = project else { panic!("the configuration is valid") };
    project.check();
    let mut found: BTreeMap<_, _> = sources.keys().map(|path| (path.clone(), Vec::new())).collect();
    for file in project.diagnostics() {
        let path = file.path.strip_prefix(DIRECTORY).expect("a file in memory");
        let diagnostics = file.diagnostics.into_iter().map(|(_, diagnostic)| diagnostic);
        found.insert(path.to_owned(), diagnostics.collect());
    }
    found
}
