//! Finds the lints that need subjects. An entry in a baseline hides any diagnostic with its item, lint, source, and
//! subjects, so two such diagnostics must be about the same thing. This compares those of all fixtures and cases.

use crate::fixtures;
use crate::helpers::catalog::lints;
use crate::helpers::mdtest::cases;
use crate::helpers::program::Run;
use regex::Regex;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::fs;
use std::path::Path;
use std::sync::LazyLock;

/// The lints whose messages can differ for the same source and subjects, by the reason why that hides nothing new.
const EXCEPTIONS: &[(&str, &[&str])] = &[];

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
#[derive(Default)]
struct Messages(BTreeMap<Identity, BTreeMap<String, String>>);

pub(crate) fn check() -> Result<(), String> {
    let mut messages = Messages::default();
    for lint in lints() {
        fixtures::visit_bad(lint, &mut |name, root, rf| messages.add(name, root, rf));
    }
    for case in cases() {
        for variant in case.variants.iter().filter(|variant| variant.links.is_empty()) {
            let dir = variant.write();
            let name = format!("{}:{}", case.document, variant.line);
            messages.add(&name, &dir.path(""), &|flags| dir.rf(&[&["lint"], flags].concat()));
        }
    }

    let mut unused: BTreeSet<&str> = exempt_lints().collect();
    let mut failures = Vec::new();
    for (Identity { lint, .. }, texts) in messages.0.iter().filter(|(_, texts)| texts.len() > 1) {
        unused.remove(&**lint);
        if !exempt_lints().any(|exempt| exempt == lint) {
            failures.push(format!("`{lint}` needs subjects, or an exception, for {texts:#?}"));
        }
    }
    failures.extend(unused.iter().map(|lint| format!("`{lint}` no longer needs its exception")));
    if failures.is_empty() { Ok(()) } else { Err(failures.join("\n")) }
}

fn exempt_lints() -> impl Iterator<Item = &'static str> {
    EXCEPTIONS.iter().flat_map(|(_reason, lints)| lints.iter().copied())
}

impl Messages {
    /// Adds the diagnostics of the repository at `root`, in which `rf` runs the linter with further flags.
    fn add(&mut self, name: &str, root: &Path, rf: &dyn Fn(&[&str]) -> Run) {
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
            let Entry { identity, message } = serde_json::from_str(line).unwrap();
            if let Some(found) = diagnostics.iter().find(|found| hash(&found.message) == message) {
                let texts = self.0.entry(identity).or_default();
                texts.entry(without_circumstances(&found.message)).or_insert(name.to_owned());
            }
        }
    }
}

/// Removes what is never a subject from a message: versions, counts, positions, and the inputs that show a mistake.
fn without_circumstances(message: &str) -> String {
    static CIRCUMSTANCES: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new(r" \([^()]*\d\.\d[^()]*\)|, (as of|with|used at) .*|\d[\d,.]*").unwrap()
    });
    CIRCUMSTANCES.replace_all(message, "").into_owned()
}

/// Returns the hash that a baseline stores for a message.
fn hash(message: &str) -> String {
    let bytes = message.bytes().filter(|byte| byte.is_ascii_alphanumeric() || !byte.is_ascii());
    let step = |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
    format!("{:08x}", bytes.take(256).fold(0x811c_9dc5, step))
}
