//! The names of the output formats.

use clap::ValueEnum;

/// An output format for diagnostics, as in `--format`.
// The comments of the variants are also the help of the command line.
#[derive(Clone, Copy, PartialEq, Eq, ValueEnum, Debug)]
#[non_exhaustive]
pub enum Format {
    /// Messages with source excerpts
    #[value(aliases = ["human", "full"])]
    Text,
    /// One line per diagnostic
    #[value(alias = "short")]
    Concise,
    /// One JSON object
    Json,
    /// SARIF 2.1.0, for code scanning
    Sarif,
    /// GitHub Actions workflow commands
    Github,
    /// GitLab Code Quality report
    Gitlab,
    /// JUnit XML
    Junit,
    /// Checkstyle XML
    Checkstyle,
}
