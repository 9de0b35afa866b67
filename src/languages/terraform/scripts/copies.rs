//! Finds the symbols that are defined or used in files that a script may copy into a module, as with
//! `cp ../shared/*.tf .`.

use super::RepositoryScripts;
use super::copy_sources::CopySources;
use super::path_pattern::ScriptPathPattern;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::terraform::model::{FileDefinitions, FileReferences};
use crate::source::file_types::{FileType, Semantics};
use foldhash::HashMap;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of paths in scripts that are compared with the files. If the scripts have more paths, every file
/// counts as copied.
const MAX_SOURCES: usize = 1_000;

/// Returns a script that may copy the file at `path`, which defines `address`, or any other file that defines or uses
/// that address. Searches the repository.
pub(crate) fn find_copying_script(
    address: &str,
    path: &Path,
    files: Files<'_>,
) -> Option<Arc<Path>> {
    let root = files.repository(parent(path));

    // The file itself is looked up first: a path such as `$DIR/*.tf` matches all files, which then need not be parsed.
    if let Some(script) = files.get::<CopiedFiles>(&root).script_by_path.get(path.as_os_str()) {
        return Some(Arc::clone(script));
    }
    files.get::<CopiedAddresses>(&root).script_by_address.get(address).cloned()
}

/// The Terraform files of a repository that a script may copy.
#[derive(PartialEq, Eq)]
struct CopiedFiles {
    /// The keys are not `PathBuf`s, which are slower to compare.
    script_by_path: BTreeMap<OsString, Arc<Path>>,
}

impl Derived for CopiedFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let scripts = &RepositoryScripts::around(root, files).copying;
        let paths_by_script = files.get_all::<CopySources>(scripts);

        let mut sources: BTreeMap<ScriptPathPattern<'_>, Arc<Path>> = BTreeMap::new();
        for (script, paths) in scripts.iter().zip(&paths_by_script) {
            for path in &paths.0 {
                let pattern = ScriptPathPattern::new(parent(script), path, files);
                sources.entry(pattern).or_insert_with(|| script.as_path().into());
            }
        }
        let may_copy_all = sources.len() > MAX_SOURCES;

        let mut script_by_path = BTreeMap::new();
        for entry in files.tree(root).files() {
            if entry.file_type.map(FileType::semantics) != Some(Semantics::Terraform) {
                continue;
            }

            let source =
                sources.iter().find(|(pattern, _)| may_copy_all || pattern.matches(&entry.path));
            if let Some((_, script)) = source {
                script_by_path.insert(entry.path.clone().into_os_string(), Arc::clone(script));
            }
        }
        Self { script_by_path }
    }
}

/// The addresses that the [`CopiedFiles`] of a repository define or use.
#[derive(PartialEq, Eq)]
struct CopiedAddresses {
    script_by_address: HashMap<Box<str>, Arc<Path>>,
}

impl Derived for CopiedAddresses {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut script_by_address = HashMap::default();
        for (path, script) in &files.get::<CopiedFiles>(root).script_by_path {
            let path = Path::new(path);
            let Some(text) = files.text(path) else { continue };

            // Cached syntax is freed after the check of its module. That check may already be over, so nothing is cached.
            ParsedFile::read_once(text, FileType::of(path), |file| {
                let definitions = FileDefinitions::new(file.document(), path).definitions;
                let references = FileReferences::new(file.document(), path).references;

                let defined_symbols = definitions.iter().map(|definition| &definition.symbol);
                let used_symbols = references.iter().map(|reference| &reference.symbol);
                for symbol in defined_symbols.chain(used_symbols) {
                    script_by_address.insert(symbol.address.clone(), Arc::clone(script));
                }
            });
        }
        Self { script_by_address }
    }
}
