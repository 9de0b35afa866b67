//! HCL in files without a more specific name.

use super::Language;
use super::{FileKind, Form, Semantics};
use crate::text::is_ascii_name_part;

/// Any other HCL.
pub(super) static HCL: FileKind = FileKind {
    language: Language::Hcl,
    files: &["*.hcl"],
    json_files: &["*.hcl.json"],
    form: Form::Layout,
    formats_json: true,
    semantics: Semantics::Unknown,
    is_placeholder,
};

/// Markdown with blocks of HCL. It is not among the languages, since its files are only found with a setting.
pub(super) static MARKDOWN: FileKind = FileKind {
    language: Language::Markdown,
    files: &["*.md", "*.markdown"],
    json_files: &[],
    ..HCL
};

/// Checks whether the content is a single name. Such files are usually templates that are rendered
/// before they are read as HCL.
fn is_placeholder(content: &str) -> bool {
    content.bytes().all(is_ascii_name_part)
}
