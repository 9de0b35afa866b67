//! The level of a lint, and the severity of a single diagnostic.

/// Severity level of a lint.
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

/// How sure a check is that a problem makes the real tool fail. The check decides this for each diagnostic.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default)]
pub(crate) enum Severity {
    /// The tool may accept the code. By default the diagnostic is a warning, even if its lint is denied.
    Warning,
    /// The diagnostic has the level of its lint.
    #[default]
    Error,
}

impl Severity {
    /// Returns `Error` if the tool is certain to fail, and `Warning` otherwise.
    pub(crate) const fn error_if(is_certain: bool) -> Self {
        if is_certain { Self::Error } else { Self::Warning }
    }

    pub(crate) const fn warning_if(is_uncertain: bool) -> Self {
        Self::error_if(!is_uncertain)
    }
}
