//! Parses the files that Terragrunt generates for a module. Many units generate identical files, so the most recent
//! files are cached.

use super::{FileDefinitions, FileReferences};
use crate::db::{Derived, Files, ParsedFile};
use crate::languages::FileType;
use crate::terraform::deployment::GeneratedSource;
use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

/// Maximum number of generated files that are kept for one configuration of Terragrunt.
const MAX_GENERATED: usize = 32;

/// A file that only exists as a text in a configuration of Terragrunt.
pub(crate) struct ParsedGeneratedFile {
    name: PathBuf,
    pub(super) parsed: Arc<ParsedFile>,
    pub(super) definitions: Arc<FileDefinitions>,
    pub(super) references: Arc<FileReferences>,
}

impl ParsedGeneratedFile {
    /// Returns the parsed form of a generated file, from the cache if possible.
    pub(super) fn load(source: &GeneratedSource, files: Files<'_>) -> Arc<Self> {
        let cache = files.get::<GeneratedFileCache>(&source.origin);
        let mut recent_files = cache.recent_files.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(file) = recent_files.iter().find(|file| file.is_parsed_from(source)) {
            return Arc::clone(file);
        }

        let file = Arc::new(Self::parse(source));
        recent_files.push_front(Arc::clone(&file));
        recent_files.truncate(MAX_GENERATED);
        file
    }

    fn parse(GeneratedSource { name, text, .. }: &GeneratedSource) -> Self {
        let parsed = Arc::new(ParsedFile::new(Arc::clone(text), FileType::of(name)));
        Self {
            name: name.clone(),
            definitions: Arc::new(FileDefinitions::of_file(&parsed, name)),
            references: Arc::new(FileReferences::new(parsed.document(), name)),
            parsed,
        }
    }

    fn is_parsed_from(&self, source: &GeneratedSource) -> bool {
        self.parsed.text == source.text && self.name == source.name
    }
}

/// The files that were last generated from one configuration of Terragrunt.
#[derive(Default)]
struct GeneratedFileCache {
    /// The newest file is first.
    recent_files: Mutex<VecDeque<Arc<ParsedGeneratedFile>>>,
}

impl Derived for GeneratedFileCache {
    fn derive(_: &Path, _: Files<'_>) -> Self {
        Self::default()
    }
}
