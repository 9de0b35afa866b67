//! The first lines of a file that formatting would change, for the text output of `rf check`.

use crate::diagnostic::HIDDEN;
use crate::diagnostic::full::FormatPreview;
use crate::diff;
use crate::report::masked;
use crate::span::{Span, overlapping};
use similar::DiffTag;

/// Maximum number of lines that are shown, both before and after formatting.
const MAX_LINES: usize = 6;

/// Number of lines that are compared, from the first difference on.
const COMPARED_LINES: usize = 100;

/// A line of the unformatted file.
struct SourceLine<'a> {
    text: &'a str,
    /// The parts of the line that are secret, relative to its start.
    secrets: Vec<Span>,
}

/// Returns the first difference between a `text` with these sorted `secrets` and the `formatted` text.
pub(super) fn first_change(text: &str, secrets: &[Span], formatted: &str) -> Option<FormatPreview> {
    let old_lines: Vec<&str> = text.split_inclusive('\n').collect();
    let new_lines: Vec<&str> = formatted.split_inclusive('\n').collect();
    let first = old_lines.iter().zip(&new_lines).take_while(|(old, new)| old == new).count();

    let old_window = compared_lines(&old_lines, first);
    let new_window = compared_lines(&new_lines, first);
    let operations = diff::operations(old_window, new_window, None);
    let change = operations.iter().find(|operation| operation.tag() != DiffTag::Equal)?;

    let source = with_secrets(&old_lines, secrets);
    let removed = &source[first..][change.old_range()];
    let show_new_line = |line: &&str| {
        if secrets.is_empty() { (*line).to_owned() } else { hide_secrets(line, removed, &source) }
    };

    Some(FormatPreview {
        first_line: first + change.old_range().start + 1,
        removed: removed.iter().take(MAX_LINES).map(SourceLine::masked).collect(),
        added: new_window[change.new_range()].iter().take(MAX_LINES).map(show_new_line).collect(),
    })
}

/// Returns the lines that are compared, from the index `first` on.
fn compared_lines<'a>(lines: &'a [&'a str], first: usize) -> &'a [&'a str] {
    let end = lines.len().min(first + COMPARED_LINES);
    &lines[first..end]
}

/// Gives each line the parts of the `secrets` that it contains.
fn with_secrets<'a>(lines: &[&'a str], secrets: &[Span]) -> Vec<SourceLine<'a>> {
    let mut source = Vec::with_capacity(lines.len());
    let mut start = 0;
    for text in lines {
        let line = Span::new(start, start + text.len());
        let within_line = |secret: &Span| Span {
            start: secret.start.max(line.start) - line.start,
            end: secret.end.min(line.end) - line.start,
        };
        source.push(SourceLine {
            text,
            secrets: overlapping(secrets, line).iter().map(within_line).collect(),
        });
        start += text.len();
    }
    source
}

/// Returns a formatted `line` without its secrets. Only the unformatted file was searched for secrets, so the line is
/// traced back to that file. `replaced` are the lines whose place it takes.
fn hide_secrets(line: &str, replaced: &[SourceLine<'_>], source: &[SourceLine<'_>]) -> String {
    // Most lines only get other spaces.
    let mut candidates = replaced.iter().chain(source);
    if let Some(original) = candidates.find(|original| original.differs_only_in_spaces(line)) {
        let secrets: Vec<Span> =
            original.secrets.iter().map(|secret| original.span_in(line, *secret)).collect();
        return masked(line, &secrets).into_owned();
    }

    // `name = "${var.name}"` becomes `name = var.name`.
    let is_public = replaced.iter().all(|original| original.secrets.is_empty());
    let is_old_word = |word: &str| replaced.iter().any(|original| original.text.contains(word));
    if is_public && line.split(|c: char| !c.is_alphanumeric()).all(is_old_word) {
        return line.to_owned();
    }

    if line.trim().is_empty() { line.to_owned() } else { HIDDEN.to_owned() }
}

impl SourceLine<'_> {
    fn masked(&self) -> String {
        masked(self.text, &self.secrets).into_owned()
    }

    fn differs_only_in_spaces(&self, other: &str) -> bool {
        let characters = |text| visible_characters(text).map(|(_, character)| character);
        characters(self.text).eq(characters(other))
    }

    /// Returns the span in `other` that has the same characters as `span` in this line. The lines must
    /// [only differ in spaces](Self::differs_only_in_spaces).
    fn span_in(&self, other: &str, span: Span) -> Span {
        visible_characters(self.text)
            .zip(visible_characters(other))
            .filter(|((offset, _), _)| span.contains(*offset))
            .map(|(_, (offset, character))| Span::new(offset, offset + character.len_utf8()))
            .reduce(Span::to)
            .unwrap_or_default()
    }
}

fn visible_characters(text: &str) -> impl Iterator<Item = (usize, char)> {
    text.char_indices().filter(|(_, character)| !character.is_whitespace())
}
