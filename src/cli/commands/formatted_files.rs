//! Prints the formatted text of files, for `rf fmt -write=false -list=false`.
//!
//! Scripts save this output over the file, so a file passed on the command line is printed even if `rf` skips it.

use crate::cli::output::CommandOutput;
use crate::cli::status::Status;
use crate::project::{FormatFailure, FormatOutcome, Project};
use crate::source::raw_bytes::encode;
use crate::text::PathText;
use foldhash::HashMap;
use std::fs;
use std::path::{Path, PathBuf};

/// What the formatter did to a file that wasn't formatted already.
enum FileOutcome<'a> {
    Changed(&'a str),
    Skipped,
    Failed,
}

/// Prints the files in the order of the `arguments`, as `terraform fmt` does.
pub(super) fn print_formatted_files(
    arguments: &[PathBuf],
    project: &Project,
    results: &[FormatOutcome],
    output: &mut CommandOutput,
) -> Status {
    // A file only has one result, even if a symlink gives it a second path.
    let real_path = |path: &Path| fs::canonicalize(path).unwrap_or_else(|_| path.to_owned());
    let outcomes = results.iter().filter_map(outcome_of);
    let outcomes: HashMap<_, _> =
        outcomes.map(|(path, outcome)| (real_path(path), outcome)).collect();

    let mut paths_by_argument = vec![Vec::new(); arguments.len().max(1)];
    for file in project.entries_to_format() {
        if !matches!(outcomes.get(&real_path(&file.path)), Some(FileOutcome::Skipped)) {
            paths_by_argument[file.argument].push(&*file.path);
        }
    }
    for (argument, paths) in arguments.iter().zip(&mut paths_by_argument) {
        if argument.is_file() {
            *paths = vec![argument];
        }
    }

    let mut status = Status::Success;
    for path in paths_by_argument.into_iter().flatten() {
        status = status.max(print_file(path, outcomes.get(&real_path(path)), output));
    }
    status
}

fn outcome_of(result: &FormatOutcome) -> Option<(&Path, FileOutcome<'_>)> {
    Some(match result {
        FormatOutcome::Diff(change) => (&change.path, FileOutcome::Changed(&change.after.text)),
        FormatOutcome::Skipped(file) => (&file.path, FileOutcome::Skipped),
        FormatOutcome::Failed(
            FormatFailure::Invalid { path, .. } | FormatFailure::Rejected(path, _),
        ) => (path, FileOutcome::Failed),
        FormatOutcome::Failed(FormatFailure::NotRead(problem)) => {
            (&problem.path, FileOutcome::Failed)
        }
        _ => return None,
    })
}

fn print_file(path: &Path, outcome: Option<&FileOutcome>, output: &mut CommandOutput) -> Status {
    match outcome {
        Some(FileOutcome::Changed(text)) => output.print_content(&encode(text)),
        Some(FileOutcome::Failed) => {}
        // A skipped file need not be text, so this reads its bytes.
        Some(FileOutcome::Skipped) | None => match fs::read(path) {
            Ok(bytes) => output.print_content(&bytes),
            Err(error) => {
                output.error(&format!("cannot read `{}`: {error}", path.with_slashes()));
                return Status::Io;
            }
        },
    }
    Status::Success
}
