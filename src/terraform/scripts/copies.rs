//! Finds the symbols that are defined or used in files that a script may copy into a module, as with
//! `cp ../shared/*.tf .`.

use super::Scripts;
use crate::db::{Derived, Files, ParsedFile, parent};
use crate::languages::{FileType, Semantics};
use crate::path::{file_name, is_same_path};
use crate::terraform::model::{FileDefinitions, FileReferences};
use crate::types::may_equal;
use foldhash::HashMap;
use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::Path;
use std::sync::Arc;

/// Maximum number of paths in scripts that are compared with the files. With more, all files may be copied.
const MAX_SOURCES: usize = 1_000;

/// The placeholder for a wildcard or a variable in a name, which matches any text; see [`may_equal`].
const ANY: &str = crate::types::partial::UNKNOWN_TEXT;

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
        let mut sources: BTreeMap<Source<'_>, Arc<Path>> = BTreeMap::new();
        for (script, path) in &scripts.copied {
            sources
                .entry(Source::new(parent(script), path, files))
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

/// The files that a path in a script can stand for. The working directory of the script is not known.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct Source<'a> {
    /// Their directory, if it is known.
    directory: Option<&'a Path>,
    /// The last components of their paths in reverse order, with [`ANY`] for unknown parts. For
    /// `$ROOT/sizes/a.tf`, they are `a.tf` and `sizes`.
    names: Vec<String>,
}

impl<'a> Source<'a> {
    fn new(script_directory: &'a Path, path: &str, files: Files<'_>) -> Self {
        let components = path.rsplit(['/', '\\']).filter(|name| !matches!(*name, "" | "."));
        let mut names: Vec<String> =
            components.take_while(|name| *name != "..").map(to_pattern).collect();
        let is_bare = names.len() == 1 && !path.contains("..");

        // A variable at the start can stand for any number of directories.
        while names.len() > 1 && names.last().is_some_and(|name| name.contains(ANY)) {
            names.pop();
        }

        // A name without a directory, such as `a.tf` or `*.tf`, refers to files next to the script. If
        // the script has no file with this name next to it, the file can be in any directory.
        let is_beside =
            is_bare && (path.starts_with('*') || files.file(script_directory, path).is_some());
        Self { directory: is_beside.then_some(script_directory), names }
    }

    fn matches(&self, path: &Path) -> bool {
        if self.directory.is_some_and(|directory| !is_same_path(directory, parent(path))) {
            return false;
        }

        let mut rest = path;
        for pattern in &self.names {
            let Some(name) = file_name(rest) else { return false };
            let fits = if pattern.contains(ANY) {
                may_equal(pattern, &name.to_string_lossy())
            } else {
                name == pattern.as_str()
            };
            if !fits {
                return false;
            }
            rest = parent(rest);
        }
        true
    }
}

/// Replaces the wildcards and variables in the name of a file or directory with [`ANY`]. Where a variable
/// ends depends on the language of the script, so everything from its start to the extension is replaced:
/// `vars-$stage-eu.tf` is treated like `vars-*.tf`.
fn to_pattern(name: &str) -> String {
    let Some(start) = name.find(['$', '{', '}', '%', '(', ')', '*', '?']) else {
        return name.to_owned();
    };

    // If a closing bracket comes first, as in `NAME}.tf`, the text before it is a part of the variable.
    let is_variable_end = name[start..].starts_with(['}', ')']);
    let known_start = if is_variable_end { "" } else { &name[..start] };
    let extension = [".tf", ".tofu", ".json"].into_iter().find(|end| name.ends_with(end));
    [known_start, ANY, extension.unwrap_or_default()].concat()
}
