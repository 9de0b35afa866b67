//! Marks: flags of a value besides its type, such as "sensitive" or "only known after apply".

use std::ops::{BitAnd, BitOr};

/// Properties that a value passes on to the values that are computed from it.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub(crate) struct Marks(u8);

impl Marks {
    pub(crate) const NONE: Self = Self(0);
    /// The value must not be shown.
    pub(crate) const SENSITIVE: Self = Self(1);
    /// The value must not be stored.
    pub(crate) const EPHEMERAL: Self = Self(2);
    /// The tool only learns the type when it has all inputs, as for `[for zone in var.zones : zone]`. A
    /// mistake with such a value may never make the tool fail, so it is a warning.
    pub(crate) const DEFERRED: Self = Self(4);
    /// The value depends on a test such as `can(…)`, or the tool may know it although `rf` does not. If it
    /// is a condition, it may exist to prevent the failures in its branches, so these are not reported.
    pub(crate) const GUARD: Self = Self(8);
    /// The value is read from a data file, whose elements may differ in their attributes.
    pub(crate) const FROM_FILE: Self = Self(16);
    /// The value is only known after the plan is applied.
    pub(crate) const LATE: Self = Self(32);
    /// The value is an object that the plan creates, so its `id` and `arn` are [`Self::LATE`].
    pub(crate) const CREATED: Self = Self(64);
    /// The value has a secret source, so that `rf` does not show it. Unlike [`Self::SENSITIVE`], it means
    /// nothing to the tool, and no function removes it.
    pub(crate) const HIDDEN: Self = Self(128);

    /// The marks of a value that is read from a file. It is deferred, since a build can replace the
    /// file.
    pub(crate) const OF_FILE: Self = Self(Self::ORIGIN.0 | Self::DEFERRED.0);
    /// The marks of values that the tool keeps secret.
    pub(crate) const CONFIDENTIAL: Self = Self(Self::SENSITIVE.0 | Self::EPHEMERAL.0);
    /// The marks of values that must not appear in a message.
    pub(crate) const SECRET: Self = Self(Self::CONFIDENTIAL.0 | Self::HIDDEN.0);
    /// The marks that say where a value comes from.
    pub(crate) const ORIGIN: Self = Self(Self::FROM_FILE.0 | Self::HIDDEN.0);
    /// The marks that a collection passes on to its elements, and any argument to the result of a call.
    pub(crate) const INHERITED: Self = Self(Self::DEFERRED.0 | Self::ORIGIN.0);
    /// The marks that stay with a type when its value is erased.
    pub(super) const LASTING: Self = Self(Self::INHERITED.0 | Self::LATE.0 | Self::CREATED.0);

    /// Checks whether any of `marks` is set.
    pub(crate) const fn has(self, marks: Self) -> bool {
        self.0 & marks.0 != 0
    }

    pub(crate) const fn without(self, marks: Self) -> Self {
        Self(self.0 & !marks.0)
    }

    /// Returns these marks if `condition` holds, and none otherwise.
    pub(crate) const fn when(self, condition: bool) -> Self {
        if condition { self } else { Self::NONE }
    }
}

impl BitOr for Marks {
    type Output = Self;

    fn bitor(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }
}

impl BitAnd for Marks {
    type Output = Self;

    fn bitand(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}
