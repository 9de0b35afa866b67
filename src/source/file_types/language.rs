//! The languages, with the names that users write in settings and flags.

use std::fmt;

/// An HCL-based language, or Markdown with examples in one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum Language {
    Rootform,
    Terraform,
    Terragrunt,
    Nomad,
    Packer,
    Bake,
    /// Schema documents.
    Schema,
    /// Any other HCL.
    Hcl,
    Markdown,
}

impl Language {
    /// The languages that a setting can name.
    pub(crate) const ALL: [Self; 8] = [
        Self::Rootform,
        Self::Terraform,
        Self::Terragrunt,
        Self::Nomad,
        Self::Packer,
        Self::Bake,
        Self::Schema,
        Self::Hcl,
    ];

    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Rootform => "rootform",
            Self::Terraform => "terraform",
            Self::Terragrunt => "terragrunt",
            Self::Nomad => "nomad",
            Self::Packer => "packer",
            Self::Bake => "bake",
            Self::Schema => "schema",
            Self::Hcl => "hcl",
            Self::Markdown => "markdown",
        }
    }

    /// Returns the program that reads its files, if there is only one.
    pub(crate) const fn program(self) -> Option<&'static str> {
        match self {
            Self::Rootform => Some("Rootform"),
            Self::Terraform => Some("Terraform"),
            Self::Terragrunt => Some("Terragrunt"),
            Self::Nomad => Some("Nomad"),
            Self::Packer => Some("Packer"),
            Self::Bake => Some("Bake"),
            Self::Schema | Self::Hcl | Self::Markdown => None,
        }
    }

    /// Checks whether its files are formatted even if other code embeds them. Teams hash their own `api.tf` to redeploy
    /// when it changes, and the language's own formatter formats it as well.
    pub(crate) const fn stays_code(self) -> bool {
        matches!(self, Self::Terraform | Self::Rootform)
    }

    /// Checks whether its files are so often a part of a plan that a weak sign of that is enough to protect them.
    pub(crate) const fn is_often_embedded(self) -> bool {
        matches!(self, Self::Hcl | Self::Nomad)
    }

    /// Returns the names of [all](Self::ALL) languages.
    pub(crate) fn names() -> [&'static str; 8] {
        Self::ALL.map(Self::name)
    }

    pub(crate) fn named(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|language| language.name() == name)
    }
}

impl fmt::Display for Language {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
