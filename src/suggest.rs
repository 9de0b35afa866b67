//! Suggestions for misspelled names.

/// Maximum number of candidates that a name is compared with. A file can contain very many names.
pub const MOST: usize = 1000;
/// Maximum length of a name in characters. The time of a comparison is quadratic in it.
const LONGEST: usize = 200;

/// Returns the candidate that is most similar to `word`, or `None` if there is none or several are
/// equally similar.
///
/// Candidates that differ only in case are preferred. Otherwise at most two typos are accepted (a
/// missing, additional, wrong or swapped character), only one in words of three characters, and
/// none in a single character. Duplicate candidates count once. Returns `None` if there are too
/// many candidates or the word is too long.
pub fn similar_name<'c>(word: &str, candidates: &[&'c str]) -> Option<&'c str> {
    let length = word.chars().count();
    if candidates.len() > MOST || length > LONGEST {
        return None;
    }
    // Messages are on one line, so names with line breaks are not suggested.
    let printable = candidates.iter().filter(|candidate| !candidate.contains(char::is_control));
    let near = printable.filter(|candidate| candidate.chars().count().abs_diff(length) <= 2);
    let near: Vec<&'c str> =
        near.copied().filter(|near| has_similar_characters(word, near)).collect();
    let lower = word.to_lowercase();
    let folded: Vec<String> = near.iter().map(|candidate| candidate.to_lowercase()).collect();
    let same = |at: usize| (folded[at] == lower).then_some(0);
    let written = |at: usize| slips(word, near[at]);
    let in_lower = |at: usize| slips(&lower, &folded[at]);
    let ways: [&dyn Fn(usize) -> Option<usize>; 3] = [&same, &written, &in_lower];
    for slips_of in ways {
        let ranked = (0..near.len()).filter_map(|at| Some((slips_of(at)?, near[at])));
        let ranked: Vec<_> = ranked.collect();
        let Some(least) = ranked.iter().map(|(slips, _)| *slips).min() else { continue };
        let mut nearest = ranked.iter().filter(|(slips, _)| *slips == least).map(|(_, name)| *name);
        let first = nearest.next()?;
        return nearest.all(|other| other == first).then_some(first);
    }
    None
}

/// Maximum number of searches for a similar name in a unit. Each takes time in proportion to the size
/// of the unit.
const MAX_SEARCHES: usize = 100;

/// Limit for the searches of one lint in one unit.
#[derive(Default)]
pub(crate) struct Budget(usize);

impl Budget {
    /// Counts a search, and returns whether it is allowed.
    pub(crate) fn spend(&mut self) -> bool {
        self.0 += 1;
        self.0 <= MAX_SEARCHES
    }

    /// Calls [`similar_name`] if another search is allowed.
    pub(crate) fn similar_name<'c>(
        &mut self,
        word: &str,
        candidates: impl Iterator<Item = &'c str>,
    ) -> Option<&'c str> {
        self.spend().then(|| similar_name(word, &candidates.take(MOST + 1).collect::<Vec<_>>()))?
    }
}

/// Checks quickly whether two words can be within two typos: each typo adds and removes at most one
/// character.
fn has_similar_characters(word: &str, other: &str) -> bool {
    let mut counts = [0_i16; 32];
    // The last five bits do not depend on the case of an ASCII letter.
    for (text, change) in [(word, 1), (other, -1)] {
        text.bytes().filter(u8::is_ascii).for_each(|byte| counts[usize::from(byte % 32)] += change);
    }
    counts.iter().map(|count| count.abs()).sum::<i16>() <= 4
}

/// Checks whether two names are only similar in the way that the names of two things of one kind are, such
/// as `zone_a` and `zone_b`, `gke` and `eks`, or `east` and `west`. Neither is then a typo of the other.
pub(crate) fn are_siblings(a: &str, b: &str) -> bool {
    if similar_name(a, &[b]).is_none() {
        return false;
    }

    let digits = |name: &str| name.replace(|c: char| !c.is_ascii_digit(), "");
    if digits(a) != digits(b) {
        return true;
    }

    let (a, b) = (words(a), words(b));
    if a.len() == b.len() {
        return a.iter().zip(&b).any(|(a, b)| are_different_words(a, b));
    }

    // A typo can drop a separator, but not a whole word.
    let (shorter, longer) = if a.len() < b.len() { (a, b) } else { (b, a) };
    longer.starts_with(&shorter) || longer.ends_with(&shorter)
}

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

    let turns_into = |word: &str, other: &str| {
        OPPOSITES.iter().any(|(part, opposite)| {
            word.match_indices(part)
                .any(|(at, _)| [&word[..at], opposite, &word[at + part.len()..]].concat() == other)
        })
    };
    turns_into(a, b) || turns_into(b, a)
}

/// Checks whether one name is the plural of the other. They then rarely stand for the same value.
pub(crate) fn is_plural_of(plural: &str, singular: &str) -> bool {
    match plural.strip_prefix(singular) {
        Some("s") => !singular.ends_with('s'),
        Some("es") => singular.ends_with(['h', 's', 'x']),
        _ => false,
    }
}

/// Splits a name into its words, in lower case.
fn words(name: &str) -> Vec<String> {
    let parts = name.split(|c: char| !c.is_alphanumeric());
    parts.filter(|part| !part.is_empty()).map(str::to_lowercase).collect()
}

/// Returns the help for a misspelled name.
pub fn did_you_mean(name: &str) -> String {
    format!("did you mean `{name}`?")
}

/// Returns the number of typos between the two words, if it is small.
fn slips(word: &str, candidate: &str) -> Option<usize> {
    let word_length = word.chars().count();
    let length = candidate.chars().count();
    let common = word.chars().zip(candidate.chars()).take_while(|(a, b)| a == b);
    let start = common.map(|(c, _)| c.len_utf8()).sum();
    let slips = strsim::damerau_levenshtein(&word[start..], &candidate[start..]);
    let few = match slips {
        0 => true,
        1 => word_length.max(length) > 1,
        2 => word_length.min(length) > 3,
        _ => false,
    };
    few.then_some(slips)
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
        for (written, name, expected) in [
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
            assert_eq!(are_siblings(written, name), expected, "{written}");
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
        let long = "x".repeat(LONGEST + 1);
        assert_eq!(similar_name(&long, &[&format!("{long}y")]), None);
    }

    #[test]
    fn typos_are_counted_in_characters() {
        assert_eq!(similar_name("größe", &["grösse"]), Some("grösse"));
    }
}
