//! Recognizes the comments that mark the start and the end of a part of a file, for an editor or another tool.
//!
//! Most markers come in pairs, like `#region` and `#endregion`. A [lone marker](is_lone_marker) needs no counterpart.

use super::document::TokenDocument;
use super::gap::line_end;
use crate::syntax::comments::{comment_text, looks_like_code, strip_delimiters};
use crate::syntax::document::Document;
use crate::syntax::tags::{has_only_tags, starts_with_statement};
use foldhash::HashMap;
use std::iter::zip;
use std::ops::Range;
use std::sync::LazyLock;

/// The first words of the two comments of a pair.
const LEADING_PAIRS: [[&str; 2]; 7] = [
    ["region", "endregion"],
    ["Region", "EndRegion"],
    ["REGION", "ENDREGION"],
    ["BEGIN", "END"],
    ["Begin", "End"],
    ["START", "END"],
    ["tag::", "end::"],
];

/// The texts that the two comments of a pair have anywhere.
const PAIRS: [[&str; 2]; 12] = [
    ["[START", "[END"],
    ["[start:", "[end:"],
    ["<editor-fold", "</editor-fold"],
    ["{{{", "}}}"],
    [">>>", "<<<"],
    [":off", ":on"],
    [":disable", ":enable"],
    [":start", ":end"],
    [":begin", ":end"],
    ["-start", "-end"],
    ["keep-sorted start", "keep-sorted end"],
    ["LINT.IfChange", "LINT.ThenChange"],
];

/// The phrases with which a comment divides a file, in lowercase.
const DIVIDING_PHRASES: [&str; 2] = ["above this line", "below this line"];

/// All pairs as they are spelled above, and then in lowercase.
static PAIR_WORDS: LazyLock<[Vec<[String; 2]>; 2]> = LazyLock::new(|| {
    [str::to_owned, str::to_ascii_lowercase]
        .map(|spell| LEADING_PAIRS.iter().chain(&PAIRS).map(|pair| pair.map(spell)).collect())
});

/// For each pair, the first comment of a file that has its start and the last one that has its end.
pub(super) struct MarkerExtents(HashMap<MarkerPair, Extent>);

/// What the two comments of a pair have in common. An index counts [`LEADING_PAIRS`] and then [`PAIRS`].
#[derive(PartialEq, Eq, Hash)]
enum MarkerPair {
    Exact(usize),
    InAnyCase(usize),
    /// `<name>` and `</name>`
    Tag(String),
}

#[derive(Clone, Copy, Default)]
struct Extent {
    first_start: Option<usize>,
    last_end: Option<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum MarkerSide {
    Start,
    End,
}

/// How sure it is that a comment with a counterpart only marks a range.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum MarkerKind {
    /// It's spelled as tools spell it, like `# BEGIN` or `#region`.
    Conventional,
    /// It may also be about the item below it, like `# start the agent` in a file with `# end of agents`.
    Informal,
}

impl MarkerExtents {
    pub(super) fn find(doc: &TokenDocument) -> Self {
        let mut extents = HashMap::<_, Extent>::default();
        for comment in doc.comments(0..doc.tokens.len()) {
            for (pair, side) in marker_words(doc.token_text(comment)) {
                let extent = extents.entry(pair).or_default();
                match side {
                    MarkerSide::Start => extent.first_start = extent.first_start.or(Some(comment)),
                    MarkerSide::End => extent.last_end = Some(comment),
                }
            }
        }
        Self(extents)
    }
}

/// Returns the kind of a `comment` that is a marker whose counterpart is in the file too. Without `# endregion`, the
/// comment `# region of the bucket` is only text.
pub(super) fn marker_kind(doc: &TokenDocument, comment: usize) -> Option<MarkerKind> {
    Some(match paired_word(doc, comment)? {
        (MarkerPair::Exact(_), _) => MarkerKind::Conventional,
        (MarkerPair::InAnyCase(_) | MarkerPair::Tag(_), _) => MarkerKind::Informal,
    })
}

pub(super) fn is_paired_marker(doc: &TokenDocument, comment: usize) -> bool {
    paired_word(doc, comment).is_some()
}

/// Checks for a `comment` whose own position matters. A template engine reads its tags in comments too:
///
/// ```hcl
/// # {% if debug %} only in staging
/// # DO NOT EDIT BELOW THIS LINE
/// ```
pub(super) fn is_lone_marker(doc: &TokenDocument, comment: usize) -> bool {
    let content = comment_text(doc.token_text(comment));
    let has_phrase = |phrase: &&str| {
        let mut parts = content.as_bytes().windows(phrase.len());
        parts.any(|part| part.eq_ignore_ascii_case(phrase.as_bytes()))
    };
    has_only_tags(content)
        || starts_with_statement(content)
        || DIVIDING_PHRASES.iter().any(has_phrase)
}

/// Checks for a [lone marker](is_lone_marker) between the token `start` and an `item`, or at the end of its last line.
pub(super) fn has_lone_marker_beside(doc: &TokenDocument, start: usize, item: usize) -> bool {
    let tokens = doc.outline.item(item).tokens();
    let after = tokens.end..line_end(doc, tokens.end);
    let mut comments = doc.comments(start..tokens.start).chain(doc.comments(after));
    comments.any(|comment| is_lone_marker(doc, comment))
}

/// Returns the indexes of all paired and lone markers among the tokens of a `document`.
pub(crate) fn range_markers(document: Document<'_>) -> Vec<usize> {
    let Document::Native { text, tokens, outline } = document else { return Vec::new() };
    let doc = TokenDocument::of_parts(text, tokens, outline);
    doc.comments(0..tokens.len())
        .filter(|&comment| is_paired_marker(&doc, comment) || is_lone_marker(&doc, comment))
        .collect()
}

/// Checks whether a marker among `tokens` has its counterpart elsewhere in the file.
pub(super) fn has_unbalanced_markers(doc: &TokenDocument, tokens: Range<usize>) -> bool {
    let mut open_count = 0_usize;
    for (_, side) in doc.comments(tokens).filter_map(|comment| paired_word(doc, comment)) {
        match side {
            MarkerSide::Start => open_count += 1,
            MarkerSide::End if open_count == 0 => return true,
            MarkerSide::End => open_count -= 1,
        }
    }
    open_count > 0
}

fn paired_word(doc: &TokenDocument, comment: usize) -> Option<(MarkerPair, MarkerSide)> {
    // Fast path: most files have no markers.
    let MarkerExtents(extents) = doc.marker_extents();
    if extents.is_empty() {
        return None;
    }

    marker_words(doc.token_text(comment)).into_iter().find(|(pair, side)| {
        let Extent { first_start, last_end } = extents[pair];
        match side {
            MarkerSide::Start => last_end.is_some_and(|end| end > comment),
            MarkerSide::End => first_start.is_some_and(|start| start < comment),
        }
    })
}

/// Returns each pair that has a word in a `comment`, and which of its two words that is. Exact spellings come first.
fn marker_words(comment: &str) -> Vec<(MarkerPair, MarkerSide)> {
    let exact = listed_words(comment, &PAIR_WORDS[0]);
    let mut words: Vec<_> = exact.map(|(index, side)| (MarkerPair::Exact(index), side)).collect();

    // # start_time = "08:00"
    if !looks_like_code(comment) {
        let lowercase = comment.to_ascii_lowercase();
        // `# [END mail]` belongs to `# [START mail]`, and doesn't make a marker of `# Begin with the port.`
        let has_own_pair = words
            .iter()
            .any(|(pair, _)| matches!(pair, MarkerPair::Exact(i) if *i >= LEADING_PAIRS.len()));
        let in_any_case = listed_words(&lowercase, &PAIR_WORDS[1])
            .filter(|&(index, _)| !has_own_pair || index >= LEADING_PAIRS.len());
        words.extend(in_any_case.map(|(index, side)| (MarkerPair::InAnyCase(index), side)));
    }

    let content = strip_delimiters(comment).1.trim();
    if let Some(tag) = content.strip_circumfix('<', '>') {
        let side = if tag.starts_with('/') { MarkerSide::End } else { MarkerSide::Start };
        words.push((MarkerPair::Tag(tag.trim_prefix('/').to_ascii_lowercase()), side));
    }
    words
}

/// Returns the index and the side of each of the `pairs` that has a word in a `comment`.
fn listed_words(comment: &str, pairs: &[[String; 2]]) -> impl Iterator<Item = (usize, MarkerSide)> {
    pairs.iter().enumerate().flat_map(move |(index, words)| {
        let has_word = if index < LEADING_PAIRS.len() { starts_with_word } else { contains_word };
        zip(words, [MarkerSide::Start, MarkerSide::End])
            .filter(move |(word, _)| has_word(comment, word))
            .map(move |(_, side)| (index, side))
    })
}

fn starts_with_word(comment: &str, word: &str) -> bool {
    let text = comment.trim_start_matches(|c: char| !c.is_alphanumeric());
    text.strip_prefix(word).is_some_and(|rest| ends_word(word, rest))
}

fn contains_word(comment: &str, word: &str) -> bool {
    comment.split_once(word).is_some_and(|(_, rest)| ends_word(word, rest))
}

/// Checks that the `rest` of a comment does not continue a word, as `point` continues `End`.
fn ends_word(word: &str, rest: &str) -> bool {
    !word.ends_with(char::is_alphabetic) || !rest.starts_with(char::is_alphabetic)
}
