//! Tells Rootform sources in JSON from other `*.rf.json` files. Other programs use the extension too, for example
//! for random forests.

use super::roots::EnclosingRoot;
use crate::db::{Files, ParsedFile};
use crate::languages::rootform::grammar::STRUCTURE;
use crate::schema::match_body;
use crate::source::file_types::FileType;
use crate::suggest::{is_plural_of, similar_name};
use std::path::Path;

/// Checks whether a `*.rf.json` file has a block of Rootform, or is in a source root. A file that cannot be read
/// or parsed counts as a source.
pub(crate) fn may_be_source(path: &Path, files: Files<'_>) -> bool {
    let Some(text) = files.text(path) else { return true };
    let block_types = match_body::names(STRUCTURE.schema.body(STRUCTURE.file), true);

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
