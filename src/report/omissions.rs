//! The list and the summary of what a run has not checked.

use crate::omission::{NOT_CHECKED_OUT, NOT_INSTALLED, Omission, OmissionKind};
use serde::Serialize;
use std::borrow::Cow;
use std::collections::BTreeMap;
use std::path::PathBuf;

/// Returns the line for the summary, without a line break, unless everything was checked.
pub(crate) fn summary(omissions: &[(PathBuf, Omission)]) -> Option<String> {
    let mut counts: BTreeMap<OmissionKind, usize> = BTreeMap::new();
    for (_, omission) in omissions {
        *counts.entry(omission.kind).or_default() += omission.count();
    }
    if counts.is_empty() {
        return None;
    }

    let parts: Vec<String> = counts.into_iter().map(|(kind, count)| kind.describe(count)).collect();
    let mut line = format!("not checked: {} (--format json lists them)", parts.join(", "));

    if omissions.iter().any(|(_, omission)| omission.reason == NOT_INSTALLED) {
        line += "; `terraform get` installs the modules";
    }
    if omissions.iter().any(|(_, omission)| omission.reason == NOT_CHECKED_OUT) {
        line += "; `git submodule update --init` checks out the submodules";
    }
    if omissions.iter().any(|(_, omission)| omission.kind == OmissionKind::Resources) {
        line += "; `rf providers` says which schemas are missing";
    }
    if omissions.iter().any(|(_, omission)| omission.is_about_environments()) {
        line += "; `rf environments` says which values are used";
    }
    Some(line)
}

#[derive(Serialize)]
struct Entry<'a> {
    kind: &'static str,
    path: Cow<'a, str>,
    reason: &'a str,
    names: &'a [String],
}

/// Returns the omissions as a JSON array, with one in each line.
pub(super) fn json(omissions: &[(PathBuf, Omission)]) -> String {
    let line = |(path, Omission { kind, reason, names }): &(PathBuf, Omission)| {
        let entry = Entry { kind: kind.name(), path: path.to_string_lossy(), reason, names };
        // This cannot fail for strings.
        serde_json::to_string(&entry).unwrap_or_default()
    };
    let lines: Vec<String> = omissions.iter().map(line).collect();
    if lines.is_empty() { "[]".to_owned() } else { format!("[\n{}\n]", lines.join(",\n")) }
}
