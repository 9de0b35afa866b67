//! The list and the summary of what a run has not checked.

use crate::diagnostic::Level;
use crate::diagnostic::omission::{
    Omission, OmissionKind, OmissionReason, Totals, UncheckedValues, UnknownTarget,
};
use crate::sort;
use crate::text::{counted, on_one_line, quoted};
use std::borrow::Cow;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;

/// Maximum number of causes that are named for a kind of omissions.
const MAX_CAUSES: usize = 3;

/// Maximum number of names in the [description](describe_omission) of an omission.
const MAX_NAMES: usize = 10;

/// What a run has not checked, for the end of a report.
#[derive(Clone, Copy, Default)]
pub(crate) struct UncheckedParts<'a> {
    /// The omissions, with the paths of their files or units.
    pub(crate) omissions: &'a [(PathBuf, Omission)],
    /// The kinds that make the run fail.
    pub(crate) denied: &'a [OmissionKind],
    /// The sorted paths of the skipped files that the report already has as diagnostics.
    pub(crate) reported_files: &'a [PathBuf],
}

/// An omission with its level, for a format of a CI service.
pub(crate) struct OmissionNotice<'a> {
    pub(crate) path: Cow<'a, str>,
    pub(crate) omission: &'a Omission,
    pub(crate) level: Level,
}

impl<'a> UncheckedParts<'a> {
    /// Returns the omissions that make the run fail, and the omissions that no diagnostic stands for.
    pub(crate) fn notices(self) -> Vec<OmissionNotice<'a>> {
        let mut notices = Vec::new();
        for (path, omission) in self.omissions {
            let is_reported = omission.kind == OmissionKind::File
                && self.reported_files.binary_search(path).is_ok();
            let is_denied = self.denied.iter().any(|kind| kind.name() == omission.kind.name());
            if is_reported && !is_denied {
                continue;
            }

            let level = if is_denied { Level::Deny } else { Level::Warn };
            notices.push(OmissionNotice { path: path.to_string_lossy(), omission, level });
        }
        notices
    }
}

/// Describes an omission, as in ``1 module call (`module.net`): the module is not installed``.
pub(crate) fn describe_omission(omission: &Omission) -> String {
    let Omission { kind, reason, names } = omission;
    let amount = kind.describe(omission.count());
    if names.is_empty() {
        return on_one_line(format!("{amount}: {reason}"));
    }

    let (listed, others) = names.split_at(names.len().min(MAX_NAMES));
    let more = if others.is_empty() { "" } else { ", …" };
    on_one_line(format!("{amount} ({}{more}): {reason}", quoted(listed)))
}

/// Returns the line for the summary, without a line break, or `None` if everything was checked.
pub(crate) fn summary(omissions: &[(PathBuf, Omission)]) -> Option<String> {
    let mut counts: BTreeMap<OmissionKind, usize> = BTreeMap::new();
    for (_, omission) in omissions {
        *counts.entry(omission.kind).or_default() += omission.count();
    }
    if counts.is_empty() {
        return None;
    }

    let parts: Vec<String> = counts.into_iter().map(|(kind, count)| kind.describe(count)).collect();
    let remedies = remedies(omissions.iter().map(|(_, omission)| omission));
    Some(format!("not checked: {} (--format json lists them){remedies}", parts.join(", ")))
}

/// Returns the summary for a terminal. Each kind has a line with its share, its largest causes and the remedies.
pub(crate) fn detailed_summary(
    omissions: &[(PathBuf, Omission)],
    totals: Totals,
) -> Option<String> {
    if omissions.is_empty() {
        return None;
    }

    let mut by_kind: BTreeMap<OmissionKind, Vec<&Omission>> = BTreeMap::new();
    for (_, omission) in omissions {
        by_kind.entry(omission.kind).or_default().push(omission);
    }

    let mut lines = vec!["not checked (--format json lists all):".to_owned()];
    for (kind, omissions) in by_kind {
        let share = describe_share(kind, &omissions, totals);
        let causes = largest_causes(&omissions);
        let remedies = remedies(omissions.into_iter());
        lines.push(on_one_line(format!("  {share} ({causes}){remedies}")));
    }
    Some(lines.join("\n"))
}

/// Describes how much the `omissions` of one kind leave out, as in `3 of 40 resources`. The total is only named if it
/// includes all of them.
fn describe_share(kind: OmissionKind, omissions: &[&Omission], totals: Totals) -> String {
    let count = omissions.iter().map(|omission| omission.count()).sum();

    match kind {
        OmissionKind::Resources if totals.resources >= count => {
            format!("{count} of {}", counted(totals.resources, "resource"))
        }
        OmissionKind::ModuleCall if totals.calls >= count => {
            format!("{count} of {}", kind.describe(totals.calls))
        }
        _ => kind.describe(count),
    }
}

/// Lists the most frequent [short causes](OmissionReason::short_cause), with their counts if there are several.
fn largest_causes(omissions: &[&Omission]) -> String {
    let mut counts: BTreeMap<String, usize> = BTreeMap::new();
    for omission in omissions {
        *counts.entry(omission.reason.short_cause()).or_default() += omission.count();
    }

    let mut causes = Vec::from_iter(counts);
    sort::by_key(&mut causes, |(_, count)| Reverse(*count));
    if let [(only_cause, _)] = &causes[..] {
        return only_cause.clone();
    }

    let mut parts: Vec<String> =
        causes.iter().take(MAX_CAUSES).map(|(cause, count)| format!("{cause}: {count}")).collect();
    if causes.len() > MAX_CAUSES {
        parts.push("…".to_owned());
    }
    parts.join("; ")
}

/// Returns what users can do about `omissions`, with a semicolon before each remedy.
fn remedies<'a>(omissions: impl Iterator<Item = &'a Omission> + Clone) -> String {
    let remedies: BTreeSet<_> =
        omissions.clone().filter_map(OmissionRemedy::for_omission).collect();
    let commands = remedies.into_iter().map(|remedy| remedy.sentence().to_owned());

    // The line has to stay short, so one setting stands for all others of its kind.
    let mut settings = BTreeMap::new();
    for omission in omissions {
        if let Some(setting) = omission.reason.setting_to_add() {
            settings.entry(omission.kind).or_insert(setting);
        }
    }
    commands.chain(settings.into_values()).flat_map(|remedy| ["; ".to_owned(), remedy]).collect()
}

/// A command that removes or explains an omission. Remedies are listed in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum OmissionRemedy {
    InstallModules,
    FixCalls,
    InitializeUnits,
    CorrectSourceMap,
    MoveSourceMap,
    CheckOutSubmodules,
    ListProviders,
    ListEnvironments,
}

impl OmissionRemedy {
    fn for_omission(omission: &Omission) -> Option<Self> {
        if omission.kind == OmissionKind::Resources && !omission.names.is_empty() {
            return Some(Self::ListProviders);
        }

        match omission.reason {
            OmissionReason::Target(UnknownTarget::MissingManifest) => Some(Self::FixCalls),
            OmissionReason::Target(UnknownTarget::NotCached | UnknownTarget::OutdatedCache) => {
                Some(Self::InitializeUnits)
            }
            OmissionReason::Target(UnknownTarget::MissingInCheckout) => {
                Some(Self::CorrectSourceMap)
            }
            OmissionReason::Target(UnknownTarget::MappedOutside) => Some(Self::MoveSourceMap),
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
            Self::FixCalls => {
                "modules were downloaded, but `modules.json` is missing: fix the errors that `terraform get` prints"
            }
            Self::InitializeUnits => "`terragrunt init` downloads the module of a unit",
            Self::CorrectSourceMap => {
                "a directory in the source map is missing, or lacks the module"
            }
            Self::MoveSourceMap => "only `--source-map` may point outside of the repository",
            Self::CheckOutSubmodules => "`git submodule update --init` checks out the submodules",
            Self::ListProviders => "`rf providers` says which schemas are missing",
            Self::ListEnvironments => "`rf environments` says which values are used",
        }
    }
}
