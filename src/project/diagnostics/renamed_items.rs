//! Makes a schema's rename unsafe if a value might refer to the old name. A schema doesn't say which values are
//! references, so any whole word counts, in any file with that schema:
//!
//! ```hcl
//! cache { ttl = 60 }
//! watch = ["cache.ttl"]
//! ```

use crate::db::{Derived, Files, ParsedFile, parent};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::edit::FixPurpose;
use crate::diagnostic::refusal::UnsafeReason;
use crate::project::schema_users::{checked_files_below, with_subject};
use crate::schema::block_references::schema_links;
use crate::source::text::LineIndex;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::syntax::document::json::string_values;
use crate::syntax::literal::unescape;
use crate::syntax::token::TokenKind;
use crate::text::is_name_part;
use foldhash::HashMap;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// The words in the values of a file that has a schema.
#[derive(Default, PartialEq)]
struct ValueWords {
    /// The absolute paths of its schemas and their imports.
    schemas: Vec<PathBuf>,
    /// The first line of each word.
    lines: HashMap<String, u32>,
}

impl Derived for ValueWords {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(path: &Path, files: Files<'_>) -> Self {
        let file = files.get::<ParsedFile>(path);
        let Some(document) = file.document() else { return Self::default() };

        // A schema's own values name the items that it declares.
        let schemas = with_subject(path, &file, files, |subject| {
            if subject.is_schema_document(&file.text) {
                Vec::new()
            } else {
                subject.schema_files(document)
            }
        });
        if schemas.is_empty() {
            return Self::default();
        }

        let index = LineIndex::new(&file.text);
        let mut lines = HashMap::default();
        visit_words(document, &mut |word, span| {
            lines.entry(word.to_owned()).or_insert_with(|| index.position(span.start).line);
        });
        Self { schemas: schemas.iter().map(|schema| files.absolute(schema)).collect(), lines }
    }
}

/// For each schema and word, the first file of a repository that has the word in a value, with its line.
struct RepositoryWords(HashMap<PathBuf, HashMap<String, (Arc<Path>, u32)>>);

impl Derived for RepositoryWords {
    fn derive(root: &Path, files: Files<'_>) -> Self {
        let mut by_schema = HashMap::<_, HashMap<_, _>>::default();
        for path in checked_files_below(root, files) {
            let words = files.get::<ValueWords>(&path);
            let path = Arc::from(path);
            for schema in &words.schemas {
                let locations = by_schema.entry(schema.clone()).or_default();
                for (word, &line) in &words.lines {
                    locations.entry(word.clone()).or_insert_with(|| (Arc::clone(&path), line));
                }
            }
        }
        Self(by_schema)
    }
}

/// Makes the fix of a `diagnostic` in the file at `path` unsafe, if it renames an item that a value mentions.
pub(super) fn check_mentions(
    diagnostic: &mut Diagnostic,
    path: &Path,
    text: &str,
    files: Files<'_>,
) {
    let Some(fix) = &mut diagnostic.fix else { return };
    let (FixPurpose::DeclaredRename, [rename]) = (&fix.purpose, &fix.edits[..]) else { return };
    let name = text[rename.span.range()].trim_matches('"');

    // The file itself may be unsaved, so the search of the repository might not find it.
    let own_words = files.get::<ValueWords>(path);
    let mention = own_words.lines.get(name).map(|&line| (Arc::from(path), line)).or_else(|| {
        let RepositoryWords(by_schema) = &*files.get(&files.repository(parent(path)));
        own_words.schemas.iter().find_map(|schema| by_schema.get(schema)?.get(name).cloned())
    });

    if let Some((path, line)) = mention {
        let (name, path) = (name.to_owned(), files.shown_name(&path));
        fix.mark_unsafe(UnsafeReason::Mentioned { name, path, line });
    }
}

/// Calls `visit` with each word in the values of a document, and the span of its token or string. Variables have their
/// own namespace, so the `NAME` of `var.NAME` is skipped.
fn visit_words(document: Document<'_>, visit: &mut dyn FnMut(&str, Span)) {
    let mut visit_text = |text: &str, span| {
        let mut before = "";
        for part in text.split_inclusive(|c| !is_name_part(c)) {
            if before != "var." {
                visit(part.trim_end_matches(|c| !is_name_part(c)), span);
            }
            before = part;
        }
    };

    let links = schema_links(document);
    let is_link = |span| links.iter().any(|link| link.covers(span));

    match document {
        Document::Json { text, value } => {
            for string in string_values(text, value).filter(|string| !is_link(string.span)) {
                visit_text(&string.value(text), string.span);
            }
        }
        Document::Native { text, tokens, outline } => {
            let items = (0..outline.len()).map(|index| outline.item(index));
            for attribute in items.filter(|it| !it.is_block() && !is_link(it.span(tokens))) {
                for index in attribute.inside(tokens) {
                    let token = tokens[index];
                    let is_variable = text[..token.span.start as usize]
                        .strip_suffix("var.")
                        .is_some_and(|before| !before.ends_with(is_name_part));
                    match token.kind {
                        TokenKind::QuotedText => {
                            visit_text(&unescape(token.text(text)), token.span);
                        }
                        TokenKind::HeredocText => visit_text(token.text(text), token.span),
                        TokenKind::Identifier if !is_variable => {
                            visit_text(token.text(text), token.span);
                        }
                        _ => {}
                    }
                }
            }
        }
    }
}
