//! The texts and sizes of files.

use super::{Derived, EntryKind, Files, Listing, Storage, parent};
use crate::diagnostic::omission::{FileProblem, UnreadableCause};
use crate::semantic::types::FileLookup;
use crate::source::{ContentFault, MAX_FILE_SIZE, ReadError, Source, check_size, raw_bytes};
use crate::sync::lock;
use memchr::memmem;
use std::borrow::Cow;
use std::cell::Cell;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock};

/// Maximum size in bytes of a file that is only read for what it says about HCL files, such as a script.
pub(crate) const SMALL_FILE: usize = 1 << 20;

/// The text of a file.
#[derive(Default)]
pub(crate) struct FileText {
    /// The text, unless the file cannot or must not be read.
    pub(crate) text: Option<Arc<str>>,
    /// The reason why it has no text, if that lies in its content.
    pub(crate) fault: Option<ContentFault>,
    /// The hash of the text, which is computed when equal files are searched.
    pub(super) hash: OnceLock<u64>,
    /// The reason why the file could not be read, until [`Self::take_error`] is called.
    error: Mutex<Option<Box<ReadError>>>,
}

thread_local! {
    /// The memory that a thread reuses for each file that it reads.
    static READ_BUFFER: Cell<String> = const { Cell::new(String::new()) };
}

impl Derived for FileText {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> =
        Some(|old, new| old.text == new.text && old.fault == new.fault);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let documents = &files.workspace.documents;
        let max_size = files.config(path).max_size();
        if let Some(text) = documents.get(path) {
            // A file that was within the limit may outgrow it while it's fixed or formatted.
            return match check_size(text.len() as u64, max_size) {
                Err(kind) if files.workspace.users_texts.contains(path) => {
                    Self::unreadable(ReadError { path: files.shown(path).to_owned(), kind })
                }
                _ => Self::new(text),
            };
        }
        if files.storage() != Storage::Disk {
            return Self::default();
        }

        // A symlink has the text of its target, which can have unsaved changes.
        let listing = files.get::<Listing>(parent(path));
        let entry = listing.any_entry(path);
        if let Some(target) = files.link_target(path, entry)
            && let Some(text) = files.text(&target)
        {
            return Self::new(text);
        }

        files.watch(path);
        let source = match entry.map(|entry| entry.kind) {
            Some(EntryKind::File) => {
                documents.read_regular(files.shown(path), READ_BUFFER.take(), max_size)
            }
            // The symlink may leave the repository, so it is not followed.
            Some(_) if path.is_symlink() => return Self::default(),
            _ => documents.read_up_to(files.shown(path), max_size),
        };

        match source {
            Ok(Source { text: buffer, .. }) => {
                let text = buffer.as_str().into();
                READ_BUFFER.set(buffer);
                Self::new(text)
            }
            Err(error) => Self::unreadable(error),
        }
    }
}

impl FileText {
    fn new(text: Arc<str>) -> Self {
        Self { text: Some(text), ..Self::default() }
    }

    fn unreadable(error: ReadError) -> Self {
        Self {
            text: None,
            fault: error.content_fault(),
            hash: OnceLock::new(),
            error: Mutex::new(Some(Box::new(error))),
        }
    }

    /// Returns why the file could not be read, the first time that it is called.
    pub(crate) fn take_error(&self) -> Option<ReadError> {
        lock(&self.error).take().map(|error| *error)
    }
}

/// The size of a file in bytes, if it exists. Every change of the file discards what was computed from it.
pub(super) struct FileSize(Option<u64>);

impl Derived for FileSize {
    fn derive(path: &Path, files: Files<'_>) -> Self {
        if let Some(text) = files.workspace.documents.get(path) {
            return Self(Some(text.len() as u64));
        }
        if files.storage() != Storage::Disk {
            return Self(None);
        }

        files.watch(path);
        Self(fs::metadata(path).ok().map(|metadata| metadata.len()))
    }
}

impl Files<'_> {
    /// Returns the text of a file. `path` has to come from a [`Listing`] or from [`Files::file`].
    pub(crate) fn text(self, path: &Path) -> Option<Arc<str>> {
        self.get::<FileText>(path).text.clone()
    }

    /// Like [`Self::text`], for an export, saved schema, or baseline, to which `max-size` doesn't apply.
    pub(crate) fn stored_text(self, path: &Path) -> Option<Arc<str>> {
        let file = self.get::<FileText>(path);
        if file.fault != Some(ContentFault::TooLarge) {
            return file.text.clone();
        }

        // Reading the size records the dependency.
        self.size(path)?;
        Some(self.workspace.documents.read(path).ok()?.text.into())
    }

    /// Like [`Self::text`], but does not read a file with more than `limit` bytes.
    pub(crate) fn text_up_to(self, path: &Path, limit: usize) -> Option<Arc<str>> {
        if self.size(path)? > limit as u64 {
            return None;
        }
        self.text(path)
    }

    /// Returns why [`Self::text_up_to`] has no text for a file, or `None` if it has one.
    pub(crate) fn why_unread(self, path: &Path, limit: usize) -> Option<FileProblem> {
        if self.size(path).is_some_and(|size| size > limit as u64) {
            return Some(FileProblem::TooLarge { limit });
        }
        self.text(path).is_none().then(|| FileProblem::Unreadable(self.why_unreadable(path)))
    }

    /// Returns why a file has no [text](Self::text).
    pub(crate) fn why_unreadable(self, path: &Path) -> UnreadableCause {
        let is_unfollowed_symlink = || {
            let listing = self.get::<Listing>(parent(path));
            listing.any_entry(path).is_some_and(|entry| entry.kind == EntryKind::Unreadable)
                && path.is_symlink()
        };

        match self.get::<FileText>(path).fault {
            Some(ContentFault::TooLarge) => {
                UnreadableCause::TooLarge { max_size: self.config(path).max_size() }
            }
            Some(ContentFault::NotUtf8) => UnreadableCause::NotUtf8,
            Some(ContentFault::GitCrypt) => UnreadableCause::GitCrypt,
            None if !is_unfollowed_symlink() => UnreadableCause::Other,
            None if path.exists() => UnreadableCause::OutsideSymlink,
            None => UnreadableCause::BrokenSymlink,
        }
    }

    /// Returns the name of the last file among `paths` whose text `is_wanted` accepts.
    pub(crate) fn name_of_file_with_text(
        self,
        paths: &[PathBuf],
        is_wanted: &dyn Fn(&str) -> bool,
    ) -> Option<String> {
        let text_of = |path: &Path| self.text_up_to(path, FileLookup::MAX_TEXT_SIZE);
        let path = paths.iter().rfind(|path| text_of(path).is_some_and(|text| is_wanted(&text)))?;
        Some(self.shown_name(path))
    }

    /// Checks whether a file that a function such as `file` reads is known not to be UTF-8.
    pub(crate) fn has_other_encoding(self, path: &Path) -> bool {
        if self.size(path).is_none_or(|size| size > FileLookup::MAX_TEXT_SIZE as u64) {
            return false;
        }

        let file = self.get::<FileText>(path);
        let Some(text) = &file.text else { return file.fault == Some(ContentFault::NotUtf8) };

        // The reader keeps invalid bytes that are in an HCL comment, so a file with a text can still be invalid.
        matches!(raw_bytes::encode(text), Cow::Owned(bytes) if str::from_utf8(&bytes).is_err())
    }

    /// Returns the text of one of the [`Listing::scripts`] if it is small. The text is not kept.
    pub(crate) fn script(self, path: &Path) -> Option<String> {
        let size = self.size(path)?;
        if size > SMALL_FILE as u64 {
            return None;
        }

        // The extra byte is for the read that finds the end.
        let buffer = String::with_capacity(size as usize + 1);
        let source = self.workspace.documents.read_regular(path, buffer, MAX_FILE_SIZE).ok()?;
        Some(source.text)
    }

    pub(crate) fn size(self, path: &Path) -> Option<u64> {
        self.get::<FileSize>(path).0
    }

    /// Checks whether a file can contain `word`, without parsing it.
    pub(crate) fn may_contain(self, path: &Path, word: &str) -> bool {
        self.may_contain_any(path, &[word])
    }

    /// Like [`Self::may_contain`], for any of the `words`.
    pub(crate) fn may_contain_any(self, path: &Path, words: &[&str]) -> bool {
        let Some(text) = self.text(path) else { return false };

        // JSON can escape any character, as in `"\u0076ar"`.
        let is_json = path.as_os_str().as_encoded_bytes().ends_with(b".json");
        let contains = |word: &str| memmem::find(text.as_bytes(), word.as_bytes()).is_some();
        words.iter().any(|word| contains(word)) || (is_json && contains("\\u"))
    }
}
