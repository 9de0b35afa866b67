//! Explains why a configuration isn't valid TOML.

use crate::config::ConfigError;
use crate::span::Span;
use crate::syntax::stray_chars::StrayChar;
use std::path::Path;
use std::sync::Arc;
use toml::de::{DeTable, Error};

/// Converts an `error` of the TOML parser.
pub(super) fn invalid_toml(path: &Path, text: &Arc<str>, error: &Error) -> ConfigError {
    let span = error.span().map_or(Span::at(text.len()), Span::from);
    let Some((offset, character, stray)) = find_stray_cause(text, span.start as usize) else {
        let error =
            ConfigError::new(path, text, span, format!("invalid TOML: {}", error.message()));
        return ConfigError { help: help_for_repeated_table(text, span.start as usize), ..error };
    };

    let span = Span::new(offset, offset + character.len_utf8());
    let message = format!("invalid TOML: unexpected character U+{:04X}", u32::from(character));
    ConfigError::new(path, text, span, message).help(stray.help)
}

/// Returns the help for an error at `error_start`, if its line repeats the header of a table.
fn help_for_repeated_table(text: &str, error_start: usize) -> Option<String> {
    let (above, rest) = text.split_at(text.get(..error_start)?.rfind('\n')? + 1);
    let name = table_name(rest.lines().next()?)?;
    let first_line = above.lines().position(|line| table_name(line) == Some(name))? + 1;
    Some(format!(
        "remove this header and move its settings into the first `[{name}]` on line {first_line}, replacing any with the same key"
    ))
}

/// Returns `fmt` for the line `[fmt]`. An array of tables, like `[[schema]]`, may be repeated, and has no result.
fn table_name(line: &str) -> Option<&str> {
    let (name, _) = line.trim_start().strip_prefix('[')?.split_once(']')?;
    (!name.starts_with('[')).then_some(name.trim())
}

/// Returns a stray character in the line of the error at `error_start`, with its offset. Such characters are fine in
/// strings and comments, so replacing them has to repair the line.
fn find_stray_cause(text: &str, error_start: usize) -> Option<(usize, char, StrayChar)> {
    let (before, after) = text.split_at_checked(error_start)?;
    let start = before.rfind('\n').map_or(0, |newline| newline + 1);
    let end = after.find('\n').map_or(text.len(), |length| error_start + length);

    let mut strays = Vec::new();
    let mut repaired = text[..start].to_owned();
    for (index, character) in text[start..end].char_indices() {
        if let Some(stray) = StrayChar::of(character) {
            strays.push((start + index, character, stray));
            repaired.push_str(stray.replacement);
        } else {
            repaired.push(character);
        }
    }
    let nearest = strays.into_iter().min_by_key(|(offset, ..)| offset.abs_diff(error_start))?;

    let line_end = repaired.len();
    repaired.push_str(&text[end..]);
    let (_, errors) = DeTable::parse_recoverable(&repaired);
    let is_in_line = |error: &Error| error.span().is_none_or(|span| span.start <= line_end);
    (!errors.iter().any(is_in_line)).then_some(nearest)
}
