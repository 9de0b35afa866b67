//! The level that users give a lint, and the severity that `rf` gives a problem.

/// What happens to the diagnostics of a lint, which users can configure.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[non_exhaustive]
pub enum Level {
    /// Diagnostics are dropped.
    Allow,
    /// Diagnostics are reported.
    Warn,
    /// Diagnostics are reported and make the run fail.
    Deny,
    /// Like [`Self::Deny`], but no comment can suppress the diagnostics. They are reported at the level `Deny`.
    Forbid,
}

impl Level {
    pub(crate) const ALL: [Self; 4] = [Self::Allow, Self::Warn, Self::Deny, Self::Forbid];

    /// Returns the name used in configurations: `allow`, `warn`, `deny` or `forbid`.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Allow => "allow",
            Self::Warn => "warn",
            Self::Deny => "deny",
            Self::Forbid => "forbid",
        }
    }

    /// Returns the level with this name.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|level| level.name() == name)
    }

    /// Returns the level in reports, which do not tell forbid from deny.
    pub(crate) fn as_reported(self) -> Self {
        self.min(Self::Deny)
    }

    /// Returns the word for diagnostics of this level: `error` for deny and forbid, `warning` for warn and allow.
    pub(crate) const fn word(self) -> &'static str {
        match self {
            Self::Deny | Self::Forbid => "error",
            Self::Allow | Self::Warn => "warning",
        }
    }
}

/// How much a problem matters, from the least to the most.
///
/// A lint has a severity, and a check can lower that of a single diagnostic. The lower of the two decides which
/// [`Level`] applies, as `lint/mistakes.rs` describes.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Severity {
    /// The code works, and could be better. A terminal only counts these in a long run.
    Advice,
    /// The code might fail for reasons outside of it, or is near a limit. These are always shown in full.
    Caution,
    /// The tool may accept the code, but it probably doesn't do what its author intended.
    LikelyMistake,
    /// The real tool is certain to fail.
    Error,
}

impl Severity {
    /// Returns `Error` if the tool is certain to fail, and `LikelyMistake` otherwise.
    pub(crate) const fn error_if(is_certain: bool) -> Self {
        if is_certain { Self::Error } else { Self::LikelyMistake }
    }

    pub(crate) const fn likely_mistake_if(is_uncertain: bool) -> Self {
        Self::error_if(!is_uncertain)
    }
}
