//! Names the files that make a run fail, if its output has not shown their diagnostics.

use crate::report::{Counts, FileReport};
use std::collections::BTreeMap;

/// The diagnostics of each file that were counted, and those that were printed.
#[derive(Default)]
pub(super) struct Causes {
    by_path: BTreeMap<String, FileCounts>,
}

#[derive(Default)]
struct FileCounts {
    counted: Counts,
    is_error_shown: bool,
    is_warning_shown: bool,
}

impl Causes {
    pub(super) fn add_counted(&mut self, report: &FileReport<'_>) {
        self.by_path.entry(report.path.to_owned()).or_default().counted += report.counts();
    }

    pub(super) fn add_shown(&mut self, path: &str, shown: Counts) {
        if let Some(file) = self.by_path.get_mut(path) {
            file.is_error_shown |= shown.errors > 0;
            file.is_warning_shown |= shown.warnings > 0;
        }
    }

    /// Returns the files with errors of which none was printed.
    pub(super) fn with_unseen_errors(&self) -> Vec<&str> {
        self.paths(|file| file.counted.errors > 0 && !file.is_error_shown)
    }

    /// Returns the files with warnings of which none was printed.
    pub(super) fn with_unseen_warnings(&self) -> Vec<&str> {
        self.paths(|file| file.counted.warnings > 0 && !file.is_warning_shown)
    }

    fn paths(&self, is_wanted: impl Fn(&FileCounts) -> bool) -> Vec<&str> {
        self.by_path.iter().filter(|(_, file)| is_wanted(file)).map(|(path, _)| &**path).collect()
    }
}
