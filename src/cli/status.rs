//! Exit statuses.

use std::process::ExitCode;

/// Exit status of a run. If several apply, the greatest is used.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Status {
    /// No errors; there may be warnings.
    Success,
    /// There are diagnostics at deny level, or files that are not formatted or invalid.
    Diagnostics,
    /// Invalid arguments or configuration.
    Usage,
    /// A file could not be read or written.
    Io,
}

impl From<Status> for ExitCode {
    fn from(status: Status) -> Self {
        Self::from(match status {
            Status::Success => 0,
            Status::Diagnostics => 1,
            Status::Usage => 2,
            Status::Io => 4,
        })
    }
}
