//! Recognizes the comments that mark the start and the end of a part of a file, for an editor or another tool.

use super::document::TokenDocument;
use std::ops::Range;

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
const PAIRS: [[&str; 2]; 11] = [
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
];

const PAIR_COUNT: usize = LEADING_PAIRS.len() + PAIRS.len();

/// For each pair, the first comment of a file that has its start and the last one that has its end.
pub(super) struct MarkerExtents([Extent; PAIR_COUNT]);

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

impl MarkerExtents {
    pub(super) fn find(doc: &TokenDocument) -> Self {
        let mut extents = [Extent::default(); PAIR_COUNT];
        for comment in doc.comments(0..doc.tokens.len()) {
            for (pair, side) in marker_words(doc.token_text(comment)) {
                let extent = &mut extents[pair];
                match side {
                    MarkerSide::Start => extent.first_start = extent.first_start.or(Some(comment)),
                    MarkerSide::End => extent.last_end = Some(comment),
                }
            }
        }
        Self(extents)
    }
}

/// Checks whether a `comment` is a marker whose counterpart is in the file too. Without `# endregion`, the comment
/// `# region of the bucket` is only text.
pub(super) fn is_paired_marker(doc: &TokenDocument, comment: usize) -> bool {
    paired_side(doc, comment).is_some()
}

/// Checks whether a marker among `tokens` has its counterpart elsewhere in the file.
pub(super) fn has_unbalanced_markers(doc: &TokenDocument, tokens: Range<usize>) -> bool {
    let mut open_count = 0_usize;
    for side in doc.comments(tokens).filter_map(|comment| paired_side(doc, comment)) {
        match side {
            MarkerSide::Start => open_count += 1,
            MarkerSide::End if open_count == 0 => return true,
            MarkerSide::End => open_count -= 1,
        }
    }
    open_count > 0
}

fn paired_side(doc: &TokenDocument, comment: usize) -> Option<MarkerSide> {
    marker_words(doc.token_text(comment)).find_map(|(pair, side)| {
        let Extent { first_start, last_end } = doc.marker_extents().0[pair];
        let has_counterpart = match side {
            MarkerSide::Start => last_end? > comment,
            MarkerSide::End => first_start? < comment,
        };
        has_counterpart.then_some(side)
    })
}

/// Returns the index of each pair that has a word in a `comment`, and which of its two words that is.
fn marker_words(comment: &str) -> impl Iterator<Item = (usize, MarkerSide)> {
    let leading = LEADING_PAIRS.iter().map(|pair| pair.map(|word| starts_with_word(comment, word)));
    let others = PAIRS.iter().map(|pair| pair.map(|word| contains_word(comment, word)));

    leading.chain(others).enumerate().flat_map(|(pair, [has_start, has_end])| {
        let start = has_start.then_some((pair, MarkerSide::Start));
        start.into_iter().chain(has_end.then_some((pair, MarkerSide::End)))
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
