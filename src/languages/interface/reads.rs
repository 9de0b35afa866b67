//! What code says about the files that it reads. The [`PathCollector`](super::PathCollector) finds it out.
//!
//! An unknown part of a path, like `${var.name}`, is a [gap](crate::semantic::types::partial). Relative paths stay
//! relative, because they start in the directory of whichever root runs the code.

use super::{EdgeReason, ReadFilter, UnitEdge};
use crate::semantic::types::is_gap;
use crate::semantic::types::partial::{MODULE_GAP, ROOT_GAP, UNKNOWN_TEXT};
use crate::text::PathText;
use indexmap::IndexSet;
use std::path::{Path, PathBuf};

/// The paths in the code of one directory.
#[derive(PartialEq, Eq)]
pub(crate) struct Reads {
    /// The directory of the module or the unit.
    pub(crate) directory: PathBuf,
    /// If set, only the code that it accepts is searched.
    pub(crate) filter: Option<ReadFilter>,
    pub(crate) files: IndexSet<FileRead>,
    /// The strings that may be paths or contain some. Through a variable or a loop, any of them may fill a gap.
    pub(crate) strings: IndexSet<String>,
}

/// A use of a file, or of all files that match a glob.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(crate) struct FileRead {
    /// The path of the file, or of the directory in which the `glob` starts.
    pub(crate) path: String,
    pub(crate) glob: Option<String>,
    pub(crate) usage: Usage,
    /// Whether the unknown part of the path may be an element of a `fileset`, as opposed to an input.
    pub(crate) may_be_listed: bool,
}

/// What code does with a file.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(crate) enum Usage {
    /// It's a template, as for `templatefile`.
    Rendered,
    /// It's read in a module that renders some text, which may be this one.
    MaybeRendered,
    /// A function like `file` or `filemd5` makes its text a part of a value.
    Embedded,
    /// An argument like `source_dir` makes a provider read it.
    Shipped,
    /// `fileset` returns its name.
    Listed,
    /// Only its meaning or its existence matters, as for `read_terragrunt_config` and `fileexists`.
    Loaded,
    /// `find_in_parent_folders` tries this path.
    Searched,
}

impl Reads {
    pub(crate) fn new(directory: &Path) -> Self {
        Self {
            directory: directory.to_owned(),
            filter: None,
            files: IndexSet::new(),
            strings: IndexSet::new(),
        }
    }

    /// Checks whether the source `text` of a file or an item has to be searched.
    pub(crate) fn may_matter(&self, text: &str) -> bool {
        self.filter.as_ref().is_none_or(|filter| filter.may_matter(text))
    }

    /// Fills in the gaps of a `path` for the directory of its module and for that of the root.
    pub(crate) fn with_directories(&self, path: &str) -> String {
        match path.rsplit_once(MODULE_GAP) {
            Some((_, rest)) => format!("{}{rest}", self.directory.with_slashes()),
            None => path.replace(ROOT_GAP, "."),
        }
    }

    /// Returns an edge to everything that the code may read. That includes each string, and each word in a string like
    /// `python3 ../scripts/build.py`.
    pub(crate) fn edges(&self) -> Vec<UnitEdge> {
        let files =
            self.files.iter().map(|FileRead { path, glob, usage, .. }| match (glob, usage) {
                (Some(glob), _) => (EdgeReason::Lists, with_gaps(&format!("{path}/{glob}"))),
                (None, Usage::Shipped | Usage::Searched) => (EdgeReason::Names, path.clone()),
                (None, _) => (EdgeReason::Reads, path.clone()),
            });

        let is_separator = |c: char| c.is_whitespace() || "\"'`=,;:()[]\\".contains(c);
        let strings = self.strings.iter().flat_map(|text| {
            let words =
                text.split(is_separator).filter(|word| word.contains(['/', '.']) && has_name(word));
            words
                .map(with_gaps)
                .chain([text.clone()])
                .map(|path| (EdgeReason::Names, self.with_directories(&path)))
        });

        // Most strings are not paths. A string like `"${var.name}-logs"` would fit too many files.
        let is_vague =
            |path: &str| path.starts_with(is_gap) || (path.contains(is_gap) && !path.contains('/'));
        files
            .chain(strings)
            .filter(|(reason, path)| {
                !path.is_empty() && (*reason != EdgeReason::Names || !is_vague(path))
            })
            .map(|(reason, path)| UnitEdge::new(reason, path))
            .collect()
    }
}

/// Returns a `glob` with a gap for each wildcard: `*`, `?`, `{a,b}`, or `[ab]`.
fn with_gaps(glob: &str) -> String {
    let glob = glob.replace("**/", "*").replace("**", "*");

    // After the split, `{a,b}.txt` has the part `a,b}.txt`, of which only the end is literal.
    let parts = glob.split(['*', '?', '{', '[']).filter_map(|part| part.rsplit(['}', ']']).next());
    parts.collect::<Vec<_>>().join(UNKNOWN_TEXT)
}

/// Checks whether a path has more than steps like `..` and `path.module`.
pub(super) fn has_name(path: &str) -> bool {
    path.contains(|c| !['.', '/', MODULE_GAP, ROOT_GAP].contains(&c))
}
