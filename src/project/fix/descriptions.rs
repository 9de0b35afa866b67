//! The sentences with which the commands and the playground say what the fixes did.

use super::Fixes;
use crate::diagnostic::refusal::Refusal;
use crate::project::Project;
use crate::text::{PathText, quoted};
use std::collections::BTreeSet;
use std::path::Path;

impl Project {
    /// Returns a line like ``fixed `main.tf`: legacy-index (2), formatting``.
    pub(crate) fn describe_change(&self, path: &Path, is_formatted: bool) -> String {
        let applied = self.file_at(path).into_iter().flat_map(|file| &file.applied_fixes);
        let mut parts: Vec<_> = applied.map(|(lint, count)| format!("{lint} ({count})")).collect();
        if is_formatted {
            parts.push("formatting".to_owned());
        }
        format!("fixed `{}`: {}", path.with_slashes(), parts.join(", "))
    }

    /// Returns a line for each file in which some of the `fixes` were reverted.
    pub(crate) fn describe_reverted_fixes(&self, fixes: &Fixes) -> impl Iterator<Item = String> {
        fixes.undone.iter().map(|(path, lints)| {
            let lints = quoted(&Vec::from_iter(lints));
            let errors = Vec::from_iter(self.errors_of_reverted_fixes(path)).join("; ");
            format!(
                "fixes for {lints} in `{}` were reverted because they caused new errors: {errors}",
                path.with_slashes(),
            )
        })
    }

    /// Returns the different errors that the reverted fixes of the file at `path` have caused.
    fn errors_of_reverted_fixes(&self, path: &Path) -> BTreeSet<&str> {
        let Some(file) = self.file_at(path) else { return BTreeSet::new() };
        let errors = file.rejected_fixes.values().filter_map(|refusal| match refusal {
            Refusal::CausesError { error } => Some(error.as_str()),
            _ => None,
        });
        errors.collect()
    }
}
