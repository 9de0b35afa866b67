//! Terragrunt.

use super::Language;
use super::{FileKind, Form, Semantics};

/// The name of a unit file in native syntax.
pub(crate) const UNIT_FILE: &str = "terragrunt.hcl";

/// Configurations of Terragrunt. `root.hcl` is the usual name of the file that the others include.
pub(super) static TERRAGRUNT: FileKind = FileKind {
    language: Language::Terragrunt,
    files: &[UNIT_FILE, "terragrunt.stack.hcl", "terragrunt.values.hcl", "root.hcl"],
    json_files: &["terragrunt.hcl.json"],
    form: Form::General,
    formats_json: false,
    semantics: Semantics::Terragrunt,
    is_placeholder: |_| false,
};
