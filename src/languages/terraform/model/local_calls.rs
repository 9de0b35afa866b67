//! Finds the local modules that a directory calls, as in `source = "./network"`.
//!
//! The call graph needs this for every directory of a repository, so only the files that may have such a call are
//! parsed.

use super::{CallingFiles, FileDefinitions, Module, ModuleDirectories, SymbolKind};
use crate::db::{Derived, Files};
use crate::source::path::absolute;
use indexmap::IndexSet;
use std::borrow::Cow;
use std::path::{Path, PathBuf};

/// Returns the local modules that the module in `directory` calls.
pub(crate) fn local_calls(directory: &Path, files: Files<'_>) -> ModuleDirectories {
    files.get::<LocalCalls>(directory).directories.clone()
}

/// The calls in a module whose sources are local, or may be local.
#[derive(PartialEq, Eq)]
pub(crate) struct LocalCalls {
    /// The directories of the called modules that exist.
    pub(crate) directories: ModuleDirectories,
    /// The sources that are missing, lead through a symlink, or are computed and only partly known.
    pub(crate) unresolved_sources: Vec<String>,
}

impl Derived for LocalCalls {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut sources = possibly_local_sources(directory, files);
        let targets: ModuleDirectories =
            sources.iter().filter_map(|source| files.directory(directory, source)).collect();

        let is_target =
            |source: &String| targets.binary_search(&absolute(directory, source.as_ref())).is_ok();
        sources.retain(|source| !is_target(source));
        Self { directories: targets, unresolved_sources: sources }
    }
}

/// Returns the distinct sources of the calls in `directory` that are relative paths, and the computed sources
/// that may be relative paths.
fn possibly_local_sources(directory: &Path, files: Files<'_>) -> Vec<String> {
    let mut sources = IndexSet::new();

    let CallingFiles(paths) = &*files.get::<CallingFiles>(directory);
    for path in paths {
        // This search only avoids parsing files that have no such source.
        if !files.text(path).is_some_and(|text| may_have_local_source(&text)) {
            continue;
        }

        for definition in &files.get::<FileDefinitions>(path).definitions {
            let Some(call) = definition.call() else { continue };

            if let Some(source) = &call.source {
                sources.extend(source.local_path().map(Cow::into_owned));
            } else {
                let module = files.get::<Module>(directory);
                sources.extend(module.computed_sources.get(&*definition.symbol.address).cloned());
            }
        }
    }
    sources.into_iter().collect()
}

/// Checks whether a text may have a source that is computed, or that starts with a dot: `"./a"` or `"\u002e/a"`.
fn may_have_local_source(text: &str) -> bool {
    text.contains("\".") || text.contains("\\u") || text.split("source").any(assigns_computed_value)
}

/// Checks whether the text after the name of an attribute may assign more than a plain string, as in
/// `= local.source` or `": "${local.source}"`.
fn assigns_computed_value(after_name: &str) -> bool {
    let Some(value) = after_name.trim_start_matches([' ', '\t', '"']).strip_prefix(['=', ':'])
    else {
        return false;
    };
    let first_line = value.trim_start().lines().next();
    first_line.is_some_and(|line| !line.starts_with('"') || line.contains('{'))
}

/// Returns the directory of the local module that `step` leads to from `directory`. A step is a relative
/// source such as `./db`, or the name of a call.
pub(crate) fn follow_module_step(
    directory: &Path,
    step: &str,
    files: Files<'_>,
) -> Option<PathBuf> {
    if step.starts_with('.') {
        return files.directory(directory, step);
    }

    let module = files.get::<Module>(directory);
    let call = module.find_by_names(SymbolKind::Module, &[step])?;
    let source = call.source()?.local_path()?;
    files.directory(directory, &*source)
}
