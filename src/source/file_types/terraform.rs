//! Terraform and OpenTofu.

use super::Language;
use super::{FileKind, Form, Semantics};

/// Modules, variables and tests. `terraform fmt` does not format the JSON files.
pub(super) static TERRAFORM: FileKind = FileKind {
    language: Language::Terraform,
    files: &[
        "*.tf",
        "*.tofu",
        "*.tfvars",
        "*.tftest.hcl",
        "*.tofutest.hcl",
        "*.tfmock.hcl",
        "*.tfquery.hcl",
    ],
    json_files: &[
        "*.tf.json",
        "*.tofu.json",
        "*.tfvars.json",
        "*.tftest.json",
        "*.tofutest.json",
        "*.tfmock.json",
        "*.tfquery.json",
    ],
    form: Form::Terraform,
    formats_json: false,
    semantics: Semantics::Terraform,
    is_placeholder: |_| false,
};

/// Stacks, whose components are not modules.
pub(super) static STACKS: FileKind = FileKind {
    files: &["*.tfcomponent.hcl", "*.tfdeploy.hcl", "*.tfstack.hcl"],
    json_files: &["*.tfcomponent.json", "*.tfdeploy.json", "*.tfstack.json"],
    form: Form::Layout,
    semantics: Semantics::Unknown,
    ..TERRAFORM
};
