//! Finds the symbols that are defined or used in files that a script may copy into a module, as with
//! `cp ../shared/*.tf .`.

use super::Scripts;
use super::path_pattern::PathPattern;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::{FileType, Semantics};
use crate::terraform::model::{FileDefinitions, FileReferences};
use foldhash::HashMap;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of paths in scripts that are compared with the files. With more, all files may be copied.
const MAX_SOURCES: usize = 1_000;

/// Returns a script that may copy a file that defines or uses `address`, which the file at `path` defines.
/// Searches the repository.
pub(crate) fn script_that_copies(
    address: &str,
    path: &Path,
    files: Files<'_>,
) -> Option<Arc<Path>> {
    let root = files.repository(parent(path));
    // A path such as `$DIR/*.tf` matches all files, which then need not be parsed.
    let of_file = files.get::<CopiedFiles>(&root).0.get(path.as_os_str()).cloned();
    of_file.or_else(|| files.get::<CopiedNames>(&root).0.get(address).cloned())
}

/// The Terraform files of a repository that may be copied, each with its script. A `PathBuf` is slower to compare.
#[derive(PartialEq, Eq)]
struct CopiedFiles(BTreeMap<OsString, Arc<Path>>);

impl Derived for CopiedFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let scripts = Scripts::around(root, files);
        let mut sources: BTreeMap<PathPattern<'_>, Arc<Path>> = BTreeMap::new();
        for (script, path) in &scripts.copied {
            sources
                .entry(PathPattern::new(parent(script), path, files))
                .or_insert_with(|| script.as_path().into());
        }
        let source_of = |path: &Path| {
            sources.iter().find(|(source, _)| sources.len() > MAX_SOURCES || source.matches(path))
        };

        let mut paths = BTreeMap::new();
        for entry in files.tree(root).files() {
            let is_terraform =
                entry.file_type.map(FileType::semantics) == Some(Semantics::Terraform);
            if is_terraform && let Some((_, script)) = source_of(&entry.path) {
                paths.insert(entry.path.clone().into_os_string(), Arc::clone(script));
            }
        }
        Self(paths)
    }
}

/// The addresses that the [`CopiedFiles`] of a repository define or use, each with a script.
#[derive(PartialEq, Eq)]
struct CopiedNames(HashMap<Box<str>, Arc<Path>>);

impl Derived for CopiedNames {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut addresses = HashMap::default();
        for (path, script) in &files.get::<CopiedFiles>(root).0 {
            let path = Path::new(path);
            let Some(text) = files.text(path) else { continue };

            // The syntax is not cached, since the check that would free it may be over.
            ParsedFile::read_once(text, FileType::of(path), |file| {
                let defined = FileDefinitions::new(file.document(), path).definitions;
                let used = FileReferences::new(file.document(), path).references;

                let defined = defined.iter().map(|found| &found.symbol);
                for symbol in defined.chain(used.iter().map(|found| &found.symbol)) {
                    addresses.insert(symbol.address.clone(), Arc::clone(script));
                }
            });
        }
        Self(addresses)
    }
}
