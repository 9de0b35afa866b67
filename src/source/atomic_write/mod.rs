//! Writing files atomically. A [`Replacer`] replaces the text of a file that was read before with a
//! new one, by renaming a temporary file from `temp_file.rs`.

use super::locked_file::{FileContent, LockedFile};
use super::raw_bytes::ByteEscapes;
use super::signals::with_signals_delayed;
use super::temp_file::{self, ReadAccess, directory_of};
use super::{Source, access, describe_io_error};
use crate::sync::lock;
use crate::text::PathText;
use std::collections::HashSet;
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::sync::Mutex;
use std::{fmt, fs};

/// Replaces the files of one run.
#[derive(Default, Debug)]
pub(crate) struct Replacer {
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
    /// - its owner, its access control list, or a group that affects access cannot be preserved;
    /// - it has several hard links. Renaming would leave the old text under the other names.
    ///   Writing in place could lose the text, and would change copies that were made by linking,
    ///   such as backups.
    ///
    /// A signal that terminates the process is delayed until the file was replaced. If the process
    /// is killed, the hidden file may remain; the next run that writes to the directory removes it.
    ///
    /// The new text is flushed to the disk before the rename. Extended attributes are preserved on Unix, and with them
    /// the access control lists of Linux.
    pub(crate) fn replace(&self, source: &Source, new_text: &str) -> Result<(), ReplaceError> {
        // No temporary file exists yet, so a signal can terminate the process while it waits for the lock.
        let old_file = self.lock(source)?;
        with_signals_delayed(|| replace_file(&old_file, &source.text, new_text))
            .map_err(|kind| ReplaceError::new(source, kind))
    }

    /// Like [`Self::replace`], for files that are only right together. If a file cannot be replaced, the files
    /// before it get their old texts again. Returns the error for that file, followed by the errors for the files
    /// that could not be restored. A file can have several changes, each starting from the one before.
    pub(crate) fn replace_together(
        &self,
        changes: &[(Source, &str)],
    ) -> Result<(), Vec<ReplaceError>> {
        // Most errors show before anything is written. The locks are not kept, since there can be more
        // files than may be open.
        for (source, _) in changes {
            self.lock(source).map_err(|error| vec![error])?;
        }

        with_signals_delayed(|| {
            for (position, (source, new_text)) in changes.iter().enumerate() {
                if let Err(error) = self.lock_and_replace(source, new_text) {
                    let mut errors = vec![error];
                    errors.extend(self.restore(&changes[..position]));
                    return Err(errors);
                }
            }
            Ok(())
        })
    }

    /// Undoes changes that were written. Returns the errors for the files that could not be restored.
    fn restore(&self, changes: &[(Source, &str)]) -> Vec<ReplaceError> {
        let mut errors = Vec::new();
        for (original, new_text) in changes.iter().rev() {
            let current = Source { path: original.path.clone(), text: (*new_text).to_owned() };
            if let Err(error) = self.lock_and_replace(&current, &original.text) {
                errors.push(error);
            }
        }
        errors
    }

    /// Like [`Self::replace`], for a caller that delays signals itself.
    fn lock_and_replace(&self, source: &Source, new_text: &str) -> Result<(), ReplaceError> {
        let old_file = self.lock(source)?;
        replace_file(&old_file, &source.text, new_text)
            .map_err(|kind| ReplaceError::new(source, kind))
    }

    /// Locks the file to replace, which is the target if the path of `source` is a symlink.
    fn lock(&self, source: &Source) -> Result<LockedFile, ReplaceError> {
        let target = follow_symlink(&source.path)
            .map_err(|error| ReplaceError::new(source, error.into()))?;
        self.sweep(directory_of(&target));
        LockedFile::open(target).map_err(|kind| ReplaceError::new(source, kind))
    }

    /// Removes temporary files of killed runs from `directory`, once per run.
    fn sweep(&self, directory: &Path) {
        let mut swept = lock(&self.swept);
        if swept.contains(directory) {
            return;
        }
        swept.insert(directory.to_owned());
        drop(swept);

        temp_file::sweep(directory);
    }
}

/// Writes `new_text` to a temporary file, and renames it to the `old_file` if that still contains `old_text`.
fn replace_file(
    old_file: &LockedFile,
    old_text: &str,
    new_text: &str,
) -> Result<(), ReplaceErrorKind> {
    let escapes = ByteEscapes::of(old_text);
    let old_bytes = escapes.encode(old_text);
    let new_bytes = escapes.encode(new_text);

    let mut new_file = temp_file::create(directory_of(&old_file.path), ReadAccess::Owner)
        .map_err(ReplaceErrorKind::Directory)?;
    new_file.write_all(&new_bytes)?;

    // The owner comes first, because changing it clears the set-user-ID bit.
    access::copy_owner(&old_file.path, &old_file.metadata, new_file.as_file())?;
    access::copy_rights(&old_file.path, new_file.as_file())?;
    temp_file::flush(new_file.as_file())?;

    // The temporary file is removed unless it is renamed.
    match old_file.current_content(&old_bytes, &new_bytes)? {
        FileContent::Old => Ok(temp_file::rename(new_file, &old_file.path)?),
        FileContent::New => Ok(()),
        FileContent::Other => Err(ReplaceErrorKind::Changed),
    }
}

/// The lock on a file whose new text depends on its current text, such as a baseline. The file may be missing.
pub(crate) struct FileUpdate<'a> {
    path: &'a Path,
    old_file: Option<LockedFile>,
}

impl<'a> FileUpdate<'a> {
    /// Locks the file at `path`, which the caller reads next.
    pub(crate) fn begin(path: &'a Path) -> Result<Self, ReplaceErrorKind> {
        Ok(Self { path, old_file: LockedFile::open_if_present(path)? })
    }

    /// Replaces or creates the file. Fails with [`ReplaceErrorKind::Changed`] if another run was faster.
    pub(crate) fn commit(self, text: &str) -> Result<(), ReplaceErrorKind> {
        with_signals_delayed(|| {
            let new_file =
                temp_file::create_complete(self.path, |file| file.write_all(text.as_bytes()))?;

            match &self.old_file {
                Some(old_file) if old_file.is_current() => {
                    Ok(temp_file::rename(new_file, self.path)?)
                }
                Some(_) => Err(ReplaceErrorKind::Changed),
                // A missing file can't be locked, so the rename decides which run creates it.
                None => match temp_file::rename_to_new(new_file, self.path) {
                    Err(error) if error.kind() == io::ErrorKind::AlreadyExists => {
                        Err(ReplaceErrorKind::Changed)
                    }
                    result => Ok(result?),
                },
            }
        })
    }
}

/// Returns the target of `path` if it is a symlink, or else `path` itself.
fn follow_symlink(path: &Path) -> io::Result<PathBuf> {
    if fs::symlink_metadata(path)?.is_symlink() {
        fs::canonicalize(path)
    } else {
        Ok(path.to_owned())
    }
}

/// Error for a file that could not be replaced and is unchanged.
#[derive(Debug)]
pub struct ReplaceError {
    /// The path of the source.
    pub path: PathBuf,
    /// The reason.
    pub(crate) kind: ReplaceErrorKind,
}

impl ReplaceError {
    fn new(source: &Source, kind: ReplaceErrorKind) -> Self {
        Self { path: source.path.clone(), kind }
    }
}

/// Reason why a file could not be replaced.
#[derive(Debug)]
pub(crate) enum ReplaceErrorKind {
    /// It was changed since it was read.
    Changed,
    /// It was removed since it was read.
    Removed,
    /// It is not writable.
    ReadOnly,
    /// It is locked by another process.
    #[cfg_attr(not(unix), expect(dead_code, reason = "only Unix has this"))]
    Locked,
    /// It has this number of hard links.
    HardLinked(u64),
    /// It belongs to another user, who would lose it.
    #[cfg_attr(not(unix), expect(dead_code, reason = "only Unix has this"))]
    Owner {
        user: u32,
        /// The group, if a new file would have another one.
        group: Option<u32>,
    },
    /// It's the user's own file, but a new file can't get this group, which affects who can access it.
    #[cfg_attr(not(unix), expect(dead_code, reason = "only Unix has this"))]
    Group(u32),
    /// Its fixes only work together with those in a `file` that could not be written.
    DependsOnUnwritten {
        file: PathBuf,
        /// Whether it has its old text.
        is_restored: bool,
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
        write!(f, "cannot write `{}`: ", self.path.with_slashes())?;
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
                let owner = match group {
                    Some(group) => format!("user {user} and group {group}"),
                    None => format!("user {user}"),
                };
                write!(f, "cannot preserve its ownership by {owner}; run the command as its owner")
            }
            ReplaceErrorKind::Group(group) => write!(
                f,
                "cannot preserve its group {group}, which affects who can access it; use `chgrp` to \
                 give it one of your groups",
            ),
            ReplaceErrorKind::DependsOnUnwritten { file, is_restored: true } => {
                write!(f, "its fixes depend on those in `{}`", file.with_slashes())
            }
            ReplaceErrorKind::DependsOnUnwritten { file, is_restored: false } => write!(
                f,
                "it has fixes that depend on those in `{}`, and could not be restored",
                file.with_slashes(),
            ),
            ReplaceErrorKind::Directory(error) => {
                write!(f, "cannot create a file in its directory: {}", describe_io_error(error))
            }
            ReplaceErrorKind::Io(error) => f.write_str(&describe_io_error(error)),
        }
    }
}

impl std::error::Error for ReplaceError {}

#[cfg(all(test, unix))]
mod tests;
