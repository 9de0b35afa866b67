//! Nomad.

use super::Language;
use super::{FileKind, Form, Semantics};

/// Job specifications of Nomad.
pub(super) static NOMAD: FileKind = FileKind {
    language: Language::Nomad,
    files: &["*.nomad", "*.nomad.hcl"],
    json_files: &[],
    form: Form::General,
    formats_json: false,
    semantics: Semantics::Unknown,
    is_placeholder,
};

/// Checks whether Nomad replaces the interpolation when it runs the job, such as
/// `${attr.kernel.name}` or `${NOMAD_PORT_http}`. HCL only evaluates variables and function calls.
fn is_placeholder(content: &str) -> bool {
    let is_evaluated =
        ["var.", "local."].iter().any(|root| content.starts_with(root)) || content.contains('(');
    !is_evaluated
}
