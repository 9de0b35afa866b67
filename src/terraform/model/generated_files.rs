//! Parses the files that Terragrunt generates for a module. Many units generate identical files, so the most recent
//! files are cached.

use super::{FileDefinitions, FileReferences};
use crate::db::{Derived, Files, ParsedFile};
use crate::languages::FileType;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;
use crate::terraform::deployment::{GeneratedSource, UNKNOWN_NAME, unknown_parts};
use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};

/// Maximum number of generated files that are kept for one configuration of Terragrunt.
const MAX_GENERATED: usize = 32;

/// A part of a string whose text inference does not know. It is as long as [`UNKNOWN_NAME`], so that all spans stay
/// valid. One interpolation would not do, since `"${name}"` can have any type.
const UNKNOWN_INTERPOLATIONS: &str = "${__}${___}";
const _: () = assert!(UNKNOWN_INTERPOLATIONS.len() == UNKNOWN_NAME.len());

/// A file that only exists as a text in a configuration of Terragrunt.
#[derive(Clone)]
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

    /// Returns the file with interpolations for the unknown parts in its strings. Otherwise `"__unknown__"` would be a
    /// constant, and so an invalid region or number.
    pub(super) fn with_unknown_strings(self: &Arc<Self>) -> Arc<Self> {
        let original = &self.parsed.text;
        let Some(document) = self.parsed.document().filter(|_| original.contains(UNKNOWN_NAME))
        else {
            return Arc::clone(self);
        };

        let mut text = original.to_string();
        for part in unknown_parts(original).filter(|&part| is_in_string_value(part, document)) {
            text.replace_range(part.range(), UNKNOWN_INTERPOLATIONS);
        }

        let parsed = Arc::new(ParsedFile::new(text.into(), FileType::of(&self.name)));
        Arc::new(Self { parsed, ..Self::clone(self) })
    }

    fn is_parsed_from(&self, source: &GeneratedSource) -> bool {
        self.parsed.text == source.text && self.name == source.name
    }
}

/// Checks whether a `part` of a document is in a string, and not in a name or a label.
fn is_in_string_value(part: Span, document: Document<'_>) -> bool {
    let Document::Native { tokens, .. } = document else { return true };

    let position = tokens.partition_point(|token| token.span.end <= part.start);
    document.attribute_at(part).is_some()
        && tokens.get(position).is_some_and(|token| token.kind != TokenKind::Identifier)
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
