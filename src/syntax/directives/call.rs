//! The syntax of a directive for the linter: `rf-lint: KEYWORD(ARGUMENT, …)`.

use super::{MARK, offset_in};
use crate::text::{is_name_part, skip_blanks};
use std::ops::Range;

/// The parts of a directive, as positions in the text of its comment.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct DirectiveCall {
    /// The word after [`MARK`], which can be empty.
    pub(crate) keyword: Range<usize>,
    pub(crate) open: Option<usize>,
    pub(crate) close: Option<usize>,
}

impl DirectiveCall {
    pub(super) fn parse(comment: &str, directive: &Range<usize>) -> Self {
        let text = &comment[..directive.end];
        let keyword = word_after(text, directive.start + MARK.len());
        let open =
            Some(skip_blanks(text, keyword.end)).filter(|&open| text[open..].starts_with('('));
        let close = open.and_then(|open| Some(open + text[open..].find(')')?));
        Self { keyword, open, close }
    }

    /// Returns the ranges of the comma-separated names in the parentheses.
    pub(crate) fn names(&self, comment: &str) -> impl Iterator<Item = Range<usize>> {
        let pieces = self.content(comment).into_iter().flat_map(|content| content.split(','));
        pieces.map(|piece| trimmed_range(comment, piece))
    }

    /// Returns the range of `PATH` in `schema(PATH)`.
    pub(crate) fn schema_path(&self, comment: &str) -> Option<Range<usize>> {
        let path = trimmed_range(comment, self.content(comment)?);
        (&comment[self.keyword.clone()] == "schema" && !path.is_empty()).then_some(path)
    }

    fn content<'c>(&self, comment: &'c str) -> Option<&'c str> {
        Some(&comment[self.open? + 1..self.close?])
    }
}

fn trimmed_range(comment: &str, piece: &str) -> Range<usize> {
    let start = offset_in(comment, piece.trim_start());
    start..start + piece.trim().len()
}

/// Returns the range of the letters, digits, `-` and `_` that follow the blanks at `offset`.
pub(crate) fn word_after(text: &str, offset: usize) -> Range<usize> {
    let start = skip_blanks(text, offset);
    let end = text.len() - text[start..].trim_start_matches(is_name_part).len();
    start..end
}
