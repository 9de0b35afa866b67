//! What a diagnostic takes for granted until more than its own file has been checked.

/// Assumptions that a diagnostic in one file makes about its source root, and that only a check of
/// the whole root can refute. A diagnostic is dropped if one of its assumptions is refuted, unless the
/// constant names another effect.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) struct Assumptions(u16);

impl Assumptions {
    /// No assumptions.
    pub(crate) const NONE: Self = Self(0);
    /// The blocks of a dialect are allowed in the file.
    pub(crate) const IN_DIALECT: Self = Self(1 << 0);
    /// The blocks of a policy pack are allowed in the file.
    pub(crate) const IN_PACK: Self = Self(1 << 1);
    /// The manifest in the file is the first of its kind.
    pub(crate) const FIRST_MANIFEST: Self = Self(1 << 2);
    /// The owner `rf` is the built-in owner.
    pub(crate) const BUILT_IN: Self = Self(1 << 3);
    /// The name of the dialect that contains the file is not known.
    pub(crate) const UNKNOWN_DIALECT: Self = Self(1 << 4);
    /// The policies in the file are not checked against dialects.
    pub(crate) const UNLINKED: Self = Self(1 << 5);
    /// The tool is not newer than the tables of its language. If it is, the diagnostic is only
    /// [doubtful](super::Diagnostic::doubt).
    pub(crate) const KNOWN_RELEASE: Self = Self(1 << 6);
    /// It is not known which dialects define the symbol that a reference names without its owner.
    pub(crate) const UNKNOWN_OWNER: Self = Self(1 << 7);
    /// The name that the fix replaces is a typo of the new name. If that is not likely, only the fix is dropped.
    pub(crate) const TYPO: Self = Self(1 << 8);
    /// The release of Terraform can be 1.7 or later. Earlier releases accept the code.
    pub(crate) const TERRAFORM_1_7: Self = Self(1 << 9);
    /// The schema of the resource that an invalid path reads is not known, so it cannot decide about the fix.
    pub(crate) const UNKNOWN_SCHEMA: Self = Self(1 << 10);
    /// The providers of the dialect are not known, so they cannot show that a bare word is a resource type.
    pub(crate) const UNKNOWN_PROVIDERS: Self = Self(1 << 11);
    /// The release of Terraform can be 0.15 or later. If it can't, the code works, and the diagnostic is harmless.
    pub(crate) const TERRAFORM_0_15: Self = Self(1 << 12);

    /// Returns the union of both sets.
    #[must_use]
    pub(crate) const fn and(self, others: Self) -> Self {
        Self(self.0 | others.0)
    }

    pub(crate) const fn remove(&mut self, others: Self) {
        self.0 &= !others.0;
    }

    /// Checks whether the two sets have an assumption in common.
    pub(crate) const fn meet(self, others: Self) -> bool {
        self.0 & others.0 != 0
    }
}
