//! Docker Bake.

use super::Language;
use super::{FileKind, Form, Semantics};

/// Build definitions of `docker buildx bake`.
pub(super) static BAKE: FileKind = FileKind {
    language: Language::Bake,
    files: &["docker-bake.hcl", "docker-bake.override.hcl"],
    json_files: &["docker-bake.json", "docker-bake.override.json"],
    form: Form::General,
    formats_json: false,
    semantics: Semantics::Unknown,
    is_placeholder: |_| false,
};

/// Checks whether a name that ends with `.hcl` is a usual one for a file that is given with `-f`.
pub(super) fn is_usual_name(name: &[u8]) -> bool {
    let name = name.trim_prefix(b"docker-");
    name.starts_with(b"bake.") || name.starts_with(b"bake-")
}
