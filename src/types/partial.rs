//! Strings that are known in part, such as `"logs-${var.name}"`.
//!
//! Their text has a *gap* in place of each unknown part: a control character that stands for any text.

use super::value::Type;

/// Maximum length in bytes of a computed string.
pub(super) const MAX_LENGTH: usize = 20 << 10;

/// The gap for a part of which nothing is known.
const UNKNOWN_GAP: char = '\0';

/// Returns whether a character is a gap. The gaps besides [`UNKNOWN_GAP`] stand for directories
/// that have a name in a language, such as `path.module`.
const fn is_gap(character: char) -> bool {
    character < '\u{3}'
}

/// A builder for a string whose parts can be unknown.
pub(super) struct Concatenation {
    /// `None` if nothing is known.
    text: Option<String>,
    has_gaps: bool,
}

impl Concatenation {
    pub(super) const fn new() -> Self {
        Self { text: Some(String::new()), has_gaps: false }
    }

    /// Returns a string that stays unknown, whatever is added to it.
    pub(super) const fn unknown() -> Self {
        Self { text: None, has_gaps: false }
    }

    /// Makes the whole string unknown.
    pub(super) fn make_unknown(&mut self) {
        self.text = None;
    }

    /// Adds known text. The string becomes unknown if it exceeds [`MAX_LENGTH`].
    pub(super) fn push_str(&mut self, part: &str) {
        match &mut self.text {
            Some(text) if text.len() + part.len() <= MAX_LENGTH => text.push_str(part),
            _ => self.make_unknown(),
        }
    }

    /// Adds a string value, or a gap if its text is unknown.
    pub(super) fn push(&mut self, part: &Type) {
        self.has_gaps |= part.as_str().is_none();
        match part.text() {
            Some(text) => self.push_str(text),
            None => self.push_str(UNKNOWN_GAP.encode_utf8(&mut [0])),
        }
    }

    /// Returns the string: constant, known in part, or unknown if it consists only of unknown gaps.
    pub(super) fn finish(self) -> Type {
        match self.text {
            Some(text) if !self.has_gaps => Type::string(text),
            Some(text) if text.contains(|character| character != UNKNOWN_GAP) => {
                Type::partial(&text)
            }
            _ => Type::STRING,
        }
    }
}

impl Type {
    /// Returns an unknown string that is not `null`.
    pub(crate) fn some_string() -> Self {
        Self::partial(UNKNOWN_GAP.encode_utf8(&mut [0]))
    }

    /// Returns the text of a string that is known in part, with its gaps.
    pub(super) fn as_partial(&self) -> Option<&str> {
        self.text().filter(|_| !self.is_constant())
    }

    /// Replaces the gap `directory` by an unknown gap, in all strings of the value.
    pub(crate) fn without_directory(&self, directory: &str) -> Self {
        match self.as_partial() {
            Some(text) => {
                Self::partial(&text.replace(directory, UNKNOWN_GAP.encode_utf8(&mut [0])))
                    .marked(self.marks())
            }
            None if self.is_constant() || !self.is_present() => self.clone(),
            None => self.map_parts(|part| part.without_directory(directory)),
        }
    }

    /// Returns the text of a string if it names one file: it is constant, or only has a gap for the
    /// directory at its start.
    pub(crate) fn as_path(&self) -> Option<&str> {
        let text = self.text()?;
        if self.is_constant() {
            return Some(text);
        }

        let has_unknown_part = text.starts_with(UNKNOWN_GAP) || text.chars().skip(1).any(is_gap);
        if has_unknown_part { None } else { Some(text) }
    }
}

/// Returns the known parts of a text with gaps, in order. The first and the last can be empty.
pub(crate) fn known_parts(partial: &str) -> impl DoubleEndedIterator<Item = &str> {
    partial.split(is_gap)
}

/// Checks whether the gaps of `partial` can be filled so that it is `text`.
pub(crate) fn may_equal(partial: &str, text: &str) -> bool {
    let mut parts = known_parts(partial);
    let start = parts.next().unwrap_or_default();
    let end = parts.next_back().unwrap_or_default();
    let Some(mut rest) = text.strip_prefix(start).and_then(|rest| rest.strip_suffix(end)) else {
        return false;
    };

    // The other parts have to occur in between, in order.
    for part in parts {
        let Some((_, after)) = rest.split_once(part) else { return false };
        rest = after;
    }
    true
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;

    #[test]
    fn known_parts_have_to_occur_in_order() {
        assert!(may_equal("a\0-\0z", "a-z"));
        assert!(!may_equal("a\0-\0z", "az"));
        assert!(!may_equal("\0b\0a\0", "ab"));
        assert!(!may_equal("ab\0bc", "abc"));
    }

    proptest! {
        #[test]
        fn a_string_may_equal_what_it_is_a_part_of(
            parts in prop::collection::vec(("[ab-]{0,3}", any::<bool>()), 0..6),
        ) {
            let mut joined = Concatenation::new();
            for (part, is_known) in &parts {
                joined.push(&if *is_known { Type::string(&**part) } else { Type::STRING });
            }
            let whole: String = parts.iter().map(|(part, _)| &**part).collect();
            let joined = joined.finish();
            prop_assert!(joined.as_str().is_none_or(|text| text == whole));
            prop_assert!(joined.as_partial().is_none_or(|text| may_equal(text, &whole)));
        }
    }
}
