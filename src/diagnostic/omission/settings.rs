//! Why a flag or a setting has no effect.

use std::fmt;
use std::path::PathBuf;
use thiserror::Error;

/// A flag or a setting that applies to nothing.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum UnusedSetting {
    #[error(
        "{setting} sets `{name}`, but none of the modules that it applies to has this variable"
    )]
    UnknownVariable { name: String, setting: VariableSetting },
    #[error("no module has the environment `{name}`, since `{missing_file}` is missing")]
    AbsentEnvironment { name: String, missing_file: PathBuf },
    #[error("`{glob}` in `[[{table}]]` matches no file")]
    UnmatchedGlob { glob: String, table: &'static str },
    #[error("`{glob}` in `generated-files` matches no file in any module's directory")]
    GeneratedOutsideModules { glob: String },
    #[error("no block can match `{pattern}` of the {owner}")]
    UnmatchedPattern { pattern: String, owner: PatternOwner },
    #[error(
        "{part} for `{name}` has no effect, since the last entry for a lint wins; move it below `{group}`"
    )]
    CanceledEntry { name: String, part: CanceledPart, group: String },
}

/// A flag or a setting that gives a value to a variable.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum VariableSetting {
    Flag,
    EnvironmentTable,
}

impl fmt::Display for VariableSetting {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Flag => "`--var`",
            Self::EnvironmentTable => "`variables`",
        })
    }
}

/// The definition in a `*.lint.hcl` file that selects blocks with a pattern.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum PatternOwner {
    Lint { name: String },
    Migration { name: String },
}

impl fmt::Display for PatternOwner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Lint { name } => write!(f, "lint `{name}`"),
            Self::Migration { name } => write!(f, "migration `{name}`"),
        }
    }
}

/// The part of the entry for a lint that a later entry replaces.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum CanceledPart {
    Everything,
    Level,
    Fix,
}

impl fmt::Display for CanceledPart {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Everything => "the entry",
            Self::Level => "the level",
            Self::Fix => "`fix`",
        })
    }
}
