//! The kinds of files that lints are declared for.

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
