//! The syntax of the directives for the formatter.

use super::{CommentPartKind, CommentPosition, split_into_parts, word_after};
use memchr::memmem::Finder;
use std::sync::LazyLock;

/// [`FMT_MARK`] without its colon, which people forget.
pub(crate) const FMT_NAME: &str = "rf-fmt";

/// The prefix of all directives for the formatter.
pub(crate) const FMT_MARK: &str = "rf-fmt:";

/// The directives that turn off ruff, black, and rustfmt, as a prefix and a verb.
const FOREIGN_SKIPS: [(&str, &str); 3] = [("fmt:", "off"), ("fmt:", "skip"), ("rustfmt::", "skip")];

/// The code that a directive keeps unchanged.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum SkipScope {
    /// `rf-fmt: skip`
    Item,
    /// `rf-fmt: skip-file`
    File,
}

/// Checks whether a text has [`FMT_NAME`]. Most files don't, and need no search for directives.
pub(crate) fn mentions_formatter(text: &str) -> bool {
    static FINDER: LazyLock<Finder> = LazyLock::new(|| Finder::new(FMT_NAME));

    FINDER.find(text.as_bytes()).is_some()
}

/// Checks whether a text has [`FMT_NAME`], or the end that all prefixes in [`FOREIGN_SKIPS`] share.
pub(crate) fn mentions_any_formatter(text: &str) -> bool {
    static FINDER: LazyLock<Finder> = LazyLock::new(|| Finder::new("fmt"));

    // One search for what both have in common is enough for most files.
    FINDER.find(text.as_bytes()).is_some() && (mentions_formatter(text) || text.contains("fmt:"))
}

/// Checks whether the `content` of a comment starts with one of the [`FOREIGN_SKIPS`], even in Rust's `#[…]`.
pub(crate) fn is_foreign_skip(content: &str) -> bool {
    let directive = content.trim_start_matches([' ', '\t', '#', '!', '[']);
    FOREIGN_SKIPS.iter().any(|(prefix, verb)| {
        let rest =
            directive.strip_prefix(prefix).and_then(|rest| rest.trim_start().strip_prefix(verb));
        rest.is_some_and(|rest| !rest.starts_with(char::is_alphanumeric))
    })
}

/// Returns the offset of [`FMT_MARK`] in the `content` of a comment, without its delimiters. Other directives can come
/// first, but a sentence that only mentions the mark has no directive.
pub(crate) fn find_fmt_mark(content: &str, position: CommentPosition) -> Option<usize> {
    if !content.contains(FMT_MARK) {
        return None;
    }

    let parts = split_into_parts(content);
    let active = parts.iter().take_while(|part| !part.is_commented_out(content, position));
    active.enumerate().find_map(|(index, part)| {
        let is_directive = part.kind == CommentPartKind::FmtDirective
            && (part.starts_line || !part.continues_sentence(parts[..index].last()));
        is_directive.then_some(part.words.start)
    })
}

/// Parses the `content` of a comment, without its delimiters. A reason can follow the directive.
pub(crate) fn parse_skip(content: &str, position: CommentPosition) -> Option<SkipScope> {
    let after_mark = find_fmt_mark(content, position)? + FMT_MARK.len();
    match &content[word_after(content, after_mark)] {
        "skip" => Some(SkipScope::Item),
        "skip-file" => Some(SkipScope::File),
        _ => None,
    }
}
