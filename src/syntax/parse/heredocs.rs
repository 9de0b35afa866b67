//! Keeps hcl-edit from misreading the end of a heredoc.
//!
//! It ends a heredoc at any line that starts with the marker. Such a heredoc gets another marker of the same length,
//! which preserves its contents and all spans.
//!
//! ```hcl
//! script = <<EOF
//! su -c "psql <<EOF
//! EOF"
//! EOF
//! ```

use crate::syntax::lexer::lex;
use crate::syntax::token::{Token, TokenKind};
use crate::text::is_name_part;
use std::borrow::Cow;

/// Returns `text` with markers that hcl-edit can't mistake, or `None` if it may misread a heredoc anyway.
#[inline]
pub(super) fn with_distinct_markers(text: &str) -> Option<Cow<'_, str>> {
    let mut result = Cow::Borrowed(text);

    // Most texts are ruled out without lexing them.
    if !text.contains("<<") {
        return Some(result);
    }

    // The lexer only recognizes a closing line with a line break after it.
    let text = format!("{text}\n");
    let mut openings = Vec::new();
    for token in lex(&text) {
        if token.kind == TokenKind::OpenHeredoc {
            openings.push(token);
        } else if token.kind == TokenKind::CloseHeredoc
            && let Some(opening) = openings.pop()
        {
            let heredoc = Heredoc { text: &text, opening, closing: token };
            if heredoc.is_misread_with_any_marker() {
                return None;
            }
            if heredoc.has_line_starting_with(heredoc.marker()) {
                heredoc.replace_marker(&heredoc.unused_marker()?, result.to_mut());
            }
        }
    }
    Some(result)
}

/// A heredoc in a `text`.
struct Heredoc<'a> {
    text: &'a str,
    opening: Token,
    closing: Token,
}

impl Heredoc<'_> {
    fn marker(&self) -> &str {
        self.opening.text(self.text).trim_start_matches(['<', '-']).trim_end()
    }

    fn contents(&self) -> &str {
        &self.text[self.opening.span.end as usize..self.closing.span.start as usize]
    }

    fn is_misread_with_any_marker(&self) -> bool {
        // The closing line has white space other than spaces and tabs.
        if self.closing.text(self.text).trim_matches([' ', '\t']) != self.marker() {
            return true;
        }

        // The heredoc has no lines, so a later line with its marker would be taken for its end.
        let rest = &self.text[self.closing.span.end as usize..];
        self.contents().is_empty() && (rest.contains("<<") || rest.contains(self.marker()))
    }

    /// Checks whether `word` is the first word of a line in the contents.
    fn has_line_starting_with(&self, word: &str) -> bool {
        self.contents()
            .lines()
            .filter_map(|line| line.trim_start().strip_prefix(word))
            .any(|rest| !rest.starts_with(is_name_part))
    }

    /// Returns a marker like `AAA` that starts no line.
    fn unused_marker(&self) -> Option<String> {
        ('A'..='Z')
            .map(|letter| String::from(letter).repeat(self.marker().len()))
            .find(|marker| !self.has_line_starting_with(marker))
    }

    /// Writes a `new_marker` into a `copy` of the text.
    fn replace_marker(&self, new_marker: &str, copy: &mut String) {
        for token in [self.opening, self.closing] {
            let end = token.span.start as usize + token.text(self.text).trim_end().len();
            copy.replace_range(end - new_marker.len()..end, new_marker);
        }
    }
}
