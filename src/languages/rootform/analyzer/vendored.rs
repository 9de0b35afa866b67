//! Checks the dialects and policy packs of which a project only has a vendored copy.
//!
//! A search skips `.rootform`, and users can't edit what is in it. So only the problems that come from combining such a
//! copy with the rest of the project are reported, at its entry in the lock.

use super::Rootform;
use super::lock_file::Selection;
use super::locks::LockContext;
use super::roots::SourceRoot;
use super::selections::SelectedSource;
use crate::diagnostic::omission::{OmissionKind, Omissions};
use crate::diagnostic::{Diagnostic, Location};
use crate::languages::interface::Analyzer;
use std::path::PathBuf;

impl LockContext<'_> {
    /// Reports what the `lint` finds in the vendored copies.
    pub(crate) fn check_vendored_copies(&self, lint: &str, out: &mut Vec<Diagnostic>) {
        let files = self.files;
        for (selection, copy) in self.copies_without_source() {
            let report = Rootform.report(&copy, files);
            for path in &files.get::<SourceRoot>(&copy).paths {
                let diagnostics = report.member(path).into_iter().flat_map(|it| &it.diagnostics);
                for found in diagnostics.filter(|found| found.lint == lint) {
                    let location = Location { file: Some(files.get(path)), span: found.span };
                    out.push(at_entry(found, location, selection));
                }
            }
        }
    }

    /// Records the dialects that the vendored copies could not be checked against.
    pub(super) fn record_gaps_in_vendored_copies(&self, omissions: &mut Omissions) {
        for (_, copy) in self.copies_without_source() {
            for gap in Rootform.report(&copy, self.files).omissions.iter() {
                if matches!(gap.kind, OmissionKind::Dialect | OmissionKind::BuiltInDialect) {
                    omissions.add(gap.kind, gap.reason.clone(), gap.names.to_vec());
                }
            }
        }
    }

    /// Returns the selections that only exist as vendored copies, with their directories.
    fn copies_without_source(&self) -> impl Iterator<Item = (&Selection, PathBuf)> {
        self.lock.selections.iter().filter_map(|selection| {
            let copy = selection.vendored_copy(self.path, self.files)?;
            let source = selection.source(self.path, self.files);
            (!matches!(source, SelectedSource::Root(_))).then_some((selection, copy))
        })
    }
}

/// Returns a diagnostic at the entry of a `selection`, for one that was `found` at a `location` in its copy.
fn at_entry(found: &Diagnostic, location: Location, selection: &Selection) -> Diagnostic {
    let name = &selection.name;
    let noun = selection.kind.noun();

    let message = format!("in the vendored {noun} `{}`, {}", name.text, found.message);
    let mut diagnostic = Diagnostic::new(found.lint, name.span, message)
        .at_most(found.severity)
        .with_subjects(found.subjects())
        .related_at(location, "in the vendored copy")
        .help(format!(
            "select another version of the {noun}, or change which dialects the project uses"
        ));
    diagnostic.code = found.code;
    diagnostic
}
