//! Locates the syntax error in JSON that is the value of an expression, such as a heredoc or a call to `file`.

use super::parse;
use crate::diagnostic::Diagnostic;
use crate::span::Span;

/// Adds the line of the first error in `json`, and its help, to a diagnostic about the expression at `span`. The
/// additions quote no part of `json`, which may be secret.
pub(crate) fn point_to_error(
    mut diagnostic: Diagnostic,
    json: &str,
    expression: &str,
    span: Span,
) -> Diagnostic {
    let Some(error) = parse(json).err().and_then(|errors| errors.into_iter().next()) else {
        return diagnostic;
    };
    let line = json[..error.span.start as usize].matches('\n').count() + 1;
    diagnostic.help = error.help;

    if let Some(path) = path_in_file_call(expression) {
        diagnostic.label(format!("syntax error at `{path}:{line}`"))
    } else if let Some(heredoc_line) = line_in_heredoc(expression, json, line) {
        diagnostic.related(heredoc_line.shifted(span.start), "syntax error in this line")
    } else if json.contains('\n') {
        diagnostic.label(format!("syntax error on line {line} of this value"))
    } else {
        diagnostic
    }
}

/// Returns `policy.json` for `file("${path.module}/policy.json")`.
fn path_in_file_call(expression: &str) -> Option<&str> {
    let argument = expression.strip_circumfix("file(\"", "\")")?;
    let path = argument.trim_start_matches("${path.module}/");
    if path.contains(['$', '"']) { None } else { Some(path) }
}

/// Returns the span in `expression` of a `line` of its `value`, if the expression is a heredoc with the same lines.
fn line_in_heredoc(expression: &str, value: &str, line: usize) -> Option<Span> {
    // The heredoc has two more lines for its markers.
    if !expression.starts_with("<<") || expression.lines().count() != value.lines().count() + 2 {
        return None;
    }

    let start: usize = expression.split_inclusive('\n').take(line).map(str::len).sum();
    let code = expression[start..].lines().next()?;
    let indentation = code.len() - code.trim_start().len();
    Some(Span::new(start + indentation, start + code.len()))
}
