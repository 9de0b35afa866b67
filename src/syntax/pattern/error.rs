//! Why a pattern cannot be compiled.

use thiserror::Error;

/// The starts of the messages of the `regex` crate for mistakes that RE2 rejects too.
const SHARED_ERRORS: [&str; 4] =
    ["look-around", "unclosed", "unopened", "invalid character class range"];

/// Reason why a pattern is rejected.
#[derive(Clone, PartialEq, Eq, Debug, Error)]
pub(crate) enum PatternError {
    // The translation from RE2 finds these errors.
    #[error("two repetition operators in a row")]
    DoubleRepetition,
    #[error("expected at most {limit} repetitions")]
    TooManyRepetitions { limit: u32 },
    #[error("unknown flag `{flag}`")]
    UnknownFlag { flag: char },
    #[error("unknown escape `\\{character}`")]
    UnknownEscape { character: char },
    #[error("trailing backslash")]
    TrailingBackslash,
    #[error("backreferences are not supported")]
    Backreference,

    // The `regex` crate finds these errors, and provides their `message`.
    #[error("the compiled pattern exceeds {limit} bytes")]
    TooLarge { limit: usize },
    /// A repetition operator follows no expression, as in `*a` or `(?i)*`.
    #[error("{message}")]
    NothingToRepeat { message: String },
    /// RE2 rejects the pattern too.
    #[error("{message}")]
    InvalidInRe2 { message: String },
    /// RE2 may accept the pattern.
    #[error("{message}")]
    Unsupported { message: String },
}

impl PatternError {
    /// Classifies an error of the `regex` crate, for a pattern that was compiled with a `limit` on its size.
    ///
    /// The crate only describes a syntax error as text. This is the only place that reads that text.
    pub(super) fn from_regex(error: &regex::Error, limit: usize) -> Self {
        if matches!(error, regex::Error::CompiledTooBig(_)) {
            return Self::TooLarge { limit };
        }

        // The text includes the pattern; only its last line describes the problem.
        let text = error.to_string();
        let last_line = text.lines().last().unwrap_or_default();
        let message = last_line.trim_start_matches("error: ").to_owned();

        if message.starts_with("repetition operator missing") {
            Self::NothingToRepeat { message }
        } else if SHARED_ERRORS.iter().any(|start| message.starts_with(start)) {
            Self::InvalidInRe2 { message }
        } else {
            Self::Unsupported { message }
        }
    }
}
