//! Errors about files and directories that could not be read, with Rootform's codes.

use crate::quoting::path_for_shell;
use crate::source::ContentFault;
use crate::source::file_types::{FileType, has_hcl_name};
use crate::source::{ReadError, describe_io_error};
use crate::text::PathText;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::{Path, PathBuf};
use std::{fmt, io};

/// The codes of these errors and of those that only Rootform reports, with their documentation.
pub(crate) const CODE_PAGES: [(&str, &str); 6] = [
    ("ARTIFACT_INVALID", include_str!("pages/artifact_invalid.md")),
    ("COMPILER_FAILED", include_str!("pages/compiler_failed.md")),
    ("FILE_NOT_REGULAR", include_str!("pages/file_not_regular.md")),
    ("FILE_UNREADABLE", include_str!("pages/file_unreadable.md")),
    ("ROOT_UNREADABLE", include_str!("pages/root_unreadable.md")),
    ("SYMLINK_OUTSIDE_ROOT", include_str!("pages/symlink_outside_root.md")),
];

/// A file or directory that was skipped because of an error.
#[derive(Debug)]
pub struct Problem {
    /// The path, as it is shown.
    pub path: PathBuf,
    /// The error.
    pub(crate) kind: ProblemKind,
}

/// Reason why a file or directory was skipped.
#[derive(Debug)]
pub(crate) enum ProblemKind {
    /// It was given on the command line and does not exist.
    NotFound,
    /// It is a symlink whose target does not exist, or part of a cycle of symlinks.
    Dangling,
    /// It is a symlink in a directory, and its target is outside of that directory.
    OutsideRoot {
        /// The directory, as it is shown.
        root: PathBuf,
        /// The target of the symlink.
        target: PathBuf,
        /// For a symlink to a directory: the first source in it.
        first: Option<Box<Path>>,
        /// The number of other sources in it.
        more: usize,
    },
    /// It is a pipe, a socket or a device, although it was given on the command line or has the
    /// name of a source.
    NotRegular,
    /// It is a directory that was skipped because this ignore file in it is a pipe, a socket or a
    /// device.
    IgnoreFile(PathBuf),
    /// It is a directory or symlink that could not be read.
    Unreadable(io::Error),
    /// It is a directory that was given on the command line and could not be read.
    RootUnreadable(io::Error),
    /// It is a file that could not be read.
    File(ReadError),
    /// Processing it panicked with this message.
    Panic(String),
}

impl ProblemKind {
    /// Classifies the `error` from following a symlink.
    pub(super) fn of_broken_symlink(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::PermissionDenied => Self::Unreadable(error),
            _ => Self::Dangling,
        }
    }
}

impl From<ReadError> for Problem {
    fn from(error: ReadError) -> Self {
        Self { path: error.path.clone(), kind: ProblemKind::File(error) }
    }
}

impl Problem {
    /// Runs `work` for the file at `path`. A panic fails only this file.
    pub(crate) fn catch<T>(path: &Path, work: impl FnOnce() -> T) -> Result<T, Self> {
        catch_unwind(AssertUnwindSafe(work)).map_err(|panic| {
            let message = match panic.downcast_ref::<String>() {
                Some(message) => message.as_str(),
                None => panic.downcast_ref::<&str>().copied().unwrap_or("unknown cause"),
            };
            Self { path: path.to_owned(), kind: ProblemKind::Panic(message.to_owned()) }
        })
    }

    /// Checks whether the problem is normal in a list of changed paths: a removed file, or a broken
    /// symlink that is not named like HCL.
    pub(crate) fn is_expected_in_change(&self) -> bool {
        match self.kind {
            ProblemKind::NotFound => true,
            ProblemKind::Dangling => !has_hcl_name(&self.path),
            _ => false,
        }
    }

    /// Checks whether the cause is a bug in `rf`.
    pub(crate) const fn is_panic(&self) -> bool {
        matches!(self.kind, ProblemKind::Panic(_))
    }

    /// Checks whether the file is larger than `max-size`.
    pub(crate) fn is_too_large(&self) -> bool {
        matches!(&self.kind, ProblemKind::File(error) if error.content_fault() == Some(ContentFault::TooLarge))
    }

    /// Returns Rootform's diagnostic code, if the compiler reports this error too.
    pub(crate) fn code(&self) -> Option<&'static str> {
        match &self.kind {
            ProblemKind::File(error) => Some(error.code()),
            ProblemKind::NotFound | ProblemKind::IgnoreFile(_) | ProblemKind::Panic(_) => None,
            ProblemKind::OutsideRoot { .. } => Some("SYMLINK_OUTSIDE_ROOT"),
            ProblemKind::NotRegular => Some("FILE_NOT_REGULAR"),
            ProblemKind::Dangling | ProblemKind::Unreadable(_) => Some("FILE_UNREADABLE"),
            ProblemKind::RootUnreadable(_) => Some("ROOT_UNREADABLE"),
        }
    }
}

impl fmt::Display for Problem {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let path = self.path.with_slashes();
        match &self.kind {
            ProblemKind::File(error) => error.fmt(f),
            ProblemKind::Panic(message) => write!(
                f,
                "cannot process `{path}`: internal error: {message}; this is a bug in rf, please report it",
            ),
            ProblemKind::NotFound => write!(f, "`{path}` does not exist"),
            ProblemKind::Dangling => {
                write!(f, "`{path}` is a broken symlink; restore its target or remove it")
            }
            ProblemKind::OutsideRoot { root, target, first, more } => {
                let root = root.with_slashes();
                let target = target.with_slashes();
                write!(f, "`{path}` is a symlink to `{target}`, which is outside `{root}`: ")?;
                match (first, more) {
                    (None, _) => f.write_str("it was skipped")?,
                    (Some(first), 0) => write!(f, "`{}` was skipped", first.with_slashes())?,
                    (Some(first), more) => {
                        write!(f, "`{}` and {more} more were skipped", first.with_slashes())?;
                    }
                }

                // Naming a Rootform source doesn't make its root valid.
                if FileType::of(first.as_deref().unwrap_or(&self.path)).is_confined() {
                    return f.write_str("; replace it with a copy");
                }
                let argument = path_for_shell(&path);
                write!(f, "; pass `{argument}` as an argument or replace it with a copy")
            }
            ProblemKind::NotRegular => write!(
                f,
                "`{path}` is not a regular file; exclude it or pass its content on standard input",
            ),
            ProblemKind::IgnoreFile(file) => write!(
                f,
                "`{path}` was skipped: `{}` is not a regular file; replace it or run with \
                 `--no-ignore`",
                file.with_slashes(),
            ),
            ProblemKind::Unreadable(error) | ProblemKind::RootUnreadable(error) => {
                write!(f, "cannot read `{path}`: {}", describe_io_error(error))
            }
        }
    }
}

impl std::error::Error for Problem {}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn panic_becomes_a_problem_of_its_file() {
        let problem = Problem::catch(Path::new("a.tf"), || panic!("no {}", 1)).unwrap_err();
        assert!(problem.is_panic() && problem.code().is_none());
        assert!(problem.to_string().starts_with("cannot process `a.tf`: internal error: no 1;"));
    }
}
