//! The list and the summary of what a run has not checked.

use crate::diagnostic::Level;
use crate::diagnostic::omission::{
    Omission, OmissionKind, OmissionReason, Totals, UncheckedValues, UnknownTarget,
};
use crate::sort;
use crate::text::{counted, on_one_line, quoted};
use serde::Serialize;
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

/// Maximum number of causes that are named for a kind of omissions.
const MAX_CAUSES: usize = 3;

/// Maximum number of names in the [`description`] of an omission.
const MAX_NAMES: usize = 10;

/// What a run has not checked, for the end of a report.
#[derive(Clone, Copy, Default)]
pub(crate) struct NotChecked<'a> {
    /// The omissions, with the paths of their files or units.
    pub(crate) all: &'a [(PathBuf, Omission)],
    /// The kinds that make the run fail.
    pub(crate) denied: &'a [OmissionKind],
    /// The sorted paths of the skipped files that the report already has as diagnostics.
    pub(crate) reported_files: &'a [PathBuf],
}

/// An omission with its level, for a format of a CI service.
pub(crate) struct Notice<'a> {
    pub(crate) path: Cow<'a, str>,
    pub(crate) omission: &'a Omission,
    pub(crate) level: Level,
}

impl<'a> NotChecked<'a> {
    /// Returns the omissions that make the run fail, and those that no diagnostic stands for.
    pub(crate) fn notices(self) -> Vec<Notice<'a>> {
        let mut notices = Vec::new();
        for (path, omission) in self.all {
            let is_reported = omission.kind == OmissionKind::File
                && self.reported_files.binary_search(path).is_ok();
            let is_denied = self.denied.contains(&omission.kind);
            if is_reported && !is_denied {
                continue;
            }

            let level = if is_denied { Level::Deny } else { Level::Warn };
            notices.push(Notice { path: path.to_string_lossy(), omission, level });
        }
        notices
    }
}

/// Describes an omission, as in ``1 module call (`module.net`): the module is not installed``.
pub(crate) fn description(omission: &Omission) -> String {
    let Omission { kind, reason, names } = omission;
    let amount = kind.describe(omission.count());
    if names.is_empty() {
        return on_one_line(format!("{amount}: {reason}"));
    }

    let (listed, others) = names.split_at(names.len().min(MAX_NAMES));
    let more = if others.is_empty() { "" } else { ", …" };
    on_one_line(format!("{amount} ({}{more}): {reason}", quoted(listed)))
}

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
    let line = format!("not checked: {} (--format json lists them)", parts.join(", "));
    let all: Vec<_> = omissions.iter().map(|(_, omission)| omission).collect();
    Some(line + &remedies(&all))
}

/// Returns the summary for a terminal. Each kind has a line with its share, its largest causes and the remedies.
pub(crate) fn detailed_summary(
    omissions: &[(PathBuf, Omission)],
    totals: Totals,
) -> Option<String> {
    let mut by_kind: BTreeMap<OmissionKind, Vec<&Omission>> = BTreeMap::new();
    for (_, omission) in omissions {
        by_kind.entry(omission.kind).or_default().push(omission);
    }

    let mut lines = vec!["not checked (--format json lists all):".to_owned()];
    for (kind, all) in &by_kind {
        let count = all.iter().map(|omission| omission.count()).sum();
        // An omission without names is about a Terragrunt unit, which the totals do not count.
        let amount = match kind {
            OmissionKind::Resources if totals.resources >= count => {
                format!("{count} of {}", counted(totals.resources, "resource"))
            }
            OmissionKind::ModuleCall
                if totals.calls >= count
                    && all.iter().all(|omission| !omission.names.is_empty()) =>
            {
                format!("{count} of {}", kind.describe(totals.calls))
            }
            _ => kind.describe(count),
        };
        lines.push(on_one_line(format!("  {amount} ({}){}", largest_causes(all), remedies(all))));
    }
    (!by_kind.is_empty()).then(|| lines.join("\n"))
}

/// Lists the most frequent [short causes](OmissionReason::short_cause).
fn largest_causes(omissions: &[&Omission]) -> String {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for omission in omissions {
        *counts.entry(omission.reason.short_cause()).or_default() += omission.count();
    }

    let mut causes = Vec::from_iter(counts);
    sort::by_key(&mut causes, |(_, count)| Reverse(*count));
    if let [(only, _)] = &causes[..] {
        return only.clone();
    }

    let largest = causes.iter().take(MAX_CAUSES).map(|(cause, count)| format!("{cause}: {count}"));
    let ellipsis = (causes.len() > MAX_CAUSES).then(|| "…".to_owned());
    largest.chain(ellipsis).collect::<Vec<_>>().join("; ")
}

/// Returns what users can do about some omissions, each after a semicolon.
fn remedies(omissions: &[&Omission]) -> String {
    let remedies: BTreeSet<Remedy> = omissions.iter().copied().filter_map(Remedy::of).collect();
    remedies.into_iter().flat_map(|remedy| ["; ", remedy.sentence()]).collect()
}

/// A command that removes or explains an omission. Remedies are listed in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Remedy {
    InstallModules,
    CheckOutSubmodules,
    ListProviders,
    ListEnvironments,
}

impl Remedy {
    fn of(omission: &Omission) -> Option<Self> {
        if omission.kind == OmissionKind::Resources && !omission.names.is_empty() {
            return Some(Self::ListProviders);
        }

        match omission.reason {
            OmissionReason::Target(UnknownTarget::NotInstalled) => Some(Self::InstallModules),
            OmissionReason::Target(UnknownTarget::MissingSubmodule)
            | OmissionReason::Values(UncheckedValues::MissingSubmodule) => {
                Some(Self::CheckOutSubmodules)
            }
            OmissionReason::Environment(_) => Some(Self::ListEnvironments),
            _ => None,
        }
    }

    const fn sentence(self) -> &'static str {
        match self {
            Self::InstallModules => "`terraform get` installs the modules",
            Self::CheckOutSubmodules => "`git submodule update --init` checks out the submodules",
            Self::ListProviders => "`rf providers` says which schemas are missing",
            Self::ListEnvironments => "`rf environments` says which values are used",
        }
    }
}

#[derive(Serialize)]
struct Entry<'a> {
    kind: &'static str,
    path: Cow<'a, str>,
    reason: String,
    names: &'a [String],
}

/// Returns the omissions as a JSON array, with one in each line.
pub(super) fn json(omissions: &[(PathBuf, Omission)]) -> String {
    let line = |(path, Omission { kind, reason, names }): &(PathBuf, Omission)| {
        let entry = Entry {
            kind: kind.name(),
            path: path.to_string_lossy(),
            reason: reason.to_string(),
            names,
        };
        // This cannot fail for strings.
        serde_json::to_string(&entry).unwrap_or_default()
    };
    let lines: Vec<String> = omissions.iter().map(line).collect();
    if lines.is_empty() { "[]".to_owned() } else { format!("[\n{}\n]", lines.join(",\n")) }
}
