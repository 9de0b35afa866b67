//! Terragrunt.

use super::{Form, Language, Semantics};

/// Configurations of Terragrunt. `root.hcl` is the usual name of the file that the others include.
pub(super) static TERRAGRUNT: Language = Language {
    name: "terragrunt",
    files: &["terragrunt.hcl", "terragrunt.stack.hcl", "terragrunt.values.hcl", "root.hcl"],
    json_files: &["terragrunt.hcl.json"],
    form: Form::Layout,
    formats_json: false,
    semantics: Semantics::Terragrunt,
    is_placeholder: |_| false,
};
