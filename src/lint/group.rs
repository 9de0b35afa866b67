//! Groups of lints, with their default levels.

use crate::diagnostic::{Level, Severity};

/// Group of lints that share a purpose and a default level.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum Group {
    /// Errors that make a file invalid.
    Correctness,
    /// Differences from the schema of a file.
    Schema,
    /// Valid code that is probably a mistake.
    Suspicious,
    /// Code that has a newer replacement.
    Deprecated,
    /// Values close to a limit.
    Limits,
    /// Code that can be written more simply.
    Style,
    /// Strict rules that are off by default.
    Pedantic,
}

impl Group {
    /// All groups, in the order in which they are listed.
    pub(crate) const ALL: [Self; 7] = [
        Self::Correctness,
        Self::Schema,
        Self::Suspicious,
        Self::Deprecated,
        Self::Limits,
        Self::Style,
        Self::Pedantic,
    ];

    /// Returns the name, as in `allow(NAME)`.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Correctness => "correctness",
            Self::Schema => "schema",
            Self::Suspicious => "suspicious",
            Self::Deprecated => "deprecated",
            Self::Limits => "limits",
            Self::Style => "style",
            Self::Pedantic => "pedantic",
        }
    }

    /// Returns the group with this name.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Self::ALL.into_iter().find(|group| group.name() == name)
    }

    /// Returns the default level of its lints.
    pub(crate) const fn default_level(self) -> Level {
        match self {
            Self::Correctness | Self::Schema => Level::Deny,
            Self::Suspicious | Self::Deprecated | Self::Limits | Self::Style => Level::Warn,
            Self::Pedantic => Level::Allow,
        }
    }

    /// Returns the severity of its lints, unless they declare another.
    pub(crate) const fn severity(self) -> Severity {
        match self {
            Self::Correctness | Self::Schema => Severity::Error,
            Self::Suspicious => Severity::LikelyMistake,
            Self::Limits => Severity::Caution,
            Self::Deprecated | Self::Style | Self::Pedantic => Severity::Advice,
        }
    }

    /// Returns a short description, as editors show it.
    pub(crate) const fn about(self) -> &'static str {
        match self {
            Self::Correctness => "errors that make a file invalid",
            Self::Schema => "differences from the schema of a file",
            Self::Suspicious => "valid code that is probably a mistake",
            Self::Deprecated => "code that has a newer replacement",
            Self::Limits => "values close to a limit",
            Self::Style => "code that can be written more simply",
            Self::Pedantic => "strict rules that are off by default",
        }
    }
}
