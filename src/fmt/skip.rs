//! `# rf-fmt: skip` in the comment lines directly above an item: the lines of the item stay
//! unchanged. `# rf-fmt: skip-file` before the first item: the whole file does.

use super::layout::{self, layout};
use crate::source::text::strip_bom;
use crate::syntax::comments::above;
use crate::syntax::native::Reader;
use crate::syntax::outline::Outline;
use crate::syntax::token::{Token, TokenKind as T};
use std::ops::Range;

/// Start of every comment for the formatter.
pub(crate) const MARK: &str = "rf-fmt:";

/// Whether the item of this index has `# rf-fmt: skip` above it.
#[inline]
pub(super) fn is_skipped(text: &str, tokens: &[Token], outline: &Outline, index: usize) -> bool {
    let name = outline.item(index).name;
    // Most items have no comment above them.
    let before = |n: usize| name.checked_sub(n).map(|at| tokens[at].kind);
    let comment = if before(1) == Some(T::Newline) { before(2) } else { before(1) };
    comment.is_some_and(T::is_comment) && has_directive_above(text, tokens, name)
}

fn has_directive_above(text: &str, tokens: &[Token], name: usize) -> bool {
    let above = above(tokens, name)..name;
    above.clone().any(|n| {
        tokens[n].kind.is_comment()
            && directive_in(tokens[n].text(text)) == Some(Skip::Item)
            && applies_to_item(tokens, n, above.clone())
    })
}

/// Whether the comment of index `comment` can apply to an item: it starts one of the lines `above`
/// the item, which are all tokens from the comment lines directly above up to its name.
pub(crate) fn applies_to_item(tokens: &[Token], comment: usize, above: Range<usize>) -> bool {
    let begins_line = comment == 0 || tokens[comment - 1].kind.ends_line();
    begins_line
        && above.contains(&comment)
        // A comment in the line of the item may follow the end of another item.
        && tokens[comment..above.end].iter().any(|token| token.kind.ends_line())
}

/// What a comment for the formatter applies to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Skip {
    Item,
    File,
}

/// Whether a comment before the first item is `rf-fmt: skip-file`.
pub(crate) fn skips_file(text: &str, tokens: &[Token]) -> bool {
    let mut leading =
        tokens.iter().take_while(|token| token.kind.is_comment() || token.kind == T::Newline);
    leading
        .any(|token| token.kind.is_comment() && directive_in(token.text(text)) == Some(Skip::File))
}

fn directive_in(comment: &str) -> Option<Skip> {
    directive(match comment.strip_prefix("/*") {
        Some(inside) => inside.strip_suffix("*/").unwrap_or(inside),
        None => comment.trim_start_matches(['#', '/']),
    })
}

/// Reads the `content` of a comment. A reason can follow the directive.
pub(crate) fn directive(content: &str) -> Option<Skip> {
    match content.trim_start().strip_prefix(MARK)?.split_whitespace().next()? {
        "skip" => Some(Skip::Item),
        "skip-file" => Some(Skip::File),
        _ => None,
    }
}

/// Returns the tokens of the lines of each skipped item, without the last line break.
pub(super) fn skipped_lines(text: &str, tokens: &[Token], outline: &Outline) -> Vec<Range<usize>> {
    let mut lines = Vec::new();
    let mut index = 0;
    while index < outline.len() {
        if !is_skipped(text, tokens, outline, index) {
            index += 1;
            continue;
        }
        let item = outline.item(index);
        let mut first = item.name;
        let mut end = item.end;
        while first > 0 && tokens[first - 1].kind == T::BlockComment {
            first -= 1;
        }
        while tokens.get(end).is_some_and(|t| t.kind.is_comment()) {
            end += 1;
            if tokens[end - 1].kind == T::LineComment {
                break;
            }
        }
        lines.push(first..end);
        index = outline.after(index);
    }
    lines
}

/// Returns the bytes of the lines of these tokens, with the spaces before the first token.
pub(super) fn line_bytes(text: &str, tokens: &[Token], lines: &Range<usize>) -> Range<usize> {
    let start = match lines.start.checked_sub(1) {
        Some(before) => tokens[before].span.end as usize,
        None => text.len() - strip_bom(text).len(),
    };
    let end = tokens[lines.end - 1].span.end as usize;
    let bytes = &text[start..end];
    let line_break = if bytes.ends_with("\r\n") { 2 } else { usize::from(bytes.ends_with('\n')) };
    start..end - line_break
}

/// Applies the layout to all lines but those of skipped items. Returns `None` if that changes
/// nothing.
pub(super) fn laid_out(
    text: &str,
    tokens: &[Token],
    outline: &Outline,
    scratch: &mut layout::Scratch,
) -> Option<String> {
    let out = layout(text, tokens, scratch)?;
    let skipped = skipped_lines(text, tokens, outline);
    if skipped.is_empty() {
        return Some(out);
    }
    // The tokens of both texts are the same, unless removing spaces joins two of them. Then the
    // text is rejected later.
    let mut reader = Reader::default();
    reader.read(&out);
    if reader.tokens.len() != tokens.len() {
        return Some(out);
    }
    let mut kept = String::with_capacity(out.len());
    let mut at = 0;
    for lines in &skipped {
        let place = line_bytes(&out, &reader.tokens, lines);
        kept.push_str(&out[at..place.start]);
        kept.push_str(&text[line_bytes(text, tokens, lines)]);
        at = place.end;
    }
    kept.push_str(&out[at..]);
    (kept != text).then_some(kept)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(text: &str) -> Vec<String> {
        let mut reader = Reader::default();
        assert_eq!(reader.read(text), []);
        skipped_lines(text, &reader.tokens, &reader.outline)
            .iter()
            .map(|range| text[line_bytes(text, &reader.tokens, range)].to_owned())
            .collect()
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
