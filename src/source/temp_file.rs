//! Hidden temporary files, which are renamed when they are complete, and removing those of killed
//! runs.

use super::signals::undivided;
use std::fs::{self, File};
use std::io;
use std::path::Path;
use tempfile::{Builder, NamedTempFile};

/// Prefix of the names of temporary files.
const PREFIX: &str = ".rf-writing-";
const SUFFIX: &str = ".tmp";
/// Number of random characters between prefix and suffix.
const DRAWN: usize = 8;

/// Maximum number of attempts to create a file, because another run may remove it in [`sweep`].
const TRIES: usize = 8;

/// Who can read a new file.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Readers {
    /// Only its owner.
    Owner,
    /// Everybody, subject to the umask.
    Everybody,
}

/// Creates a hidden file in `directory`. It is removed on drop unless it was renamed, and locked
/// until it is closed, so that other runs do not mistake it for a file of a killed run.
pub(crate) fn create(directory: &Path, readers: Readers) -> io::Result<NamedTempFile> {
    let mut builder = Builder::new();
    builder.prefix(PREFIX).suffix(SUFFIX).rand_bytes(DRAWN);
    permit(&mut builder, readers);
    let mut file = builder.tempfile_in(directory)?;
    for _ in 0..TRIES {
        // If the file system does not support locks, [`sweep`] does not remove files either.
        if !matches!(file.as_file().try_lock(), Err(fs::TryLockError::WouldBlock))
            && is_linked(file.as_file())?
        {
            break;
        }
        file = builder.tempfile_in(directory)?;
    }
    Ok(file)
}

/// Writes the file at `path` atomically, with the content that `content` writes.
///
/// An existing file is replaced if `over` is set. Otherwise it is an error of the kind
/// [`io::ErrorKind::AlreadyExists`].
pub(crate) fn write_whole(
    path: &Path,
    over: bool,
    content: impl FnOnce(&mut File) -> io::Result<()>,
) -> io::Result<()> {
    undivided(|| {
        let mut file = create(directory_of(path), Readers::Everybody)?;
        if let Some(old) = path.metadata().ok().filter(fs::Metadata::is_file) {
            // Only root can give a file away. Others still replace a file of another user, as Git does.
            let _ = super::atomic_write::keep_owner(file.as_file(), &old);
            super::access::copy(path, file.as_file())?;
        }
        content(file.as_file_mut())?;
        let named = if over { file.persist(path) } else { file.persist_noclobber(path) };
        named.map(drop).map_err(|failure| failure.error)
    })
}

/// Returns the directory of the file at `path`.
pub(crate) fn directory_of(path: &Path) -> &Path {
    match path.parent() {
        Some(parent) if !parent.as_os_str().is_empty() => parent,
        _ => Path::new("."),
    }
}

/// Removes the temporary files of killed runs from `directory`. Files of other running processes
/// are locked and skipped. Errors are ignored.
pub(crate) fn sweep(directory: &Path) {
    let Ok(entries) = fs::read_dir(directory) else { return };
    for entry in entries.flatten().filter(|entry| is_ours(entry.file_name().as_encoded_bytes())) {
        if entry.file_type().is_ok_and(|kind| kind.is_file())
            && let Ok(file) = File::open(entry.path())
            && file.try_lock().is_ok()
        {
            let _ = fs::remove_file(entry.path());
        }
    }
}

/// Checks whether a name is that of a temporary file.
fn is_ours(name: &[u8]) -> bool {
    let drawn =
        name.strip_prefix(PREFIX.as_bytes()).and_then(|n| n.strip_suffix(SUFFIX.as_bytes()));
    drawn.is_some_and(|drawn| drawn.len() == DRAWN && drawn.iter().all(u8::is_ascii_alphanumeric))
}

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
fn permit(builder: &mut Builder<'_, '_>, readers: Readers) {
    use std::os::unix::fs::PermissionsExt;
    if readers == Readers::Everybody {
        builder.permissions(fs::Permissions::from_mode(0o666));
    }
}

#[cfg(not(unix))]
fn permit(_: &mut Builder<'_, '_>, _: Readers) {}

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
        let in_use = create(dir.path(), Readers::Owner).unwrap();
        let left = create(dir.path(), Readers::Owner).unwrap().into_temp_path().keep().unwrap();
        assert!(left.exists());
        sweep(dir.path());
        assert!(!left.exists() && in_use.path().exists());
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
