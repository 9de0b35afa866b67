//! The directories of tools, such as `.terraform`. They are listed in `tool_directories.txt`.

use super::path::file_name;
use crate::text::table_rows;
use std::ffi::OsStr;
use std::path::Path;
use std::sync::LazyLock;

/// A column of the table.
#[derive(Clone, Copy)]
pub(crate) enum DirectoryTrait {
    /// A tool downloads or generates its HCL files, and may reject changes. Only a user who names them can edit them.
    Managed,
    /// It holds the modules that Terraform or Terragrunt has downloaded.
    Download,
    /// It has no files of the user, so a run doesn't mention skipping it as hidden.
    Cache,
    /// Its scripts and symlinks belong to other projects.
    Foreign,
    /// No code in the repository refers to its files, so searches for files of any type skip it.
    Opaque,
    /// It holds the packages of another language. Searches for the users of a module skip it, although it isn't hidden.
    Packages,
}

/// The word that marks each [`DirectoryTrait`], in the order of the columns.
const COLUMNS: [&str; 6] = ["managed", "download", "cache", "foreign", "opaque", "packages"];

/// The names in each column.
static NAMES: LazyLock<[Vec<&str>; COLUMNS.len()]> = LazyLock::new(|| {
    let mut names = [const { Vec::new() }; COLUMNS.len()];
    for row in table_rows(include_str!("tool_directories.txt")) {
        let mut cells = row.split_ascii_whitespace();
        let name = cells.next().expect("a row is not empty");

        for (column, cell) in cells.enumerate().filter(|(_, cell)| *cell != "-") {
            assert_eq!(cell, COLUMNS[column], "wrong column for `{name}`");
            names[column].push(name);
        }
    }
    names
});

impl DirectoryTrait {
    /// Checks whether a directory with this `name` has the trait.
    pub(crate) fn matches_name(self, name: &OsStr) -> bool {
        let name = name.as_encoded_bytes();
        NAMES[self as usize].iter().any(|pattern| match pattern.as_bytes() {
            [prefix @ .., b'*'] => name.starts_with(prefix),
            whole_name => name == whole_name,
        })
    }

    /// Checks whether the `directory` itself has the trait.
    pub(crate) fn matches(self, directory: &Path) -> bool {
        file_name(directory).is_some_and(|name| self.matches_name(name))
    }

    /// Checks whether `path` is a directory with the trait, or is inside one.
    pub(crate) fn covers(self, path: &Path) -> bool {
        path.iter().any(|name| self.matches_name(name))
    }
}
