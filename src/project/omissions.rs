//! Collects the omissions of a run: the checks that could not run for the requested files, and why.

use super::Project;
use super::discover::by_path;
use super::file::State;
use crate::omission::{Omission, OmissionKind};
use foldhash::HashSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

impl Project {
    /// Returns the omissions with the paths of their files or units as they are shown, in order.
    pub(crate) fn omissions(&self) -> Vec<(PathBuf, Omission)> {
        let mut all = Vec::new();
        let mut seen_units = HashSet::default();
        for file in self.files.iter().filter(|file| file.is_requested()) {
            let path = &file.entry.path;
            if let State::Skipped(skip) = file.state {
                let reason = format!("it {}", skip.cause);
                let omission = Omission { kind: OmissionKind::File, reason, names: Arc::default() };
                all.push((path.clone(), omission));
                continue;
            }

            let Some(checked) = file.checked() else { continue };
            for omission in checked.linted.omissions.iter() {
                all.push((path.clone(), omission.clone()));
            }

            if checked.lacks_unit() {
                let reason =
                    "the other files of its source root or template are not known".to_owned();
                let omission =
                    Omission { kind: OmissionKind::Names, reason, names: Arc::default() };
                all.push((path.clone(), omission));
            } else if let Some(report) = &checked.unit
                && seen_units.insert(Arc::as_ptr(report))
            {
                let unit = self.workspace.files().shown(&report.unit);
                let unit = if unit.as_os_str().is_empty() { Path::new(".") } else { unit };
                for omission in report.omissions.iter() {
                    all.push((unit.to_owned(), omission.clone()));
                }
            }
        }

        all.sort_by(|a, b| by_path(&a.0, &b.0).then_with(|| a.1.cmp(&b.1)));
        all
    }
}
