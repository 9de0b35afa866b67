//! Recognizes the comments that mark the start and the end of a part of a file, for an editor or another tool.

use crate::fmt::document::TokenDocument;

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

/// Checks whether a `comment` is a marker whose counterpart is in the file too. Without `# endregion`, the comment
/// `# region of the bucket` is only text.
pub(super) fn is_paired_marker(doc: &TokenDocument, comment: usize) -> bool {
    let text_of = |comment: usize| doc.tokens[comment].text(doc.text);

    let is_in_pair = |[start, end]: [&str; 2], has: fn(&str, &str) -> bool| {
        let is_among = |tokens, word| doc.comments(tokens).any(|other| has(text_of(other), word));
        (has(text_of(comment), start) && is_among(comment + 1..doc.tokens.len(), end))
            || (has(text_of(comment), end) && is_among(0..comment, start))
    };

    LEADING_PAIRS.into_iter().any(|pair| is_in_pair(pair, starts_with_word))
        || PAIRS.into_iter().any(|pair| is_in_pair(pair, contains_word))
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
