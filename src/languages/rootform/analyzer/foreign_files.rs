//! Tells Rootform sources from the files of other programs with the same extension. Robot Framework suites can be named
//! `*.rf`, and random forests `*.rf.json`.

use super::roots::EnclosingRoot;
use crate::db::{Derived, FileText, Files, Listing, ParsedFile, parent};
use crate::languages::rootform::grammar::STRUCTURE;
use crate::schema::match_body;
use crate::source::file_types::FileType;
use crate::source::text::strip_bom;
use crate::suggest::{is_plural_of, similar_name};
use crate::syntax::lexer::lex;
use crate::syntax::literal::is_trivia;
use crate::syntax::token::TokenKind;
use std::path::Path;

/// Checks for a `*.rf` file of another program: neither it nor any other in its directory has a block of Rootform.
pub(crate) fn is_foreign_legacy_file(path: &Path, files: Files<'_>) -> bool {
    FileType::of(path) == FileType::LEGACY_ROOTFORM
        && !files.get::<LegacySources>(parent(path)).are_present
        && !may_have_block(path, files)
}

/// The `*.rf` files in a directory that are written for Rootform.
#[derive(PartialEq, Eq)]
struct LegacySources {
    are_present: bool,
}

impl Derived for LegacySources {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(directory: &Path, files: Files<'_>) -> Self {
        let are_present = files.get::<Listing>(directory).entries.iter().any(|entry| {
            entry.file_type == Some(FileType::LEGACY_ROOTFORM) && may_have_block(&entry.path, files)
        });
        Self { are_present }
    }
}

/// Checks whether any line of a file starts a top-level block of Rootform. The file need not be valid.
fn may_have_block(path: &Path, files: Files<'_>) -> bool {
    use TokenKind::{Identifier, OpenBrace, OpenQuote};

    let file = files.get::<FileText>(path);
    let Some(text) = &file.text else { return file.fault.is_none() };

    let block_types = block_types();
    let starts_block = |line: &str| {
        let tokens = lex(line).into_iter().filter(|token| !is_trivia(token.kind));
        let (words, kinds): (Vec<_>, Vec<_>) =
            tokens.map(|token| (token.text(line), token.kind)).unzip();

        // A keyword like `policy "admin" is applied` goes on after its quotes.
        let is_header = match kinds[..] {
            [_, OpenQuote, .., last] => last != Identifier || kinds.contains(&OpenBrace),
            [_, OpenBrace, ..] | [_, Identifier, OpenBrace, ..] => true,
            _ => false,
        };
        is_header && block_types.contains(&words[0])
    };
    strip_bom(text).lines().any(starts_block)
}

fn block_types() -> Vec<&'static str> {
    match_body::names(STRUCTURE.schema.body(STRUCTURE.file), true)
}

/// Checks whether a `*.rf.json` file has a block of Rootform, or is in a source root. A file that cannot be read
/// or parsed counts as a source.
pub(crate) fn may_be_json_source(path: &Path, files: Files<'_>) -> bool {
    let Some(text) = files.text(path) else { return true };
    let block_types = block_types();

    // The first key usually decides, without parsing.
    if first_key(&text).is_some_and(|key| block_types.contains(&key)) {
        return true;
    }

    let may_have_block = ParsedFile::read_once(text, FileType::of(path), |file| {
        let Some(document) = file.valid_document() else { return true };
        document.top_level().iter().any(|item| resembles_block_type(&item.name(), &block_types))
    });
    may_have_block || EnclosingRoot::of_file(path, files).is_some()
}

/// Returns the first quoted text in a JSON file, after a leading comment such as `"//": "Generated."`.
fn first_key(text: &str) -> Option<&str> {
    let parts: Vec<&str> = text.splitn(7, '"').collect();
    match parts[..] {
        [_, "//", colon, _comment, _, key, ..] if colon.trim() == ":" => Some(key),
        [_, key, ..] => Some(key),
        _ => None,
    }
}

/// Checks whether `name` is one of the `block_types`, or a typo of a block type.
fn resembles_block_type(name: &str, block_types: &[&str]) -> bool {
    // A plural, such as `rules`, is more likely to be data than a typo.
    similar_name(name, block_types).is_some_and(|block_type| !is_plural_of(name, block_type))
}
