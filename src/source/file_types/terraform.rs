//! The files of Terraform and OpenTofu, and what their names say.

use super::Language;
use super::{FileKind, Form, Semantics};
use crate::source::path::file_name;
use std::ffi::OsStr;
use std::path::Path;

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
    form: Form::General,
    semantics: Semantics::Unknown,
    ..TERRAFORM
};

/// The role of a file in its module, which its name determines.
#[derive(Clone, Copy, PartialEq, Eq, Default, Debug)]
pub(crate) enum Role {
    /// Configuration: `*.tf`.
    #[default]
    Terraform,
    /// Configuration that only OpenTofu reads, instead of a `*.tf` file with the same name: `*.tofu`.
    OpenTofu,
    /// Configuration that is merged into the other files: `override.tf`, `*_override.tf`.
    Override,
    /// Values of variables: `*.tfvars`.
    Values,
    /// Tests and their mocks: `*.tftest.hcl`, `*.tfmock.hcl`.
    Test,
}

impl Role {
    /// Checks whether the file defines a part of the module.
    pub(crate) fn is_configuration(self) -> bool {
        !matches!(self, Self::Values | Self::Test)
    }

    /// Returns the role of the file at `path`.
    pub(crate) fn of_file(path: &Path) -> Self {
        // Fast path for most files.
        let bytes = path.as_os_str().as_encoded_bytes();
        if bytes.ends_with(b".tf") && !bytes.ends_with(b"override.tf") {
            return Self::Terraform;
        }

        let (role, _) = Self::of(path);
        role
    }

    /// Returns the role of the file at `path`, and its name without extensions.
    pub(crate) fn of(path: &Path) -> (Self, &str) {
        let name = file_name(path).unwrap_or_default().to_str().unwrap_or_default();
        let name_without_json = name.trim_suffix(".json");

        let (role, stem) = if let Some(stem) = name_without_json.strip_suffix(".tf") {
            (Self::Terraform, stem)
        } else if let Some(stem) = name_without_json.strip_suffix(".tofu") {
            (Self::OpenTofu, stem)
        } else if let Some(stem) = name_without_json.strip_suffix(".tfvars") {
            (Self::Values, stem)
        } else {
            (Self::Test, name_without_json)
        };

        let is_configuration = matches!(role, Self::Terraform | Self::OpenTofu);
        if is_configuration && (stem == "override" || stem.ends_with("_override")) {
            (Self::Override, stem)
        } else {
            (role, stem)
        }
    }
}

/// The name of the file with the versions of providers.
pub(crate) const LOCK_FILE: &str = ".terraform.lock.hcl";

/// Checks whether Terraform loads a variable file without `-var-file`, if the file is next to the module.
/// Such a file is called `terraform.tfvars` or `*.auto.tfvars`.
pub(crate) fn is_loaded_automatically(path: &Path) -> bool {
    let (role, stem) = Role::of(path);
    role == Role::Values
        && (stem == "terraform" || stem.rsplit_once('.').is_some_and(|(_, last)| last == "auto"))
}

/// Returns a sort key for the order in which Terraform loads the automatic `*.tfvars` files:
/// `terraform.tfvars` is first, and the other files follow by name.
pub(crate) fn load_order(path: &Path) -> (bool, &OsStr) {
    let (_, stem) = Role::of(path);
    (stem != "terraform", path.file_name().unwrap_or_default())
}

/// Checks for a name such as `prod.tfvars` or `a.pkrvars.hcl`.
pub(crate) fn has_variable_file_name(path: &Path) -> bool {
    let name = file_name(path).unwrap_or_default().as_encoded_bytes();
    name.split(|byte| *byte == b'.').any(|part| matches!(part, b"tfvars" | b"pkrvars"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_name_determines_the_role() {
        for (name, role) in [
            ("a/main.tf", Role::Terraform),
            ("main.tf.json", Role::Terraform),
            ("main.tofu", Role::OpenTofu),
            ("override.tf", Role::Override),
            ("dev_override.tofu.json", Role::Override),
            ("override.tfvars", Role::Values),
            ("unit.tftest.hcl", Role::Test),
            ("unit.tftest.json", Role::Test),
        ] {
            assert_eq!(Role::of_file(Path::new(name)), role, "{name}");
        }
        assert_eq!(Role::of(Path::new("a/main.tf.json")).1, "main");
    }
}
