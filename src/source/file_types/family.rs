//! The kinds of files that lints are declared for.

use super::Language;

/// A language with all of its kinds of files, or a set of languages.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Family {
    All,
    Rootform,
    Terraform,
    Nomad,
    Packer,
    Bake,
    Terragrunt,
    /// Files without a known language.
    PlainHcl,
    /// Files that a schema of the user applies to.
    WithSchema,
}

impl Family {
    /// Checks whether it has files of this `language`.
    pub(crate) fn includes(self, language: Language) -> bool {
        match self {
            Self::All => true,
            Self::Rootform => language == Language::Rootform,
            Self::Terraform => language == Language::Terraform,
            Self::Nomad => language == Language::Nomad,
            Self::Packer => language == Language::Packer,
            Self::Bake => language == Language::Bake,
            Self::Terragrunt => language == Language::Terragrunt,
            Self::PlainHcl => language == Language::Hcl,
            Self::WithSchema => matches!(language, Language::Hcl | Language::Schema),
        }
    }

    /// Returns the name that is shown in tables.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::All => "all",
            Self::Rootform => "Rootform",
            Self::Terraform => "Terraform",
            Self::Nomad => "Nomad",
            Self::Packer => "Packer",
            Self::Bake => "Bake",
            Self::Terragrunt => "Terragrunt",
            Self::PlainHcl => "plain HCL",
            Self::WithSchema => "with a schema",
        }
    }
}
