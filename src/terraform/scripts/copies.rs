//! Finds the symbols that are defined or used in files that a script may copy into a module, as with
//! `cp ../shared/*.tf .`.

use super::path_pattern::ScriptPathPattern;
use super::{PathInScript, RepositoryScripts};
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

    // The file itself is looked up first: a path such as `$DIR/*.tf` matches all files, which then need not be parsed.
    if let Some(script) = files.get::<CopiedFiles>(&root).0.get(path.as_os_str()) {
        return Some(Arc::clone(script));
    }
    files.get::<CopiedNames>(&root).0.get(address).cloned()
}

/// The Terraform files of a repository that may be copied, each with its script. The keys are not
/// `PathBuf`s, which are slower to compare.
#[derive(PartialEq, Eq)]
struct CopiedFiles(BTreeMap<OsString, Arc<Path>>);

impl Derived for CopiedFiles {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let scripts = RepositoryScripts::around(root, files);
        let mut sources: BTreeMap<ScriptPathPattern<'_>, Arc<Path>> = BTreeMap::new();
        for PathInScript { script, path } in &scripts.copied {
            let pattern = ScriptPathPattern::new(parent(script), path, files);
            sources.entry(pattern).or_insert_with(|| script.as_path().into());
        }
        let may_copy_all = sources.len() > MAX_SOURCES;

        let mut paths = BTreeMap::new();
        for entry in files.tree(root).files() {
            if entry.file_type.map(FileType::semantics) != Some(Semantics::Terraform) {
                continue;
            }

            let source =
                sources.iter().find(|(pattern, _)| may_copy_all || pattern.matches(&entry.path));
            if let Some((_, script)) = source {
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
                let definitions = FileDefinitions::new(file.document(), path).definitions;
                let references = FileReferences::new(file.document(), path).references;

                let defined = definitions.iter().map(|definition| &definition.symbol);
                let uses = references.iter().map(|reference| &reference.symbol);
                for symbol in defined.chain(uses) {
                    addresses.insert(symbol.address.clone(), Arc::clone(script));
                }
            });
        }
        Self(addresses)
    }
}
