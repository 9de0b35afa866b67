//! Comments that turn the formatter off.
//!
//! ```hcl
//! # rf-fmt: skip
//! matrix = [1, 0,
//!           0, 1]
//!
//! ports = {
//!   http  = [  80, 8080] # rf-fmt: skip
//!   https = [443, 8443]
//! }
//! ```
//!
//! `rf-fmt: skip` applies to a line of code: the line that it ends, or else the line directly below its comment
//! lines. That line stays unchanged, and so does everything in the brackets that it opens or closes. So the directive
//! keeps a whole attribute, a whole block, or a key of an object with its value.
//!
//! `rf-fmt: skip-file` before the first item keeps the whole file unchanged.

use super::canonical::Rejection;
use super::document::TokenDocument;
use super::layout::{Scratch, layout_for_reader};
use crate::span::Span;
use crate::syntax::comments::comment_text;
use crate::syntax::directives::{
    CommentPosition, SkipScope, is_foreign_skip, mentions_formatter, parse_skip,
};
use crate::syntax::literal::is_trivia;
use crate::syntax::native::Reader;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// Returns the directive in the token with this `index`, if it's a comment.
fn directive_in(text: &str, tokens: &[Token], index: usize) -> Option<SkipScope> {
    if !tokens[index].kind.is_comment() || !mentions_formatter(tokens[index].text(text)) {
        return None;
    }

    let mut line = tokens[..index].iter().rev().take_while(|token| !token.kind.ends_line());
    let follows_code = line.any(|token| !token.kind.is_comment());
    let position = if follows_code { CommentPosition::AfterCode } else { CommentPosition::OwnLine };
    parse_skip(comment_text(tokens[index].text(text)), position)
}

/// Checks whether a comment before the first item is `rf-fmt: skip-file`.
pub(crate) fn skips_file(text: &str, tokens: &[Token]) -> bool {
    let header_length = tokens.iter().take_while(|token| is_trivia(token.kind)).count();
    let Some(last) = tokens[..header_length].last() else { return false };

    // Fast path: one search rules out a whole license header.
    mentions_formatter(&text[..last.span.end as usize])
        && (0..header_length)
            .any(|index| directive_in(text, tokens, index) == Some(SkipScope::File))
}

/// A `rf-fmt: skip` that has an effect.
pub(crate) struct AppliedSkip {
    /// The token of the comment.
    pub(crate) comment: usize,
    /// The first token of the line that it applies to.
    line_start: usize,
}

/// Returns each `rf-fmt: skip` that applies to a line of code, in the order of the text.
pub(crate) fn applied_skips(text: &str, tokens: &[Token]) -> Vec<AppliedSkip> {
    let is_skip = |token: usize| directive_in(text, tokens, token) == Some(SkipScope::Item);

    let mut skips = Vec::new();
    // The directives in the comment lines directly above the current line.
    let mut comments_above = Vec::new();
    let mut next_line = 0;
    for line in tokens.split_inclusive(|token| token.kind.ends_line()) {
        let line_start = next_line;
        next_line += line.len();

        let mut code = (line_start..next_line).filter(|&token| !is_trivia(tokens[token].kind));
        let Some(first_code) = code.next() else {
            if line[0].kind == TokenKind::Newline {
                comments_above.clear();
            } else if is_skip(line_start) {
                comments_above.push(line_start);
            }
            continue;
        };

        // A comment above a closing bracket is not above an item or an element.
        if tokens[first_code].kind.closes() {
            comments_above.clear();
        }

        let last_code = code.next_back().unwrap_or(first_code);
        let comments_after = (last_code + 1..next_line).filter(|&token| is_skip(token));
        for comment in comments_above.drain(..).chain(comments_after) {
            skips.push(AppliedSkip { comment, line_start });
        }
    }
    skips
}

/// Returns the index of each `rf-fmt: skip` among the `tokens`.
pub(super) fn find_skip_comments(text: &str, tokens: &[Token]) -> Vec<usize> {
    if !mentions_formatter(text) {
        return Vec::new();
    }
    (0..tokens.len())
        .filter(|&token| directive_in(text, tokens, token) == Some(SkipScope::Item))
        .collect()
}

/// Returns the tokens of each run of skipped lines. The ranges are sorted, and do not overlap.
pub(super) fn find_skipped_lines(text: &str, tokens: &[Token]) -> Vec<Range<usize>> {
    if !mentions_formatter(text) {
        return Vec::new();
    }

    let mut runs: Vec<Range<usize>> = Vec::new();
    for AppliedSkip { line_start, .. } in applied_skips(text, tokens) {
        if runs.last().is_some_and(|run| run.contains(&line_start)) {
            continue;
        }

        // A directive after a closing bracket also covers the earlier directives in the brackets.
        let mut lines = with_bracketed_lines(tokens, line_start);
        while let Some(earlier) = runs.last()
            && lines.start < earlier.end
        {
            lines.start = lines.start.min(earlier.start);
            runs.pop();
        }
        runs.push(lines);
    }
    runs
}

/// Returns the first comment like `# fmt: off` whose code is formatted anyway.
pub(crate) fn find_foreign_skip(text: &str, tokens: &[Token]) -> Option<Span> {
    if skips_file(text, tokens) {
        return None;
    }

    let skipped = find_skipped_lines(text, tokens);
    let is_skipped = |token: usize| skipped.iter().any(|lines| lines.contains(&token));
    let precedes_skipped_code = |comment: usize| {
        (comment..tokens.len()).find(|&next| !is_trivia(tokens[next].kind)).is_some_and(is_skipped)
    };

    tokens.iter().enumerate().find_map(|(index, token)| {
        let is_foreign = token.kind.is_comment() && is_foreign_skip(comment_text(token.text(text)));
        (is_foreign && !is_skipped(index) && !precedes_skipped_code(index)).then_some(token.span)
    })
}

/// Returns the tokens of the line at `line_start`, and of all lines of the brackets that it opens or closes.
fn with_bracketed_lines(tokens: &[Token], line_start: usize) -> Range<usize> {
    let mut unclosed = 0_usize;
    let mut unopened = 0_usize;

    let mut end = line_start;
    for token in &tokens[line_start..] {
        match token.kind {
            TokenKind::Newline if unclosed == 0 => break,
            TokenKind::LineComment if unclosed == 0 => {
                end += 1;
                break;
            }
            kind if kind.opens_group() => unclosed += 1,
            kind if kind.closes_group() && unclosed > 0 => unclosed -= 1,
            kind if kind.closes_group() => unopened += 1,
            _ => {}
        }
        end += 1;
    }

    let mut start = line_start;
    for token in tokens[..line_start].iter().rev() {
        match token.kind {
            kind if kind.ends_line() && unopened == 0 => break,
            kind if kind.closes_group() => unopened += 1,
            kind if kind.opens_group() => unopened = unopened.saturating_sub(1),
            _ => {}
        }
        start -= 1;
    }
    start..end
}

/// Applies the layout to all lines except the skipped lines. Returns `None` if that changes nothing.
pub(super) fn lay_out_unskipped(
    doc: &TokenDocument,
    is_for_hcl1: Option<&dyn Fn() -> bool>,
    scratch: &mut Scratch,
) -> Result<Option<String>, Rejection> {
    let Some(laid_out) = layout_for_reader(doc.text, doc.tokens, is_for_hcl1, scratch)? else {
        return Ok(None);
    };
    let skipped = doc.skipped_lines();
    if skipped.is_empty() {
        return Ok(Some(laid_out));
    }

    // Both texts have the same tokens, unless removing spaces has joined two tokens. Such a text is rejected later.
    let mut reader = Reader::default();
    reader.read(&laid_out);
    if reader.tokens.len() != doc.tokens.len() {
        return Ok(Some(laid_out));
    }

    let laid_out_doc = TokenDocument::new(&laid_out, &reader);
    let mut out = String::with_capacity(laid_out.len());
    let mut copied_end = 0;
    for lines in skipped {
        let replaced = line_bytes(&laid_out_doc, lines);
        out.push_str(&laid_out[copied_end..replaced.start]);
        out.push_str(&doc.text[line_bytes(doc, lines)]);
        copied_end = replaced.end;
    }
    out.push_str(&laid_out[copied_end..]);

    Ok((out != doc.text).then_some(out))
}

/// Returns the bytes of the tokens of some `lines`, with the first indentation and without the last line break.
pub(super) fn line_bytes(doc: &TokenDocument, lines: &Range<usize>) -> Range<usize> {
    let start = doc.line_start(lines.start);
    let end = doc.tokens[lines.end - 1].span.end as usize;

    let text = &doc.text[start..end];
    let without_line_break = text.strip_suffix("\r\n").or(text.strip_suffix('\n')).unwrap_or(text);
    start..start + without_line_break.len()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str) -> Vec<String> {
        let mut reader = Reader::default();
        assert_eq!(reader.read(text), []);

        let doc = TokenDocument::new(text, &reader);
        doc.skipped_lines().iter().map(|lines| text[line_bytes(&doc, lines)].to_owned()).collect()
    }

    #[test]
    fn skip_works_in_all_forms_of_comments() {
        assert_eq!(lines("# rf-fmt: skip\n a=1 # x\nb=2\n"), [" a=1 # x"]);
        assert_eq!(lines("//rf-fmt:  skip by hand\r\na=1\r\n"), ["a=1"]);
        assert_eq!(
            lines("b {\n/* rf-fmt: skip */\n  c { d=1 } /* e */\n}\n"),
            ["  c { d=1 } /* e */"]
        );
    }

    #[test]
    fn skip_can_share_its_comment() {
        for skipped in [
            "a=1 # trivy:ignore:A # rf-fmt: skip",
            "a=1 # rf-lint: allow(style) why rf-fmt: skip",
            "a=1 # was = 2 # rf-fmt: skip",
        ] {
            assert_eq!(lines(&format!("{skipped}\n")), [skipped]);
        }
        assert_eq!(lines("# tflint-ignore: all # rf-fmt: skip\n a=1\n"), [" a=1"]);
    }

    #[test]
    fn other_comments_are_allowed_after_skip() {
        for text in [
            "# rf-fmt: skip\n# why\n a=1\n",
            "# why\n# rf-fmt: skip\n a=1\n",
            "b { # c\n  # rf-fmt: skip\r\n// rf-lint: allow(style)\r\n /* c */ /* d */\n a=1\n}\n",
            "/* rf-fmt: skip */ /* more */\n/* c\n*/ # d\n a=1\n",
        ] {
            assert_eq!(lines(text), [" a=1"], "{text:?}");
        }
    }

    #[test]
    fn skip_after_code_covers_the_brackets_of_its_line() {
        for skipped in [
            "a=1 # rf-fmt: skip",
            "b {} /* more */ /* rf-fmt: skip */ # d",
            "b { # rf-fmt: skip\n  a=1\n}",
            "a = f([\n1, # rf-fmt: skip\n], [\n2\n]) # rf-fmt: skip",
        ] {
            assert_eq!(lines(&format!("x=1\n{skipped}\ny=1\n")), [skipped]);
        }
    }

    #[test]
    fn misplaced_skip_has_no_effect() {
        for text in [
            "# rf-fmt: skip\n\na=1\n",
            "a = /* rf-fmt: skip */ 1\n",
            "a = [\n  1,\n  # rf-fmt: skip\n]\n",
            "/* rf-fmt: skip */ a=1\n",
            "a=1 # this needs no rf-fmt: skip\n",
            "a=1 # write `# rf-fmt: skip` here\n",
            "# b = [1,  2] # rf-fmt: skip\na=1\n",
            "# rf-fmt: skipped\na=1\n",
            "# rf-fmt: skip\n\n# more\na=1\n",
            "/* more */ # rf-fmt: skip\na=1\n",
        ] {
            assert_eq!(lines(text), Vec::<String>::new(), "{text:?}");
        }
    }

    #[test]
    fn joined_tokens_in_skipped_items_are_reported() {
        use crate::fmt::canonical::{Options, Rejection};
        use crate::fmt::{Formatted, Formatter};
        use crate::source::file_types::FileType;
        for (text, line) in
            [("# rf-fmt: skip\nb = 1 .3\n", 2), ("a=1\n# rf-fmt: skip\nb=1 .3\n", 3)]
        {
            for file_type in [FileType::HCL, FileType::ROOTFORM] {
                let formatted = Formatter::default().format(text, file_type, Options::default());
                let rejected = Formatted::Rejected(Rejection::Tokens { line });
                assert_eq!(formatted, rejected, "{text}");
            }
        }
    }

    #[test]
    fn nested_skipped_items_are_counted_once() {
        let text = "# rf-fmt: skip\nb {\n# rf-fmt: skip\na=1\n}\n";
        assert_eq!(lines(text), ["b {\n# rf-fmt: skip\na=1\n}"]);
    }
}
