//! The entries of a directory that matter for HCL.

use super::ignored::IGNORE_FILES;
use super::{Derived, Files, Storage};
use crate::source::absolute;
use crate::source::file_types::{FileType, may_lead_to_version_file, may_run_terraform};
use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

/// The contents of a directory.
#[derive(Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "the flags are independent")]
pub(crate) struct Listing {
    /// The subdirectories and HCL files, and files such as `main.tf.j2`, sorted by name. Hidden entries are
    /// left out.
    pub(crate) entries: Vec<ListingEntry>,
    /// The hidden entries of the same kinds, sorted by name.
    pub(crate) hidden: Vec<ListingEntry>,
    /// The other regular files that [may run Terraform](may_run_terraform), sorted by name.
    pub(crate) scripts: Vec<PathBuf>,
    /// Whether the directory exists and cannot be read.
    pub(crate) is_unreadable: bool,
    /// Whether it is another repository or belongs to a build tool or package manager.
    pub(crate) is_foreign: bool,
    /// Whether it has one of the [`IGNORE_FILES`], which few directories do.
    pub(crate) has_ignore_file: bool,
    /// Whether it may have a file such as `.terraform-version` or `.config/mise.toml`.
    pub(crate) has_version_file: bool,
}

impl Derived for Listing {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let mut listing = Self::default();
        if files.storage() == Storage::Disk {
            listing.read_from_disk(directory, files);
        }
        listing.apply_overlay(directory, files);

        listing.entries.shrink_to_fit();
        listing
    }
}

impl Listing {
    /// Returns the entry at `path`, unless it is hidden.
    pub(crate) fn entry(&self, path: &Path) -> Option<&ListingEntry> {
        self.position(path).map(|position| &self.entries[position])
    }

    /// Like [`Self::entry`], but also finds a hidden entry.
    pub(crate) fn any_entry(&self, path: &Path) -> Option<&ListingEntry> {
        self.entry(path).or_else(|| self.hidden.iter().find(|entry| entry.path == path))
    }

    fn read_from_disk(&mut self, directory: &Path, files: Files<'_>) {
        files.watch_directory(directory);
        let disk_entries = match fs::read_dir(directory) {
            Ok(entries) => entries,
            Err(error) => {
                self.is_unreadable = error.kind() == ErrorKind::PermissionDenied;
                return;
            }
        };

        for disk_entry in disk_entries.flatten() {
            let Ok(disk_type) = disk_entry.file_type() else { continue };
            let name = disk_entry.file_name();
            let name_bytes = name.as_encoded_bytes();

            self.is_foreign |= matches!(name_bytes, b".git" | b"CACHEDIR.TAG" | b"pyvenv.cfg");
            self.has_ignore_file |= IGNORE_FILES.iter().any(|ignore_file| name == *ignore_file);
            self.has_version_file |= may_lead_to_version_file(name_bytes);

            let entry = ListingEntry::on_disk(absolute(directory, name.as_ref()), disk_type, files);
            if entry.is_script() {
                self.scripts.push(entry.path.clone());
            }

            let is_directory =
                disk_type.is_dir() || (disk_type.is_symlink() && entry.path.is_dir());
            let is_listed = is_directory || entry.file_type.is_some() || entry.is_derived_name();
            if !is_listed {
                continue;
            }

            if name_bytes.starts_with(b".") {
                self.hidden.push(entry);
            } else {
                self.entries.push(entry);
            }
        }

        self.sort();
    }

    /// Adds the entries that only exist in memory, and removes the files that were deleted in memory.
    fn apply_overlay(&mut self, directory: &Path, files: Files<'_>) {
        let mut added = Vec::new();
        for (path, kind) in files.overlay_entries(directory) {
            let name = path.file_name().unwrap_or_default();
            self.has_ignore_file |= IGNORE_FILES.iter().any(|ignore_file| name == *ignore_file);
            self.has_version_file |= may_lead_to_version_file(name.as_encoded_bytes());

            match (self.position(path), *kind) {
                (Some(position), None) => {
                    self.entries.remove(position);
                }
                (Some(position), Some(EntryKind::File)) => {
                    self.entries[position].kind = EntryKind::File;
                }
                (None, Some(kind)) => added.push(ListingEntry::new(path.clone(), kind, None)),
                _ => {}
            }
        }
        if added.is_empty() {
            return;
        }

        let added_scripts = added.iter().filter(|entry| entry.is_script());
        self.scripts.extend(added_scripts.map(|entry| entry.path.clone()));
        self.entries.extend(added);
        self.sort();
    }

    fn sort(&mut self) {
        let by_path =
            |a: &ListingEntry, b: &ListingEntry| a.path.as_os_str().cmp(b.path.as_os_str());
        self.entries.sort_by(by_path);
        self.hidden.sort_by(by_path);
        self.scripts.sort_by(|a, b| a.as_os_str().cmp(b.as_os_str()));
        self.scripts.dedup_by(|a, b| a.as_os_str() == b.as_os_str());
    }

    /// Returns the position of `path` in [`Self::entries`].
    fn position(&self, path: &Path) -> Option<usize> {
        self.entries.binary_search_by(|entry| entry.path.as_os_str().cmp(path.as_os_str())).ok()
    }
}

/// An entry of a directory.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ListingEntry {
    pub(crate) path: PathBuf,
    pub(crate) kind: EntryKind,
    /// The type that the name of a file implies.
    pub(crate) file_type: Option<FileType>,
    /// The target, if it is a symlink that stays in the repository.
    pub(crate) target: Option<PathBuf>,
}

impl ListingEntry {
    fn new(path: PathBuf, kind: EntryKind, target: Option<PathBuf>) -> Self {
        let file_type = match kind {
            EntryKind::Directory => None,
            EntryKind::File | EntryKind::Unreadable => FileType::recognize(&path),
        };
        Self { path, kind, file_type, target }
    }

    /// Creates the entry for a path on the disk. A symlink is followed if it stays in the repository.
    fn on_disk(path: PathBuf, disk_type: fs::FileType, files: Files<'_>) -> Self {
        if disk_type.is_symlink()
            && let Some((target, kind)) = files.follow_symlink(&path)
        {
            return Self::new(path, kind, Some(target));
        }
        Self::new(path, EntryKind::of(disk_type), None)
    }

    /// Checks whether it is one of the [`Listing::scripts`].
    fn is_script(&self) -> bool {
        self.kind == EntryKind::File
            && self.file_type.is_none()
            && self.target.is_none()
            && may_run_terraform(&self.path)
    }

    /// Checks whether it is a file with the name of an HCL file and a further extension, such as `main.tf.j2`.
    pub(crate) fn is_derived_name(&self) -> bool {
        if self.kind != EntryKind::File || self.file_type.is_some() {
            return false;
        }
        self.path.file_stem().is_some_and(|stem| FileType::recognize(stem.as_ref()).is_some())
    }
}

/// Kind of an entry. A symlink has the kind of its target.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum EntryKind {
    File,
    Directory,
    /// A pipe, a device, or a symlink that is broken or leaves the repository.
    Unreadable,
}

impl EntryKind {
    pub(super) fn of(disk_type: fs::FileType) -> Self {
        if disk_type.is_file() {
            Self::File
        } else if disk_type.is_dir() {
            Self::Directory
        } else {
            Self::Unreadable
        }
    }
}
