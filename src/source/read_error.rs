//! Errors for files that cannot be read.

use super::MAX_FILE_SIZE;
use super::text::Position;
use crate::text::PathText;
use crate::text::byte_size;
use std::path::PathBuf;
use std::{fmt, fs, io};

/// Error for a file that could not be read.
#[derive(Debug)]
pub(crate) struct ReadError {
    /// The path as it was given; `-` for standard input.
    pub(crate) path: PathBuf,
    /// The reason.
    pub(crate) kind: ReadErrorKind,
}

/// Reason why a file could not be read.
#[derive(Debug)]
pub(crate) enum ReadErrorKind {
    /// The file does not exist.
    NotFound,
    /// It is a symlink whose target does not exist.
    Dangling,
    /// It is a directory.
    Directory,
    /// It is a pipe, a socket or a device.
    NotRegular,
    /// Permission was denied.
    PermissionDenied,
    /// It has more than `max_size` bytes.
    TooLarge { max_size: u64 },
    /// It is not UTF-8.
    NotUtf8 {
        /// The position of the first byte that is not UTF-8.
        position: Position,
        /// The offset of that byte, starting at 0.
        offset: u32,
    },
    /// git-crypt has not decrypted it.
    GitCrypt,
    /// Any other error of the operating system.
    Io(io::Error),
}

/// The reason why the bytes of an accessible file don't become a text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum ContentFault {
    GitCrypt,
    NotUtf8,
    TooLarge,
}

impl ReadError {
    pub(crate) const fn content_fault(&self) -> Option<ContentFault> {
        match self.kind {
            ReadErrorKind::GitCrypt => Some(ContentFault::GitCrypt),
            ReadErrorKind::NotUtf8 { .. } => Some(ContentFault::NotUtf8),
            ReadErrorKind::TooLarge { .. } => Some(ContentFault::TooLarge),
            _ => None,
        }
    }

    /// Converts an error of the operating system.
    pub(super) fn from_io(path: PathBuf, error: io::Error) -> Self {
        let kind = match error.kind() {
            // This is only checked after an error, so that a successful read needs one system call
            // less.
            io::ErrorKind::NotFound if fs::symlink_metadata(&path).is_ok() => {
                ReadErrorKind::Dangling
            }
            io::ErrorKind::NotFound | io::ErrorKind::NotADirectory => ReadErrorKind::NotFound,
            // A browser has no disk.
            io::ErrorKind::Unsupported if cfg!(target_family = "wasm") => ReadErrorKind::NotFound,
            io::ErrorKind::IsADirectory => ReadErrorKind::Directory,
            io::ErrorKind::PermissionDenied => ReadErrorKind::PermissionDenied,
            _ => ReadErrorKind::Io(error),
        };
        Self { path, kind }
    }

    /// Returns Rootform's diagnostic code for this error.
    pub(crate) fn code(&self) -> &'static str {
        match self.kind {
            ReadErrorKind::Directory | ReadErrorKind::NotRegular => "FILE_NOT_REGULAR",
            _ => "FILE_UNREADABLE",
        }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot read `{}`: ", self.path.with_slashes())?;
        match &self.kind {
            ReadErrorKind::NotFound => f.write_str("the file does not exist"),
            ReadErrorKind::Dangling => {
                f.write_str("it is a broken symlink; restore its target or remove it")
            }
            ReadErrorKind::Directory => f.write_str("it is a directory"),
            ReadErrorKind::NotRegular => f.write_str("it is not a regular file"),
            ReadErrorKind::PermissionDenied => f.write_str("permission denied"),
            ReadErrorKind::TooLarge { max_size } => {
                write!(f, "it is larger than {}", byte_size(*max_size))?;
                if *max_size < MAX_FILE_SIZE {
                    f.write_str("; exclude it, or raise `max-size` under `[files]`")?;
                }
                Ok(())
            }
            ReadErrorKind::NotUtf8 { position, offset } => write!(
                f,
                "invalid UTF-8 at line {}, column {} (byte {offset}); save it as UTF-8 (Windows PowerShell writes UTF-16)",
                position.line, position.column,
            ),
            ReadErrorKind::GitCrypt => {
                f.write_str("it is encrypted with git-crypt; unlock or exclude it")
            }
            ReadErrorKind::Io(error) => f.write_str(&describe_io_error(error)),
        }
    }
}

impl std::error::Error for ReadError {}

/// Returns a message of the operating system in the style of our messages: `Permission denied (os error 13)` becomes
/// `permission denied`.
pub(crate) fn describe_io_error(error: &io::Error) -> String {
    let message = error.to_string();
    let message = match message.split_once(" (os error") {
        Some((description, _)) => description,
        None => &message,
    };

    let mut characters = message.chars();
    let Some(first) = characters.next() else { return String::new() };

    // An abbreviation such as `I/O` keeps its capital letter.
    let starts_with_word = characters.as_str().starts_with(|c: char| c.is_lowercase() || c == ' ');
    if starts_with_word {
        first.to_lowercase().chain(characters).collect()
    } else {
        message.to_owned()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn system_errors_are_written_in_lower_case() {
        let message = describe_io_error(&io::Error::from_raw_os_error(5));
        assert!(!message.contains("os error"), "{message}");
        assert_eq!(describe_io_error(&io::Error::other("I/O trouble")), "I/O trouble");
        assert_eq!(describe_io_error(&io::Error::other("Not now")), "not now");
    }
}
