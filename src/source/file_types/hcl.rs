//! HCL in files without a more specific name.

use super::Language;
use super::{FileKind, Form, Semantics};
use crate::syntax::lexer::lex;
use crate::syntax::literal::{is_literal, is_single_digit};
use crate::text::is_ascii_name_part;
use std::path::Path;

/// Any other HCL.
pub(super) static HCL: FileKind = FileKind {
    language: Language::Hcl,
    files: &["*.hcl"],
    json_files: &["*.hcl.json"],
    form: Form::General,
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

/// The parts of a file name, between its dots, that stand for a tool with a formatter of its own.
const TOOL_NAME_PARTS: [&str; 14] = [
    "nomad",
    "pkr",
    "pkrvars",
    "terraform",
    "terraformrc",
    "terragrunt",
    "tf",
    "tfbackend",
    "tfrc",
    "tfvars",
    "tm",
    "tmgen",
    "tofu",
    "tofurc",
];

/// Checks whether a file belongs to such a tool although `rf` has no language for it, like `.tflint.hcl`,
/// `prod.tfbackend`, and Terramate's `stack.tm.hcl`.
pub(crate) fn has_name_of_tool(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    name.split('.').any(|part| TOOL_NAME_PARTS.contains(&part) || part.starts_with("tflint"))
}

/// Checks whether the content is a single name or digit. Such files are usually templates that are rendered before
/// they are read as HCL.
fn is_placeholder(content: &str) -> bool {
    is_single_digit(content)
        || (content.bytes().all(is_ascii_name_part) && !is_literal(content, &lex(content)))
}
