//! Reading a file or standard input into a [`Source`].

use super::decode::{TextOrigin, decode};
use super::{ReadError, ReadErrorKind};
use std::fs::{self, File, OpenOptions};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// Maximum size of any file in bytes. Offsets have 32 bits, and escapes can make a text three times as long.
pub(crate) const MAX_FILE_SIZE: u64 = 1 << 30;

/// Maximum size of a source in bytes, unless `max-size` says otherwise. Checking it takes up to 100 times as much memory.
pub(crate) const DEFAULT_MAX_SIZE: u64 = 8 << 20;

/// Number of bytes that are read before the type and size of a file are checked.
const FIRST_READ_SIZE: u64 = 64 * 1024;

/// A file that was read.
///
/// There is no modification time: to find out whether a file was changed since, its content is
/// compared (see [`super::atomic_write`]). Modification times are too coarse on some systems, and
/// can change without the content.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Source {
    /// The path, as it was opened and is shown.
    pub(crate) path: PathBuf,
    /// The whole text, including a byte order mark. Bytes in comments that are not UTF-8 are
    /// private-use characters, which [`super::atomic_write`] converts back.
    pub(crate) text: String,
}

impl Source {
    /// Reads the file at `path`. Its type is checked before it is opened, because opening a pipe
    /// could block.
    pub(crate) fn read(path: impl Into<PathBuf>) -> Result<Self, ReadError> {
        Self::read_up_to(path, MAX_FILE_SIZE)
    }

    /// Like [`Self::read`], for a source with at most `max_size` bytes.
    pub(crate) fn read_up_to(path: impl Into<PathBuf>, max_size: u64) -> Result<Self, ReadError> {
        let path = path.into();
        let metadata = match fs::metadata(&path) {
            Ok(metadata) => metadata,
            Err(error) => return Err(ReadError::from_io(path, error)),
        };
        if let Err(kind) = check_regular(&metadata) {
            return Err(ReadError { path, kind });
        }

        Self::read_regular(path, String::new(), max_size)
    }

    /// Reads the file at `path`, which is known to be a regular one, into `buffer`.
    ///
    /// The content of `buffer` is discarded and its memory reused, so that a thread can read many
    /// files without allocating: pass `mem::take(&mut buffer)`, and set `buffer = source.text` when
    /// done. A small file needs four system calls: open, two reads, close.
    pub(crate) fn read_regular(
        path: impl Into<PathBuf>,
        buffer: String,
        max_size: u64,
    ) -> Result<Self, ReadError> {
        let path = path.into();
        match read_bytes(&path, buffer.into_bytes(), max_size) {
            Ok(bytes) => Self::from_bytes(path, bytes, TextOrigin::File),
            Err(ReadFailure::Io(error)) => Err(ReadError::from_io(path, error)),
            Err(ReadFailure::Rejected(kind)) => Err(ReadError { path, kind }),
        }
    }

    /// Reads standard input as the text of a file called `name`.
    pub(crate) fn read_stdin(name: impl Into<PathBuf>, max_size: u64) -> Result<Self, ReadError> {
        let name = name.into();
        let bytes = Self::read_stdin_bytes(&name, max_size)?;
        Self::from_bytes(name, bytes, TextOrigin::Stdin)
    }

    /// Reads the bytes of standard input. `name` is only used for errors.
    pub(crate) fn read_stdin_bytes(
        name: impl Into<PathBuf>,
        max_size: u64,
    ) -> Result<Vec<u8>, ReadError> {
        let mut bytes = Vec::new();
        if let Err(error) = io::stdin().lock().take(max_size + 1).read_to_end(&mut bytes) {
            return Err(ReadError { path: PathBuf::from("-"), kind: ReadErrorKind::Io(error) });
        }
        check_size(bytes.len() as u64, max_size)
            .map_err(|kind| ReadError { path: name.into(), kind })?;
        Ok(bytes)
    }

    fn from_bytes(path: PathBuf, bytes: Vec<u8>, origin: TextOrigin) -> Result<Self, ReadError> {
        match decode(bytes, &path, origin) {
            Ok(text) => Ok(Self { path, text }),
            Err(kind) => Err(ReadError { path, kind }),
        }
    }
}

/// Reads a file without blocking, into the memory of `buffer`.
///
/// Most files are small. For them, a second read that finds the end is faster than asking for the
/// size.
fn read_bytes(path: &Path, mut buffer: Vec<u8>, max_size: u64) -> Result<Vec<u8>, ReadFailure> {
    buffer.clear();
    let file = without_blocking(OpenOptions::new().read(true)).open(path)?;
    let length = (&file).take(FIRST_READ_SIZE).read_to_end(&mut buffer)?;

    if length as u64 == FIRST_READ_SIZE {
        read_rest(&file, &mut buffer, max_size)?;
    } else if length == 0 {
        // A pipe without a writer looks like an empty file.
        check_regular(&file.metadata()?).map_err(ReadFailure::Rejected)?;
    }
    check_size(buffer.len() as u64, max_size).map_err(ReadFailure::Rejected)?;
    Ok(buffer)
}

/// Appends the rest of a `file` to the `buffer`, which contains its first [`FIRST_READ_SIZE`] bytes.
fn read_rest(file: &File, buffer: &mut Vec<u8>, max_size: u64) -> Result<(), ReadFailure> {
    let metadata = file.metadata()?;
    check_regular(&metadata).map_err(ReadFailure::Rejected)?;
    check_size(metadata.len(), max_size).map_err(ReadFailure::Rejected)?;

    // The extra byte is for the read that finds the end.
    let capacity = metadata.len().saturating_sub(FIRST_READ_SIZE) + 1;
    buffer.reserve_exact(usize::try_from(capacity).map_err(io::Error::other)?);

    // The file may have grown, or report a size of 0, such as files in /proc.
    file.take(max_size).read_to_end(buffer)?;
    Ok(())
}

/// Rejects a text of `size` bytes if it's larger than `max_size`.
pub(crate) const fn check_size(size: u64, max_size: u64) -> Result<(), ReadErrorKind> {
    if size > max_size { Err(ReadErrorKind::TooLarge { max_size }) } else { Ok(()) }
}

/// Reason why the bytes of a file could not be read.
enum ReadFailure {
    /// An error of the operating system, which [`ReadError::from_io`] still has to classify.
    Io(io::Error),
    /// The file has the wrong type or size.
    Rejected(ReadErrorKind),
}

impl From<io::Error> for ReadFailure {
    fn from(error: io::Error) -> Self {
        Self::Io(error)
    }
}

/// Makes opening a pipe return without waiting for the other end. A regular file may have been
/// replaced by a pipe since it was found.
#[cfg(unix)]
pub(super) fn without_blocking(options: &mut OpenOptions) -> &mut OpenOptions {
    use std::os::unix::fs::OpenOptionsExt;
    options.custom_flags(libc::O_NONBLOCK | libc::O_NOCTTY)
}

#[cfg(not(unix))]
pub(super) fn without_blocking(options: &mut OpenOptions) -> &mut OpenOptions {
    options
}

/// Fails for anything but a regular file.
fn check_regular(metadata: &fs::Metadata) -> Result<(), ReadErrorKind> {
    if metadata.is_file() {
        Ok(())
    } else if metadata.is_dir() {
        Err(ReadErrorKind::Directory)
    } else {
        Err(ReadErrorKind::NotRegular)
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
        let address = buffer.as_ptr();
        let source = Source::read_regular(path, buffer, MAX_FILE_SIZE).unwrap();
        assert_eq!(source.text, "short");
        assert_eq!(source.text.as_ptr(), address);
    }

    #[test]
    fn invalid_utf8_is_reported_with_its_position() {
        let error = read(b"a = 1\n\xc3\xa9 = \xff").unwrap_err();
        let ReadErrorKind::NotUtf8 { position, offset } = error.kind else { panic!("{error}") };
        assert_eq!((position.line, position.column, offset), (2, 5, 11));
        assert!(error.to_string().contains("a.hcl`: invalid UTF-8 at line 2, column 5 (byte 11)"));
    }

    #[test]
    fn truncated_character_is_invalid() {
        let error = read(b"ab\xc3").unwrap_err();
        assert!(matches!(error.kind, ReadErrorKind::NotUtf8 { offset: 2, .. }), "{error}");
    }

    #[test]
    fn the_error_for_utf16_names_its_usual_source() {
        let error = read(b"\xff\xfea\0").unwrap_err();
        assert!(error.to_string().ends_with("(Windows PowerShell writes UTF-16)"));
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
    fn files_over_a_gibibyte_are_rejected() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("a.hcl");
        // A sparse file, which uses no disk space.
        File::create(&path).unwrap().set_len(MAX_FILE_SIZE + 1).unwrap();
        let error = Source::read(path).unwrap_err();
        assert!(matches!(error.kind, ReadErrorKind::TooLarge { .. }), "{error}");
    }
}
