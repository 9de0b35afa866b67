//! What a diagnostic takes for granted until more than its own file has been checked.

use bitflags::bitflags;

bitflags! {
    /// Assumptions that a diagnostic makes about its unit, its tool's release, or its author's intent. A diagnostic is
    /// dropped if one of its assumptions is refuted, unless the constant names another effect.
    #[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
    pub(crate) struct Assumptions: u16 {
        /// The blocks of a dialect are allowed in the file.
        const IN_DIALECT = 1 << 0;
        /// The blocks of a policy pack are allowed in the file.
        const IN_PACK = 1 << 1;
        /// The manifest in the file is the first of its kind.
        const FIRST_MANIFEST = 1 << 2;
        /// The owner `rf` is the built-in owner.
        const BUILT_IN = 1 << 3;
        /// The name of the dialect that contains the file is not known.
        const UNKNOWN_DIALECT = 1 << 4;
        /// The policies in the file are not checked against dialects.
        const UNLINKED = 1 << 5;
        /// The tool is not newer than the tables of its language. If it is, the diagnostic is only
        /// [doubtful](super::Diagnostic::doubt).
        const KNOWN_RELEASE = 1 << 6;
        /// The name that the fix replaces is a typo of the new name. If that is not likely, only the fix is dropped.
        const TYPO = 1 << 7;
        /// The release of Terraform can be 1.7 or later. Earlier releases accept the code.
        const TERRAFORM_1_7 = 1 << 8;
        /// The release of Terraform can be 0.15 or later. If it can't, the code works, and the diagnostic is harmless.
        const TERRAFORM_0_15 = 1 << 9;
    }
}
