//! Reading a file or standard input into a [`Source`].

use super::raw_bytes::{self, Escapes};
use super::text::{LineIndex, Position};
use crate::languages::{FileType, Semantics, is_markdown};
use std::fmt;
use std::fs::{self, OpenOptions};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// Maximum size of a file in bytes: offsets are 32 bits.
const MAX_LEN: u64 = u32::MAX as u64;

/// A file that was read.
///
/// There is no modification time: to find out whether a file was changed since, its content is
/// compared (see [`super::atomic_write`]). Modification times are too coarse on some systems, and
/// can change without the content.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Source {
    /// The path, as it was opened and is shown.
    pub path: PathBuf,
    /// The whole text, including a byte order mark. Bytes in comments that are not UTF-8 are
    /// private-use characters, which [`super::atomic_write`] converts back.
    pub text: String,
}

impl Source {
    /// Reads the file at `path`. Its type is checked before it is opened, because opening a pipe
    /// could block.
    pub fn read(path: impl Into<PathBuf>) -> Result<Self, ReadError> {
        let path = path.into();
        let metadata = match fs::metadata(&path) {
            Ok(metadata) => metadata,
            Err(error) => return Err(ReadError::from_io(path, error)),
        };
        match irregular(&metadata) {
            Some(kind) => Err(ReadError { path, kind }),
            None => Self::read_regular(path, String::new()),
        }
    }

    /// Reads the file at `path`, which is known to be a regular one, into `buffer`.
    ///
    /// The content of `buffer` is discarded and its memory reused, so that a thread can read many
    /// files without allocating: pass `mem::take(&mut buffer)`, and set `buffer = source.text` when
    /// done. A small file needs four system calls: open, two reads, close.
    pub fn read_regular(path: impl Into<PathBuf>, buffer: String) -> Result<Self, ReadError> {
        let path = path.into();
        match read_bytes(&path, buffer.into_bytes()) {
            Ok(bytes) => Self::decode(path, bytes, allows_raw_comments),
            Err(Failure::Io(error)) => Err(ReadError::from_io(path, error)),
            Err(Failure::Kind(kind)) => Err(ReadError { path, kind }),
        }
    }

    /// Reads standard input as the text of a file called `name`.
    pub fn read_stdin(name: impl Into<PathBuf>) -> Result<Self, ReadError> {
        let name = name.into();
        let bytes = Self::read_stdin_bytes(&name)?;
        // The language may depend on the text, so it is not known yet.
        Self::decode(name, bytes, |name| !FileType::of(name).is_json)
    }

    /// Reads the bytes of standard input. `name` is only used for errors.
    pub fn read_stdin_bytes(name: impl Into<PathBuf>) -> Result<Vec<u8>, ReadError> {
        let mut bytes = Vec::new();
        let input = io::stdin().lock().take(MAX_LEN + 1).read_to_end(&mut bytes);
        match input {
            Ok(_) if bytes.len() as u64 > MAX_LEN => {
                Err(ReadError { path: name.into(), kind: ReadErrorKind::TooLarge })
            }
            Ok(_) => Ok(bytes),
            Err(error) => {
                Err(ReadError { path: PathBuf::from("-"), kind: ReadErrorKind::Io(error) })
            }
        }
    }

    /// Decodes `bytes`, which must be UTF-8, except in comments if the file `allows` that.
    fn decode(path: PathBuf, bytes: Vec<u8>, allows: fn(&Path) -> bool) -> Result<Self, ReadError> {
        if bytes.starts_with(b"\0GITCRYPT\0") {
            return Err(ReadError { path, kind: ReadErrorKind::Io(io::Error::other(GitCrypt)) });
        }
        let (refused, bytes) = match String::from_utf8(bytes) {
            // Without a byte order mark, UTF-16 can be valid UTF-8, and even a single comment.
            Ok(text) if is_utf16(text.as_bytes()) => (Some(0), text.into_bytes()),
            Ok(text) if Escapes::of(&text).is_empty() => return Ok(Self { path, text }),
            Ok(text) => (None, text.into_bytes()),
            // Markdown without a fence has nothing to read.
            Err(error) if is_markdown(&path) && !has_fence(error.as_bytes()) => {
                return Ok(Self { path, text: String::new() });
            }
            Err(error) => {
                let is_refused = !allows(&path) || is_utf16(error.as_bytes());
                (is_refused.then_some(error.utf8_error().valid_up_to()), error.into_bytes())
            }
        };
        // Escapes make a text up to three times as long.
        if bytes.len() as u64 > MAX_LEN / 3 {
            return Err(ReadError { path, kind: ReadErrorKind::TooLarge });
        }
        match refused.map_or_else(|| raw_bytes::decode(&bytes), Err) {
            Ok(text) => Ok(Self { path, text }),
            Err(offset) => {
                let utf16 = is_utf16(&bytes);
                let before = String::from_utf8_lossy(&bytes[..offset]);
                let position = LineIndex::new(&before).position(before.len() as u32);
                let offset = offset as u32;
                Err(ReadError { path, kind: ReadErrorKind::NotUtf8 { position, offset, utf16 } })
            }
        }
    }
}

fn has_fence(bytes: &[u8]) -> bool {
    is_utf16(bytes) || bytes.windows(3).any(|three| matches!(three, b"```" | b"~~~"))
}

/// Checks whether the program that reads the file accepts any bytes in comments.
fn allows_raw_comments(path: &Path) -> bool {
    let file_type = FileType::of(path);
    !file_type.is_json
        && file_type.semantics() != Semantics::Rootform
        && path.extension() != Some("toml".as_ref())
}

/// Checks whether `bytes` start with the byte order mark of UTF-16, or with two of its ASCII
/// characters.
const fn is_utf16(bytes: &[u8]) -> bool {
    matches!(
        bytes,
        [0xff, 0xfe, ..]
            | [0xfe, 0xff, ..]
            | [1..0x80, 0, 1..0x80, 0, ..]
            | [0, 1..0x80, 0, 1..0x80, ..]
    )
}

/// Number of bytes that are read before the type and size of a file are checked.
const SMALL: u64 = 64 * 1024;

/// Reads a file without blocking, into the memory of `buffer`.
///
/// Most files are small. For them, a second read that finds the end is faster than asking for the
/// size.
fn read_bytes(path: &Path, mut buffer: Vec<u8>) -> Result<Vec<u8>, Failure> {
    buffer.clear();
    let file = without_waiting(OpenOptions::new().read(true)).open(path)?;
    if (&file).take(SMALL).read_to_end(&mut buffer)? as u64 == SMALL {
        let metadata = file.metadata()?;
        if let Some(kind) = irregular(&metadata) {
            return Err(Failure::Kind(kind));
        }
        if metadata.len() > MAX_LEN {
            return Err(Failure::Kind(ReadErrorKind::TooLarge));
        }
        let rest = metadata.len().saturating_sub(SMALL) + 1;
        buffer.reserve_exact(usize::try_from(rest).map_err(io::Error::other)?);
        // The file may have grown, or report a size of 0, such as files in /proc.
        (&file).take(MAX_LEN + 1 - SMALL).read_to_end(&mut buffer)?;
        if buffer.len() as u64 > MAX_LEN {
            return Err(Failure::Kind(ReadErrorKind::TooLarge));
        }
    } else if buffer.is_empty()
        && let Some(kind) = irregular(&file.metadata()?)
    {
        // A pipe without a writer looks like an empty file.
        return Err(Failure::Kind(kind));
    }
    Ok(buffer)
}

/// Reason why a file could not be read.
enum Failure {
    Io(io::Error),
    Kind(ReadErrorKind),
}

impl From<io::Error> for Failure {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}

/// Makes opening a pipe return without waiting for the other end. A regular file may have been
/// replaced by one since it was found.
#[cfg(unix)]
pub(super) fn without_waiting(options: &mut OpenOptions) -> &mut OpenOptions {
    use std::os::unix::fs::OpenOptionsExt;
    options.custom_flags(libc::O_NONBLOCK | libc::O_NOCTTY)
}

#[cfg(not(unix))]
pub(super) fn without_waiting(options: &mut OpenOptions) -> &mut OpenOptions {
    options
}

/// Returns the error for a file that is not a regular one.
fn irregular(metadata: &fs::Metadata) -> Option<ReadErrorKind> {
    if metadata.is_file() {
        None
    } else if metadata.is_dir() {
        Some(ReadErrorKind::Directory)
    } else {
        Some(ReadErrorKind::NotRegular)
    }
}

/// Error for a file that could not be read.
#[derive(Debug)]
pub struct ReadError {
    /// The path as it was given; `-` for standard input.
    pub path: PathBuf,
    /// The reason.
    pub kind: ReadErrorKind,
}

/// Reason why a file could not be read.
#[derive(Debug)]
pub enum ReadErrorKind {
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
    /// It is 4 GiB or larger.
    TooLarge,
    /// It is not UTF-8.
    NotUtf8 {
        /// The position of the first byte that is not UTF-8.
        position: Position,
        /// The offset of that byte, starting at 0.
        offset: u32,
        /// Whether the file is UTF-16.
        utf16: bool,
    },
    /// Any other error of the operating system.
    Io(io::Error),
}

/// The error for a file that git-crypt has not decrypted.
#[derive(Debug)]
struct GitCrypt;

impl fmt::Display for GitCrypt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("it is encrypted with git-crypt; unlock or exclude it")
    }
}

impl std::error::Error for GitCrypt {}

impl ReadError {
    /// Checks whether the file is encrypted with git-crypt.
    pub(crate) fn is_git_crypt(&self) -> bool {
        let ReadErrorKind::Io(error) = &self.kind else { return false };
        error.get_ref().is_some_and(<dyn std::error::Error + Send + Sync>::is::<GitCrypt>)
    }

    /// Converts an error of the operating system.
    fn from_io(path: PathBuf, error: io::Error) -> Self {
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
    pub fn code(&self) -> &'static str {
        match self.kind {
            ReadErrorKind::Directory | ReadErrorKind::NotRegular => "FILE_NOT_REGULAR",
            _ => "FILE_UNREADABLE",
        }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot read `{}`: ", self.path.display())?;
        match &self.kind {
            ReadErrorKind::NotFound => f.write_str("the file does not exist"),
            ReadErrorKind::Dangling => {
                f.write_str("it is a broken symlink; restore its target or remove it")
            }
            ReadErrorKind::Directory => f.write_str("it is a directory"),
            ReadErrorKind::NotRegular => f.write_str("it is not a regular file"),
            ReadErrorKind::PermissionDenied => f.write_str("permission denied"),
            ReadErrorKind::TooLarge => f.write_str("it must be smaller than 4 GiB"),
            ReadErrorKind::NotUtf8 { utf16: true, .. } => {
                f.write_str("expected UTF-8, found UTF-16")
            }
            ReadErrorKind::NotUtf8 { position, offset, .. } => write!(
                f,
                "invalid UTF-8 at line {}, column {} (byte {offset})",
                position.line, position.column,
            ),
            ReadErrorKind::Io(error) => f.write_str(&sentence(error)),
        }
    }
}

impl std::error::Error for ReadError {}

/// Returns a message of the operating system in the style of our messages.
pub(crate) fn sentence(error: &io::Error) -> String {
    let text = error.to_string();
    let text = match text.find(" (os error") {
        Some(end) => &text[..end],
        None => &text,
    };
    let mut chars = text.chars();
    match chars.next() {
        // Make the first letter lowercase, unless it begins an abbreviation.
        Some(first) if chars.as_str().starts_with(|c: char| c.is_lowercase() || c == ' ') => {
            first.to_lowercase().chain(chars).collect()
        }
        _ => text.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn read(content: &[u8]) -> Result<Source, ReadError> {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("a.hcl");
        fs::write(&path, content).unwrap();
        Source::read(path)
    }

    #[test]
    fn text_includes_the_byte_order_mark() {
        assert_eq!(read("\u{feff}a = 1\r\n".as_bytes()).unwrap().text, "\u{feff}a = 1\r\n");
        assert_eq!(read(b"").unwrap().text, "");
    }

    #[test]
    fn reused_buffer_is_cleared() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("a.hcl");
        fs::write(&path, "short").unwrap();
        let buffer = "x".repeat(100);
        let place = buffer.as_ptr();
        let source = Source::read_regular(path, buffer).unwrap();
        assert_eq!(source.text, "short");
        assert_eq!(source.text.as_ptr(), place);
    }

    #[test]
    fn invalid_utf8_is_reported_with_its_position() {
        let error = read(b"a = 1\n\xc3\xa9 = \xff").unwrap_err();
        let ReadErrorKind::NotUtf8 { position, offset, utf16 } = error.kind else {
            panic!("{error}")
        };
        assert_eq!((position.line, position.column, offset, utf16), (2, 5, 11, false));
        assert!(error.to_string().ends_with("a.hcl`: invalid UTF-8 at line 2, column 5 (byte 11)"));
    }

    #[test]
    fn truncated_character_is_invalid() {
        let error = read(b"ab\xc3").unwrap_err();
        assert!(matches!(error.kind, ReadErrorKind::NotUtf8 { offset: 2, .. }), "{error}");
    }

    #[test]
    fn utf16_is_detected() {
        let error = read(b"\xff\xfea\0").unwrap_err();
        assert!(error.to_string().ends_with("expected UTF-8, found UTF-16"));
    }

    #[test]
    fn only_existing_regular_files_are_read() {
        let dir = tempfile::tempdir().unwrap();
        let missing = Source::read(dir.path().join("x.hcl")).unwrap_err();
        assert!(matches!(missing.kind, ReadErrorKind::NotFound));
        assert!(missing.to_string().ends_with("x.hcl`: the file does not exist"));
        let directory = Source::read(dir.path()).unwrap_err();
        assert!(matches!(directory.kind, ReadErrorKind::Directory));
        assert_eq!(directory.code(), "FILE_NOT_REGULAR");
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn file_with_unknown_size_is_read_completely() {
        let source = Source::read("/proc/self/status").unwrap();
        assert!(source.text.lines().count() > 10 && source.text.ends_with('\n'));
    }

    #[test]
    #[cfg(target_os = "linux")]
    fn files_of_four_gibibytes_are_rejected() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("a.hcl");
        // A sparse file, which uses no disk space.
        std::fs::File::create(&path).unwrap().set_len(MAX_LEN + 1).unwrap();
        let error = Source::read(path).unwrap_err();
        assert!(matches!(error.kind, ReadErrorKind::TooLarge), "{error}");
    }

    #[test]
    fn system_errors_are_written_in_lower_case() {
        let message = sentence(&io::Error::from_raw_os_error(5));
        assert!(!message.contains("os error"), "{message}");
        assert_eq!(sentence(&io::Error::other("I/O trouble")), "I/O trouble");
        assert_eq!(sentence(&io::Error::other("Not now")), "not now");
    }
}
