//! Finds the directives in a comment: those for `rf`, and those for other tools.
//!
//! A line has only one comment, so tools have to share it. This comment has three *parts*:
//!
//! ```hcl
//! acl = "public-read" # a website # trivy:ignore:AVD-AWS-0092 # rf-lint: allow(deprecated) until May
//! ```
//!
//! A *delimiter* is a `#` or `//` inside of the comment. A *piece* is a word together with a delimiter that
//! is attached to it, such as `#tfsec:ignore:b`.

mod call;
mod skip;
mod tflint;

pub(crate) use call::{DirectiveCall, word_after};
pub(crate) use skip::{
    FMT_MARK, FMT_NAME, SkipScope, find_fmt_mark, is_foreign_skip, mentions_any_formatter,
    mentions_formatter, parse_skip,
};
pub(crate) use tflint::{TFLINT_MARK, TflintIgnore};

use super::comments::{SIGNS, comment_text, looks_like_code};
use super::native::Reader;
use std::ops::Range;

/// The prefix of all directives for the linter.
pub(crate) const MARK: &str = "rf-lint:";

/// The directives for the linter that apply to a whole file.
const FILE_KEYWORDS: [&str; 2] = ["allow-file", "schema"];

/// The starts of the directives of other tools, in lower case.
const OTHER_PREFIXES: [&str; 11] = [
    "cspell:",
    "kics-scan",
    "markdownlint-",
    "noqa",
    "nosec",
    "nosemgrep",
    "nosonar",
    "pragma:",
    "prettier-ignore",
    FMT_MARK,
    TFLINT_MARK,
];

/// The verbs that follow the name of a tool, as in `trivy:ignore` and `checkov:skip`.
const OTHER_VERBS: [&str; 4] = [":allow", ":disable", ":ignore", ":skip"];

/// The directives of other tools that apply to the next line, but not to any further one.
const NEXT_LINE_DIRECTIVES: [&str; 5] =
    ["tflint-ignore:", "trivy:ignore", "tfsec:ignore", "nosemgrep", "renovate:"];

/// The directives of Checkov, under all its names. They cover the whole block that they are in.
const BLOCK_DIRECTIVES: [&str; 3] = ["checkov:skip", "bridgecrew:skip", "cortex:skip"];

/// The position of a comment in its line.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum CommentPosition {
    /// No code comes before the comment, so it may be code that is commented out.
    OwnLine,
    AfterCode,
}

/// A directive for `rf`. The ranges are in the text of the comment.
#[derive(PartialEq, Eq, Debug)]
pub(crate) struct CommentDirective {
    /// The range from [`MARK`] to the end of the reason.
    pub(crate) range: Range<usize>,
    pub(crate) call: DirectiveCall,
    /// Whether it continues a sentence, as in `# never add rf-lint: allow(style) here`. The author may
    /// then only have mentioned a directive.
    pub(crate) is_in_sentence: bool,
    /// The text to delete in order to remove the directive, or `None` if the comment has no other part.
    pub(crate) removal: Option<Range<usize>>,
}

/// Returns the directives for `rf` in the text of a comment, which must be without its delimiters.
pub(crate) fn find(comment: &str, position: CommentPosition) -> Vec<CommentDirective> {
    if !comment.contains(MARK) {
        return Vec::new();
    }

    let parts = split_into_parts(comment);
    let mut directives = Vec::new();
    for (index, part) in parts.iter().enumerate() {
        if part.is_commented_out(comment, position) {
            break;
        }
        if part.kind != CommentPartKind::OwnDirective {
            continue;
        }

        let previous = parts[..index].last();
        directives.push(CommentDirective {
            range: part.words.clone(),
            call: DirectiveCall::parse(comment, &part.words),
            is_in_sentence: part.continues_sentence(previous),
            removal: part.removal(previous, parts.get(index + 1)),
        });
    }
    directives
}

/// Checks whether a comment has a directive for another tool, such as `trivy:ignore:AVD-AWS-0092`.
pub(crate) fn has_other_directive(comment: &str) -> bool {
    let mut kinds =
        pieces(comment).map(|word| CommentPartKind::starting_with(word.trim_start_matches(SIGNS)));
    kinds
        .any(|kind| matches!(kind, CommentPartKind::OtherDirective | CommentPartKind::FmtDirective))
}

/// Checks whether a comment may suppress diagnostics of `rf` or `tflint` in the next item. The directives for a whole
/// file do not count.
pub(crate) fn applies_to_next_item(comment: &str) -> bool {
    comment.contains("tflint-ignore:") || !comment.split(MARK).skip(1).all(starts_with_file_keyword)
}

/// Checks whether a comment has a directive, for any tool, that would apply to another item if its own were removed.
pub(crate) fn belongs_to_item(comment: &str) -> bool {
    // `kics-scan ignore` is for the file, unlike `kics-scan ignore-line` and `ignore-block`.
    let is_for_file = applies_to_file(comment)
        || parse_skip(comment_text(comment), CommentPosition::OwnLine) == Some(SkipScope::File)
        || (comment.contains("kics-scan") && !comment.contains("ignore-"))
        || comment.contains("cspell:words");
    applies_to_next_item(comment) || (has_other_directive(comment) && !is_for_file)
}

/// Checks whether a comment has one of the [`NEXT_LINE_DIRECTIVES`].
pub(crate) fn applies_to_next_line(comment: &str) -> bool {
    NEXT_LINE_DIRECTIVES.iter().any(|directive| comment.contains(directive))
}

/// Checks whether a comment has one of the [`BLOCK_DIRECTIVES`].
pub(crate) fn covers_block(comment: &str) -> bool {
    BLOCK_DIRECTIVES.iter().any(|directive| comment.contains(directive))
}

/// Checks whether a comment may have a directive of `rf` or `tflint` for the whole file.
pub(crate) fn applies_to_file(comment: &str) -> bool {
    comment.contains("tflint-ignore-file:")
        || comment.split(MARK).skip(1).any(starts_with_file_keyword)
}

fn starts_with_file_keyword(directive: &str) -> bool {
    FILE_KEYWORDS.iter().any(|keyword| directive.trim_start().starts_with(keyword))
}

/// A part of a comment. A new part starts at each directive, delimiter and line.
struct CommentPart {
    kind: CommentPartKind,
    /// The offset of its own `#` or `//`, or else the offset of its first word.
    start: usize,
    /// The range from its first word to its last word.
    words: Range<usize>,
    /// Whether it is the first part of a line of the comment.
    starts_line: bool,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum CommentPartKind {
    /// `rf-lint: allow(deprecated) until May`
    OwnDirective,
    /// `rf-fmt: skip`
    FmtDirective,
    /// `trivy:ignore:AVD-AWS-0092`
    OtherDirective,
    Text,
}

impl CommentPartKind {
    /// Returns the kind of a part whose first word is `word`.
    fn starting_with(word: &str) -> Self {
        if word.starts_with(MARK) {
            return Self::OwnDirective;
        }
        if word.starts_with(FMT_MARK) {
            return Self::FmtDirective;
        }

        let word = word.to_ascii_lowercase();
        let is_for_other_tool = OTHER_PREFIXES.iter().any(|prefix| word.starts_with(prefix))
            || OTHER_VERBS.iter().any(|verb| word.contains(verb));
        if is_for_other_tool { Self::OtherDirective } else { Self::Text }
    }
}

impl CommentPart {
    const fn has_delimiter(&self) -> bool {
        self.start < self.words.start
    }

    fn continues_sentence(&self, previous: Option<&Self>) -> bool {
        !self.has_delimiter() && previous.is_some_and(|part| part.kind == CommentPartKind::Text)
    }

    /// Checks whether the part starts a line that is commented out. A directive in that line was meant for
    /// code that no longer runs.
    fn is_commented_out(&self, comment: &str, position: CommentPosition) -> bool {
        if !self.starts_line {
            return false;
        }

        // # # rf-lint: allow(legacy-index)
        if self.has_delimiter() {
            return true;
        }

        // # value = var.zones.0 # rf-lint: allow(legacy-index)
        let text = &comment[self.words.clone()];
        position == CommentPosition::OwnLine
            && self.kind == CommentPartKind::Text
            && (looks_like_code(text) || is_list_element(text))
    }

    /// Returns the range whose deletion leaves the parts around this one as they are.
    fn removal(&self, previous: Option<&Self>, next: Option<&Self>) -> Option<Range<usize>> {
        match (previous, next) {
            (None, None) => None,
            (Some(previous), None) => Some(previous.words.end..self.words.end),
            // The next part needs a delimiter of its own, since `tflint` reads its rules up to one.
            (Some(_), Some(next)) if !self.has_delimiter() => Some(self.words.start..next.start),
            (_, Some(next)) => Some(self.words.start..next.words.start),
        }
    }
}

/// Splits a comment at its directives, at its `#` and `//`, and at its line breaks.
fn split_into_parts(comment: &str) -> Vec<CommentPart> {
    let mut parts: Vec<CommentPart> = Vec::new();
    for word in read_words(comment) {
        let continues_part =
            word.kind == CommentPartKind::Text && !word.has_delimiter() && !word.starts_line;

        match parts.last_mut() {
            Some(part) if continues_part => part.words.end = word.words.end,
            _ => parts.push(word),
        }
    }
    parts
}

/// Returns each word of a comment as a part of its own, together with the delimiter before it.
fn read_words(comment: &str) -> Vec<CommentPart> {
    let mut words = Vec::new();
    // The offset of a delimiter whose first word has not been reached.
    let mut delimiter = None;
    let mut is_quoted = false;

    for line in comment.lines() {
        let words_before_line = words.len();

        for piece in pieces(line) {
            let word = strip_delimiter(piece);
            if word.len() < piece.len() {
                delimiter.get_or_insert(offset_in(comment, piece));
            }
            if word.is_empty() {
                continue;
            }

            let kind = match CommentPartKind::starting_with(word) {
                // write `# rf-lint: allow(NAME)` above the block
                CommentPartKind::OwnDirective | CommentPartKind::FmtDirective if is_quoted => {
                    CommentPartKind::Text
                }
                kind => kind,
            };
            if opens_or_closes_quote(word) {
                is_quoted = !is_quoted;
            }

            let word_start = offset_in(comment, word);
            words.push(CommentPart {
                kind,
                start: delimiter.take().unwrap_or(word_start),
                words: word_start..word_start + word.len(),
                starts_line: words.len() == words_before_line,
            });
        }
    }
    words
}

fn opens_or_closes_quote(word: &str) -> bool {
    word.matches(['`', '"']).count() % 2 == 1
}

/// Splits a text at spaces, and before a `#` that starts a directive, as in `allow(a)#tfsec:ignore:b`.
fn pieces(text: &str) -> impl Iterator<Item = &str> {
    text.split_whitespace().flat_map(split_before_directives)
}

fn split_before_directives(word: &str) -> Vec<&str> {
    let mut pieces = Vec::new();
    let mut piece_start = 0;
    for (offset, _) in word.match_indices('#') {
        let follows_text = !word[..offset].trim_start_matches('#').is_empty();
        let next_word = word[offset + 1..].split('#').next().unwrap_or_default();
        if follows_text && CommentPartKind::starting_with(next_word) != CommentPartKind::Text {
            pieces.push(&word[piece_start..offset]);
            piece_start = offset;
        }
    }
    pieces.push(&word[piece_start..]);
    pieces
}

/// Returns a word without a `#` or `//` at its start. The number of a ticket, such as `#42`, stays whole.
fn strip_delimiter(word: &str) -> &str {
    match word.strip_prefix('#') {
        Some(rest) if rest.starts_with(|first: char| first.is_ascii_digit()) => word,
        Some(rest) => rest.trim_start_matches('#'),
        None => word.trim_prefix("//"),
    }
}

/// Returns the offset of `part`, which must be a slice of `text`.
fn offset_in(text: &str, part: &str) -> usize {
    text.substr_range(part).expect("a slice of the text").start
}

/// Checks whether a line could be in a list, as `"s3:GetObject",` could. A single word does not count.
fn is_list_element(line: &str) -> bool {
    let is_word = line.trim_end_matches(',').chars().all(char::is_alphanumeric);
    !is_word && Reader::default().read(&format!("list = [{line}]\n")).is_empty()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn directives(comment: &str) -> Vec<&str> {
        let directives = find(comment, CommentPosition::OwnLine);
        directives.into_iter().map(|directive| &comment[directive.range]).collect()
    }

    #[test]
    fn a_directive_ends_where_the_next_part_starts() {
        for (comment, directive) in [
            (" rf-lint: allow(a) why", "rf-lint: allow(a) why"),
            (
                " rf-lint: allow(a) see #42 or https://a.test/b",
                "rf-lint: allow(a) see #42 or https://a.test/b",
            ),
            (" rf-lint: allow(a) why # more", "rf-lint: allow(a) why"),
            (" rf-lint: allow(a) why checkov:skip=CKV_1:why", "rf-lint: allow(a) why"),
            (" trivy:ignore:A #rf-lint: allow(a) // tflint-ignore: b", "rf-lint: allow(a)"),
            (" checkov:skip=CKV_1:why (really) rf-lint: allow(a)", "rf-lint: allow(a)"),
            (" TODO(ops): later, rf-lint: allow(a)", "rf-lint: allow(a)"),
            (" TODO # rf-lint: allow(a)", "rf-lint: allow(a)"),
            ("\n  Words.\n  rf-lint: allow(a) why\n  More words.\n", "rf-lint: allow(a) why"),
        ] {
            assert_eq!(directives(comment), [directive], "{comment}");
        }
    }

    #[test]
    fn quoted_and_commented_out_directives_are_not_found() {
        for comment in [
            " write `rf-lint: allow(a)`",
            " write `# rf-lint: allow(a)` above it",
            "   # rf-lint: allow(a)",
            " # trivy:ignore:A # rf-lint: allow(a)",
            " value = var.zones.0 # rf-lint: allow(a)",
            " \"s3:GetObject\", # rf-lint: allow(a)",
            " var.zones.0 # rf-lint: allow(a)",
            "\nresource \"a\" \"b\" {\n  # rf-lint: allow(a)\n}\n",
        ] {
            assert_eq!(directives(comment), [""; 0], "{comment}");
        }
        assert_eq!(find(" was = 3 # rf-lint: allow(a)", CommentPosition::AfterCode).len(), 1);
    }

    #[test]
    fn removal_keeps_the_other_parts() {
        for (comment, rest) in [
            (" rf-lint: allow(a) why # tflint-ignore: b", " tflint-ignore: b"),
            (" rf-lint: allow(a) why trivy:ignore:A", " trivy:ignore:A"),
            ("rf-lint:allow(a)#tfsec:ignore:b", "tfsec:ignore:b"),
            ("tfsec:ignore:b#rf-lint:allow(a)", "tfsec:ignore:b"),
            (" tflint-ignore: b # rf-lint: allow(a) why", " tflint-ignore: b"),
            (
                " tflint-ignore: b # rf-lint: allow(a) trivy:ignore:A",
                " tflint-ignore: b # trivy:ignore:A",
            ),
            (
                " trivy:ignore:A rf-lint: allow(a) # tflint-ignore: b",
                " trivy:ignore:A # tflint-ignore: b",
            ),
        ] {
            let removal = find(comment, CommentPosition::OwnLine).remove(0).removal;
            let mut comment = comment.to_owned();
            comment.replace_range(removal.expect("other parts"), "");
            assert_eq!(comment, rest);
        }
    }
}
