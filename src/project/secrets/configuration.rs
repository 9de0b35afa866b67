//! Finds the secrets in `rf-lint.toml`:
//!
//! ```toml
//! [[terraform.environments]]
//! variables = { password = "…" }
//! ```

use crate::config::variable_values;
use crate::span::{Span, merged};
use crate::syntax::embedded_credentials::credentials_in_file;

/// Returns the spans of the secrets in the text of a configuration. Its source map can have the URL of a private module.
pub(crate) fn secrets_in_configuration(text: &str) -> Vec<Span> {
    merged([possible_variable_values(text), credentials_in_file(text, &[])].concat())
}

/// Returns the spans of the values that a configuration gives to variables. Any of them can be sensitive.
fn possible_variable_values(text: &str) -> Vec<Span> {
    if let Some(spans) = variable_values(text) {
        return spans;
    }

    // After a syntax error, it is not certain where the table ends. So all values from its start on are hidden.
    let Some(mut line_start) = text.find("variables") else { return Vec::new() };

    let mut spans = Vec::new();
    for line in text[line_start..].split_inclusive('\n') {
        let line_end = line_start + line.len();
        if let Some(value) = value_in_toml_line(line) {
            let value_start = line_end - value.len();
            spans.push(Span::new(value_start, value_start + value.trim_end().len()));
        }
        line_start = line_end;
    }
    spans
}

/// Returns the end of a line of TOML that may be a value.
fn value_in_toml_line(line: &str) -> Option<&str> {
    let value = match line.split_once('=') {
        // password = "…"
        Some((_, value)) => value.trim_start(),
        // [table]
        None if line.trim_end().ends_with(']') => return None,
        // The line may continue a string or an array.
        None => line.trim_start(),
    };
    if value.is_empty() { None } else { Some(value) }
}
