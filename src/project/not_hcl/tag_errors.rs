//! Decides whether the errors of a file come from the tags of a template engine, or from typos.
//!
//! ```hcl
//! count  = {{ .Replicas }}  # a syntax error at a tag: the file is a template
//! region = "{{ .Region }}"  # a tag without an error: it may be meant as text
//! ```

use super::SkipCandidate;
use crate::diagnostic::Diagnostic;
use crate::lint::LintTrait;
use crate::messages::syntax_error;
use crate::source::file_types::FileType;
use crate::syntax::tags::{self, TagSyntax};

/// What has led to an error in a file that may be a template.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ErrorOrigin {
    Tag,
    /// There is no tag at the error, or the tag does not explain it.
    Typo,
    TagOrTypo,
}

/// Checks whether the tags of a template engine explain the errors of a file.
pub(super) fn are_due_to_tags(file: &SkipCandidate<'_>) -> bool {
    // The first syntax error with a clear origin decides, because later errors may only follow from it.
    // After a typo such as `<EOT` for `<<EOT`, tags in the text of the heredoc cause errors too.
    for error in file.syntax_errors() {
        match find_origin(error, file) {
            ErrorOrigin::Tag => return true,
            ErrorOrigin::Typo => return false,
            ErrorOrigin::TagOrTypo => {}
        }
    }

    // Without such a syntax error, one error of any lint that comes from a tag is enough.
    file.errors.iter().any(|error| find_origin(error, file) == ErrorOrigin::Tag)
}

fn find_origin(error: &Diagnostic, file: &SkipCandidate<'_>) -> ErrorOrigin {
    let Some(tag) = tags::at_error(file.text, error.span) else { return ErrorOrigin::Typo };

    // A tag only explains a syntax error that rendering could remove.
    if error.lint == syntax_error::NAME {
        if tags::lacks_quote_when_rendered(file.text, error.span) {
            return ErrorOrigin::Typo;
        }
        // The file can still be a template for a program that reads HCL 1, as with `"{{ .Key }}" = 1`.
        if tag.is_plain_text {
            return ErrorOrigin::TagOrTypo;
        }
    }

    match tag.syntax {
        // `<%= name %>` and `<CLUSTER_NAME>` explain an error of any lint.
        TagSyntax::Erb | TagSyntax::Token => ErrorOrigin::Tag,
        // `"{{ key "a" }}"` is either a tag, or a string for consul-template or Helm whose inner quotes
        // are not escaped. It only counts as a tag in a file without a known language.
        TagSyntax::Braces if tag.is_quoted && error.lint == syntax_error::NAME => {
            if file.file_type == FileType::HCL { ErrorOrigin::Tag } else { ErrorOrigin::TagOrTypo }
        }
        // Other tags can be meant as text in a string, so they only explain the errors of a few lints.
        _ if error.lint_has(LintTrait::ExplainedByTags) => ErrorOrigin::Tag,
        _ => ErrorOrigin::Typo,
    }
}
