//! Schemas that other files pin with `__schema_sha256`, or with the `sha256` of an import. Any change of their text
//! would make these files invalid, so they are neither formatted nor fixed.

use crate::db::{Derived, Files, parent};
use crate::languages::{FileType, Semantics};
use crate::schema::load::digest;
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
    may_be_schema
        && files.get::<Hashes>(&files.repository(parent(path))).0.contains(&digest(&encode(text)))
}

/// The hashes in the HCL files of a repository, in lower case.
#[derive(PartialEq, Eq)]
struct Hashes(BTreeSet<String>);

impl Derived for Hashes {
    const IS_SAME: Option<fn(&Self, &Self) -> bool> = Some(Self::eq);

    fn derive(root: &Path, files: Files<'_>) -> Self {
        // `include` and the command line can add files whose names the search does not know.
        let (tree, requested) = (files.tree(root), files.requested());
        let paths =
            tree.files().map(|entry| &*entry.path).chain(requested.0.iter().map(|path| &**path));

        let mut hashes = BTreeSet::new();
        for text in paths
            .filter(|path| files.may_contain(path, "sha256"))
            .filter_map(|path| files.text(path))
        {
            let words = text.split(|c: char| !c.is_ascii_hexdigit());
            hashes.extend(
                words.filter(|word| word.len() == HASH_LENGTH).map(str::to_ascii_lowercase),
            );
        }
        Self(hashes)
    }
}
