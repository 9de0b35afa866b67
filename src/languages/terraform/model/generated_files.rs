//! Parses the files that Terragrunt generates for a module. Many units generate identical files, so the most recent
//! files are cached.

use super::{FileDefinitions, FileReferences};
use crate::db::{Derived, Files, ParsedFile};
use crate::source::file_types::FileType;
use crate::span::Span;
use crate::sync::lock;
use crate::syntax::document::Document;
use crate::syntax::token::TokenKind;
use std::collections::VecDeque;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex};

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
        let mut recent_files = lock(&cache.recent_files);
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

    /// Returns the file with expressions for the unknown parts in its strings and keys. Otherwise `"__unknown__"` would
    /// be a constant, and so an invalid region or number.
    pub(super) fn with_unknown_strings(self: &Arc<Self>) -> Arc<Self> {
        let original = &self.parsed.text;
        let Some(document) = self.parsed.document().filter(|_| original.contains(UNKNOWN_NAME))
        else {
            return Arc::clone(self);
        };

        let mut text = original.to_string();
        for (span, expression) in
            unknown_parts(original).filter_map(|part| as_expression(part, document))
        {
            text.replace_range(span.range(), &expression);
        }

        let parsed = Arc::new(ParsedFile::new(text.into(), FileType::of(&self.name)));
        Arc::new(Self { parsed, ..Self::clone(self) })
    }

    fn is_parsed_from(&self, source: &GeneratedSource) -> bool {
        self.parsed.text == source.text && self.name == source.name
    }
}

/// Returns the code of equal length that replaces an unknown `part`, if the part is in a string or in a key.
fn as_expression(part: Span, document: Document<'_>) -> Option<(Span, String)> {
    let in_string = Some((part, UNKNOWN_INTERPOLATIONS.to_owned()));
    let Document::Native { tokens, .. } = document else { return in_string };

    // A label and the name of an attribute cannot be expressions.
    if !document.attribute_at(part)?.value_span().covers(part) {
        return None;
    }

    let position = tokens.partition_point(|token| token.span.end <= part.start);
    let token = tokens.get(position)?;
    if token.kind != TokenKind::Identifier {
        return in_string;
    }

    // { __unknown__ = 1 }
    let is_key = matches!(tokens.get(position + 1)?.text(document.text()), "=" | ":")
        && tokens[position - 1].text(document.text()) != ".";
    is_key.then(|| (token.span, format!("({})", "_".repeat(token.span.len() - 2))))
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

/// The identifier that replaces unknown parts of generated files.
pub(crate) const UNKNOWN_NAME: &str = "__unknown__";

/// Returns the spans of the unknown parts in the text of a generated file.
pub(crate) fn unknown_parts(text: &str) -> impl Iterator<Item = Span> {
    text.match_indices(UNKNOWN_NAME).map(|(start, name)| Span::new(start, start + name.len()))
}

/// A Terraform file that a deployment generates.
#[derive(PartialEq, Eq, Hash)]
pub(crate) struct GeneratedSource {
    /// The configuration with the `generate` block.
    pub(crate) origin: PathBuf,
    /// The span of the header of the `generate` block.
    pub(crate) header: Span,
    /// The name of the generated file.
    pub(crate) name: PathBuf,
    pub(crate) text: Arc<str>,
}
