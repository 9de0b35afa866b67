//! The kinds of files that lints are declared for.

use super::{hcl, schema};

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
    /// Files that a schema of the user applies to.
    WithSchema,
}

impl Family {
    /// Checks whether it has files of the language with this [name](super::names).
    pub(crate) fn includes(self, language: &str) -> bool {
        match self {
            Self::All => true,
            Self::WithSchema => [hcl::HCL.name, schema::SCHEMA.name].contains(&language),
            _ => self.name().eq_ignore_ascii_case(language),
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
            Self::WithSchema => "with a schema",
        }
    }
}
