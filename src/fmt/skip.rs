//! Comments that turn the formatter off.
//!
//! ```hcl
//! # rf-fmt: skip
//! matrix = [1, 0,
//!           0, 1]
//! ```
//!
//! `rf-fmt: skip` in the comment lines directly above an item keeps the lines of the item unchanged.
//! `rf-fmt: skip-file` before the first item keeps the whole file unchanged.

use super::document::TokenDocument;
use super::layout::{Scratch, layout};
use crate::syntax::comments;
use crate::syntax::literal::is_trivia;
use crate::syntax::native::Reader;
use crate::syntax::token::{Token, TokenKind};
use std::ops::Range;

/// The prefix of all directives for the formatter.
pub(crate) const MARK: &str = "rf-fmt:";

/// The code that a directive keeps unchanged.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SkipScope {
    /// `rf-fmt: skip`
    Item,
    /// `rf-fmt: skip-file`
    File,
}

/// Parses the `content` of a comment, without its delimiters. A reason can follow the directive.
pub(crate) fn parse_skip(content: &str) -> Option<SkipScope> {
    let keyword = content.trim_start().strip_prefix(MARK)?.split_whitespace().next()?;
    match keyword {
        "skip" => Some(SkipScope::Item),
        "skip-file" => Some(SkipScope::File),
        _ => None,
    }
}

/// Returns the directive in a token, if the token is a comment.
fn directive_in(token: Token, text: &str) -> Option<SkipScope> {
    if !token.kind.is_comment() {
        return None;
    }

    let comment = token.text(text);
    let content = match comment.strip_prefix("/*") {
        Some(rest) => rest.strip_suffix("*/").unwrap_or(rest),
        None => comment.trim_start_matches(['#', '/']),
    };
    parse_skip(content)
}

/// Checks whether a comment before the first item is `rf-fmt: skip-file`.
pub(crate) fn skips_file(text: &str, tokens: &[Token]) -> bool {
    tokens
        .iter()
        .take_while(|token| is_trivia(token.kind))
        .any(|token| directive_in(*token, text) == Some(SkipScope::File))
}

/// Checks whether an item has `rf-fmt: skip` above it.
#[inline]
pub(super) fn is_skipped(doc: &TokenDocument, item: usize) -> bool {
    let name = doc.outline.item(item).name;

    // Most items have no comment above them.
    let follows_comment = match &doc.tokens[..name] {
        [.., comment, Token { kind: TokenKind::Newline, .. }] | [.., comment] => {
            comment.kind.is_comment()
        }
        [] => false,
    };
    follows_comment && has_directive_above(doc, name)
}

fn has_directive_above(doc: &TokenDocument, name: usize) -> bool {
    let above = comments::above(doc.tokens, name)..name;
    above.clone().any(|token| {
        directive_in(doc.tokens[token], doc.text) == Some(SkipScope::Item)
            && applies_to_item(doc.tokens, token, above.clone())
    })
}

/// Checks whether a directive in the token `comment` applies to an item: the comment has to start a line above the
/// item. `above` has all tokens from the comment lines directly above the item up to its name.
pub(crate) fn applies_to_item(tokens: &[Token], comment: usize, above: Range<usize>) -> bool {
    let starts_line = comment == 0 || tokens[comment - 1].kind.ends_line();
    if !starts_line || !above.contains(&comment) {
        return false;
    }

    // A comment in the line of the item may follow the end of another item.
    tokens[comment..above.end].iter().any(|token| token.kind.ends_line())
}

/// Applies the layout to all lines except the lines of skipped items. Returns `None` if that changes nothing.
pub(super) fn lay_out_unskipped(doc: &TokenDocument, scratch: &mut Scratch) -> Option<String> {
    let laid_out = layout(doc.text, doc.tokens, scratch)?;
    let skipped = skipped_lines(doc);
    if skipped.is_empty() {
        return Some(laid_out);
    }

    // Both texts have the same tokens, unless removing spaces has joined two tokens. Such a text is rejected later.
    let mut reader = Reader::default();
    reader.read(&laid_out);
    if reader.tokens.len() != doc.tokens.len() {
        return Some(laid_out);
    }

    let laid_out_doc = TokenDocument::new(&laid_out, &reader);
    let mut out = String::with_capacity(laid_out.len());
    let mut copied_end = 0;
    for lines in &skipped {
        let replaced = line_bytes(&laid_out_doc, lines);
        out.push_str(&laid_out[copied_end..replaced.start]);
        out.push_str(&doc.text[line_bytes(doc, lines)]);
        copied_end = replaced.end;
    }
    out.push_str(&laid_out[copied_end..]);

    if out == doc.text { None } else { Some(out) }
}

/// Returns the tokens of the lines of each skipped item. An item inside of a skipped block is not listed again.
pub(super) fn skipped_lines(doc: &TokenDocument) -> Vec<Range<usize>> {
    let mut lines = Vec::new();
    let mut item = 0;
    while item < doc.outline.len() {
        if is_skipped(doc, item) {
            lines.push(with_comments_beside(doc.tokens, doc.outline.item(item).tokens()));
            item = doc.outline.after(item);
        } else {
            item += 1;
        }
    }
    lines
}

/// Extends the tokens of an `item` by the comments in its first and last line: `/* a */ b = 1 # c`.
fn with_comments_beside(tokens: &[Token], item: Range<usize>) -> Range<usize> {
    let Range { mut start, mut end } = item;
    while start > 0 && tokens[start - 1].kind == TokenKind::BlockComment {
        start -= 1;
    }

    for comment in tokens[item.end..].iter().take_while(|token| token.kind.is_comment()) {
        end += 1;
        if comment.kind.ends_line() {
            break;
        }
    }
    start..end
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
        skipped_lines(&doc).iter().map(|lines| text[line_bytes(&doc, lines)].to_owned()).collect()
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
    fn misplaced_skip_has_no_effect() {
        for text in [
            "# rf-fmt: skip\n\na=1\n",
            "a=1 # rf-fmt: skip\nb=1\n",
            "a=1 # rf-fmt: skip\n",
            "b { # rf-fmt: skip\n  a=1\n}\n",
            "/* rf-fmt: skip */ a=1\n",
            "# rf-fmt: skipped\na=1\n",
            "# rf-fmt: skip\n\n# more\na=1\n",
            "/* more */ # rf-fmt: skip\na=1\n",
            "b {} /* more */ /* rf-fmt: skip */ # d\na=1\n",
            "c=1 /* rf-fmt: skip */\na=1\n",
        ] {
            assert_eq!(lines(text), Vec::<String>::new(), "{text:?}");
        }
    }

    #[test]
    fn joined_tokens_in_skipped_items_are_reported() {
        use crate::fmt::canonical::{Options, Rejection};
        use crate::fmt::{Formatted, Formatter};
        use crate::languages::FileType;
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
