//! Recognizes the files that the formatter has to leave alone, such as templates and pinned schemas.

use super::file_formatter::variable_file_at;
use crate::db::{Files, ParsedFile};
use crate::diagnostic::Diagnostic;
use crate::diagnostic::omission::SkipCause;
use crate::fmt::{Formatted, VariableFile, WrapperAnalysis, WrapperRules};
use crate::languages::terraform::purpose::VariableFileTemplate;
use crate::project::not_hcl::SkipCandidate;
use crate::project::pinned::is_pinned;
use crate::source::file_types::{FileType, Form};
use crate::syntax::document::Document;
use crate::syntax::unwrap::has_wrapped_word;
use std::iter::zip;
use std::path::Path;

/// Returns why a file with `text` should be left alone, given the `result` of formatting it.
pub(crate) fn why_not_formatted(
    path: &Path,
    file_type: FileType,
    text: &str,
    result: &Formatted,
    files: Files<'_>,
) -> Option<SkipCause> {
    let mut candidate =
        SkipCandidate { path, file_type, text, errors: &[], has_suspect_interpolations: false };

    match result {
        Formatted::Changed(_) if is_pinned(path, text, files) => Some(SkipCause::Pinned),
        Formatted::Changed(formatted) => {
            // For Terraform, the formatter turns `"${var.a}"` into `var.a` and `type = "string"` into
            // `type = string`. This would break a template or a module for Terraform 0.11. It unwraps in Rootform too.
            candidate.has_suspect_interpolations = match file_type.kind.form {
                Form::General => false,
                Form::Rootform => true,
                // Whitespace is too common a change for a hook to search the repository, unless there is a placeholder.
                Form::Terraform => {
                    differs_beyond_layout(formatted, text) || has_free_word(text, file_type)
                }
            };
            candidate
                .skip_cause(files)
                .or_else(|| has_placeholders(path, files).then_some(SkipCause::Placeholders))
        }
        Formatted::Invalid(errors) => {
            let errors: Vec<&Diagnostic> = errors.iter().collect();
            SkipCandidate { errors: &errors, ..candidate }.skip_cause(files)
        }
        Formatted::Unchanged | Formatted::Rejected(_) => candidate.skip_cause(files),
    }
}

/// Checks for a string like `"${PROJECT}-logs"`, unless the name is a loop's variable.
fn has_free_word(text: &str, file_type: FileType) -> bool {
    // Fast path: skip parsing.
    if !has_wrapped_word(text) {
        return false;
    }

    let file = ParsedFile::new(text.into(), file_type);
    let Some(Document::Native { text, tokens, outline }) = file.valid_document() else {
        return true;
    };
    WrapperAnalysis::new(text, tokens, outline, WrapperRules::Terraform).has_free_word()
}

/// Checks for a variable file with a value like `"${PROJECT}"`, which `terraform fmt` would unwrap.
fn has_placeholders(path: &Path, files: Files<'_>) -> bool {
    variable_file_at(path, files) == VariableFile::ByName
        && VariableFileTemplate::of(path, &files.get::<ParsedFile>(path), files).is_some()
}

/// Checks whether two texts differ in more than whitespace.
fn differs_beyond_layout(left: &str, right: &str) -> bool {
    let (mut left, mut right) = (left.as_bytes(), right.as_bytes());

    loop {
        (left, right) = (left.trim_ascii_start(), right.trim_ascii_start());
        let common_length = zip(left, right).take_while(|(a, b)| a == b).count();
        if common_length == 0 {
            return left != right;
        }
        (left, right) = (&left[common_length..], &right[common_length..]);
    }
}
