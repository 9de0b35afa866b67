//! Modules for Terraform 0.11, which reads HCL 1. It rejects what fixes and the formatter write.

use crate::analysis::FileReport;
use crate::db::{Derived, Files, parent};
use crate::languages::Semantics;
use crate::syntax::hcl1;
use crate::terraform::model::{FileDefinitions, VersionText, module_paths, pinned_version};
use crate::version::Constraint;
use std::path::{Path, PathBuf};

/// Checks whether a file is written like one for 0.11: it is valid HCL 1, and its module has a type in
/// quotes, which no version since 0.15 accepts.
pub(crate) fn may_be_for_0_11(path: &Path, report: &FileReport, files: Files<'_>) -> bool {
    report.file_type.semantics() == Semantics::Terraform
        && files.get::<HasQuotedType>(parent(path)).0
        && hcl1::is_valid(&report.text)
}

#[derive(PartialEq, Eq)]
struct HasQuotedType(bool);

impl Derived for HasQuotedType {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let paths = module_paths(directory, files);
        Self(paths.iter().any(|path| files.get::<FileDefinitions>(path).has_quoted_type))
    }
}

#[derive(PartialEq, Eq)]
pub(super) struct IsForOldTerraform(pub(super) bool);

impl Derived for IsForOldTerraform {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        Self(is_for_terraform_0_11(directory, files))
    }
}

/// Checks whether a module is run with a version before 0.12, or excludes all others.
fn is_for_terraform_0_11(directory: &Path, files: Files<'_>) -> bool {
    let only_allows_old = |path: &PathBuf| {
        let excludes_new = |versions: Constraint| {
            let mut newer = versions.clone();
            newer.clauses.extend(Constraint::parse(">= 0.12").unwrap_or_default().clauses);
            newer.is_contradictory() && !versions.is_contradictory()
        };
        files.may_contain(path, "required_version")
            && files
                .get::<FileDefinitions>(path)
                .required_versions
                .iter()
                .filter_map(VersionText::constraint)
                .any(excludes_new)
    };
    pinned_version(directory, files).is_some_and(|pinned| (pinned.major, pinned.minor) < (0, 12))
        || module_paths(directory, files).iter().any(only_allows_old)
}
