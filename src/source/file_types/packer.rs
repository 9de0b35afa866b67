//! Packer.

use super::Language;
use super::{FileKind, Form, Semantics};

/// Templates and variables of Packer.
pub(super) static PACKER: FileKind = FileKind {
    language: Language::Packer,
    files: &["*.pkr.hcl", "*.pkrvars.hcl"],
    json_files: &["*.pkr.json", "*.pkrvars.json"],
    form: Form::General,
    formats_json: false,
    semantics: Semantics::Unknown,
    is_placeholder: |_| false,
};
