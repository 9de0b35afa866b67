//! Suggestions for misspelled names.

use crate::text::listed;
use foldhash::fast::FixedState;
use std::hash::BuildHasher;

/// Maximum number of candidates that a name is compared with. A file can contain very many names.
pub(crate) const MOST: usize = 1000;
/// Maximum length of a name in characters. The time of a comparison is quadratic in it.
const MAX_LENGTH: usize = 200;
/// Maximum number of typos in a name that gets a suggestion.
const MAX_TYPOS: usize = 2;

/// Returns the candidate that is most similar to `word`, or `None` if there is none or several are
/// equally similar.
///
/// Candidates that differ only in case are preferred. Otherwise at most two typos are accepted (a
/// missing, additional, wrong or swapped character), only one in words of three characters, and
/// none in a single character. Duplicate candidates count once. Returns `None` if there are too
/// many candidates or the word is too long.
pub(crate) fn similar_name<'c>(word: &str, candidates: &[&'c str]) -> Option<&'c str> {
    let length = word.chars().count();
    if candidates.len() > MOST || length > MAX_LENGTH {
        return None;
    }

    let candidates: Vec<Spelling<'c>> = candidates
        .iter()
        .filter(|candidate| may_be_suggested(candidate, word, length))
        .map(|candidate| Spelling::new(candidate))
        .collect();
    if candidates.is_empty() {
        return None;
    }

    let word = Spelling::new(word);
    for comparison in CaseComparison::IN_ORDER {
        let matches: Vec<SimilarName<'c>> = candidates
            .iter()
            .filter_map(|candidate| comparison.compare(&word, candidate))
            .collect();
        if !matches.is_empty() {
            return unique_best(&matches);
        }
    }
    None
}

/// Returns the few candidates that differ least from `word`, however much that is. Numbers are compared by value.
pub(crate) fn nearest_names<'c>(word: &str, candidates: &[&'c str]) -> Vec<&'c str> {
    const MAX_NEAREST: usize = 4;

    let word: String = word.to_lowercase().chars().take(MAX_LENGTH).collect();
    let distance = |candidate: &str| match (word.parse::<i64>(), candidate.parse()) {
        (Ok(number), Ok(other)) => number.abs_diff(other),
        _ => strsim::levenshtein(&word, &candidate.to_lowercase()) as u64,
    };
    let mut by_distance: Vec<_> = candidates.iter().map(|name| (distance(name), *name)).collect();
    by_distance.sort_by_key(|(distance, _)| *distance);
    by_distance.into_iter().take(MAX_NEAREST).map(|(_, name)| name).collect()
}

/// Returns the pairs of `names` that are one typo apart and aren't [siblings](are_siblings). Each pair starts with its
/// later name, and pairs are in the order of `names`.
pub(crate) fn pairs_with_one_typo<'n>(names: &[&'n str]) -> Vec<(&'n str, &'n str)> {
    // Such names become equal if each loses at most one character, which finds them without comparing all pairs.
    let hasher = FixedState::default();
    let mut variants = Vec::new();
    let mut shortened = String::new();
    for (position, name) in names.iter().enumerate().filter(|(_, name)| name.len() <= MAX_LENGTH) {
        variants.push((hasher.hash_one(name), position));
        for (start, removed) in name.match_indices(|c: char| !c.is_ascii_digit()) {
            shortened.clear();
            shortened.extend([&name[..start], &name[start + removed.len()..]]);
            variants.push((hasher.hash_one(&shortened), position));
        }
    }
    variants.sort_unstable();

    let mut pairs = Vec::new();
    for group in variants.chunk_by(|a, b| a.0 == b.0) {
        for (index, &(_, later)) in group.iter().enumerate() {
            pairs.extend(group[..index].iter().map(|&(_, earlier)| (later, earlier)));
        }
    }
    pairs.sort_unstable();
    pairs.dedup();

    pairs
        .into_iter()
        .map(|(later, earlier)| (names[later], names[earlier]))
        .filter(|(a, b)| a != b && count_typos(a, b) == Some(1) && !are_siblings(a, b))
        .collect()
}

/// Returns the help for a misspelled name.
pub(crate) fn did_you_mean(name: &str) -> String {
    format!("did you mean `{name}`?")
}

/// Returns the few candidates that abbreviate or extend `word`, such as `description` for `desc`, or else `id` for
/// `vpc_id`. That is too weak for a fix.
pub(crate) fn related_names<'c>(word: &str, candidates: &[&'c str]) -> Vec<&'c str> {
    const MIN_PREFIX_LENGTH: usize = 3;
    const MAX_RELATED: usize = 3;
    const NEGATIONS: [&str; 7] = ["not", "no", "false", "never", "except", "exclude", "excluded"];

    if candidates.len() > MOST {
        return Vec::new();
    }

    // `assert_not` is the opposite of `assert`.
    let is_negated = |name: &str| name.split('_').any(|part| NEGATIONS.contains(&part));
    let is_prefix =
        |short: &str, long: &str| short.len() >= MIN_PREFIX_LENGTH && long.starts_with(short);
    let is_part = |short: &str, long: &str| {
        short.split('_').all(|part| long.split('_').any(|other| other == part))
    };
    let select = |holds: fn(&str, &str) -> bool| -> Vec<&'c str> {
        // `kms_key_id` is more than another word for `id`.
        let is_related = |name: &&str| {
            let drops_one_word = word.split('_').count() <= name.split('_').count() + 1;
            let drops_negation = is_negated(word) && !is_negated(name);
            holds(word, name) || (drops_one_word && !drops_negation && holds(name, word))
        };
        candidates.iter().copied().filter(is_related).collect()
    };

    let mut related = select(is_prefix);
    if related.is_empty() {
        related = select(is_part);
    }
    if related.len() > MAX_RELATED { Vec::new() } else { related }
}

/// Returns the help for the [`related_names`] of `word`, if there are any.
pub(crate) fn suggest_related(word: &str, candidates: &[&str]) -> Option<String> {
    let related = related_names(word, candidates);
    (!related.is_empty()).then(|| format!("did you mean {}?", listed(&related, "or")))
}

/// A name, both as it is written and in lower case.
struct Spelling<'a> {
    original: &'a str,
    lowercase: String,
}

impl<'a> Spelling<'a> {
    fn new(name: &'a str) -> Self {
        Self { original: name, lowercase: name.to_lowercase() }
    }
}

/// A candidate that is within a few typos of the misspelled word.
struct SimilarName<'a> {
    name: &'a str,
    typos: usize,
}

/// A way to treat the case of letters when two names are compared.
#[derive(Clone, Copy)]
enum CaseComparison {
    /// The names differ in nothing but case.
    OnlyCaseDiffers,
    /// A letter in the wrong case counts as a typo.
    Sensitive,
    /// A letter in the wrong case does not count.
    Insensitive,
}

impl CaseComparison {
    /// A comparison is only tried if the comparisons before it match no candidate.
    const IN_ORDER: [Self; 3] = [Self::OnlyCaseDiffers, Self::Sensitive, Self::Insensitive];

    fn compare<'c>(self, word: &Spelling<'_>, candidate: &Spelling<'c>) -> Option<SimilarName<'c>> {
        let typos = match self {
            Self::OnlyCaseDiffers if word.lowercase == candidate.lowercase => 0,
            Self::OnlyCaseDiffers => return None,
            Self::Sensitive => count_typos(word.original, candidate.original)?,
            Self::Insensitive => count_typos(&word.lowercase, &candidate.lowercase)?,
        };
        Some(SimilarName { name: candidate.original, typos })
    }
}

/// Returns the name with the fewest typos, unless a different name has equally few.
fn unique_best<'c>(matches: &[SimilarName<'c>]) -> Option<&'c str> {
    let best = matches.iter().min_by_key(|similar| similar.typos)?;
    let is_tied = matches.iter().any(|other| other.typos == best.typos && other.name != best.name);
    if is_tied { None } else { Some(best.name) }
}

/// Rules out most candidates quickly. `word_length` is the number of characters in `word`.
fn may_be_suggested(candidate: &str, word: &str, word_length: usize) -> bool {
    // Messages are on one line, so names with line breaks are not suggested.
    !candidate.contains(char::is_control)
        && candidate.chars().count().abs_diff(word_length) <= MAX_TYPOS
        && has_similar_characters(word, candidate)
}

/// Checks quickly whether two words can be within [`MAX_TYPOS`]: each typo adds and removes at most one
/// character.
fn has_similar_characters(word: &str, candidate: &str) -> bool {
    // The last five bits do not depend on the case of an ASCII letter.
    let bucket = |byte: u8| usize::from(byte % 32);

    let mut surplus = [0_i16; 32];
    for byte in word.bytes().filter(u8::is_ascii) {
        surplus[bucket(byte)] += 1;
    }
    for byte in candidate.bytes().filter(u8::is_ascii) {
        surplus[bucket(byte)] -= 1;
    }

    let differences: u16 = surplus.iter().map(|count| count.unsigned_abs()).sum();
    usize::from(differences) <= 2 * MAX_TYPOS
}

/// Returns the number of typos between two words, if it is small for their length.
fn count_typos(word: &str, candidate: &str) -> Option<usize> {
    // Skipping the common prefix only saves time.
    let common_prefix = word.chars().zip(candidate.chars()).take_while(|(a, b)| a == b);
    let start = common_prefix.map(|(character, _)| character.len_utf8()).sum();
    let typos = strsim::damerau_levenshtein(&word[start..], &candidate[start..]);

    let word_length = word.chars().count();
    let candidate_length = candidate.chars().count();
    let is_plausible = match typos {
        0 => true,
        1 => word_length.max(candidate_length) > 1,
        MAX_TYPOS => word_length.min(candidate_length) > 3,
        _ => false,
    };
    if is_plausible { Some(typos) } else { None }
}

/// Maximum number of searches for a similar name in a unit. Each takes time in proportion to the size
/// of the unit.
const MAX_SEARCHES: usize = 100;

/// Limit for the searches of one lint in one unit.
#[derive(Default)]
pub(crate) struct SuggestionBudget {
    searches: usize,
}

impl SuggestionBudget {
    /// Counts a search, and returns whether it is allowed.
    pub(crate) fn spend(&mut self) -> bool {
        self.searches += 1;
        !self.is_spent()
    }

    /// Checks whether the last search was refused.
    pub(crate) const fn is_spent(&self) -> bool {
        self.searches > MAX_SEARCHES
    }

    /// Calls [`similar_name`] if another search is allowed.
    pub(crate) fn similar_name<'c>(
        &mut self,
        word: &str,
        candidates: impl Iterator<Item = &'c str>,
    ) -> Option<&'c str> {
        if !self.spend() {
            return None;
        }

        // One candidate above the limit is enough to show that there are too many.
        let candidates: Vec<_> = candidates.take(MOST + 1).collect();
        similar_name(word, &candidates)
    }
}

/// Checks whether two names are only similar in the way that the names of two things of one kind are, such
/// as `zone_a` and `zone_b`, `gke` and `eks`, or `east` and `west`. Neither is then a typo of the other.
pub(crate) fn are_siblings(a: &str, b: &str) -> bool {
    if similar_name(a, &[b]).is_none() {
        return false;
    }

    // `determinate` and `indeterminate`
    let is_opposite = |name: &str, other: &str| {
        ["in", "un"].iter().any(|prefix| name.strip_prefix(prefix) == Some(other))
    };
    if is_opposite(a, b) || is_opposite(b, a) {
        return true;
    }

    let digits = |name: &str| name.replace(|c: char| !c.is_ascii_digit(), "");
    if digits(a) != digits(b) {
        return true;
    }

    let a_words = words(a);
    let b_words = words(b);
    if a_words.len() == b_words.len() {
        return a_words.iter().zip(&b_words).any(|(a, b)| are_different_words(a, b));
    }

    // A typo can drop a separator, but not a whole word.
    let (shorter, longer) =
        if a_words.len() < b_words.len() { (a_words, b_words) } else { (b_words, a_words) };
    longer.starts_with(&shorter) || longer.ends_with(&shorter)
}

/// Checks whether two similar words mean different things, so that neither is a typo of the other.
fn are_different_words(a: &str, b: &str) -> bool {
    /// Maximum length of a word in which each letter tells it from another word.
    const SHORT_WORD: usize = 3;
    /// Words that only differ by an added letter.
    const PAIRS: [(&str, &str); 4] =
        [("async", "sync"), ("asymmetric", "symmetric"), ("http", "https"), ("mtls", "tls")];

    let has_other_letter = a.len() == b.len() && !a.chars().all(|letter| b.contains(letter));
    let has_other_start = a.chars().next() != b.chars().next();
    may_be_opposites(a, b)
        || PAIRS.contains(&(a.min(b), a.max(b)))
        || (has_other_letter && a.len() <= SHORT_WORD)
        || (has_other_start && strsim::damerau_levenshtein(a, b) > 1)
}

/// Checks whether two words only differ in a part that reverses a meaning, as `urlencode` and `urldecode` do.
fn may_be_opposites(a: &str, b: &str) -> bool {
    turns_into_opposite(a, b) || turns_into_opposite(b, a)
}

/// Checks whether replacing one part of `word` with its opposite gives `other`.
fn turns_into_opposite(word: &str, other: &str) -> bool {
    const OPPOSITES: [(&str, &str); 10] = [
        ("en", "de"),
        ("in", "de"),
        ("in", "ex"),
        ("im", "ex"),
        ("in", "e"),
        ("min", "max"),
        ("un", ""),
        ("no", ""),
        ("off", "on"),
        ("east", "west"),
    ];

    for (part, opposite) in OPPOSITES {
        for (start, _) in word.match_indices(part) {
            let replaced = [&word[..start], opposite, &word[start + part.len()..]].concat();
            if replaced == other {
                return true;
            }
        }
    }
    false
}

/// Checks whether `plural` is the plural of `singular`. Two such names rarely stand for the same value.
pub(crate) fn is_plural_of(plural: &str, singular: &str) -> bool {
    match plural.strip_prefix(singular) {
        Some("s") => !singular.ends_with('s'),
        Some("es") => singular.ends_with(['h', 's', 'x']),
        _ => false,
    }
}

/// Splits a name into its words, in lower case.
fn words(name: &str) -> Vec<String> {
    name.split(|c: char| !c.is_alphanumeric())
        .filter(|part| !part.is_empty())
        .map(str::to_lowercase)
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_with_line_breaks_are_not_suggested() {
        assert_eq!(similar_name("listener", &["list\ner"]), None);
        assert_eq!(similar_name("listener", &["list\ner", "listner"]), Some("listner"));
    }

    #[test]
    fn siblings_are_told_from_typos() {
        for (word, name, expected) in [
            ("regoin", "region", false),
            ("vcp_id", "vpc_id", false),
            ("subnet_id", "subnet_ids", false),
            ("subnetid", "subnet_id", false),
            ("egion", "region", false),
            ("name", "arn", false),
            ("Web", "web", false),
            ("gke_config", "eks_config", true),
            ("zone_a", "zone_b", true),
            ("zone_a", "zone", true),
            ("subnet1", "subnet2", true),
            ("us_east", "us_west", true),
            ("ingress", "egress", true),
            ("urldecode", "urlencode", true),
            ("base64gunzip", "base64gzip", true),
            ("lengthmin", "lengthmax", true),
            ("jsonencod", "jsonencode", false),
        ] {
            assert_eq!(are_siblings(word, name), expected, "{word}");
        }
    }

    #[test]
    fn case_is_ignored() {
        let near = |word| similar_name(word, &["GET", "Post", "DELETE"]);
        assert_eq!(near("get"), Some("GET"));
        assert_eq!(near("POST"), Some("Post"));
        assert_eq!(near("delte"), Some("DELETE"));
        assert_eq!(near("patch"), None);
        assert_eq!(similar_name("abcd", &["ABCD", "AbCD"]), None);
        assert_eq!(similar_name("AA", &["aa", "bb"]), Some("aa"));
        assert_eq!(similar_name("ON_NULL", &["on_null", "on_empty"]), Some("on_null"));
        assert_eq!(similar_name("Disclos", &["disclose", "dialects"]), Some("disclose"));
    }

    #[test]
    fn names_with_up_to_two_typos_are_suggested() {
        assert_eq!(similar_name("inclde", &["exclude", "include"]), Some("include"));
        assert_eq!(similar_name("ordre", &["order", "literals"]), Some("order"));
        assert_eq!(similar_name("oredrs", &["order", "literals"]), Some("order"));
    }

    #[test]
    fn names_with_three_typos_are_not_suggested() {
        assert_eq!(similar_name("ord", &["ordering"]), None);
        assert_eq!(similar_name("abcxyz", &["abcdef"]), None);
    }

    #[test]
    fn most_similar_name_is_suggested() {
        assert_eq!(similar_name("vai", &["as", "to", "via"]), Some("via"));
        assert_eq!(similar_name("tos", &["as", "to", "via"]), Some("to"));
        assert_eq!(similar_name("xclude", &["exclude", "include"]), Some("exclude"));
    }

    #[test]
    fn equally_similar_names_are_not_suggested() {
        assert_eq!(similar_name("clude", &["xclude", "yclude"]), None);
        assert_eq!(similar_name("clude", &["xclude", "xclude"]), Some("xclude"));
    }

    #[test]
    fn completely_different_short_names_are_not_suggested() {
        assert_eq!(similar_name("ab", &["cd"]), None);
        assert_eq!(similar_name("", &["a"]), None);
        assert_eq!(similar_name("", &["ab"]), None);
        assert_eq!(similar_name("x", &["as"]), None);
        assert_eq!(similar_name("s", &["as", "to"]), Some("as"));
        assert_eq!(similar_name("tags", &["as", "to"]), None);
    }

    #[test]
    fn too_many_or_too_long_names_are_not_compared() {
        let many: Vec<String> = (1..MOST).map(|n| n.to_string()).collect();
        let mut many: Vec<&str> = many.iter().map(String::as_str).collect();
        many.push("include");
        assert_eq!(similar_name("inclde", &many), Some("include"));
        many.push("exclude");
        assert_eq!(similar_name("inclde", &many), None);
        let long = "x".repeat(MAX_LENGTH + 1);
        assert_eq!(similar_name(&long, &[&format!("{long}y")]), None);
    }

    #[test]
    fn typos_are_counted_in_characters() {
        assert_eq!(similar_name("größe", &["grösse"]), Some("grösse"));
    }
}
