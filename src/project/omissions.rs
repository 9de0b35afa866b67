//! What the last check of the requested files has left out.

use super::Project;
use super::checked::CheckedFile;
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
        let mut seen = HashSet::default();
        for file in self.files.iter().filter(|file| file.is_requested()) {
            let own =
                file.checked().into_iter().flat_map(|checked| checked.linted.omissions.iter());
            all.extend(own.map(|omission| (file.entry.path.clone(), omission.clone())));

            if let State::Skipped(skip) = file.state {
                let reason = format!("it {}", skip.cause);
                let omission = Omission { kind: OmissionKind::File, reason, names: Arc::default() };
                all.push((file.entry.path.clone(), omission));
            } else if file.checked().is_some_and(CheckedFile::lacks_unit) {
                let reason =
                    "the other files of its source root or template are not known".to_owned();
                let omission =
                    Omission { kind: OmissionKind::Names, reason, names: Arc::default() };
                all.push((file.entry.path.clone(), omission));
            } else if let Some(report) = file.checked().and_then(|checked| checked.unit.as_ref())
                && seen.insert(Arc::as_ptr(report))
            {
                let shown = self.workspace.files().shown(&report.unit);
                let shown = if shown.as_os_str().is_empty() { Path::new(".") } else { shown };
                all.extend(
                    report.omissions.iter().map(|omission| (shown.to_owned(), omission.clone())),
                );
            }
        }
        all.sort_by(|a, b| by_path(&a.0, &b.0).then_with(|| a.1.cmp(&b.1)));
        all
    }
}
