//! Packer.

use super::{Form, Language, Semantics};

/// Templates and variables of Packer.
pub(super) static PACKER: Language = Language {
    name: "packer",
    files: &["*.pkr.hcl", "*.pkrvars.hcl"],
    json_files: &["*.pkr.json", "*.pkrvars.json"],
    form: Form::Layout,
    formats_json: false,
    semantics: Semantics::Unknown,
    is_placeholder: |_| false,
};
