//! Strings that are known in part, such as `"logs-${var.name}"`.
//!
//! Their text has a *gap* in place of each unknown part: a control character that stands for any text. The
//! text of the example is `logs-\0`.

use super::Type;

/// Maximum length in bytes of a computed string.
pub(crate) const MAX_LENGTH: usize = 16 * Type::MAX_WEIGHT;

/// The gap for a part of which nothing is known.
pub(crate) const UNKNOWN_GAP: char = '\0';

/// The gap for one field of an ARN, such as the region. It never stands for a text that contains `:`.
pub(crate) const FIELD_GAP: char = '\u{3}';

/// The gap for `path.module`.
pub(crate) const MODULE_GAP: char = '\u{1}';

/// The gap for `path.root`.
pub(crate) const ROOT_GAP: char = '\u{2}';

/// The gaps for the `path.module` of each module in a chain of calls, starting with the outermost. A path that is
/// passed through more calls is unknown.
pub(crate) const CALLER_GAPS: [char; 5] = ['\u{4}', '\u{5}', '\u{6}', '\u{7}', '\u{8}'];

/// A text that consists of one [`UNKNOWN_GAP`].
pub(crate) const UNKNOWN_TEXT: &str = "\0";

/// A text that consists of one [`FIELD_GAP`].
pub(crate) const ONE_FIELD: &str = "\u{3}";

/// The ARN of a bucket, with a field for the partition and one for the name.
pub(crate) const BUCKET_ARN: &str = "arn:\u{3}:s3:::\u{3}";

/// Any other ARN.
pub(crate) const SOME_ARN: &str = "arn:\0";

/// Checks whether a character stands for an unknown part. All gaps come before the tab.
pub(crate) const fn is_gap(character: char) -> bool {
    character < '\t'
}

/// A builder for a string whose parts can be unknown.
pub(crate) struct Concatenation {
    text: String,
    has_gaps: bool,
    /// Whether the text has reached [`MAX_LENGTH`].
    is_full: bool,
}

impl Default for Concatenation {
    fn default() -> Self {
        // This is enough for most names and ARNs, so that the text need not grow several times.
        Self { text: String::with_capacity(128), has_gaps: false, is_full: false }
    }
}

impl Concatenation {
    pub(crate) const fn is_full(&self) -> bool {
        self.is_full
    }

    /// Adds known text.
    pub(crate) fn push_str(&mut self, part: &str) {
        self.is_full |= self.text.len() + part.len() > MAX_LENGTH;
        if !self.is_full {
            self.text.push_str(part);
        }
    }

    /// Adds a string value, or a gap if its text is unknown.
    pub(crate) fn push(&mut self, part: &Type) {
        self.has_gaps |= part.as_str().is_none();
        match part.text() {
            Some(text) => self.push_str(text),
            None => self.push_str(UNKNOWN_GAP.encode_utf8(&mut [0])),
        }
    }

    /// Returns the string: constant, known in part, or unknown if it consists only of unknown gaps.
    pub(crate) fn finish(self) -> Type {
        if self.is_full {
            Type::TOO_LARGE
        } else if !self.has_gaps {
            Type::string(self.text)
        } else if self.text.contains(|character| character != UNKNOWN_GAP) {
            Type::partial(&self.text)
        } else {
            Type::STRING.not_null()
        }
    }
}

impl Type {
    /// Returns an unknown string that is not `null`.
    pub(crate) fn some_string() -> Self {
        Self::gap(UNKNOWN_GAP)
    }

    /// Returns a string that consists of one gap.
    pub(crate) fn gap(gap: char) -> Self {
        Self::partial(gap.encode_utf8(&mut [0]))
    }

    /// Returns the text of a string that is known in part, with its gaps.
    pub(crate) fn as_partial(&self) -> Option<&str> {
        if self.is_constant() { None } else { self.text() }
    }

    /// Checks whether this is an unknown string whose start is known, such as `"db://${var.host}"`.
    pub(crate) fn has_known_prefix(&self) -> bool {
        self.as_partial().is_some_and(|text| !text.starts_with(UNKNOWN_GAP))
    }

    /// Replaces a gap by another gap in all strings of the value.
    pub(crate) fn replace_gap(&self, old: char, new: char) -> Self {
        if !self.has_gap(old) {
            return self.clone();
        }

        match self.as_partial() {
            Some(text) => {
                Self::partial(&text.replace(old, new.encode_utf8(&mut [0]))).marked(self.marks())
            }
            None => self.map_parts(|part| part.replace_gap(old, new)),
        }
    }

    /// Checks whether any string in the value has this gap.
    pub(crate) fn has_gap(&self, gap: char) -> bool {
        match self.as_partial() {
            Some(text) => text.contains(gap),
            None => !self.is_constant() && self.parts().any(|part| part.has_gap(gap)),
        }
    }

    /// Returns the text of a string if it names one file: it is constant, or its only gap is a directory at
    /// the start, as in `"${path.module}/policy.json"`.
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

    let Some(after_start) = text.strip_prefix(start) else { return false };
    let Some(mut rest) = after_start.strip_suffix(end) else { return false };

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
            let mut joined = Concatenation::default();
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
