//! Recognizes modules for Terraform 0.11, which reads HCL 1. That version rejects code that fixes and the
//! formatter write, such as `var.a` in place of `"${var.a}"`.

use crate::db::{Derived, Files, parent};
use crate::languages::interface::FileReport;
use crate::languages::terraform::model::{
    FileDefinitions, VersionText, module_paths, pinned_version,
};
use crate::source::file_types::Semantics;
use crate::syntax::hcl1;
use crate::version::VersionConstraint;
use std::path::Path;

/// Checks whether a file may be written for Terraform 0.11: it is valid HCL 1, and its module has a type in
/// quotes, which no version since 0.15 accepts.
pub(crate) fn may_be_for_0_11(path: &Path, report: &FileReport, files: Files<'_>) -> bool {
    report.file_type.semantics() == Semantics::Terraform
        && has_quoted_type(parent(path), files)
        && hcl1::is_valid(&report.text)
}

/// Checks whether the module in a `directory` has a type in quotes, such as `"string"`.
pub(crate) fn has_quoted_type(directory: &Path, files: Files<'_>) -> bool {
    files.get::<ModuleTypeSyntax>(directory).has_quoted_type
}

/// The cached result of [`has_quoted_type`].
#[derive(PartialEq, Eq)]
struct ModuleTypeSyntax {
    has_quoted_type: bool,
}

impl Derived for ModuleTypeSyntax {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let paths = module_paths(directory, files);
        let has_quoted_type =
            paths.iter().any(|path| files.get::<FileDefinitions>(path).has_quoted_type);
        Self { has_quoted_type }
    }
}

/// The versions of Terraform that the module in a directory is written for.
#[derive(PartialEq, Eq)]
pub(crate) enum TerraformGeneration {
    /// Terraform 0.11 or earlier, which reads HCL 1.
    Old,
    /// The module may be used with Terraform 0.12 or later.
    Current,
}

impl Derived for TerraformGeneration {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        if is_for_terraform_0_11(directory, files) { Self::Old } else { Self::Current }
    }
}

/// Checks whether a module is pinned to a version before 0.12, or only allows such versions.
fn is_for_terraform_0_11(directory: &Path, files: Files<'_>) -> bool {
    if let Some(pinned) = pinned_version(directory, files)
        && (pinned.major, pinned.minor) < (0, 12)
    {
        return true;
    }
    module_paths(directory, files).iter().any(|path| requires_old_version(path, files))
}

/// Checks whether a `required_version` in the file at `path` only allows versions before 0.12.
fn requires_old_version(path: &Path, files: Files<'_>) -> bool {
    if !files.may_contain(path, "required_version") {
        return false;
    }

    let definitions = files.get::<FileDefinitions>(path);
    let mut constraints = definitions.required_versions.iter().filter_map(VersionText::constraint);
    constraints.any(|constraint| only_allows_old_versions(&constraint))
}

/// Checks whether `constraint` allows some version, but none from 0.12 on.
fn only_allows_old_versions(constraint: &VersionConstraint) -> bool {
    let mut newer = constraint.clone();
    newer.clauses.extend(VersionConstraint::parse(">= 0.12").unwrap_or_default().clauses);
    newer.is_contradictory() && !constraint.is_contradictory()
}
