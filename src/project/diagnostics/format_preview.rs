//! The first lines of a file that formatting would change, for the text output of `rf check`.

use super::string_texts::{string_texts, unchanged_strings};
use crate::diagnostic::facts::FormatPreview;
use crate::diagnostic::{Diagnostic, HIDDEN};
use crate::source::diff;
use crate::source::file_types::FileType;
use crate::span::{Span, merged, overlapping};
use foldhash::HashMap;
use similar::DiffTag;
use std::cell::LazyCell;
use std::iter::zip;

/// Maximum number of lines that are shown, both before and after formatting.
const MAX_LINES: usize = 6;

/// Number of lines that are compared, from the first difference on.
const COMPARED_LINES: usize = 100;

/// A line of a file, with the parts that aren't shown. Their spans are relative to its start.
struct SourceLine<'a> {
    text: &'a str,
    secrets: Vec<Span>,
    /// The text of its strings.
    strings: Vec<Span>,
}

/// A file that formatting would change.
#[derive(Clone, Copy)]
pub(super) struct UnformattedText<'a> {
    pub(super) text: &'a str,
    pub(super) file_type: FileType,
    /// In order.
    pub(super) secrets: &'a [Span],
}

/// Adds the first change to the `diagnostic` for an unformatted file.
pub(super) fn with_first_change(
    diagnostic: Diagnostic,
    UnformattedText { text, file_type, secrets }: UnformattedText<'_>,
    formatted: &str,
) -> Diagnostic {
    let old_lines: Vec<&str> = text.split_inclusive('\n').collect();
    let new_lines: Vec<&str> = formatted.split_inclusive('\n').collect();
    let first = zip(&old_lines, &new_lines).take_while(|(old, new)| old == new).count();
    let (removed, added) = first_change(&old_lines[first..], &new_lines[first..]);

    let [old_strings, new_strings] = unchanged_strings([text, formatted], file_type);
    let source = source_lines(&old_lines, secrets, &old_strings);
    let mut preview = excerpt_at(first, &source);

    // The first lines of a long move would read as if other code replaced the moved code.
    let is_too_long = removed.len().max(added.len()) > MAX_LINES;
    if is_too_long && is_reordered(removed, added) {
        let diagnostic = diagnostic.label("formatting changes the order of the items");
        return diagnostic.with_format_preview(preview);
    }

    let removed = &source[first..][..removed.len()];
    let show_new_line = |line: SourceLine<'_>| {
        if secrets.is_empty() {
            return line.shown();
        }
        match trace_secrets(line.text, removed, &source) {
            Some(secrets) => SourceLine { secrets, ..line }.shown(),
            None => HIDDEN.to_owned(),
        }
    };
    let added = source_lines(&new_lines[..first + added.len()], &[], &new_strings);

    preview.hides_strings |= removed.iter().take(MAX_LINES).any(|line| !line.strings.is_empty());
    preview.removed = first_lines(removed.iter().map(SourceLine::shown));
    preview.added = first_lines(added.into_iter().skip(first).map(show_new_line));
    diagnostic.with_format_preview(preview)
}

/// Hides the strings in the excerpt of a `diagnostic` for a file that has no formatted text to compare with.
pub(super) fn without_change(
    diagnostic: Diagnostic,
    UnformattedText { text, file_type, secrets }: UnformattedText<'_>,
) -> Diagnostic {
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let source = source_lines(&lines, secrets, &string_texts(text, file_type));
    let first = text[..diagnostic.span.start as usize].matches('\n').count();
    diagnostic.with_format_preview(excerpt_at(first, &source))
}

/// Returns a preview that only has the line with the index `first`.
fn excerpt_at(first: usize, source: &[SourceLine<'_>]) -> FormatPreview {
    FormatPreview {
        first_line: first + 1,
        first_difference: source.get(first).map_or_default(SourceLine::shown),
        removed: Vec::new(),
        added: Vec::new(),
        hides_strings: source.get(first).is_some_and(|line| !line.strings.is_empty()),
    }
}

/// Returns the lines at the start of `old`, and the lines at the start of `new` that take their place. If code moves,
/// they include both its old and its new position.
fn first_change<'a>(old: &'a [&'a str], new: &'a [&'a str]) -> (&'a [&'a str], &'a [&'a str]) {
    let window = |lines: &'a [&'a str]| &lines[..lines.len().min(COMPARED_LINES)];
    let changes_in_file = LazyCell::new(|| count_changes(old, new));

    for operation in diff::operations(window(old), window(new), None) {
        if operation.tag() == DiffTag::Equal {
            continue;
        }

        // A word that these lines lose may come back further down, and a word that they gain may come from there.
        let removed = &old[..operation.old_range().end];
        let added = &new[..operation.new_range().end];
        let is_half_of_move = count_changes(removed, added).iter().any(|(word, &here)| {
            let further_down = changes_in_file.get(word).unwrap_or(&0) - here;
            further_down.signum() == -here.signum()
        });
        if !is_half_of_move {
            return (removed, added);
        }
    }
    (old, new)
}

/// Returns how many more times each word is in `new` than in `old`, unless that is zero.
fn count_changes<'a>(old: &'a [&str], new: &'a [&str]) -> HashMap<&'a str, isize> {
    let mut changes: HashMap<&str, isize> = HashMap::default();
    for (lines, change) in [(old, -1), (new, 1)] {
        // A line with only a closing bracket has no word, but must not appear to be deleted either.
        let brackets = lines.iter().flat_map(|line| line.matches([']', '}']));
        for word in words(lines).chain(brackets) {
            *changes.entry(word).or_default() += change;
        }
    }

    changes.retain(|_, change| *change != 0);
    changes
}

/// Checks whether the words that both sides have equally often are in a different order.
fn is_reordered(old: &[&str], new: &[&str]) -> bool {
    let changes = count_changes(old, new);
    let is_kept = |word: &&str| !changes.contains_key(word);
    words(old).filter(is_kept).ne(words(new).filter(is_kept))
}

fn words<'a>(lines: &'a [&str]) -> impl Iterator<Item = &'a str> {
    lines
        .iter()
        .flat_map(|line| line.split(|c: char| !c.is_alphanumeric()))
        .filter(|word| !word.is_empty())
}

/// Returns the lines that are shown, followed by an ellipsis if there are more.
fn first_lines(lines: impl ExactSizeIterator<Item = String>) -> Vec<String> {
    let ellipsis = (lines.len() > MAX_LINES).then(|| "…".to_owned());
    lines.take(MAX_LINES).chain(ellipsis).collect()
}

/// Gives each line the parts of the `secrets` and `strings` that it contains.
fn source_lines<'a>(lines: &[&'a str], secrets: &[Span], strings: &[Span]) -> Vec<SourceLine<'a>> {
    let mut source = Vec::with_capacity(lines.len());
    let mut start = 0;
    for text in lines {
        let line = Span::new(start, start + text.len());
        let within_line = |span: &Span| Span {
            start: span.start.max(line.start) - line.start,
            end: span.end.min(line.end) - line.start,
        };
        let [secrets, strings] = [secrets, strings]
            .map(|spans| overlapping(spans, line).iter().map(within_line).collect());
        source.push(SourceLine { text, secrets, strings });
        start += text.len();
    }
    source
}

/// Returns the secrets in a formatted `line`, or `None` if any part may be one. Only the unformatted file was searched
/// for secrets, so the line is traced back to that file. `replaced` are the lines whose place it takes.
fn trace_secrets(
    line: &str,
    replaced: &[SourceLine<'_>],
    source: &[SourceLine<'_>],
) -> Option<Vec<Span>> {
    // Most lines only get other spaces.
    let mut candidates = replaced.iter().chain(source);
    if let Some(original) = candidates.find(|original| original.differs_only_in_spaces(line)) {
        return Some(
            original.secrets.iter().map(|secret| original.span_in(line, *secret)).collect(),
        );
    }

    // `name = "${var.name}"` becomes `name = var.name`.
    let is_public = replaced.iter().all(|original| original.secrets.is_empty());
    let is_old_word = |word: &str| replaced.iter().any(|original| original.text.contains(word));
    let has_old_words = is_public && line.split(|c: char| !c.is_alphanumeric()).all(is_old_word);
    (has_old_words || line.trim().is_empty()).then(Vec::new)
}

impl SourceLine<'_> {
    /// Returns the line without its secrets, and with `…` for the text of its strings.
    fn shown(&self) -> String {
        let mut omitted = [&self.secrets[..], &self.strings].concat();
        omitted.retain(|span| !span.is_empty());

        let mut line = String::new();
        let mut end = 0;
        for span in merged(omitted) {
            let is_string = self.strings.binary_search(&span).is_ok();
            line += &self.text[end..span.start as usize];
            line += if is_string { "…" } else { HIDDEN };
            end = span.end as usize;
        }
        line + &self.text[end..]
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
