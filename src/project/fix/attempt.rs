//! Applies one round of fixes, and undoes those that may have caused errors.
//!
//! A *regression* is an increase of the errors in a unit, such as a Terraform module. It is blamed on the fixes in
//! that unit first. If it remains without them, it is blamed on the unsafe fixes in the units that it depends on: a
//! fix that removes `variable "zone"` from a module breaks a caller that passes `zone = "a"`.

use super::FixSource;
use super::bisection::{BisectionScope, FixBatch, FixInFile};
use super::guard::FixGuard;
use super::ineffective::ShapeCounts;
use super::round::PendingFile;
use crate::project::Project;
use std::collections::BTreeMap;

/// The result of [`attempt_round`].
#[derive(Default)]
pub(super) struct RoundOutcome {
    /// The files that now have their fixed texts.
    pub(super) kept: Vec<PendingFile>,
    pub(super) failures: FailedBatches,
    /// The fixes that left their diagnostics in place.
    pub(super) ineffective: Vec<FixInFile>,
}

/// The failed batches of a round.
pub(super) type FailedBatches = BTreeMap<BisectionScope, FailedBatch>;

/// The fixes of a round that were undone, and that are bisected together.
#[derive(Default)]
pub(super) struct FailedBatch {
    pub(super) batch: FixBatch,
    /// One of the errors that they have caused.
    pub(super) error: String,
}

/// Gives the files of a `round` their fixed texts, and restores the files whose fixes may have caused errors.
pub(super) fn attempt_round(
    round: Vec<PendingFile>,
    source: FixSource<'_>,
    project: &mut Project,
) -> RoundOutcome {
    let guard = FixGuard::new(&round, project);
    let counts = ShapeCounts::new(&round, project);
    for pending in &round {
        project.carry_secrets(&pending.after, &pending.carried_secrets);
    }
    apply_texts(&round, project);

    // The next round applies the other fixes again.
    let ineffective = counts.find_ineffective(&round, project);
    if !ineffective.is_empty() {
        restore_texts(&round, project);
        return RoundOutcome { ineffective, ..RoundOutcome::default() };
    }

    // Legacy syntax can hide errors, so new errors are no reason to undo its fixes.
    if source == FixSource::LegacySyntax {
        return RoundOutcome { kept: round, ..RoundOutcome::default() };
    }
    undo_harmful_fixes(round, &guard, project)
}

/// Restores the files of an applied round whose fixes may have caused regressions.
///
/// One error can hide others, as a syntax error does for its whole module. So the errors are counted again after each
/// restored file, until no file is blamed.
fn undo_harmful_fixes(
    mut applied: Vec<PendingFile>,
    guard: &FixGuard,
    project: &mut Project,
) -> RoundOutcome {
    let mut failures = FailedBatches::new();
    let mut regressions = guard.regressions(project);
    // The files that were blamed for a regression in their own unit, each with the error.
    let mut in_broken_units: Vec<(PendingFile, String)> = Vec::new();

    loop {
        // A regression is most likely due to the fixes in its own unit.
        let blamed = take_with_linked_files(&mut applied, |pending| {
            regressions.may_be_due_to(pending, project)
        });
        if !blamed.is_empty() {
            restore_texts(&blamed, project);
            for pending in blamed {
                let error = regressions.describe_new_error(&pending.unit);
                in_broken_units.push((pending, error));
            }
            regressions = guard.regressions(project);
            continue;
        }

        // The regressions that remain come from other units, whose fixes are then searched as one batch.
        let dependencies = guard.fixed_dependencies(&regressions, project.workspace.files());
        let blamed =
            take_with_linked_files(&mut applied, |pending| dependencies.contains(&*pending.unit));
        if blamed.is_empty() {
            break;
        }

        // A safe fix can reveal a warning, which then stays without any of these fixes.
        restore_texts(&blamed, project);
        let remaining = guard.regressions(project);
        if !regressions.is_reduced_in(&remaining) {
            apply_texts(&blamed, project);
            applied.extend(blamed);
            break;
        }

        // These units were still broken without their own fixes, which get another chance.
        in_broken_units.retain(|(pending, _)| !regressions.has_unit(&pending.unit));

        for pending in blamed {
            let error = regressions.describe_new_error(&pending.unit);
            add_failure(&mut failures, BisectionScope::AcrossUnits, pending, error);
        }
        regressions = remaining;
    }

    for (pending, error) in in_broken_units {
        add_failure(&mut failures, BisectionScope::Unit(pending.unit.clone()), pending, error);
    }
    RoundOutcome { kept: applied, failures, ineffective: Vec::new() }
}

/// Adds the fixes of an `undone` file to the batch of a `scope`, with the `error` that they may have caused.
fn add_failure(
    failures: &mut FailedBatches,
    scope: BisectionScope,
    undone: PendingFile,
    error: String,
) {
    let failure = failures.entry(scope).or_default();
    failure.error = error;
    failure.batch.extend(undone.batch);
}

/// Takes the files that `is_blamed` accepts out of a round. A fix that changes several files cannot be undone in
/// parts, so the files that may share a fix with a taken file are taken too.
fn take_with_linked_files(
    round: &mut Vec<PendingFile>,
    is_blamed: impl Fn(&PendingFile) -> bool,
) -> Vec<PendingFile> {
    let mut taken: Vec<_> = round.extract_if(.., |pending| is_blamed(pending)).collect();

    // The list grows while it is searched.
    let mut next = 0;
    while let Some(file) = taken.get(next) {
        let linked: Vec<_> = round.extract_if(.., |other| other.may_share_fix_with(file)).collect();
        taken.extend(linked);
        next += 1;
    }
    taken
}

/// Gives `files` their fixed texts, and checks the project.
fn apply_texts(files: &[PendingFile], project: &mut Project) {
    set_texts_and_check(files.iter().map(|pending| (pending.file, &*pending.after)), project);
}

/// Gives `files` their texts from before the round, and checks the project.
fn restore_texts(files: &[PendingFile], project: &mut Project) {
    set_texts_and_check(files.iter().map(|pending| (pending.file, &*pending.before.text)), project);
}

/// Sets the texts of the files with these indexes, and checks the project.
fn set_texts_and_check<'t>(texts: impl Iterator<Item = (usize, &'t str)>, project: &mut Project) {
    for (index, text) in texts {
        let path = project.files[index].entry.path.clone();
        project.set_document(&path, Some(text));
    }
    project.check();
}
