//! Finds the lints that need subjects. An entry in a baseline hides any diagnostic with its item, lint, source, and
//! subjects, so two such diagnostics must be about the same thing. This compares those of all fixtures and cases.
//!
//! A lint with subjects must also have two examples that only they tell apart. Otherwise, it could lose them unnoticed.

use crate::fixtures;
use crate::helpers::catalog::lints;
use crate::helpers::mdtest::cases;
use crate::helpers::program::Run;
use rayon::prelude::*;
use regex::Regex;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::{LazyLock, Mutex};

/// The lints whose messages can differ for the same source and subjects, by the reason why that hides nothing new.
const EXCEPTIONS: &[(Difference, &[&str])] = &[
    // The underlined code is the mistake, and the messages only give other reasons why it's wrong.
    (
        Difference::Wording,
        &[
            "bool-comparison",
            "constant-condition",
            "constant-conditional",
            "deprecated-block",
            "empty-collection-comparison",
            "invalid-address",
            "invalid-call",
            "invalid-index",
            "invalid-lock",
            "invalid-presentation",
            "invalid-schema",
            "invalid-template",
            "invalid-type",
            "invalid-value",
            "invalid-version",
            "missing-instance",
            "reference-in-string",
            "skipped-file",
            "undecidable-query",
            "unknown-attribute",
            "unknown-block",
            "unknown-symbol",
            "wrong-type",
        ],
    ),
    // The messages name the same things in another order or in other words, like those of a validation's author.
    (
        Difference::Wording,
        &[
            "failed-validation",
            "mixed-line-endings",
            "reference-cycle",
            "too-few-blocks",
            "unsupported-feature",
        ],
    ),
    // The names only explain why the underlined code is wrong, or what would replace it.
    (
        Difference::Names,
        &[
            "contradictory-comparisons",
            "contradictory-target",
            "deprecated-attribute",
            "invalid-reference",
            "missing-manifest",
            "null-default",
            "redundant-comparison",
            "redundant-rule",
            "unknown-argument",
            "unknown-path",
            "unsupported-feature",
        ],
    ),
    // A block is reported once, whichever other block or instance it collides with.
    (Difference::Wording, &["competing-resources", "duplicate-definition", "duplicate-resource"]),
    // A path has several spellings.
    (Difference::Names, &["invalid-source"]),
];

/// The lints that need no examples for their subjects.
const WITHOUT_EXAMPLES: &[&str] = &[
    // They only have subjects through code that other lints share, like that for generated files.
    "duplicate-attribute",
    "invalid-composition",
    "invalid-policy",
    "invalid-reference",
    "invalid-rule",
    "invalid-version",
    "unknown-block",
    // Its exception allows any two messages.
    "invalid-source",
];

/// How two messages differ.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Difference {
    /// They are other sentences.
    Wording,
    /// They are the same sentence about other names.
    Names,
}

#[derive(Deserialize)]
struct Report {
    diagnostics: Vec<Diagnostic>,
}

#[derive(Deserialize)]
struct Diagnostic {
    message: String,
}

#[derive(Deserialize)]
struct Entry {
    #[serde(flatten)]
    identity: Identity,
    message: String,
    #[serde(default)]
    fails_in: Vec<String>,
}

/// The fields of an entry that decide what it hides, if the message differs.
#[derive(Deserialize, PartialEq, Eq, PartialOrd, Ord)]
struct Identity {
    lint: String,
    item: String,
    source: String,
    subjects: Vec<String>,
}

/// The messages for each identity, with one fixture or case that has the message.
type MessagesByIdentity = BTreeMap<Identity, BTreeMap<String, String>>;

#[derive(Default)]
struct Messages(Mutex<MessagesByIdentity>);

pub(crate) fn check() -> Result<(), String> {
    let messages = Messages::default();
    lints().par_iter().for_each(|lint| {
        fixtures::visit_bad(lint, &|name, root, rf| messages.add(name, root, rf));
    });
    cases().par_iter().for_each(|case| {
        for variant in case.variants.iter().filter(|variant| variant.links.is_empty()) {
            let dir = variant.write();
            let name = format!("{}:{}", case.document, variant.line);
            messages.add(&name, &dir.path(""), &|flags| dir.rf(&[&["lint"], flags].concat()));
        }
    });

    let mut allowed = BTreeMap::new();
    for (difference, lints) in EXCEPTIONS {
        allowed.extend(lints.iter().map(|lint| (*lint, *difference)));
    }
    let mut unused = allowed.clone();

    let messages = messages.0.into_inner().unwrap();
    let mut failures = Vec::new();
    for (Identity { lint, .. }, texts) in &messages {
        let Some(difference) = greatest_difference(texts.keys()) else { continue };
        match allowed.get(&**lint) {
            Some(limit) if difference == *limit => _ = unused.remove(&**lint),
            Some(limit) if difference < *limit => {}
            _ => failures.push(format!("`{lint}` needs subjects, or an exception: {texts:#?}")),
        }
    }
    failures.extend(unused.keys().map(|lint| format!("`{lint}` no longer needs its exception")));

    for lint in lints_with_untested_subjects(&messages, &allowed) {
        failures.push(format!("`{lint}` needs two examples that only differ in their subjects"));
    }
    if failures.is_empty() { Ok(()) } else { Err(failures.join("\n")) }
}

/// Returns the lints that have subjects, but whose examples would pass without them.
fn lints_with_untested_subjects<'a>(
    messages: &'a MessagesByIdentity,
    allowed: &BTreeMap<&str, Difference>,
) -> BTreeSet<&'a str> {
    let mut lints = BTreeSet::new();
    let mut without_subjects = BTreeMap::<_, BTreeSet<&String>>::new();
    for (Identity { lint, item, source, subjects }, texts) in messages {
        // The first one is the diagnostic's place, which the engine adds.
        let (place, own_subjects) = subjects.split_first().unwrap();
        if !own_subjects.is_empty() && !WITHOUT_EXAMPLES.contains(&&**lint) {
            lints.insert(lint.as_str());
        }

        let identity = (lint.as_str(), item, source, place);
        without_subjects.entry(identity).or_default().extend(texts.keys());
    }

    for ((lint, ..), texts) in without_subjects {
        if greatest_difference(texts.into_iter()) > allowed.get(lint).copied() {
            lints.remove(lint);
        }
    }
    lints
}

fn greatest_difference<'a>(
    messages: impl ExactSizeIterator<Item = &'a String>,
) -> Option<Difference> {
    if messages.len() < 2 {
        return None;
    }

    let mut names_by_sentence = BTreeMap::new();
    for message in messages {
        let sentence: String = message.split('`').step_by(2).collect();
        let names: BTreeSet<&str> = message.split('`').skip(1).step_by(2).collect();
        if names_by_sentence.insert(sentence, names.clone()).is_some_and(|other| other != names) {
            return Some(Difference::Names);
        }
    }
    Some(Difference::Wording)
}

impl Messages {
    /// Adds the diagnostics of the repository at `root`, in which `rf` runs the linter with further flags.
    fn add(&self, name: &str, root: &Path, rf: &dyn Fn(&[&str]) -> Run) {
        // Some cases are about a run that is rejected.
        let run = rf(&["--no-baseline", "--format=json"]);
        let Ok(Report { diagnostics }) = serde_json::from_str(&run.out) else { return };
        if diagnostics.is_empty() {
            return;
        }

        let path = root.join("rf-baseline.jsonl");
        if path.is_file() {
            fs::remove_file(&path).unwrap();
        }
        rf(&["--write-baseline"]);

        for line in fs::read_to_string(path).unwrap_or_default().lines().skip(1) {
            // The message only describes the first run, whereas the subjects are those of all runs.
            let Entry { identity, message, fails_in } = serde_json::from_str(line).unwrap();
            if fails_in.len() > 1 {
                continue;
            }

            if let Some(found) = diagnostics.iter().find(|found| hash(&found.message) == message) {
                let mut messages = self.0.lock().unwrap();
                let texts = messages.entry(identity).or_default();
                texts.entry(without_circumstances(&found.message)).or_insert(name.to_owned());
            }
        }
    }
}

/// Removes what is never a subject from a message: versions, counts, positions, values, and the inputs or parameters that
/// show a mistake.
fn without_circumstances(message: &str) -> String {
    static CIRCUMSTANCES: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(
r" \([^()]*\d\.\d[^()]*\)|, (as of|found|with|used at) .*|argument `\w+` of `\w+`|\d[\d,.]*").unwrap()
    });
    CIRCUMSTANCES.replace_all(message, "").into_owned()
}

/// Returns the hash that a baseline stores for a message.
fn hash(message: &str) -> String {
    let bytes = message.bytes().filter(|byte| byte.is_ascii_alphanumeric() || !byte.is_ascii());
    let step = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    format!("{:08x}", bytes.take(256).fold(0x811c_9dc5, step))
}
