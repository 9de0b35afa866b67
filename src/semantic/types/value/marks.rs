//! Marks: flags of a value besides its type, such as "sensitive" or "only known after apply".

use bitflags::bitflags;

bitflags! {
    /// Properties that a value passes on to the values that are computed from it.
    #[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
    pub(crate) struct Marks: u8 {
        /// The value must not be shown.
        const SENSITIVE = 1 << 0;
        /// The value must not be stored.
        const EPHEMERAL = 1 << 1;
        /// The tool only learns the type when it has all inputs, as for `[for zone in var.zones : zone]`. A
        /// mistake with such a value may never make the tool fail, so it is a warning.
        const DEFERRED = 1 << 2;
        /// The value depends on a test such as `can(…)`, or the tool may know it although `rf` does not. If it
        /// is a condition, it may exist to prevent the failures in its branches, so these are not reported.
        const GUARD = 1 << 3;
        /// The value is read from a data file, whose elements may differ in their attributes.
        const FROM_FILE = 1 << 4;
        /// The value is only known after the plan is applied.
        const LATE = 1 << 5;
        /// The value is an object that the plan creates, so its `id` and `arn` are [`Self::LATE`].
        const CREATED = 1 << 6;
        /// The value has a secret source, so that `rf` does not show it. Unlike [`Self::SENSITIVE`], it means
        /// nothing to the tool, and no function removes it.
        const HIDDEN = 1 << 7;

        /// The marks of a value that is read from a file. It is deferred, since a build can replace the
        /// file.
        const OF_FILE = Self::ORIGIN.bits() | Self::DEFERRED.bits();
        /// The marks of values that the tool keeps secret.
        const CONFIDENTIAL = Self::SENSITIVE.bits() | Self::EPHEMERAL.bits();
        /// The marks of values that must not appear in a message.
        const SECRET = Self::CONFIDENTIAL.bits() | Self::HIDDEN.bits();
        /// The marks that say where a value comes from.
        const ORIGIN = Self::FROM_FILE.bits() | Self::HIDDEN.bits();
        /// The marks that a collection passes on to its elements, and any argument to the result of a call.
        const INHERITED = Self::DEFERRED.bits() | Self::ORIGIN.bits();
        /// The marks that stay with a type when its value is erased.
        const LASTING = Self::INHERITED.bits() | Self::LATE.bits() | Self::CREATED.bits();
    }
}

impl Marks {
    /// Returns these marks if `condition` holds, and none otherwise.
    pub(crate) const fn when(self, condition: bool) -> Self {
        if condition { self } else { Self::empty() }
    }
}
