//! Texts of files and entries of directories.

use super::cache::lock;
use super::ignored::IGNORE_FILES;
use super::{Derived, Files, Storage, parent};
use crate::languages::{FileType, may_run_terraform};
use crate::sort;
use crate::source::{ReadError, Source, absolute};
use crate::text::file_contains;
use std::cell::Cell;
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, OnceLock};

/// Maximum size in bytes of a file that is only read for what it says about HCL files, such as a script.
pub(crate) const SMALL_FILE: usize = 1 << 20;

/// The contents of a directory.
#[derive(Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct Listing {
    /// The subdirectories and HCL files, and files such as `main.tf.j2`, sorted by name. Hidden ones are
    /// left out.
    pub(crate) entries: Vec<Entry>,
    /// The same for hidden ones.
    pub(crate) hidden: Vec<Entry>,
    /// The other regular files that [may run Terraform](may_run_terraform), sorted by name.
    pub(crate) scripts: Vec<PathBuf>,
    /// Whether the directory exists and cannot be read.
    pub(crate) is_unreadable: bool,
    /// Whether it is another repository or belongs to a build tool or package manager.
    pub(crate) is_foreign: bool,
    /// Whether it has one of the [`IGNORE_FILES`], which few directories do.
    pub(crate) has_ignore_file: bool,
    /// Whether it has a file such as `.terraform-version`.
    pub(crate) has_version_file: bool,
}

/// An entry of a directory.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Entry {
    pub(crate) path: PathBuf,
    pub(crate) kind: EntryKind,
    /// The type that the name of a file implies.
    pub(crate) file_type: Option<FileType>,
    /// The target, if it is a symlink that stays in the repository.
    pub(crate) target: Option<PathBuf>,
}

/// Kind of an entry. For a symlink, it is that of its target.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum EntryKind {
    File,
    Directory,
    /// A pipe, a device, or a symlink that is broken or leaves the repository.
    Unreadable,
}

impl EntryKind {
    pub(super) fn of(kind: fs::FileType) -> Self {
        match (kind.is_file(), kind.is_dir()) {
            (true, _) => Self::File,
            (_, true) => Self::Directory,
            _ => Self::Unreadable,
        }
    }
}

impl Entry {
    fn new(path: PathBuf, kind: EntryKind, target: Option<PathBuf>) -> Self {
        let file_type = FileType::recognize(&path).filter(|_| kind != EntryKind::Directory);
        Self { path, kind, file_type, target }
    }

    fn is_script(&self) -> bool {
        self.kind == EntryKind::File
            && self.file_type.is_none()
            && self.target.is_none()
            && may_run_terraform(&self.path)
    }

    /// Checks whether it is a file whose name is that of an HCL file with a further extension.
    pub(crate) fn is_derived_name(&self) -> bool {
        self.kind == EntryKind::File
            && self.file_type.is_none()
            && self
                .path
                .file_stem()
                .is_some_and(|stem| FileType::recognize(stem.as_ref()).is_some())
    }
}

impl Derived for Listing {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut listing = Self::default();
        if files.storage() == Storage::Disk {
            listing.read(directory, files);
        }
        let mut added = Vec::new();
        for (path, kind) in files.workspace.overlay.get(directory).into_iter().flatten() {
            listing.has_ignore_file |= IGNORE_FILES.iter().any(|name| path.ends_with(name));
            listing.has_version_file |= path.as_os_str().as_encoded_bytes().ends_with(b"-version");
            match (listing.position(path), *kind) {
                (Some(at), None) => drop(listing.entries.remove(at)),
                (Some(at), Some(EntryKind::File)) => listing.entries[at].kind = EntryKind::File,
                (None, Some(kind)) => added.push(Entry::new(path.clone(), kind, None)),
                _ => {}
            }
        }
        if !added.is_empty() {
            let is_script = |entry: &&Entry| entry.is_script();
            listing.scripts.extend(added.iter().filter(is_script).map(|entry| entry.path.clone()));
            listing.entries.extend(added);
            listing.sort();
        }
        listing.entries.shrink_to_fit();
        listing
    }
}

impl Listing {
    fn read(&mut self, directory: &Path, files: Files<'_>) {
        files.watch_directory(directory);
        let entries = match fs::read_dir(directory) {
            Ok(entries) => entries,
            Err(error) => {
                self.is_unreadable = error.kind() == ErrorKind::PermissionDenied;
                return;
            }
        };
        for entry in entries.flatten() {
            let (name, Ok(kind)) = (entry.file_name(), entry.file_type()) else { continue };
            let bytes = name.as_encoded_bytes();
            self.is_foreign |= matches!(bytes, b".git" | b"CACHEDIR.TAG" | b"pyvenv.cfg");
            self.has_ignore_file |= IGNORE_FILES.iter().any(|ignore_file| name == *ignore_file);
            self.has_version_file |= bytes.ends_with(b"-version");

            let path = absolute(directory, name.as_ref());
            let entry = match kind.is_symlink().then(|| files.follow(&path)).flatten() {
                Some((target, kind)) => Entry::new(path, kind, Some(target)),
                None => Entry::new(path, EntryKind::of(kind), None),
            };
            if entry.is_script() {
                self.scripts.push(entry.path.clone());
            }

            let is_directory = kind.is_dir() || (kind.is_symlink() && entry.path.is_dir());
            if is_directory || entry.file_type.is_some() || entry.is_derived_name() {
                let all =
                    if bytes.starts_with(b".") { &mut self.hidden } else { &mut self.entries };
                all.push(entry);
            }
        }
        self.sort();
    }

    fn sort(&mut self) {
        let by_path = |a: &Entry, b: &Entry| a.path.as_os_str().cmp(b.path.as_os_str());
        sort::by(&mut self.entries, by_path);
        sort::by(&mut self.hidden, by_path);
        sort::by(&mut self.scripts, |a, b| a.as_os_str().cmp(b.as_os_str()));
        self.scripts.dedup();
    }

    fn position(&self, path: &Path) -> Option<usize> {
        self.entries.binary_search_by(|entry| entry.path.as_os_str().cmp(path.as_os_str())).ok()
    }

    pub(crate) fn entry(&self, path: &Path) -> Option<&Entry> {
        self.position(path).map(|at| &self.entries[at])
    }

    /// Like [`Self::entry`], but also finds a hidden one.
    pub(crate) fn any_entry(&self, path: &Path) -> Option<&Entry> {
        self.entry(path).or_else(|| self.hidden.iter().find(|entry| entry.path == path))
    }
}

/// The text of a file.
#[derive(Default)]
#[expect(clippy::struct_field_names, reason = "the other fields are about the text")]
pub(crate) struct Text {
    /// The text, unless the file cannot or must not be read.
    pub(crate) text: Option<Arc<str>>,
    pub(crate) is_git_crypt: bool,
    /// For the search for equal files.
    pub(super) hash: OnceLock<u64>,
    error: Mutex<Option<Box<ReadError>>>,
}

thread_local! {
    static BUFFER: Cell<String> = const { Cell::new(String::new()) };
}

impl Derived for Text {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> =
        Some(|old, new| old.text == new.text && old.is_git_crypt == new.is_git_crypt);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let found = |text| Self { text, ..Self::default() };
        let documents = &files.workspace.documents;
        let text = documents.get(path);
        if text.is_some() || files.storage() != Storage::Disk {
            return found(text);
        }
        let listing = files.get::<Listing>(parent(path));
        let entry = listing.any_entry(path);
        let target = entry.and_then(|entry| entry.target.as_ref());
        if let Some(text) = target.and_then(|target| files.text(target)) {
            return found(Some(text));
        }
        files.watch(path);
        let read = match entry.map(|entry| entry.kind) {
            Some(EntryKind::File) => documents.read_regular(files.shown(path), BUFFER.take()),
            Some(_) if path.is_symlink() => return found(None),
            _ => documents.read(files.shown(path)),
        };
        match read {
            Ok(Source { text, .. }) => {
                let shared = text.as_str().into();
                BUFFER.set(text);
                found(Some(shared))
            }
            Err(error) => Self {
                text: None,
                hash: OnceLock::new(),
                is_git_crypt: error.is_git_crypt(),
                error: Mutex::new(Some(Box::new(error))),
            },
        }
    }
}

impl Text {
    /// Returns why the file could not be read, the first time that it is called.
    pub(crate) fn take_error(&self) -> Option<ReadError> {
        lock(&self.error).take().map(|error| *error)
    }
}

/// The size of a file in bytes, if it exists. Every change of the file discards what was computed from it.
pub(super) struct Size(Option<u64>);

impl Derived for Size {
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
        self.get::<Text>(path).text.clone()
    }

    /// Like [`Self::text`], but does not read a file with more than `limit` bytes.
    pub(crate) fn text_up_to(self, path: &Path, limit: usize) -> Option<Arc<str>> {
        if self.has_at_most(path, limit) { self.text(path) } else { None }
    }

    /// Returns the text of one of the [`Listing::scripts`] if it is small. The text is not kept.
    pub(crate) fn script(self, path: &Path) -> Option<String> {
        let size = self.get::<Size>(path).0.filter(|size| *size <= SMALL_FILE as u64)?;
        // The extra byte is for the read that finds the end.
        let buffer = String::with_capacity(size as usize + 1);
        let source = self.workspace.documents.read_regular(path, buffer).ok()?;
        Some(source.text)
    }

    fn has_at_most(self, path: &Path, limit: usize) -> bool {
        self.get::<Size>(path).0.is_some_and(|size| size <= limit as u64)
    }

    /// Checks whether a file can contain `word`, without parsing it. JSON can escape any character.
    pub(crate) fn may_contain(self, path: &Path, word: &str) -> bool {
        let is_json = path.as_os_str().as_encoded_bytes().ends_with(b".json");
        self.text(path)
            .is_some_and(|text| file_contains(&text, word) || (is_json && text.contains("\\u")))
    }
}
