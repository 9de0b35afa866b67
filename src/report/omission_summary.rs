//! The lines at the end of a run that sum up what wasn't checked.
//!
//! ```text
//! not checked: 1 hidden directory (`.account`); add each to `[files] include` in `rf-lint.toml`
//! not checked: 14 module calls; run `terraform get` in each root module
//! not checked: 40 resources and 20 other items; pass `--show-all` for details
//! ```

use super::logs;
use crate::diagnostic::omission::{Omission, OmissionKind, OmissionReason};
use crate::text::{PathText, counted, quoted};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

const MAX_LINES: usize = 3;

/// Maximum number of paths that a line names.
const MAX_PATHS: usize = 2;

/// The kinds that come first and are listed by path. A single item of these can stand for most of a repository.
const WHOLE_PATHS: [OmissionKind; 4] = [
    OmissionKind::HiddenDirectory,
    OmissionKind::HiddenFile,
    OmissionKind::VariableFile,
    OmissionKind::Schema,
];

pub(super) fn summary(omissions: &[(PathBuf, Omission)]) -> String {
    providers_without_schema(omissions) + &biggest_gaps(omissions)
}

/// Returns a line for each provider that has Rootform rules, but no schema.
fn providers_without_schema(omissions: &[(PathBuf, Omission)]) -> String {
    let mut by_provider = BTreeMap::new();
    for (_, omission) in omissions {
        if let Some((provider, count)) = omission.rules_without_schema() {
            by_provider.entry(provider).or_insert((0, omission)).0 += count;
        }
    }

    let line = |(count, omission): (usize, &Omission)| {
        let rules = counted(count, "rule");
        logs::line(&format!("not checked: {rules}: {}", omission.explanation())) + "\n"
    };
    by_provider.into_values().map(line).collect()
}

/// Returns a line for each of the biggest other gaps that have a remedy, and a line that counts the rest.
fn biggest_gaps(omissions: &[(PathBuf, Omission)]) -> String {
    let mut by_advice: BTreeMap<String, OmissionGroup<'_>> = BTreeMap::new();
    let mut rest = OmissionGroup::default();

    // A setting with no effect already has a warning of its own.
    let listed = omissions.iter().filter(|(_, omission)| {
        omission.kind != OmissionKind::Setting && omission.rules_without_schema().is_none()
    });
    for (path, omission) in listed {
        let group = match omission.summary() {
            Some(advice) => by_advice.entry(advice).or_default(),
            None => &mut rest,
        };
        group.members.push((path, omission));
    }

    let mut groups = Vec::from_iter(by_advice);
    groups.sort_by_key(|(_, group)| group.kinds().first().copied().map(importance));
    if groups.len() + usize::from(!rest.members.is_empty()) > MAX_LINES {
        rest.members.extend(groups.drain(MAX_LINES - 1..).flat_map(|(_, group)| group.members));
    }
    groups.push(("pass `--show-all` for details".into(), rest));

    let line = |(advice, group): &(String, OmissionGroup<'_>)| {
        Some(logs::line(&format!("not checked: {}; {advice}", group.describe()?)) + "\n")
    };
    groups.iter().filter_map(line).collect()
}

/// Returns the key that sorts the most important kind first, given its number of items.
fn importance((kind, count): (OmissionKind, usize)) -> (usize, Reverse<usize>) {
    let rank = WHOLE_PATHS.iter().position(|first| *first == kind);
    (rank.unwrap_or(WHOLE_PATHS.len()), Reverse(count))
}

/// The omissions that one line counts, with the paths of their files or units.
#[derive(Default)]
struct OmissionGroup<'a> {
    members: Vec<(&'a Path, &'a Omission)>,
}

impl OmissionGroup<'_> {
    /// Returns the kinds with their numbers of items, starting with the most important.
    fn kinds(&self) -> Vec<(OmissionKind, usize)> {
        let mut counts = BTreeMap::new();
        for (_, omission) in &self.members {
            *counts.entry(omission.kind).or_default() += omission.count();
        }

        let mut kinds = Vec::from_iter(counts);
        kinds.sort_by_key(|entry| importance(*entry));
        kinds
    }

    /// Returns a phrase like "40 resources and 20 other items", unless the group is empty.
    fn describe(&self) -> Option<String> {
        let kinds = self.kinds();
        let (main, others) = kinds.split_first()?;

        let rest = match others {
            [] => return Some(self.describe_kind(*main)),
            [second] => self.describe_kind(*second),
            _ => counted(others.iter().map(|(_, count)| count).sum(), "other item"),
        };
        Some(format!("{} and {rest}", self.describe_kind(*main)))
    }

    fn describe_kind(&self, (kind, count): (OmissionKind, usize)) -> String {
        if let Some(phrase) = self.name_single_item(kind) {
            return phrase;
        }
        let mut phrase = kind.describe(count);

        // A root module can skip several major versions.
        if kind == OmissionKind::Upgrade {
            let steps = self.members.iter().filter(|(_, omission)| omission.kind == kind);
            phrase = kind.describe(steps.map(|(path, _)| path).collect::<BTreeSet<_>>().len());
        }

        if WHOLE_PATHS.contains(&kind) || kind == OmissionKind::Format {
            let more = if count > MAX_PATHS { ", …" } else { "" };
            phrase = format!("{phrase} ({}{more})", quoted(&self.first_paths(kind)));
        }
        phrase
    }

    /// Returns a phrase with the name of the only item of a kind, if a count would say too little.
    fn name_single_item(&self, kind: OmissionKind) -> Option<String> {
        let mut members = self.members.iter().filter(|(_, omission)| omission.kind == kind);
        let (Some((path, omission)), None) = (members.next(), members.next()) else { return None };

        match (&omission.reason, &omission.names[..]) {
            (OmissionReason::IncompleteModule { gaps }, _) if gaps.is_fragment() => Some(format!(
                "undefined names in `{}`, which declares no variables",
                path.with_slashes()
            )),
            (_, [name]) if kind == OmissionKind::Rules => {
                Some(format!("{} (`{name}`)", kind.describe(1)))
            }
            _ => None,
        }
    }

    fn first_paths(&self, kind: OmissionKind) -> Vec<String> {
        let mut paths = Vec::new();
        for (path, omission) in self.members.iter().filter(|(_, omission)| omission.kind == kind) {
            if omission.names.is_empty() {
                paths.push(path.with_slashes());
            }

            // Variable files are listed by name, under the path of their directory.
            let directory = path.trim_prefix(".");
            paths.extend(omission.names.iter().map(|name| directory.join(name).with_slashes()));
        }
        paths.truncate(MAX_PATHS);
        paths
    }
}
