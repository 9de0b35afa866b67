//! Output that is safe in a terminal and in the log of a CI service, whatever files contain.
//!
//! GitHub Actions runs `##[COMMAND]` anywhere in a line of output, and `::COMMAND::` at its start. Azure Pipelines
//! runs `##vso[COMMAND]` anywhere in a line.

use super::escape;
use std::borrow::Cow;
use std::fmt::Write as _;

/// What precedes the `[` of a command that can appear anywhere in a line.
const INLINE_PREFIXES: [&str; 2] = ["##", "##vso"];

/// What ends a line for a CI service. A diff can have a carriage return in the middle of one of its own lines.
const LINE_ENDS: [char; 2] = ['\n', '\r'];

/// Checks whether a `[` appended to `text` would open a command.
pub(crate) fn ends_with_command_prefix(text: &str) -> bool {
    INLINE_PREFIXES.iter().any(|prefix| text.ends_with(prefix))
}

/// Checks whether `text` contains an inline command.
pub(crate) fn has_inline_command(text: &str) -> bool {
    text.contains("##")
        && text.match_indices('[').any(|(at, _)| ends_with_command_prefix(&text[..at]))
}

/// Replaces the opening bracket of each inline command with `bracket`.
pub(super) fn replace_command_brackets(mut text: String, bracket: &str) -> String {
    if text.contains("##") {
        for prefix in INLINE_PREFIXES {
            text = text.replace(&format!("{prefix}["), &format!("{prefix}{bracket}"));
        }
    }
    text
}

/// Checks whether a line would start a command.
pub(crate) fn starts_command(line: &str) -> bool {
    line.trim_start().starts_with("::")
}

/// Replaces the bracket of each inline command with a similar character of the same width.
pub(super) fn without_inline_commands(text: String) -> String {
    replace_command_brackets(text, "⟦")
}

/// Checks whether [`without_commands`] would change `text`.
pub(crate) fn has_commands(text: &str) -> bool {
    has_inline_command(text) || has_line_command(text)
}

fn has_line_command(text: &str) -> bool {
    text.contains("::") && text.split(LINE_ENDS).any(is_command)
}

/// Replaces a character of each command in a text for people.
pub(crate) fn without_commands(text: String) -> String {
    let text = without_inline_commands(text);
    if !has_line_command(&text) {
        return text;
    }

    let mut out = String::with_capacity(text.len());
    for line in text.split_inclusive(LINE_ENDS) {
        if is_command(line) {
            // U+2236 looks like a colon.
            out.push_str(&line.replacen(':', "∶", 1));
        } else {
            out.push_str(line);
        }
    }
    out
}

/// Like [`starts_command`], but not for the `::: ` that starts an excerpt of another file. No command is named `:`.
fn is_command(line: &str) -> bool {
    starts_command(line) && !line.trim_start().starts_with("::: ")
}

/// Returns a text for people on one line, without control characters and commands.
pub(crate) fn line(text: &str) -> String {
    without_commands(escape::line(text))
}

/// Returns the same JSON with escapes for commands, and for the control characters that JSON allows.
pub(crate) fn json(text: String) -> String {
    let is_control = |c: char| c >= '\u{7f}' && c.is_control();
    let text = replace_command_brackets(text, "\\u005b");
    if !text.contains(is_control) {
        return text;
    }

    let mut out = String::with_capacity(text.len());
    for c in text.chars() {
        if is_control(c) {
            // Writing to a string cannot fail.
            let _ = write!(out, "\\u{:04x}", c as u32);
        } else {
            out.push(c);
        }
    }
    out
}

/// Returns the content of a file for a terminal: with symbols for its control characters, other than
/// tabs and line breaks.
pub(crate) fn for_terminal(text: &str) -> Cow<'_, str> {
    if !text.contains(|c: char| c.is_control() && !matches!(c, '\n' | '\t')) {
        return text.into();
    }

    let mut out = String::with_capacity(text.len());
    for line in text.split_inclusive('\n') {
        let content = line.strip_suffix("\r\n").or(line.strip_suffix('\n')).unwrap_or(line);
        escape::push(content, &mut out);
        out.push_str(&line[content.len()..]);
    }
    out.into()
}
