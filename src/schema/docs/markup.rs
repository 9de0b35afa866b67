//! Formatting and escaping of text in Markdown.

use crate::text::with_single_spaces;

/// Formats a text from a schema as a sentence, which ends with a punctuation mark.
pub(super) fn sentence(text: &str) -> String {
    let text = text.trim();
    let mut sentence = escape_angle_brackets(text);
    if !text.ends_with(['.', '!', '?']) {
        sentence.push('.');
    }
    sentence
}

/// Escapes `<` and `>`, which would be read as HTML, except in code between backticks.
pub(super) fn escape_angle_brackets(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    let mut rest = text;

    while let Some(offset) = rest.find(['<', '>', '`']) {
        let (plain, special) = rest.split_at(offset);
        escaped.push_str(plain);

        let length = if special.starts_with('`') {
            code_span_length(special)
        } else {
            escaped.push('\\');
            1
        };
        escaped.push_str(&special[..length]);
        rest = &special[length..];
    }

    escaped + rest
}

/// Returns the length of the inline code at the start of `text`, including its backticks. If the
/// code is not closed, returns the number of opening backticks.
fn code_span_length(text: &str) -> usize {
    let after_fence = text.trim_start_matches('`');
    let fence = &text[..text.len() - after_fence.len()];

    match after_fence.find(fence) {
        Some(code_length) => code_length + 2 * fence.len(),
        None => fence.len(),
    }
}

/// Escapes text for a table cell.
pub(super) fn table_cell(text: &str) -> String {
    with_single_spaces(&text.replace('|', "\\|"))
}

/// Returns the anchor that Markdown renderers generate for a heading.
pub(super) fn anchor(heading: &str) -> String {
    let mut anchor = heading.to_lowercase().replace(' ', "-");
    anchor.retain(|c| c.is_alphanumeric() || matches!(c, '-' | '_'));
    anchor
}
