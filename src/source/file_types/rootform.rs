//! Rootform.

use super::Language;
use super::{FileKind, Form, Semantics};

/// Rootform dialects and policy packs.
pub(super) static ROOTFORM: FileKind = FileKind {
    language: Language::Rootform,
    files: &["*.rf.hcl"],
    json_files: &["*.rf.json"],
    form: Form::Rootform,
    formats_json: true,
    semantics: Semantics::Rootform,
    is_placeholder: |_| false,
};

/// Rootform sources with the old extension, which Rootform no longer reads.
pub(super) static LEGACY: FileKind = FileKind { files: &["*.rf"], json_files: &[], ..ROOTFORM };

/// The name of the file in which Rootform records the dialects and policy packs of a project.
pub(crate) const ROOTFORM_LOCK: &str = "rootform.lock";

/// Locks, which are JSON despite their name. Only Rootform writes them.
pub(super) static LOCK: FileKind = FileKind {
    files: &[ROOTFORM_LOCK],
    json_files: &[],
    form: Form::General,
    formats_json: false,
    semantics: Semantics::Unknown,
    ..ROOTFORM
};
