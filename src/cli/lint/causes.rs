//! Names the files that make a run fail, if its output has not shown their diagnostics.

use crate::report::{Counts, FileReport};
use std::collections::BTreeMap;

/// The diagnostics of each file, and whether any of them was printed.
#[derive(Default)]
pub(super) struct FailureCauses {
    by_path: BTreeMap<String, FileTally>,
}

#[derive(Default)]
struct FileTally {
    counted: Counts,
    is_error_shown: bool,
    is_warning_shown: bool,
}

impl FailureCauses {
    /// Records all diagnostics of a file.
    pub(super) fn add_counted(&mut self, report: &FileReport<'_>) {
        self.by_path.entry(report.path.to_owned()).or_default().counted += report.counts();
    }

    /// Records that some of the counted diagnostics of a file were printed.
    pub(super) fn add_shown(&mut self, path: &str, shown: Counts) {
        if let Some(file) = self.by_path.get_mut(path) {
            file.is_error_shown |= shown.errors > 0;
            file.is_warning_shown |= shown.warnings > 0;
        }
    }

    /// Returns the files with errors of which none was printed.
    pub(super) fn files_with_unseen_errors(&self) -> Vec<&str> {
        self.paths(|file| file.counted.errors > 0 && !file.is_error_shown)
    }

    /// Returns the files with warnings of which none was printed.
    pub(super) fn files_with_unseen_warnings(&self) -> Vec<&str> {
        self.paths(|file| file.counted.warnings > 0 && !file.is_warning_shown)
    }

    fn paths(&self, is_wanted: impl Fn(&FileTally) -> bool) -> Vec<&str> {
        self.by_path.iter().filter(|(_, file)| is_wanted(file)).map(|(path, _)| &**path).collect()
    }
}
