//! Comments of a text, to compare those before and after a change.

use crate::source::file_types::FileType;
use crate::syntax::{json, lexer};

/// Returns the sorted comments of a text without line endings. In JSON, comments are properties with
/// the name `//`.
pub(crate) fn comments(text: &str, file_type: FileType) -> Vec<String> {
    let mut out = Vec::new();
    if file_type.is_json {
        let Ok(document) = json::parse(text) else { return out };
        let mut left = vec![&document.value];
        while let Some(value) = left.pop() {
            for property in value.as_object().unwrap_or_default() {
                if property.name.value(text) == "//" {
                    out.extend(property.value.as_string().map(|s| s.value(text).into_owned()));
                }
                left.push(&property.value);
            }
            left.extend(value.as_array().unwrap_or_default());
        }
    } else {
        let tokens = lexer::lex(text).into_iter().filter(|token| token.kind.is_comment());
        let comments = tokens.map(|token| token.text(text).replace('\r', ""));
        out.extend(comments.map(|comment| comment.trim_end_matches('\n').to_owned()));
    }
    out.sort();
    out
}

/// Returns the lines of the comments without their markers, which fixes can change, and without the lines of
/// suppressions, which fixes can remove.
pub(crate) fn lasting_comments(text: &str, file_type: FileType) -> Vec<String> {
    let comments = comments(text, file_type);
    let mut lines: Vec<String> = comments
        .iter()
        .flat_map(|comment| comment.lines())
        .filter(|line| !line.contains("rf-lint:") && !line.contains("rf-fmt:"))
        .map(|line| line.trim_matches(['#', '/', '*', ' ', '\t']).to_owned())
        .collect();
    lines.sort();
    lines
}
