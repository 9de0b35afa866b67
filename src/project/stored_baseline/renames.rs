//! Keeps an entry working after a schema's rename, by computing the keys that a diagnostic has under other names.
//!
//! An entry spells out its item, like `server.public.bind`, but only has hashes of its source, message, place, and subjects.
//! So each of these texts is tried with other names, until its hash is one that the entries of the item have.

use super::BaselineKey;
use super::key::{MAX_LENGTH, hash, public_source};
use super::place::{IDENTIFYING_ATTRIBUTES, find_places};
use crate::diagnostic::{Diagnostic, Level};
use crate::schema::aliases::RenamedNames;
use crate::span::Span;
use crate::syntax::document::Document;
use crate::text::is_name_part;
use foldhash::{HashMap, HashSet};
use indexmap::{IndexMap, IndexSet};
use std::iter::{self, zip};

/// Maximum number of ways in which the names in one text are combined.
const MAX_COMBINATIONS: usize = 64;

/// A file whose schema has aliases.
pub(crate) struct RenamedFile<'a> {
    pub(crate) document: Document<'a>,
    pub(crate) names: &'a RenamedNames,
    /// The spans of the sensitive values, in order.
    pub(crate) sensitive: &'a [Span],
}

/// All hashes in the entries for one item, by each way in which they spell that item.
type StoredHashes<'e> = IndexMap<&'e str, HashSet<&'e str>>;

impl RenamedFile<'_> {
    /// Returns the `keys` of the `diagnostics` with the names that the `entries` have. There are several lists if these
    /// spell one item in several ways.
    pub(crate) fn keys_with_stored_names(
        &self,
        keys: &[Option<BaselineKey>],
        diagnostics: &[(Level, Diagnostic)],
        entries: &[&BaselineKey],
    ) -> Vec<Vec<Option<BaselineKey>>> {
        let mut stored = HashMap::<_, StoredHashes<'_>>::default();
        for entry in entries {
            let subjects = entry.subjects.iter().flatten();
            let hashes = subjects.chain([&entry.source, &entry.message]).map(String::as_str);
            let spellings = stored.entry(self.identity(entry)).or_default();
            spellings.entry(&entry.item).or_default().extend(hashes);
        }

        let places = self.possible_places(diagnostics);
        let mut lists = Vec::new();
        for (index, (key, (_, diagnostic))) in zip(keys, diagnostics).enumerate() {
            let Some(key) = key else { continue };
            let Some(spellings) = stored.get(&self.identity(key)) else { continue };

            for (list, (item, hashes)) in spellings.iter().take(MAX_COMBINATIONS).enumerate() {
                if list == lists.len() {
                    lists.push(vec![None; keys.len()]);
                }
                let places = places.iter().map(|places| places[index].as_str());
                let key = BaselineKey { item: (*item).to_owned(), ..key.clone() };
                lists[list][index] = Some(self.with_stored_hashes(key, diagnostic, places, hashes));
            }
        }
        lists
    }

    /// Returns the lint and the item of a key, in a form that is the same for all names of that item.
    fn identity<'k>(&'k self, key: &'k BaselineKey) -> (&'k str, Vec<&'k str>) {
        let unify = |name| self.names.synonyms(name).first().map_or(name, String::as_str);
        (&key.lint, key.item.split('.').map(unify).collect())
    }

    /// Returns the places of the `diagnostics` for each naming of the attributes that identify a block. After a rename of
    /// `key_file` to `key`, its value is a part of the place.
    fn possible_places(&self, diagnostics: &[(Level, Diagnostic)]) -> Vec<Vec<String>> {
        let offsets: Vec<u32> = diagnostics.iter().map(|(_, found)| found.span.start).collect();
        let places_with =
            |renames: &_| find_places(self.document, &offsets, self.sensitive, renames);

        let groups = self.groups_of(IDENTIFYING_ATTRIBUTES);
        let mut places = vec![places_with(&HashMap::default())];
        if !groups.is_empty() {
            places
                .extend(combinations(&groups).iter().map(|it| places_with(&renames(&groups, it))));
        }
        places
    }

    /// Gives each field of a `key` one of the stored `hashes`, if its text has that under other names.
    fn with_stored_hashes<'p>(
        &self,
        mut key: BaselineKey,
        diagnostic: &Diagnostic,
        places: impl Iterator<Item = &'p str>,
        hashes: &HashSet<&str>,
    ) -> BaselineKey {
        let adopt = |field: &mut String, text: &str| {
            if !hashes.contains(field.as_str())
                && let Some(stored) = self.hashes_of(text).find(|it| hashes.contains(it.as_str()))
            {
                *field = stored;
            }
        };

        adopt(
            &mut key.source,
            public_source(diagnostic.span, self.document.text(), self.sensitive),
        );
        adopt(&mut key.message, &diagnostic.message);
        if let Some([place, subjects @ ..]) = key.subjects.as_deref_mut() {
            for text in places {
                adopt(place, text);
            }
            for (subject, text) in zip(subjects, diagnostic.subjects()) {
                adopt(subject, text);
            }
        }
        key
    }

    /// Returns the hashes of a `text` with other names for its words.
    fn hashes_of<'t>(&'t self, text: &'t str) -> impl Iterator<Item = String> {
        // A hash ignores what separates the words.
        let words = text.split(|c: char| c.is_ascii() && !is_name_part(c));
        let words: Vec<&str> = words.filter(|word| !word.is_empty()).take(MAX_LENGTH).collect();

        // Usually, a name has changed everywhere.
        let groups = self.groups_of(words.iter().copied());
        let mut spellings: Vec<String> = Vec::new();
        for names in combinations(&groups) {
            let renames = renames(&groups, &names);
            spellings.push(words.iter().map(|word| *renames.get(word).unwrap_or(word)).collect());
        }

        // In `tls.file == "/etc/tls"`, only one of the words has.
        let synonyms = || words.iter().map(|word| self.names.synonyms(word));
        let occurrences: Vec<_> = synonyms().filter(|group| !group.is_empty()).collect();
        for names in combinations(&occurrences) {
            let mut names = names.into_iter();
            let words = zip(&words, synonyms());
            let spelled = words.filter_map(|(word, group)| match group {
                [] => Some(*word),
                _ => names.next(),
            });
            spellings.push(spelled.collect());
        }
        spellings.into_iter().map(|spelling| hash(&spelling))
    }

    /// Returns the synonyms of each of the `words` that has any, without repetitions.
    fn groups_of<'w>(&self, words: impl IntoIterator<Item = &'w str>) -> Vec<&[String]> {
        let groups = words.into_iter().map(|word| self.names.synonyms(word));
        Vec::from_iter(groups.filter(|group| !group.is_empty()).collect::<IndexSet<_>>())
    }
}

/// Returns the ways to pick one name from each of the `groups`.
fn combinations<'n>(groups: &[&'n [String]]) -> Vec<Vec<&'n str>> {
    let mut combinations = vec![Vec::new()];
    for group in groups {
        let extended = combinations.iter().flat_map(|names: &Vec<&str>| {
            group.iter().map(|name| names.iter().copied().chain(iter::once(&**name)).collect())
        });
        combinations = extended.take(MAX_COMBINATIONS).collect();
    }
    combinations
}

/// Maps all names in each of the `groups` to the one that was `picked` from it.
fn renames<'n>(groups: &[&'n [String]], picked: &[&'n str]) -> HashMap<&'n str, &'n str> {
    let pairs = zip(groups, picked);
    pairs.flat_map(|(group, &picked)| group.iter().map(move |name| (&**name, picked))).collect()
}
