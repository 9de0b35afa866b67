//! Collects the omissions of a run: the checks that could not run for the requested files, and why.

use super::discover::by_path;
use super::file::State;
use super::{Project, analyzers};
use crate::analysis::custom::CustomLint;
use crate::omission::{Omission, OmissionKind};
use foldhash::HashSet;
use std::collections::BTreeSet;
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

        all.extend(self.idle_custom_lints().map(|omission| (".".into(), omission)));
        all.sort_by(|a, b| by_path(&a.0, &b.0).then_with(|| a.1.cmp(&b.1)));
        all
    }

    /// Lists the custom lints whose `blocks` are probably misspelled, since they would pass without a word.
    fn idle_custom_lints(&self) -> Option<Omission> {
        let lints = self.custom_lints();
        let idle = lints.iter().filter(|lint| !self.can_match(lint));
        let names: BTreeSet<String> = idle.map(|lint| lint.name.to_owned()).collect();

        (!names.is_empty()).then(|| Omission {
            kind: OmissionKind::CustomLint,
            reason: "its `blocks` match no block that the language of any checked file has"
                .to_owned(),
            names: Arc::new(names.into_iter().collect()),
        })
    }

    /// Checks whether a built-in language, or any other file of the run, can have a block for a lint.
    fn can_match(&self, lint: &CustomLint) -> bool {
        let mut grammars = analyzers::grammars().into_iter();
        let language_of = |name: &'static str| [name, name.split('-').next().unwrap_or(name)];
        if grammars.any(|(name, grammar)| {
            language_of(name).iter().any(|language| lint.can_match(language, grammar.root()))
        }) {
            return true;
        }

        let files = self.workspace.files();
        self.files.iter().filter(|file| file.is_requested()).any(|file| {
            let language = analyzers::language_of(&file.key, files);
            match analyzers::of(&file.key, files) {
                Some(analyzer) => analyzer
                    .grammar(&file.key, files)
                    .is_some_and(|grammar| lint.can_match(language, grammar)),
                None => lint.applies_to(language),
            }
        })
    }
}
