//! The list of what a run has not checked.

use super::logs;
use super::omission_summary::summary;
use crate::diagnostic::Level;
use crate::diagnostic::omission::{Omission, OmissionKind};
use crate::text::PathText;
use crate::text::{counted, on_one_line, quoted};
use std::borrow::Cow;
use std::path::PathBuf;

/// Maximum number of names in the [description](describe_omission) of an omission.
const MAX_NAMES: usize = 10;

/// Maximum number of bytes in those names.
const MAX_NAMES_LENGTH: usize = 240;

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
            let is_denied = self.is_denied(omission);
            if is_reported && !is_denied {
                continue;
            }

            let level = if is_denied { Level::Deny } else { Level::Warn };
            notices.push(OmissionNotice { path: path.to_slash_lossy(), omission, level });
        }
        notices
    }

    fn is_denied(self, omission: &Omission) -> bool {
        self.denied.iter().any(|kind| kind.name() == omission.kind.name())
    }
}

/// Describes an omission, as in ``1 module call (`module.net`): the module is not installed``.
pub(crate) fn describe_omission(omission: &Omission) -> String {
    let Omission { kind, names, .. } = omission;
    let reason = omission.explanation();
    if let Some((_, count)) = omission.rules_without_schema() {
        return on_one_line(format!("{}: {reason}", counted(count, "rule")));
    }

    let amount = kind.describe(omission.count());
    if names.is_empty() {
        return on_one_line(format!("{amount}: {reason}"));
    }

    let listed = names_that_fit(names);
    let more = if listed.len() < names.len() { ", …" } else { "" };
    on_one_line(format!("{amount} ({}{more}): {reason}", quoted(listed)))
}

/// Returns the first `names`. Very long lines are cut, and must not lose their reason.
fn names_that_fit(names: &[String]) -> &[String] {
    let mut listed = &names[..names.len().min(MAX_NAMES)];
    while listed.len() > 1 && listed.iter().map(String::len).sum::<usize>() > MAX_NAMES_LENGTH {
        listed = &listed[..listed.len() - 1];
    }
    listed
}

/// Like [`describe_omission`], with the `path` of the file or the unit.
pub(crate) fn describe_at(path: &str, omission: &Omission) -> String {
    format!("not checked in `{path}`: {}", describe_omission(omission))
}

/// Returns the lines about what was not checked: a summary, or each omission with all of its names if `lists_all`
/// is set.
pub(crate) fn footer(parts: UncheckedParts<'_>, lists_all: bool) -> String {
    if !lists_all {
        return summary(parts.omissions);
    }

    let mut lines = Vec::new();
    for (path, omission) in parts.omissions {
        let Omission { kind, names, .. } = omission;
        let path = path.to_slash_lossy();

        // The types of a provider without a schema would only repeat the dialect.
        if omission.rules_without_schema().is_none() && names_that_fit(names).len() < names.len() {
            let (amount, reason) = (kind.describe(omission.count()), omission.explanation());
            lines.push(format!("not checked in `{path}`: {amount}: {reason}"));
            lines.extend(names.iter().map(|name| format!("  `{name}`")));
        } else if !parts.is_denied(omission) {
            // An omission that makes the run fail is printed as an error instead.
            lines.push(describe_at(&path, omission));
        }
    }
    lines.iter().map(|line| logs::line(line) + "\n").collect()
}
