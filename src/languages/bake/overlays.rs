//! Recognizes an overlay: a file that's loaded after one from another repository, and uses the names of that file.
//!
//! ```sh
//! docker buildx bake -f upstream/docker-bake.hcl -f docker-bake.hcl
//! ```

use crate::id::{FileId, Id};
use crate::languages::table_checker::TableChecker;
use crate::messages::{unknown_function, unknown_symbol};
use foldhash::HashSet;

/// The number of other undefined names from which a function's resemblance to a known one is taken for chance.
const MIN_FOREIGN_NAMES: usize = 2;

/// Returns the files that call a function which is neither defined nor misspelled.
pub(super) fn find(checker: &TableChecker<'_>) -> Vec<FileId> {
    FileId::all(checker.unit.paths.len()).filter(|file| is_overlay(checker, *file)).collect()
}

fn is_overlay(checker: &TableChecker<'_>, file: FileId) -> bool {
    let reported = |lint| {
        let in_file = checker.diagnostics.iter().filter(move |found| found.file == file);
        in_file.map(|found| &found.diagnostic).filter(move |diagnostic| diagnostic.lint == lint)
    };
    if reported(unknown_function::NAME).next().is_none() {
        return false;
    }

    // Only a typo has a fix.
    let text = &checker.unit.parsed[file].text;
    let foreign_names: HashSet<_> = reported(unknown_symbol::NAME)
        .filter(|name| name.fix.is_none())
        .map(|name| text.get(name.span.range()))
        .collect();
    foreign_names.len() >= MIN_FOREIGN_NAMES
        || reported(unknown_function::NAME).any(|call| call.fix.is_none())
}
