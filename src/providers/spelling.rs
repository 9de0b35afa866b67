//! Recognizes misspellings of the names that providers define.

use super::{DefinitionKind, address, builtin};
use crate::suggest::similar_name;

/// Minimum number of letters in a word with an obvious typo. Shorter ones are often abbreviations, like `ssm` and `sms`.
const MIN_WORD_LENGTH: usize = 4;

/// Checks whether `name` is within two typos of the name `intended`.
pub(crate) fn is_misspelled(name: &str, intended: &str) -> bool {
    name.len().abs_diff(intended.len()) <= 2 && similar_name(name, &[intended]).is_some()
}

/// Checks whether `name` is `intended` with two adjacent letters swapped, a letter doubled, or a double letter written
/// once. Providers often add a name that is one edit from an older one, such as its plural, but none of these.
pub(crate) fn is_obvious_typo(name: &str, intended: &str) -> bool {
    if name.len().abs_diff(intended.len()) > 1
        || name.split('_').count() != intended.split('_').count()
    {
        return false;
    }

    let mut differing =
        name.split('_').zip(intended.split('_')).filter(|(word, other)| word != other);
    let (Some((word, intended_word)), None) = (differing.next(), differing.next()) else {
        return false;
    };

    let is_long =
        |word: &str| word.bytes().filter(u8::is_ascii_alphabetic).count() >= MIN_WORD_LENGTH;
    if !is_long(word) || !is_long(intended_word) {
        return false;
    }

    let (word, intended_word) = (word.as_bytes(), intended_word.as_bytes());
    swaps_letters(word, intended_word)
        || doubles_letter(word, intended_word)
        || doubles_letter(intended_word, word)
}

/// Checks whether `word` is `original` with two adjacent letters swapped.
fn swaps_letters(word: &[u8], original: &[u8]) -> bool {
    let start = common_prefix_length(word, original);
    match (&word[start..], &original[start..]) {
        ([first, second, rest @ ..], [original_first, original_second, original_rest @ ..]) => {
            first.is_ascii_alphabetic()
                && second.is_ascii_alphabetic()
                && (first, second, rest) == (original_second, original_first, original_rest)
        }
        _ => false,
    }
}

/// Checks whether `word` is `original` with one letter doubled.
fn doubles_letter(word: &[u8], original: &[u8]) -> bool {
    let start = common_prefix_length(word, original);
    let Some((extra, rest)) = word[start..].split_first() else { return false };
    extra.is_ascii_alphabetic() && word[..start].last() == Some(extra) && rest == &original[start..]
}

fn common_prefix_length(a: &[u8], b: &[u8]) -> usize {
    a.iter().zip(b).take_while(|(a, b)| a == b).count()
}

/// Checks whether any built-in release of the provider at `address` has the name at `path`.
pub(crate) fn is_in_any_release(address: &str, kind: DefinitionKind, path: &[&str]) -> bool {
    builtin::releases(address).iter().any(|release| release.member_at(kind, path).is_some())
}

/// Returns the correct spelling of the first name in `path` that no built-in release has. The path starts with
/// a type such as `aws_instance`, and goes on with its members.
pub(crate) fn corrected_name(kind: DefinitionKind, path: &[&str]) -> Option<String> {
    let (provider_name, _) = path.first()?.split_once('_')?;
    let address = address(provider_name);
    let wrong_index =
        (0..path.len()).find(|&index| !is_in_any_release(&address, kind, &path[..=index]))?;

    let newest = builtin::releases(&address).iter().rfind(|release| !release.is_new_major())?;
    let parent = newest.member_at(kind, &path[..wrong_index]);
    let candidates = match &parent {
        Some(parent) => parent.members().iter().map(|member| &*member.name).collect(),
        None => newest.names(kind),
    };

    candidates
        .into_iter()
        .find(|candidate| is_misspelled(path[wrong_index], candidate))
        .map(str::to_owned)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::providers::SchemaMember;
    use std::collections::{BTreeMap, BTreeSet};

    #[test]
    fn swapped_doubled_and_undoubled_letters_are_obvious_typos() {
        for (name, intended) in [
            ("delay_secnods", "delay_seconds"),
            ("aws_s3_buckett", "aws_s3_bucket"),
            ("nname", "name"),
            ("public_adress", "public_address"),
            ("public_addresss", "public_address"),
        ] {
            assert!(is_obvious_typo(name, intended), "{name}");
        }
    }

    #[test]
    fn other_edits_are_not_obvious_typos() {
        for (name, intended) in [
            ("aws_sns_topics", "aws_sns_topic"),
            ("aws_ssq_queue", "aws_sqs_queue"),
            ("amii", "ami"),
            ("node_pol", "node_pool"),
            ("route35_zone", "route53_zone"),
            ("route533_zone", "route53_zone"),
            ("bucket__name", "bucket_name"),
            ("bucke_tname", "bucket_name"),
            ("buckett_naem", "bucket_name"),
            ("bucket", "bucket"),
        ] {
            assert!(!is_obvious_typo(name, intended), "{name}");
        }
    }

    /// The names in a release, by the kind and the path of their parent.
    type NamesByParent = BTreeMap<String, BTreeSet<String>>;

    fn add_names(parent: &str, member: &SchemaMember, names: &mut NamesByParent) {
        names.entry(parent.to_owned()).or_default().insert(member.name.to_string());

        let path = format!("{parent}.{}", member.name);
        for child in member.members() {
            add_names(&path, child, names);
        }
    }

    #[test]
    #[ignore = "slow: reads every built-in release"]
    fn no_name_that_a_provider_added_is_an_obvious_typo_of_an_older_name() {
        use DefinitionKind::{
            Action, Configuration, Data, Ephemeral, Function, Identity, List, Resource,
        };

        let mut added_count = 0;
        let mut lookalikes = Vec::new();
        for releases in builtin::RELEASES.chunk_by(|a, b| a.address == b.address) {
            let mut earlier = NamesByParent::new();
            for release in releases {
                let mut names = NamesByParent::new();
                for kind in
                    [Resource, Data, Ephemeral, Configuration, Function, Action, List, Identity]
                {
                    for name in release.names(kind) {
                        add_names(kind.noun(), &release.get(kind, name).unwrap(), &mut names);
                    }
                }

                for (parent, siblings) in names {
                    let older = earlier.entry(parent.clone()).or_default();
                    for added in siblings.difference(older).filter(|_| !older.is_empty()) {
                        added_count += 1;
                        if older.iter().any(|name| is_obvious_typo(added, name)) {
                            lookalikes.push(format!("{parent}.{added} in {}", release.version));
                        }
                    }
                    older.extend(siblings);
                }
            }
        }

        assert!(added_count > 20_000, "{added_count}");
        assert_eq!(lookalikes, [""; 0]);
    }
}
