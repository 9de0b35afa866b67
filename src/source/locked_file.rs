//! Locking a file before it is replaced, and checking that no other program has changed it.

use super::atomic_write::ReplaceErrorKind;
use super::read::without_blocking;
use super::temp_file::retry_while_in_use;
use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

/// A file that will be replaced. It is locked until this is dropped.
pub(super) struct LockedFile {
    pub(super) path: PathBuf,
    /// The metadata from when the file was opened.
    pub(super) metadata: Metadata,
    /// The handle that holds the lock. It is only kept on Unix: Windows cannot replace a file that is open.
    _handle: Option<File>,
}

/// Content of a file just before it is replaced.
pub(super) enum FileContent {
    /// The text that was read before.
    Old,
    /// The text that is about to be written.
    New,
    /// Any other text.
    Other,
}

impl LockedFile {
    /// Opens and locks the file at `path`, if it is a regular file and writable.
    pub(super) fn open(path: PathBuf) -> Result<Self, ReplaceErrorKind> {
        // Opening the file is the only reliable check: permissions also depend on groups, access
        // control lists and read-only mounts. Nothing is written through this handle.
        let open = || without_blocking(OpenOptions::new().write(true)).open(&path);
        let file = match open() {
            // A read-only file stays so, however long we wait.
            Err(error) if error.kind() != io::ErrorKind::PermissionDenied => {
                retry_while_in_use(open)
            }
            result => result,
        };
        let file = file.map_err(|error| classify_open_error(error, &path))?;

        let metadata = file.metadata()?;
        if !metadata.is_file() {
            return Err(ReplaceErrorKind::Changed);
        }

        let link_count = hard_link_count(&metadata);
        if link_count > 1 {
            return Err(ReplaceErrorKind::HardLinked(link_count));
        }

        Self::new(path, file, metadata)
    }

    /// Like [`Self::open`], for a file that only `rf` writes. It's replaced even if it belongs to another user.
    pub(super) fn open_if_present(path: &Path) -> Result<Option<Self>, ReplaceErrorKind> {
        // NFS only locks a file that is open for writing. Nothing is written through this handle.
        let open = |is_writable| {
            without_blocking(OpenOptions::new().read(true).write(is_writable)).open(path)
        };
        let file = match open(true).or_else(|_| retry_while_in_use(|| open(false))) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => return Ok(None),
            result => result?,
        };

        let metadata = file.metadata()?;
        let locked = Self::new(path.to_owned(), file, metadata)?;

        // The run that held the lock has usually replaced the file.
        if locked.is_current() { Ok(Some(locked)) } else { Err(ReplaceErrorKind::Changed) }
    }

    fn new(path: PathBuf, file: File, metadata: Metadata) -> Result<Self, ReplaceErrorKind> {
        lock(&file)?;
        let handle = if cfg!(unix) { Some(file) } else { None };
        Ok(Self { path, metadata, _handle: handle })
    }

    /// Checks whether the path still has the file that was opened, with the same size and modification time.
    pub(super) fn is_current(&self) -> bool {
        fs::symlink_metadata(&self.path).is_ok_and(|current| {
            is_same_file(&current, &self.metadata)
                && current.len() == self.metadata.len()
                && current.modified().ok() == self.metadata.modified().ok()
        })
    }

    /// Compares the file that is at the path now with the old and the new text.
    pub(super) fn current_content(
        &self,
        old_bytes: &[u8],
        new_bytes: &[u8],
    ) -> io::Result<FileContent> {
        let mut file = without_blocking(OpenOptions::new().read(true)).open(&self.path)?;
        let metadata = file.metadata()?;

        let size = metadata.len();
        let has_expected_size = size == old_bytes.len() as u64 || size == new_bytes.len() as u64;
        if !metadata.is_file() || !has_expected_size {
            return Ok(FileContent::Other);
        }

        let mut bytes = Vec::with_capacity(old_bytes.len().max(new_bytes.len()) + 1);
        file.read_to_end(&mut bytes)?;
        if bytes == new_bytes {
            return Ok(FileContent::New);
        }

        // If it is not the locked file, another run has replaced it since, and its content does not count as old.
        if bytes == old_bytes && is_same_file(&metadata, &self.metadata) {
            return Ok(FileContent::Old);
        }
        Ok(FileContent::Other)
    }
}

/// Returns the reason why the file at `path` could not be opened for writing.
fn classify_open_error(error: io::Error, path: &Path) -> ReplaceErrorKind {
    if matches!(error.kind(), io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem) {
        return ReplaceErrorKind::ReadOnly;
    }

    // The file was replaced by a directory, or by a pipe without a reader.
    if fs::metadata(path).is_ok_and(|metadata| !metadata.is_file()) {
        return ReplaceErrorKind::Changed;
    }
    error.into()
}

/// Locks `file` until it is closed. Succeeds if the file system does not support locks.
#[cfg(unix)]
fn lock(file: &File) -> Result<(), ReplaceErrorKind> {
    use std::time::Duration;

    const MAX_ATTEMPTS: usize = 400;
    const RETRY_INTERVAL: Duration = Duration::from_millis(5);

    for _ in 0..MAX_ATTEMPTS {
        match file.try_lock() {
            Err(fs::TryLockError::WouldBlock) => std::thread::sleep(RETRY_INTERVAL),
            Ok(()) | Err(fs::TryLockError::Error(_)) => return Ok(()),
        }
    }
    Err(ReplaceErrorKind::Locked)
}

/// On other systems, a lock would prevent this process from reading and renaming the file.
#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "it can fail on Unix")]
fn lock(_: &File) -> Result<(), ReplaceErrorKind> {
    Ok(())
}

#[cfg(unix)]
fn is_same_file(a: &Metadata, b: &Metadata) -> bool {
    use std::os::unix::fs::MetadataExt;
    a.dev() == b.dev() && a.ino() == b.ino()
}

#[cfg(not(unix))]
fn is_same_file(_: &Metadata, _: &Metadata) -> bool {
    true
}

#[cfg(unix)]
fn hard_link_count(metadata: &Metadata) -> u64 {
    std::os::unix::fs::MetadataExt::nlink(metadata)
}

#[cfg(not(unix))]
fn hard_link_count(_: &Metadata) -> u64 {
    1
}
