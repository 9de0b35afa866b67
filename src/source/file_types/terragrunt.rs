//! Terragrunt.

use super::Language;
use super::{FileKind, Form, Semantics};

/// Configurations of Terragrunt. `root.hcl` is the usual name of the file that the others include.
pub(super) static TERRAGRUNT: FileKind = FileKind {
    language: Language::Terragrunt,
    files: &["terragrunt.hcl", "terragrunt.stack.hcl", "terragrunt.values.hcl", "root.hcl"],
    json_files: &["terragrunt.hcl.json"],
    form: Form::Layout,
    formats_json: false,
    semantics: Semantics::Terragrunt,
    is_placeholder: |_| false,
};
