//! Converting the bytes of a file to its text.

use super::ReadErrorKind;
use super::raw_bytes::{self, ByteEscapes};
use super::text::LineIndex;
use crate::source::file_types::{FileType, Semantics};
use std::path::Path;

/// The place that the bytes of a text were read from.
#[derive(Clone, Copy)]
pub(super) enum TextOrigin {
    File,
    Stdin,
}

/// Decodes the `bytes` of the file at `path`. They must be UTF-8, except in the comments of languages that allow
/// [other bytes](raw_bytes) there.
pub(super) fn decode(
    bytes: Vec<u8>,
    path: &Path,
    origin: TextOrigin,
) -> Result<String, ReadErrorKind> {
    if bytes.starts_with(b"\0GITCRYPT\0") {
        return Err(ReadErrorKind::GitCrypt);
    }

    match String::from_utf8(bytes) {
        Ok(text) if ByteEscapes::of(&text).is_empty() => Ok(text),
        // The comments contain characters that would be taken for escapes, so these are escaped too.
        Ok(text) => decode_with_escapes(text.as_bytes()),
        Err(error) if allows_raw_comments(path, origin) => decode_with_escapes(error.as_bytes()),
        Err(error) => Err(encoding_error(error.as_bytes(), error.utf8_error().valid_up_to())),
    }
}

fn decode_with_escapes(bytes: &[u8]) -> Result<String, ReadErrorKind> {
    raw_bytes::decode(bytes).map_err(|offset| encoding_error(bytes, offset))
}

/// Returns the error for `bytes` that cannot be decoded from `offset` on.
fn encoding_error(bytes: &[u8], offset: usize) -> ReadErrorKind {
    let text_before = String::from_utf8_lossy(&bytes[..offset]);
    let position = LineIndex::new(&text_before).position(text_before.len() as u32);
    ReadErrorKind::NotUtf8 { position, offset: offset as u32 }
}

/// Checks whether the program that reads the file accepts any bytes in comments.
fn allows_raw_comments(path: &Path, origin: TextOrigin) -> bool {
    let file_type = FileType::of(path);
    if file_type.is_json || file_type == FileType::MARKDOWN {
        return false;
    }

    match origin {
        TextOrigin::File => {
            file_type.semantics() != Semantics::Rootform
                && path.extension() != Some("toml".as_ref())
        }
        // The language may depend on the text, so it is not known yet.
        TextOrigin::Stdin => true,
    }
}
