//! Rootform.

use super::{Form, Language, Semantics};

/// Rootform dialects and policy packs.
pub(super) static ROOTFORM: Language = Language {
    name: "rootform",
    files: &["*.rf.hcl"],
    json_files: &["*.rf.json"],
    form: Form::Rootform,
    formats_json: true,
    semantics: Semantics::Rootform,
    is_placeholder: |_| false,
};

/// Rootform sources with the old extension, which Rootform no longer reads.
pub(super) static LEGACY: Language = Language { files: &["*.rf"], json_files: &[], ..ROOTFORM };
