//! Writing files atomically. A [`Replacer`] replaces the text of a file that was read before with a
//! new one, by renaming a temporary file from [`super::temp_file`].

use super::Source;
use super::raw_bytes::Escapes;
use super::read::{sentence, without_waiting};
use super::signals::undivided;
use super::temp_file::{self, Readers, directory_of};
use std::collections::HashSet;
use std::fmt;
use std::fs::{self, File, Metadata, OpenOptions};
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
#[cfg(unix)]
use std::time::Duration;
use tempfile::NamedTempFile;

/// Interval between attempts to lock a file, and the number of attempts.
#[cfg(unix)]
const STEP: Duration = Duration::from_millis(5);
#[cfg(unix)]
const STEPS: usize = 400;

/// Replaces the files of one run.
#[derive(Default, Debug)]
pub struct Replacer {
    /// The directories in which the temporary files of killed runs were removed.
    swept: Mutex<HashSet<PathBuf>>,
}

impl Replacer {
    /// Replaces the text of `source` with `new_text` in one step.
    ///
    /// The new text is written to a hidden file in the same directory, which is then renamed.
    /// Readers see either the old or the new text, and a full disk does not destroy the file. If
    /// the path is a symlink, its target is replaced. Permissions, owner and group are preserved. A
    /// file that already contains `new_text`, because another run was faster, is left unchanged. An
    /// error is returned and the file is left unchanged if
    ///
    /// - the file is not writable, although it could still be renamed;
    /// - its content has changed since `source` was read;
    /// - another process keeps it locked. Two runs of `rf` lock the file, so that neither
    ///   overwrites the changes of the other;
    /// - its owner, its group or its access control list cannot be preserved;
    /// - it has several hard links. Renaming would leave the old text under the other names.
    ///   Writing in place could lose the text, and would change copies that were made by linking,
    ///   such as backups.
    ///
    /// A signal that terminates the process is delayed until the file was replaced. If the process
    /// is killed, the hidden file may remain; the next run that writes to the directory removes it.
    ///
    /// `fsync` is not called: it would take minutes for thousands of files, common file systems
    /// write the data before the rename, and a source can be formatted again. Extended attributes are
    /// preserved on Unix, and with them the access control lists of Linux.
    pub fn replace(&self, source: &Source, new_text: &str) -> Result<(), ReplaceError> {
        // No temporary file exists yet, so a signal can terminate the process while it waits for the lock.
        let (target, old) = self.prepare(source)?;
        undivided(|| replace_file(source, &target, &old, new_text))
            .map_err(|kind| source.error(kind))
    }

    /// Like [`Self::replace`], for files that are only right together. If one cannot be replaced, those
    /// before it get their old texts again. Returns the error for that file, followed by those for the files
    /// that could not be restored.
    pub(crate) fn replace_together(&self, all: &[(Source, &str)]) -> Result<(), Vec<ReplaceError>> {
        // Most reasons show before anything is written. The locks are not kept, since there can be more
        // files than may be open.
        for (source, _) in all {
            self.prepare(source).map_err(|error| vec![error])?;
        }

        let replace = |source: &Source, new_text: &str| {
            let (target, old) = self.prepare(source)?;
            replace_file(source, &target, &old, new_text).map_err(|kind| source.error(kind))
        };
        undivided(|| {
            for (written, (source, new_text)) in all.iter().enumerate() {
                let Err(error) = replace(source, new_text) else { continue };
                let mut errors = vec![error];
                for (source, new_text) in &all[..written] {
                    let changed =
                        Source { path: source.path.clone(), text: (*new_text).to_owned() };
                    errors.extend(replace(&changed, &source.text).err());
                }
                return Err(errors);
            }
            Ok(())
        })
    }

    /// Returns the path of the file to replace, and locks it.
    fn prepare(&self, source: &Source) -> Result<(PathBuf, Locked), ReplaceError> {
        let target = resolve(&source.path).map_err(|kind| source.error(kind))?;
        self.sweep(directory_of(&target));
        let old = writable(&target).map_err(|kind| source.error(kind))?;
        Ok((target, old))
    }

    /// Removes temporary files of killed runs from `directory`, once per run.
    fn sweep(&self, directory: &Path) {
        let mut swept = self.swept.lock().unwrap_or_else(PoisonError::into_inner);
        if !swept.contains(directory) {
            swept.insert(directory.to_owned());
            drop(swept);
            temp_file::sweep(directory);
        }
    }
}

impl Source {
    fn error(&self, kind: ReplaceErrorKind) -> ReplaceError {
        ReplaceError { path: self.path.clone(), kind }
    }
}

fn replace_file(
    source: &Source,
    target: &Path,
    old: &Locked,
    new_text: &str,
) -> Result<(), ReplaceErrorKind> {
    let mut file = temp_file::create(directory_of(target), Readers::Owner)
        .map_err(ReplaceErrorKind::Directory)?;
    let escapes = Escapes::of(&source.text);
    let old_bytes = escapes.encode(&source.text);
    let new_bytes = escapes.encode(new_text);
    file.write_all(&new_bytes)?;
    keep_owner(file.as_file(), &old.metadata)?;
    // After the owner, because changing the owner clears the set-user-ID bit.
    super::access::copy(target, file.as_file())?;
    match now(target, &old.metadata, &old_bytes, &new_bytes)? {
        Now::New => Ok(()),
        Now::Old => rename(file, target),
        Now::Other => Err(ReplaceErrorKind::Changed),
    }
}

/// Returns the path of the file to replace: the target if `path` is a symlink.
fn resolve(path: &Path) -> Result<PathBuf, ReplaceErrorKind> {
    if fs::symlink_metadata(path)?.is_symlink() {
        Ok(fs::canonicalize(path)?)
    } else {
        Ok(path.to_owned())
    }
}

/// A file that will be replaced. It is locked until this is dropped.
struct Locked {
    /// Windows cannot replace a file that is open.
    _file: Option<File>,
    metadata: Metadata,
}

/// Opens and locks the file at `path`, if it is a regular file and writable.
fn writable(path: &Path) -> Result<Locked, ReplaceErrorKind> {
    // Opening the file is the only reliable check: permissions also depend on groups, access
    // control lists and read-only mounts. Nothing is written through this handle.
    let opened = without_waiting(OpenOptions::new().write(true)).open(path);
    let file = opened.map_err(|error| match error.kind() {
        io::ErrorKind::PermissionDenied | io::ErrorKind::ReadOnlyFilesystem => {
            ReplaceErrorKind::ReadOnly
        }
        // It was replaced by a directory, or by a pipe without a reader.
        _ if fs::metadata(path).is_ok_and(|metadata| !metadata.is_file()) => {
            ReplaceErrorKind::Changed
        }
        _ => ReplaceErrorKind::from(error),
    })?;
    let metadata = file.metadata()?;
    if !metadata.is_file() {
        return Err(ReplaceErrorKind::Changed);
    }
    if links(&metadata) > 1 {
        return Err(ReplaceErrorKind::HardLinked(links(&metadata)));
    }
    lock(&file)?;
    Ok(Locked { _file: cfg!(unix).then_some(file), metadata })
}

/// Locks `file` until it is closed. Succeeds if the file system does not support locks.
#[cfg(unix)]
fn lock(file: &File) -> Result<(), ReplaceErrorKind> {
    for _ in 0..STEPS {
        match file.try_lock() {
            Err(fs::TryLockError::WouldBlock) => std::thread::sleep(STEP),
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

/// Content of a file just before it is replaced.
#[derive(PartialEq, Eq)]
enum Now {
    /// The new text.
    New,
    /// The text that was read before.
    Old,
    /// Any other text.
    Other,
}

/// Compares the content of the file at `path` with the old and the new text. If it is not the
/// `locked` file, another run has replaced it since, and its content does not count as old.
fn now(path: &Path, locked: &Metadata, old: &[u8], new: &[u8]) -> Result<Now, ReplaceErrorKind> {
    let mut file = without_waiting(OpenOptions::new().read(true)).open(path)?;
    let metadata = file.metadata()?;
    let length = metadata.len();
    if !metadata.is_file() || (length != old.len() as u64 && length != new.len() as u64) {
        return Ok(Now::Other);
    }
    let mut text = Vec::with_capacity(old.len().max(new.len()) + 1);
    file.read_to_end(&mut text)?;
    Ok(if text == new {
        Now::New
    } else if text == old && is_same(&metadata, locked) {
        Now::Old
    } else {
        Now::Other
    })
}

#[cfg(unix)]
fn is_same(a: &Metadata, b: &Metadata) -> bool {
    use std::os::unix::fs::MetadataExt;
    (a.dev(), a.ino()) == (b.dev(), b.ino())
}

#[cfg(not(unix))]
fn is_same(_: &Metadata, _: &Metadata) -> bool {
    true
}

#[cfg(unix)]
fn links(metadata: &Metadata) -> u64 {
    std::os::unix::fs::MetadataExt::nlink(metadata)
}

#[cfg(not(unix))]
fn links(_: &Metadata) -> u64 {
    1
}

/// Sets the owner and group of `file` to those in `metadata`.
#[cfg(unix)]
pub(super) fn keep_owner(file: &File, metadata: &Metadata) -> Result<(), ReplaceErrorKind> {
    use std::os::unix::fs::{MetadataExt, fchown};
    let ours = file.metadata()?;
    let user = Some(metadata.uid()).filter(|&id| id != ours.uid());
    let group = Some(metadata.gid()).filter(|&id| id != ours.gid());
    if user.is_none() && group.is_none() {
        return Ok(());
    }
    fchown(file, user, group).map_err(|_| ReplaceErrorKind::Owner { user, group })
}

#[cfg(not(unix))]
#[expect(clippy::unnecessary_wraps, reason = "it can fail on Unix")]
pub(super) fn keep_owner(_: &File, _: &Metadata) -> Result<(), ReplaceErrorKind> {
    Ok(())
}

/// Renames `file` to `target`. Removes it on failure.
fn rename(file: NamedTempFile, target: &Path) -> Result<(), ReplaceErrorKind> {
    match file.persist(target) {
        Ok(_) => Ok(()),
        Err(failure) => Err(failure.error.into()),
    }
}

/// Error for a file that could not be replaced and is unchanged.
#[derive(Debug)]
pub struct ReplaceError {
    /// The path of the source.
    pub path: PathBuf,
    /// The reason.
    pub kind: ReplaceErrorKind,
}

/// Reason why a file could not be replaced.
#[derive(Debug)]
pub enum ReplaceErrorKind {
    /// It was changed since it was read.
    Changed,
    /// It was removed since it was read.
    Removed,
    /// It is not writable.
    ReadOnly,
    /// It is locked by another process.
    Locked,
    /// It has this number of hard links.
    HardLinked(u64),
    /// Its owner or group cannot be preserved.
    Owner {
        /// The owner, if it is another user.
        user: Option<u32>,
        /// The group, if a new file would have another one.
        group: Option<u32>,
    },
    /// No file can be created in its directory.
    Directory(io::Error),
    /// Any other error of the operating system.
    Io(io::Error),
}

impl From<io::Error> for ReplaceErrorKind {
    fn from(error: io::Error) -> Self {
        match error.kind() {
            io::ErrorKind::NotFound => Self::Removed,
            _ => Self::Io(error),
        }
    }
}

impl fmt::Display for ReplaceError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot write `{}`: ", self.path.display())?;
        match &self.kind {
            ReplaceErrorKind::Changed => {
                f.write_str("it changed since it was read; run the command again")
            }
            ReplaceErrorKind::Removed => f.write_str("it was removed since it was read"),
            ReplaceErrorKind::ReadOnly => {
                f.write_str("it is read-only; make it writable or exclude it")
            }
            ReplaceErrorKind::Locked => {
                f.write_str("it is locked by another program; run the command again later")
            }
            ReplaceErrorKind::HardLinked(links) => write!(
                f,
                "it has {links} hard links, which writing would break; replace them with copies \
                 or symlinks, or exclude it",
            ),
            ReplaceErrorKind::Owner { user, group } => {
                let owner = match (user, group) {
                    (Some(user), Some(group)) => format!("user {user} and group {group}"),
                    (Some(user), None) => format!("user {user}"),
                    (None, Some(group)) => format!("group {group}"),
                    (None, None) => "others".to_owned(),
                };
                write!(f, "cannot preserve its ownership by {owner}; run the command as its owner")
            }
            ReplaceErrorKind::Directory(error) => {
                write!(f, "cannot create a file in its directory: {}", sentence(error))
            }
            ReplaceErrorKind::Io(error) => f.write_str(&sentence(error)),
        }
    }
}

impl std::error::Error for ReplaceError {}
