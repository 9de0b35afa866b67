//! What a `rootform.lock` selects. The directory of a lock is a *project*.
//!
//! ```json
//! {
//!   "dialects": [{ "owner": "google", "version": "1.0.0", "source": { "local": { "path": "../google" } } }],
//!   "excluded_owners": ["aws"],
//!   "replacements": ["google"]
//! }
//! ```
//!
//! Whatever can be read of a flawed lock applies. The lint `invalid-lock` reports the rest.

use crate::db::{Derived, EntryKind, Files, parent};
use crate::languages::rootform::root::RootKind;
use crate::source::file_types::ROOTFORM_LOCK;
use crate::span::Span;
use crate::syntax::json::{self, Value};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The only `format_version` that `rf` knows.
const FORMAT_VERSION: &str = "1";

/// The contents of a lock. The default is the empty lock, which a directory without a lock behaves like.
#[derive(Default, PartialEq, Eq)]
pub(crate) struct RootformLock {
    pub(crate) format: LockFormat,
    pub(crate) selections: Vec<Selection>,
    /// The `excluded_owners`, with their spans.
    pub(crate) excluded: BTreeMap<String, Span>,
    /// The `replacements`, with their spans. Only a selection puts another dialect in the place of a built-in one.
    pub(crate) replacements: BTreeMap<String, Span>,
    /// The names of the dialects among the `selections`.
    pub(crate) selected: BTreeSet<String>,
    /// Whether it may select a dialect whose name is not known.
    pub(crate) is_partial: bool,
}

/// How much of a lock `rf` understands.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum LockFormat {
    #[default]
    Known,
    /// It has another `format_version`.
    Unknown,
    /// It isn't a JSON object.
    Unreadable,
}

/// An entry of `dialects` or `policy_packs`.
#[derive(PartialEq, Eq)]
pub(crate) struct Selection {
    pub(crate) kind: RootKind,
    pub(crate) name: LockString,
    pub(crate) version: Option<LockString>,
    /// The directory of its source, relative to the lock. `None` if it's in a registry, or if the path is invalid.
    pub(crate) path: Option<LockString>,
}

/// A string in a lock.
#[derive(PartialEq, Eq)]
pub(crate) struct LockString {
    pub(crate) text: String,
    pub(crate) span: Span,
}

impl Derived for RootformLock {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let text = files.file(parent(path), path).and_then(|target| files.text(&target));
        text.and_then(|text| Self::parse(&text)).unwrap_or_else(|| Self {
            format: LockFormat::Unreadable,
            is_partial: true,
            ..Self::default()
        })
    }
}

impl RootformLock {
    fn parse(text: &str) -> Option<Self> {
        let document = json::parse(text).ok()?;
        document.value.as_object()?;
        let top = LockValue { value: &document.value, text };

        let owners = |field| {
            let names = top.items(field).filter_map(LockValue::string);
            names.map(|owner| (owner.text, owner.span)).collect()
        };
        let mut lock = Self {
            excluded: owners("excluded_owners"),
            replacements: owners("replacements"),
            is_partial: top.get("dialects").is_some_and(|list| list.value.as_array().is_none()),
            ..Self::default()
        };

        for entry in top.items("dialects") {
            match Selection::read(entry, RootKind::Dialect, "owner") {
                Some(selection) => lock.selections.push(selection),
                None => lock.is_partial = true,
            }
        }
        lock.selected.extend(lock.selections.iter().map(|it| it.name.text.clone()));

        let packs = top.items("policy_packs");
        lock.selections
            .extend(packs.filter_map(|entry| Selection::read(entry, RootKind::Pack, "name")));

        let version = top.get("format_version").and_then(LockValue::string);
        if version.is_some_and(|version| version.text != FORMAT_VERSION) {
            lock.format = LockFormat::Unknown;
            lock.is_partial = true;
        }
        Some(lock)
    }

    /// Returns the path of the nearest lock at or above `directory`.
    pub(super) fn nearest_path(directory: &Path, files: Files<'_>) -> Option<PathBuf> {
        Self::possible_paths(directory, files).find(|path| {
            files.locate(directory, path).is_some_and(|(_, kind)| kind != EntryKind::Directory)
        })
    }

    /// Reads the nearest lock at or above `directory`.
    pub(super) fn nearest(directory: &Path, files: Files<'_>) -> Arc<Self> {
        Self::nearest_path(directory, files).map_or_default(|path| files.get(&path))
    }

    /// Returns the paths at which the lock file for `directory` can be, starting with the nearest.
    pub(super) fn possible_paths(
        directory: &Path,
        files: Files<'_>,
    ) -> impl Iterator<Item = PathBuf> {
        files.ancestors(directory).map(|ancestor| ancestor.join(ROOTFORM_LOCK))
    }

    pub(crate) fn dialects(&self) -> impl Iterator<Item = &Selection> {
        self.selections.iter().filter(|selection| selection.kind == RootKind::Dialect)
    }

    /// Returns the names that don't stand for a built-in dialect, because they're excluded or selected.
    pub(super) fn deselected_dialects(&self) -> BTreeSet<String> {
        self.selected.iter().chain(self.excluded.keys()).cloned().collect()
    }

    /// Checks whether `name` is among the [`Self::deselected_dialects`].
    pub(super) fn deselects(&self, name: &str) -> bool {
        self.selected.contains(name) || self.excluded.contains_key(name)
    }
}

impl Selection {
    fn read(entry: LockValue<'_>, kind: RootKind, name_field: &str) -> Option<Self> {
        let path = || entry.get("source")?.get("local")?.get("path")?.string();
        Some(Self {
            kind,
            name: entry.get(name_field)?.string()?,
            version: entry.get("version").and_then(LockValue::string),
            path: path().filter(|path| path_fault(&path.text).is_none()),
        })
    }
}

/// Returns why `text` is not the `path` of a local source.
pub(crate) fn path_fault(text: &str) -> Option<&'static str> {
    let has_drive = matches!(text.as_bytes(), [letter, b':', ..] if letter.is_ascii_alphabetic());
    if text.is_empty() || text.starts_with('/') || has_drive {
        Some("expected a path relative to the lock")
    } else if text.contains('\\') {
        Some("directories must be separated by `/`")
    } else if text.contains(|c: char| c.is_ascii_control()) {
        Some("control characters are not allowed")
    } else {
        None
    }
}

/// A JSON value with the text that it was parsed from.
#[derive(Clone, Copy)]
struct LockValue<'a> {
    value: &'a Value,
    text: &'a str,
}

impl LockValue<'_> {
    fn get(self, field: &str) -> Option<Self> {
        let property =
            self.value.as_object()?.iter().find(|it| it.name.value(self.text) == field)?;
        Some(Self { value: &property.value, ..self })
    }

    /// Returns the items of the list in a `field`.
    fn items(self, field: &str) -> impl Iterator<Item = Self> {
        let list = self.get(field).and_then(|list| list.value.as_array());
        list.unwrap_or_default().iter().map(move |value| Self { value, ..self })
    }

    fn string(self) -> Option<LockString> {
        let text = self.value.as_string()?.value(self.text).into_owned();
        Some(LockString { text, span: self.value.span })
    }
}
