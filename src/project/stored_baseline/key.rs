//! The key that identifies a diagnostic in a baseline. It does not depend on positions, layout or
//! sensitive values. Any change of how it is computed needs a new version of the file.

use super::instances::RecordedInstances;
use super::place::find_places;
use crate::diagnostic::lint_aliases::current_lint_name;
use crate::diagnostic::{Diagnostic, Level};
use crate::lint::is_syntax_error;
use crate::lints::slash_comment;
use crate::lints::split::SPLIT_LINTS;
use crate::span::Span;
use crate::syntax::document::{Document, ItemNames};
use foldhash::{HashMap, HashSet};
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use std::iter;

/// Maximum number of characters in an item and in the input of a hash.
pub(super) const MAX_LENGTH: usize = 256;

/// The identity of a diagnostic in its file.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub(crate) struct BaselineKey {
    /// The names and labels of the enclosing blocks and attribute, as in `resource.aws_eip.nat.vpc`.
    pub(super) item: String,
    pub(crate) lint: String,
    /// The hash of the underlined source, up to the first sensitive value.
    pub(super) source: String,
    /// The hash of the message.
    pub(super) message: String,
    /// The hash of its [place](super::place), and then those of its other [subjects](Diagnostic::subjects). An entry
    /// without this field hides it whatever they are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) subjects: Option<Vec<String>>,
    /// The environments and calls in which the diagnostic shows. An entry without this field hides it everywhere.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) fails_in: Option<BTreeSet<String>>,
    /// The instances and elements that fail. An entry without this field hides it whichever they are.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(super) instances: Option<RecordedInstances>,
    #[serde(skip)]
    pub(super) tolerance: Tolerance,
}

/// The differences from an entry that don't make a diagnostic new. Only the key of a current diagnostic knows them.
#[derive(Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Tolerance {
    /// The mistake reads no input, so it has always failed in every run.
    pub(super) other_runs: bool,
    /// The groups of runs that fail for the same constant of one call. If one of them is recorded, all are.
    pub(super) equivalent_runs: Vec<BTreeSet<String>>,
    /// The same diagnostic can appear in another item: it is about a comment, or about a whole unit.
    pub(super) other_items: bool,
}

impl BaselineKey {
    /// Returns the key of each diagnostic of a file, or `None` for a syntax error, which cannot be
    /// in a baseline. `sensitive` are the spans of the sensitive values, in order.
    pub(crate) fn for_diagnostics(
        diagnostics: &[(Level, Diagnostic)],
        text: &str,
        document: Option<Document<'_>>,
        sensitive: &[Span],
    ) -> Vec<Option<Self>> {
        let offsets: Vec<u32> = diagnostics.iter().map(|(_, found)| found.span.start).collect();
        let places = match document {
            Some(document) => find_places(document, &offsets, sensitive, &HashMap::default()),
            None => vec![String::new(); offsets.len()],
        };

        let mut items = ItemNames::new(document);
        let mut keys = Vec::with_capacity(diagnostics.len());
        for ((_, diagnostic), place) in diagnostics.iter().zip(places) {
            if is_syntax_error(diagnostic) {
                keys.push(None);
                continue;
            }

            let names = items.around(diagnostic.span.start);
            keys.push(Some(Self::new(diagnostic, text, &names, &place, sensitive)));
        }
        keys
    }

    /// Gives a stored entry the lint that its diagnostic has today.
    pub(super) fn migrate(&mut self) {
        let split = SPLIT_LINTS
            .iter()
            .find(|split| split.origin == self.lint && hash(split.message) == self.message);
        self.lint = split.map_or(current_lint_name(&self.lint), |split| split.name).to_owned();
    }

    /// Returns the key that its diagnostic would have with another message.
    pub(crate) fn with_message(&self, message: &str) -> Self {
        Self { message: hash(message), ..self.clone() }
    }

    /// Returns the key that its diagnostic would have outside any block or attribute.
    pub(crate) fn without_item(&self) -> Self {
        Self { item: String::new(), ..self.clone() }
    }

    /// Returns the runs that this entry has recorded, like `envs/prod: module.disk`.
    pub(crate) fn runs(&self) -> impl Iterator<Item = &str> {
        self.fails_in.iter().flatten().map(String::as_str)
    }

    /// Returns the runs of this current diagnostic that none of its `entries` has, but that add no mistake to those it has.
    pub(super) fn covered_runs(&self, entries: &[&Self]) -> BTreeSet<&str> {
        let recorded: BTreeSet<&str> = entries.iter().flat_map(|entry| entry.runs()).collect();
        let groups = self.tolerance.equivalent_runs.iter();
        let known = groups.filter(|group| group.iter().any(|run| recorded.contains(&**run)));
        known.flatten().map(String::as_str).filter(|run| !recorded.contains(run)).collect()
    }

    /// Checks whether both keys are for the same code and lint.
    pub(crate) fn has_source_of(&self, other: &Self) -> bool {
        self.lint == other.lint && self.item == other.item && self.source == other.source
    }

    /// Returns this entry without the subjects, runs, and instances that its `current` diagnostic no longer has. Returns
    /// `None` if none of its runs are left.
    pub(crate) fn shrunk_to(&self, current: &Self) -> Option<Self> {
        let mut entry = self.clone();

        if let Some(subjects) = &mut entry.subjects {
            let current: HashSet<&String> = current.other_subjects().iter().collect();
            let kept = self.other_subjects().iter().filter(|hash| current.contains(hash));
            subjects.truncate(1);
            subjects.extend(kept.cloned());
        }

        if let (Some(runs), Some(current_runs)) = (&mut entry.fails_in, &current.fails_in)
            && !current.tolerance.other_runs
        {
            runs.retain(|run| current_runs.contains(run));
            if runs.is_empty() {
                return None;
            }
        }

        if let (Some(instances), Some(current)) = (&mut entry.instances, &current.instances) {
            instances.shrink_to(current);
        }
        Some(entry)
    }

    /// Returns the hash of the place, unless this is an entry without subjects.
    pub(super) fn place(&self) -> Option<&str> {
        Some(self.subjects.as_ref()?.first()?)
    }

    /// Returns the hashes of the subjects other than the place.
    pub(super) fn other_subjects(&self) -> &[String] {
        self.subjects.as_ref().and_then(|all| all.get(1..)).unwrap_or_default()
    }

    /// Creates the key of a diagnostic at a `place` in the item with these `names`.
    fn new(
        diagnostic: &Diagnostic,
        text: &str,
        names: &[Span],
        place: &str,
        sensitive: &[Span],
    ) -> Self {
        let limit = next_secret(diagnostic.span, sensitive);
        let names = names.iter().filter(|name| name.end <= limit);
        let source = public_source(diagnostic.span, text, sensitive);

        // Each name gets a dot before it, and the first dot is skipped.
        let dotted = names.flat_map(|name| iter::once('.').chain(text[name.range()].chars()));
        Self {
            item: dotted.skip(1).take(MAX_LENGTH).collect(),
            lint: diagnostic.lint.to_owned(),
            source: hash(source),
            message: hash(&diagnostic.message),
            subjects: Some(iter::once(place).chain(diagnostic.subjects()).map(hash).collect()),
            fails_in: diagnostic.failing_runs(),
            instances: RecordedInstances::of(diagnostic),
            tolerance: Tolerance {
                other_runs: diagnostic.fails_in_any_run(),
                equivalent_runs: diagnostic.equivalent_runs(),
                other_items: diagnostic.is_unit_fact()
                    || diagnostic.lint == slash_comment::DECLARATION.name,
            },
        }
    }
}

/// Returns the text at `span` up to the first sensitive value.
pub(super) fn public_source<'t>(span: Span, text: &'t str, sensitive: &[Span]) -> &'t str {
    text.get(span.start as usize..span.end.min(next_secret(span, sensitive)) as usize).unwrap_or("")
}

/// Returns the start of the first sensitive value in or after `span`. Baselines are committed, so no text from there on is used.
fn next_secret(span: Span, sensitive: &[Span]) -> u32 {
    let secret = sensitive.get(sensitive.partition_point(|secret| secret.end <= span.start));
    secret.map_or(u32::MAX, |secret| secret.start)
}

/// Returns the subjects of a diagnostic that have one of these `hashes`.
pub(crate) fn subjects_with<'d>(hashes: &[String], diagnostic: &'d Diagnostic) -> Vec<&'d str> {
    let hashes: HashSet<&String> = hashes.iter().collect();
    diagnostic.subjects().filter(|subject| hashes.contains(&hash(subject))).collect()
}

/// Returns the 32-bit FNV-1a hash of the bytes of `text`, without ASCII spaces and punctuation.
pub(super) fn hash(text: &str) -> String {
    const OFFSET_BASIS: u32 = 0x811c_9dc5;
    const PRIME: u32 = 0x0100_0193;

    let bytes = text.bytes().filter(|byte| byte.is_ascii_alphanumeric() || !byte.is_ascii());
    let mut hash = OFFSET_BASIS;
    for byte in bytes.take(MAX_LENGTH) {
        hash = (hash ^ u32::from(byte)).wrapping_mul(PRIME);
    }
    format!("{hash:08x}")
}
