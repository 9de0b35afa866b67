//! Hidden temporary files, which are renamed when they are complete, and removing those of killed
//! runs.

use super::access;
use super::signals::with_signals_delayed;
use std::fs::{self, File};
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{io, thread};
use tempfile::{Builder, NamedTempFile};

// A temporary file has a name such as `.rf-writing-a1B2c3D4.tmp`.
const PREFIX: &str = ".rf-writing-";
const RANDOM_LENGTH: usize = 8;
const SUFFIX: &str = ".tmp";

/// Maximum number of times that a file is created again, because another run may remove it in [`sweep`].
const MAX_RETRIES: usize = 8;

/// The users who can read a new file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum ReadAccess {
    /// Only its owner.
    Owner,
    /// Everybody, subject to the umask.
    Everybody,
}

/// Writes the file at `path` atomically, with the content that `write_content` writes.
///
/// An existing file is replaced if `overwrite` is set. Otherwise it is an error of the kind
/// [`io::ErrorKind::AlreadyExists`].
pub(crate) fn write_whole(
    path: &Path,
    overwrite: bool,
    write_content: impl FnOnce(&mut File) -> io::Result<()>,
) -> io::Result<()> {
    with_signals_delayed(|| {
        let file = create_complete(path, write_content)?;
        if overwrite { rename(file, path) } else { rename_to_new(file, path) }
    })
}

/// Writes and flushes the temporary file for `path`. It gets the owner and the rights of an existing file.
pub(super) fn create_complete(
    path: &Path,
    write_content: impl FnOnce(&mut File) -> io::Result<()>,
) -> io::Result<NamedTempFile> {
    let mut file = create(directory_of(path), ReadAccess::Everybody)?;

    if let Ok(old_metadata) = path.metadata()
        && old_metadata.is_file()
    {
        // Only root can give a file away. Others still replace a file of another user, as Git does.
        let _ = access::copy_owner(path, &old_metadata, file.as_file());
        access::copy_rights(path, file.as_file())?;
    }

    write_content(file.as_file_mut())?;
    flush(file.as_file())?;
    Ok(file)
}

/// Writes `file` to the disk, so that a crash after its rename can't leave it empty. Succeeds if the file system can't
/// flush.
#[cfg(unix)]
pub(super) fn flush(file: &File) -> io::Result<()> {
    use rustix::io::{Errno, retry_on_intr};

    const UNSUPPORTED: [Errno; 4] = [Errno::INVAL, Errno::NOSYS, Errno::NOTSUP, Errno::OPNOTSUPP];

    // On macOS, `File::sync_all` flushes the whole drive, which is far slower.
    match retry_on_intr(|| rustix::fs::fsync(file)) {
        Err(errno) if UNSUPPORTED.contains(&errno) => Ok(()),
        result => Ok(result?),
    }
}

#[cfg(not(unix))]
pub(super) fn flush(file: &File) -> io::Result<()> {
    /// `ERROR_INVALID_FUNCTION`, `ERROR_NOT_SUPPORTED`, and `ERROR_CALL_NOT_IMPLEMENTED`.
    const UNSUPPORTED: [i32; 3] = [1, 50, 120];

    match file.sync_all() {
        Err(error) if error.raw_os_error().is_some_and(|code| UNSUPPORTED.contains(&code)) => {
            Ok(())
        }
        result => result,
    }
}

/// Like [`rename`], but fails with [`io::ErrorKind::AlreadyExists`] instead of replacing a file.
pub(super) fn rename_to_new(file: NamedTempFile, path: &Path) -> io::Result<()> {
    file.persist_noclobber(without_length_limit(path)?).map(drop).map_err(|failure| failure.error)
}

/// Renames a complete `file` to `path`, which it replaces.
pub(super) fn rename(file: NamedTempFile, path: &Path) -> io::Result<()> {
    let path = without_length_limit(path)?;
    let mut file = Some(file);
    retry_while_in_use(|| {
        let Some(Err(failure)) = file.take().map(|file| file.persist(&path)) else { return Ok(()) };
        file = Some(failure.file);
        Err(failure.error)
    })
}

/// Repeats an `operation` for about a second while it fails because a program has the file open. On Windows, a virus
/// scanner or an indexer does that for a moment after each change.
pub(super) fn retry_while_in_use<T>(mut operation: impl FnMut() -> io::Result<T>) -> io::Result<T> {
    /// `ERROR_ACCESS_DENIED`, `ERROR_SHARING_VIOLATION` and `ERROR_LOCK_VIOLATION`.
    const IN_USE: [i32; 3] = [5, 32, 33];

    for milliseconds in [10, 20, 40, 80, 160, 320, 480] {
        match operation() {
            Err(error)
                if cfg!(windows)
                    && error.raw_os_error().is_some_and(|code| IN_USE.contains(&code)) =>
            {
                thread::sleep(Duration::from_millis(milliseconds));
            }
            result => return result,
        }
    }
    operation()
}

/// Returns `path` in the form with which Windows accepts more than 260 characters. The standard library does that
/// itself, but `tempfile` does not.
fn without_length_limit(path: &Path) -> io::Result<PathBuf> {
    if !cfg!(windows) {
        return Ok(path.to_owned());
    }

    let path = std::path::absolute(path)?;
    let Some(text) = path.to_str() else { return Ok(path) };
    Ok(match text.strip_prefix(r"\\") {
        None => format!(r"\\?\{text}").into(),
        Some(rest) if rest.starts_with(['?', '.']) => path,
        Some(share) => format!(r"\\?\UNC\{share}").into(),
    })
}

/// Creates a hidden file in `directory`. It is removed on drop unless it was renamed, and locked
/// until it is closed, so that other runs do not mistake it for a file of a killed run.
pub(super) fn create(directory: &Path, read_access: ReadAccess) -> io::Result<NamedTempFile> {
    let mut builder = Builder::new();
    builder.prefix(PREFIX).suffix(SUFFIX).rand_bytes(RANDOM_LENGTH);
    set_read_access(&mut builder, read_access);

    let sibling = without_length_limit(&directory.join(PREFIX))?;
    let directory = directory_of(&sibling);
    let mut file = builder.tempfile_in(directory)?;
    for _ in 0..MAX_RETRIES {
        // Other errors are fine: if the file system does not support locks, `sweep` does not remove files either.
        let is_being_swept = matches!(file.as_file().try_lock(), Err(fs::TryLockError::WouldBlock));
        if !is_being_swept && is_linked(file.as_file())? {
            break;
        }

        file = builder.tempfile_in(directory)?;
    }
    Ok(file)
}

/// Returns the directory of the file at `path`.
pub(crate) fn directory_of(path: &Path) -> &Path {
    match path.parent() {
        Some(parent) if !parent.is_empty() => parent,
        _ => Path::new("."),
    }
}

/// Removes the temporary files of killed runs from `directory`. Files of other running processes
/// are locked and skipped. Errors are ignored.
pub(super) fn sweep(directory: &Path) {
    let Ok(entries) = fs::read_dir(directory) else { return };

    for entry in entries.flatten() {
        if is_temporary_name(entry.file_name().as_encoded_bytes())
            && entry.file_type().is_ok_and(|file_type| file_type.is_file())
            && let Ok(file) = File::open(entry.path())
            && file.try_lock().is_ok()
        {
            let _ = fs::remove_file(entry.path());
        }
    }
}

/// Checks whether [`create`] could have chosen this name.
fn is_temporary_name(name: &[u8]) -> bool {
    let Some(rest) = name.strip_prefix(PREFIX.as_bytes()) else { return false };
    let Some(random_part) = rest.strip_suffix(SUFFIX.as_bytes()) else { return false };
    random_part.len() == RANDOM_LENGTH && random_part.iter().all(u8::is_ascii_alphanumeric)
}

/// Checks whether an open file still has a name in a directory.
#[cfg(unix)]
fn is_linked(file: &File) -> io::Result<bool> {
    Ok(std::os::unix::fs::MetadataExt::nlink(&file.metadata()?) > 0)
}

#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "it can fail on Unix")]
fn is_linked(_: &File) -> io::Result<bool> {
    Ok(true)
}

#[cfg(unix)]
fn set_read_access(builder: &mut Builder<'_, '_>, read_access: ReadAccess) {
    use std::os::unix::fs::PermissionsExt;
    if read_access == ReadAccess::Everybody {
        builder.permissions(fs::Permissions::from_mode(0o666));
    }
}

#[cfg(not(unix))]
fn set_read_access(_: &mut Builder<'_, '_>, _: ReadAccess) {}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(dir: &Path) -> Vec<String> {
        let entries = fs::read_dir(dir).unwrap().map(|entry| entry.unwrap().file_name());
        let mut names: Vec<_> = entries.map(|name| name.into_string().unwrap()).collect();
        names.sort();
        names
    }

    #[test]
    fn only_temporary_files_of_killed_runs_are_removed() {
        let dir = tempfile::tempdir().unwrap();
        let others = [".rf-backup.tmp", ".rf-writing-me.tmp", ".rf-writing-12345678", "a.rf.hcl"];
        for name in others {
            fs::write(dir.path().join(name), "").unwrap();
        }
        fs::create_dir(dir.path().join(".rf-writing-a2345678.tmp")).unwrap();
        let in_use = create(dir.path(), ReadAccess::Owner).unwrap();
        let abandoned =
            create(dir.path(), ReadAccess::Owner).unwrap().into_temp_path().keep().unwrap();
        assert!(abandoned.exists());

        sweep(dir.path());
        assert!(!abandoned.exists() && in_use.path().exists());

        drop(in_use);
        let mut kept: Vec<_> = others.to_vec();
        kept.push(".rf-writing-a2345678.tmp");
        kept.sort_unstable();
        assert_eq!(names(dir.path()), kept);
    }

    #[test]
    #[cfg(unix)]
    fn symlink_with_a_temporary_name_is_not_followed() {
        let dir = tempfile::tempdir().unwrap();
        let link = dir.path().join(".rf-writing-12345678.tmp");
        std::os::unix::fs::symlink("a.rf.hcl", &link).unwrap();
        fs::write(dir.path().join("a.rf.hcl"), "x").unwrap();
        sweep(dir.path());
        assert_eq!(names(dir.path()), [".rf-writing-12345678.tmp", "a.rf.hcl"]);
    }

    #[test]
    fn file_is_written_completely_or_not_at_all() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("report");
        let failed = write_whole(&path, true, |file| {
            use io::Write;
            file.write_all(b"half")?;
            Err(io::Error::other("no more"))
        });
        assert!(failed.is_err());
        assert_eq!(names(dir.path()), [""; 0]);

        write_whole(&path, false, |file| io::Write::write_all(file, b"all")).unwrap();
        let again = write_whole(&path, false, |_| Ok(())).unwrap_err();
        assert_eq!(again.kind(), io::ErrorKind::AlreadyExists);
        assert_eq!(fs::read_to_string(&path).unwrap(), "all");
        assert_eq!(names(dir.path()), ["report"]);
    }
}
