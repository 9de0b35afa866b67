//! Collects the omissions of a run: the checks that could not run for the requested files, and why.

use crate::analysis::custom::CustomLint;
use crate::omission::{Omission, OmissionKind};
use crate::path::is_hidden;
use crate::project::discovery::discover::by_path;
use crate::project::file::{File, State};
use crate::project::{Project, analyzers};
use foldhash::HashSet;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::sync::Arc;

/// Returns the omissions with the paths of their files or units as they are shown, in order.
pub(super) fn of_run(project: &Project) -> Vec<(PathBuf, Omission)> {
    let mut all = Vec::new();
    let mut seen_units = HashSet::default();
    for file in project.files.requested() {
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

        all.extend(unchecked_inputs(file, project).map(|omission| (path.clone(), omission)));
        if checked.lacks_unit() {
            let reason = if is_hidden(path) {
                "it is hidden, so it is not read with the other files of its directory"
            } else {
                "the other files of its source root or template are not known"
            };
            let reason = reason.to_owned();
            let omission = Omission { kind: OmissionKind::Names, reason, names: Arc::default() };
            all.push((path.clone(), omission));
        } else if let Some(report) = &checked.unit
            && seen_units.insert(Arc::as_ptr(report))
        {
            let unit = project.workspace.files().shown(&report.unit);
            let unit = if unit.as_os_str().is_empty() { Path::new(".") } else { unit };
            for omission in report.omissions.iter() {
                all.push((unit.to_owned(), omission.clone()));
            }
        }
    }

    all.extend(unmatched_custom_lints(project).map(|omission| (".".into(), omission)));
    all.sort_by(|a, b| by_path(&a.0, &b.0).then_with(|| a.1.cmp(&b.1)));
    all
}

/// Returns an omission for a file of values with an unusual name, if the run has none of the modules that load it.
fn unchecked_inputs(file: &File, project: &Project) -> Option<Omission> {
    let files = project.workspace.files();
    if !file.entry.named
        || analyzers::of(&file.key, files).is_some()
        || file.entry.config.path.is_none() && !project.scope.has_one_environment
    {
        return None;
    }

    let users: Vec<_> = analyzers::ALL
        .iter()
        .flat_map(|analyzer| analyzer.units_with_values_in(&file.key, files))
        .collect();
    let is_checked = project
        .files
        .iter()
        .filter_map(File::unit)
        .any(|unit| users.iter().any(|user| user == unit));
    let user = files.shown(users.first().filter(|_| !is_checked)?).display();
    let reason = format!("its values are only checked with their module; pass `./{user}` too");
    Some(Omission { kind: OmissionKind::Values, reason, names: Arc::default() })
}

/// Returns an omission for the custom lints whose `blocks` cannot match any block. These are probably
/// misspelled, and the lints would silently never report anything.
fn unmatched_custom_lints(project: &Project) -> Option<Omission> {
    let lints = project.custom_lints();
    let unmatched = lints.iter().filter(|lint| {
        !can_match_built_in_grammar(lint) && !can_match_requested_file(lint, project)
    });
    let names: BTreeSet<String> = unmatched.map(|lint| lint.name.to_owned()).collect();
    if names.is_empty() {
        return None;
    }

    Some(Omission {
        kind: OmissionKind::CustomLint,
        reason: "its `blocks` match no block that the language of any checked file has".to_owned(),
        names: Arc::new(names.into_iter().collect()),
    })
}

/// Checks whether a requested file can have a block that `lint` matches.
fn can_match_requested_file(lint: &CustomLint, project: &Project) -> bool {
    let files = project.workspace.files();
    project.files.requested().any(|file| {
        let language = analyzers::language_of(&file.key, files);
        match analyzers::of(&file.key, files) {
            Some(analyzer) => analyzer
                .grammar(&file.key, files)
                .is_some_and(|grammar| lint.can_match(language, grammar)),
            // A file without an analyzer has no built-in grammar, so it can have any block.
            None => lint.applies_to(language),
        }
    })
}

/// Checks whether the grammar of a built-in language has a block that `lint` matches.
fn can_match_built_in_grammar(lint: &CustomLint) -> bool {
    analyzers::grammars().into_iter().any(|(name, grammar)| {
        // The grammar `terraform-test` also belongs to the language `terraform`.
        let language = name.split('-').next().unwrap_or(name);
        lint.can_match(name, grammar.root()) || lint.can_match(language, grammar.root())
    })
}
