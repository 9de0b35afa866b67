//! Schemas that other files pin with `__schema_sha256`, or with the `sha256` of an import. Any change of their text
//! would make these files invalid, so they are neither formatted nor fixed.

use crate::db::{Derived, Files, parent};
use crate::schema::load::digest;
use crate::source::file_types::{FileType, Semantics};
use crate::source::raw_bytes::encode;
use crate::text::find_word;
use std::collections::BTreeSet;
use std::path::Path;

/// The number of hexadecimal digits in a SHA-256 hash.
const HASH_LENGTH: usize = 64;

/// Checks whether a file in the repository has the hash of `text`, the content of the file at `path`.
pub(super) fn is_pinned(path: &Path, text: &str, files: Files<'_>) -> bool {
    // A schema can have any name, but each has a `body`. Other files need no search of the repository.
    let may_be_schema = match FileType::of(path).semantics() {
        Semantics::Schema => true,
        Semantics::Unknown => find_word(text, "body").is_some(),
        _ => false,
    };
    if !may_be_schema {
        return false;
    }

    let repository = files.repository(parent(path));
    let MentionedHashes(hashes) = &*files.get::<MentionedHashes>(&repository);
    hashes.contains(&digest(&encode(text)))
}

/// The hashes in the HCL files of a repository, in lower case.
#[derive(PartialEq, Eq)]
struct MentionedHashes(BTreeSet<String>);

impl Derived for MentionedHashes {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        let tree = files.tree(root);
        let searched_paths = tree.files().map(|entry| &*entry.path);

        // `include` and the command line can add files whose names the search does not know.
        let requested = files.requested();
        let requested_paths = requested.0.iter().map(|path| &**path);

        let mut hashes = BTreeSet::new();
        for path in searched_paths.chain(requested_paths) {
            if files.may_contain(path, "sha256")
                && let Some(text) = files.text(path)
            {
                hashes.extend(hashes_in(&text));
            }
        }
        Self(hashes)
    }
}

/// Returns all hashes in a text. A hash in a comment counts too: it only leaves a file alone, and the run says so.
fn hashes_in(text: &str) -> impl Iterator<Item = String> {
    text.split(|character: char| !character.is_ascii_hexdigit())
        .filter(|digits| digits.len() == HASH_LENGTH)
        .map(str::to_ascii_lowercase)
}
