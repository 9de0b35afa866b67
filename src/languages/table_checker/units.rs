//! Finds the tool and the unit of a file.
//!
//! A unit is identified by its first file, since a directory can have units of several languages.

use super::ToolLanguage;
use crate::db::{Derived, Files, Listing, parent};
use crate::source::file_types::FileType;
use crate::source::file_types::Language;
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The tools of a workspace, which the engine sets as an option.
pub(crate) struct ToolRegistry {
    /// The tools that need no analyzer of their own.
    pub(crate) standalone: &'static [&'static ToolLanguage],
    /// Returns the tool of a file that another analyzer hands to the table checker.
    pub(crate) of_other_file: fn(&Path) -> &'static ToolLanguage,
}

impl ToolRegistry {
    pub(super) fn of(files: Files<'_>) -> &Self {
        files.service()
    }

    /// Returns the standalone tool for a type of file.
    pub(super) fn for_file_type(&self, file_type: FileType) -> Option<&'static ToolLanguage> {
        self.standalone.iter().copied().find(|tool| tool.language == file_type.language())
    }
}

/// Returns the tool that reads the file at `path`.
pub(super) fn tool_of(path: &Path, files: Files<'_>) -> &'static ToolLanguage {
    let tools = ToolRegistry::of(files);
    tools.for_file_type(files.file_type(path)).unwrap_or_else(|| (tools.of_other_file)(path))
}

/// Returns the files of the unit of the file at `path`.
pub(super) fn members(path: &Path, files: Files<'_>) -> Arc<[PathBuf]> {
    if let Some(siblings) = siblings(path, files)
        && siblings.binary_search_by(|sibling| sibling.as_os_str().cmp(path.as_os_str())).is_ok()
    {
        return siblings;
    }
    Arc::new([path.to_owned()])
}

/// Returns the unit that the file at `path` was a part of, if the file has been removed.
pub(super) fn former_unit(path: &Path, files: Files<'_>) -> Option<PathBuf> {
    let siblings = siblings(path, files)?;
    let unit = siblings.first()?;
    if files.locate(parent(path), path).is_some() {
        return None;
    }
    Some(unit.clone())
}

/// Returns the files next to `path` that its tool reads together, if the tool reads directories.
fn siblings(path: &Path, files: Files<'_>) -> Option<Arc<[PathBuf]>> {
    let tool = tool_of(path, files);
    if !tool.reads_directory {
        return None;
    }
    files.get::<FilesByLanguage>(parent(path)).0.get(&tool.language).cloned()
}

/// The files of a directory, by the name of their language.
#[derive(PartialEq, Eq)]
struct FilesByLanguage(HashMap<Language, Arc<[PathBuf]>>);

impl Derived for FilesByLanguage {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let listing = files.get::<Listing>(directory);

        let mut by_language: HashMap<_, Vec<_>> = HashMap::default();
        for entry in listing.entries.iter().filter(|entry| entry.file_type.is_some()) {
            let language = files.file_type(&entry.path).language();
            by_language.entry(language).or_default().push(entry.path.clone());
        }

        Self(by_language.into_iter().map(|(language, paths)| (language, paths.into())).collect())
    }
}
