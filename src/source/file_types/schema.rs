//! Schemas for HCL.

use super::{Form, Language, Semantics};

/// Schema documents.
pub(super) static SCHEMA: Language = Language {
    name: "schema",
    files: &["*.schema.hcl"],
    json_files: &["*.schema.hcl.json"],
    form: Form::Layout,
    formats_json: true,
    semantics: Semantics::Schema,
    is_placeholder: |_| false,
};
