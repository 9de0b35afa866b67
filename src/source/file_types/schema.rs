//! Schemas for HCL.

use super::Language;
use super::{FileKind, Form, Semantics};

/// Schema documents.
pub(super) static SCHEMA: FileKind = FileKind {
    language: Language::Schema,
    files: &["*.schema.hcl"],
    json_files: &["*.schema.hcl.json"],
    form: Form::General,
    formats_json: true,
    semantics: Semantics::Schema,
    is_placeholder: |_| false,
};
