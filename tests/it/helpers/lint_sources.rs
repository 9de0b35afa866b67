//! Checks Rootform sources and their source roots in memory.

use rf_lint::diagnostic::{Diagnostic, Level};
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
    let without_levels =
        |found: Vec<_>| found.into_iter().map(|(_, diagnostic)| diagnostic).collect();
    lint_with_levels(sources)
        .into_iter()
        .map(|(path, found)| (path, without_levels(found)))
        .collect()
}

/// Like [`lint`], with the level of each diagnostic.
pub(crate) fn lint_with_levels(sources: &Sources) -> BTreeMap<PathBuf, Vec<(Level, Diagnostic)>> {
    let config = "[lints]\npedantic = \"warn\"\n[link]\ncomplete = true\n";
    let config = (Path::new("rf-lint.toml"), config);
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
        found.insert(path.to_owned(), file.diagnostics);
    }
    found
}
