//! Matches a path in a script, such as `$ROOT/sizes/*.tf`, against the files of the repository.

use crate::db::{Files, parent};
use crate::semantic::types::may_equal;
use crate::source::path::file_name;
use std::ffi::OsStr;
use std::path::Path;

/// The placeholder for a wildcard or a variable in a name, which matches any text; see [`may_equal`].
const ANY: &str = crate::semantic::types::partial::UNKNOWN_TEXT;

/// The files that a path in a script can stand for. The working directory of the script is not known.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct ScriptPathPattern<'a> {
    /// The directory of the files, if it is known.
    directory: Option<&'a Path>,
    /// The last components of their paths in reverse order, with [`ANY`] for unknown parts. For
    /// `$ROOT/sizes/a.tf`, they are `a.tf` and `sizes`.
    reversed_names: Vec<String>,
}

impl<'a> ScriptPathPattern<'a> {
    pub(super) fn new(script_directory: &'a Path, path: &str, files: Files<'_>) -> Self {
        // The part before a `..` does not show where the file is.
        let components = path.rsplit(['/', '\\']).filter(|name| !matches!(*name, "" | "."));
        let mut names: Vec<String> =
            components.take_while(|name| *name != "..").map(replace_unknown_parts).collect();
        let is_bare_name = names.len() == 1 && !path.contains("..");

        // A variable at the start can stand for any number of directories.
        while names.len() > 1 && names.last().is_some_and(|name| name.contains(ANY)) {
            names.pop();
        }

        // A name without a directory, such as `a.tf` or `*.tf`, refers to files next to the script. If
        // the script has no file with this name next to it, the file can be in any directory.
        let is_beside_script =
            is_bare_name && (path.starts_with('*') || files.file(script_directory, path).is_some());
        let directory = is_beside_script.then_some(script_directory);
        Self { directory, reversed_names: names }
    }

    /// Checks whether the script may mean the file at `path`.
    pub(super) fn matches(&self, path: &Path) -> bool {
        if self.directory.is_some_and(|directory| directory != parent(path)) {
            return false;
        }

        let mut rest = path;
        for pattern in &self.reversed_names {
            let Some(name) = file_name(rest) else { return false };
            if !name_matches(name, pattern) {
                return false;
            }
            rest = parent(rest);
        }
        true
    }
}

fn name_matches(name: &OsStr, pattern: &str) -> bool {
    if pattern.contains(ANY) {
        may_equal(pattern, &name.to_string_lossy())
    } else {
        name == pattern
    }
}

/// Replaces the wildcards and variables in the name of a file or directory with [`ANY`]. Where a variable
/// ends depends on the language of the script, so everything from its start to the extension is replaced:
/// `vars-$stage-eu.tf` is treated like `vars-*.tf`.
fn replace_unknown_parts(name: &str) -> String {
    let Some(start) = name.find(['$', '{', '}', '%', '(', ')', '*', '?']) else {
        return name.to_owned();
    };

    // If a closing bracket comes first, as in `NAME}.tf`, the text before it is a part of the variable.
    let is_variable_end = name[start..].starts_with(['}', ')']);
    let known_start = if is_variable_end { "" } else { &name[..start] };
    let extension =
        [".tf", ".tfvars", ".tofu", ".json"].into_iter().find(|end| name.ends_with(end));
    [known_start, ANY, extension.unwrap_or_default()].concat()
}
