//! Texts that replace files on the disk: unsaved texts of an editor, and fixed texts that are not
//! written yet.

use super::{MAX_FILE_SIZE, ReadError, Source, absolute, check_size};
use crate::source::path::current_directory;
use crate::sync;
use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::sync::{Arc, RwLock};

/// The files of a project. Reads the text that was set for a file, or else the file on the disk.
#[derive(Debug)]
pub(crate) struct Documents {
    /// The directory that relative paths are resolved against.
    current: PathBuf,
    texts: RwLock<HashMap<PathBuf, Arc<str>>>,
}

impl Default for Documents {
    fn default() -> Self {
        Self { current: current_directory(), texts: RwLock::default() }
    }
}

impl Documents {
    /// Sets the text of the file at `path`; `None` restores the file on the disk.
    pub(crate) fn set(&self, path: &Path, text: Option<&str>) {
        let path = absolute(&self.current, path);
        let mut texts = sync::write(&self.texts);
        match text {
            Some(text) => texts.insert(path, text.into()),
            None => texts.remove(&path),
        };
    }

    /// Returns the text that was set for the file at `path`.
    pub(crate) fn get(&self, path: &Path) -> Option<Arc<str>> {
        let texts = sync::read(&self.texts);

        // Fast path: without texts, the absolute path is not needed.
        if texts.is_empty() {
            return None;
        }
        texts.get(&absolute(&self.current, path)).cloned()
    }

    /// Reads the file at `path`, which may not be a regular file; see [`Source::read`].
    pub(crate) fn read(&self, path: &Path) -> Result<Source, ReadError> {
        self.read_up_to(path, MAX_FILE_SIZE)
    }

    /// Like [`Self::read`], for a source with at most `max_size` bytes.
    pub(crate) fn read_up_to(&self, path: &Path, max_size: u64) -> Result<Source, ReadError> {
        self.source(path, max_size).unwrap_or_else(|| Source::read_up_to(path, max_size))
    }

    /// Reads a file that is known to be a regular one; see [`Source::read_regular`].
    pub(crate) fn read_regular(
        &self,
        path: &Path,
        buffer: String,
        max_size: u64,
    ) -> Result<Source, ReadError> {
        self.source(path, max_size).unwrap_or_else(|| Source::read_regular(path, buffer, max_size))
    }

    /// Returns a copy of the text that was set for the file at `path`.
    fn source(&self, path: &Path, max_size: u64) -> Option<Result<Source, ReadError>> {
        let text = self.get(path)?;
        let path = path.to_owned();
        Some(match check_size(text.len() as u64, max_size) {
            Ok(()) => Ok(Source { path, text: text.to_string() }),
            Err(kind) => Err(ReadError { path, kind }),
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn open_text_is_found_for_every_form_of_its_path() {
        let dir = tempfile::tempdir().unwrap();
        let path = dir.path().join("a.hcl");
        std::fs::write(&path, "a = 1\n").unwrap();
        let documents = Documents::default();
        documents.set(&dir.path().join("b/../a.hcl"), Some("a = 2\n"));
        assert_eq!(documents.read(&path).unwrap().text, "a = 2\n");
        documents.set(&path, None);
        assert_eq!(documents.read(&path).unwrap().text, "a = 1\n");
    }
}
