//! Decides whether a run gets hints, which say what `rf` leaves alone without a flag or a schema.
//!
//! A terminal always gets them. So does someone who tries `rf` on a few files and captures its output, but not a hook,
//! an editor, or a team that has configured it.

use super::args::FileArgs;
use super::files::reads_stdin;
use super::output::CommandOutput;
use crate::project::Project;

/// Maximum number of files in a run that gets hints without a terminal.
const MAX_FILES: usize = 10;

/// Maximum total size of those files.
const MAX_BYTES: u64 = 64 * 1024;

/// Checks whether a run gets hints. Ask before computing one, since that formats or parses the files again.
pub(super) fn are_wanted(args: &FileArgs, project: &Project, output: &CommandOutput) -> bool {
    output.is_terminal() || (is_small(project) && is_unconfigured(args, project))
}

fn is_unconfigured(args: &FileArgs, project: &Project) -> bool {
    // Vim's `:%!rf fmt -` would put the hint into the buffer.
    reads_stdin(args) == Ok(false)
        && !args.force_exclude
        && !args.config.is_given()
        && !project.has_configured_file()
}

fn is_small(project: &Project) -> bool {
    let sizes = project.paths().map(|path| path.metadata().map_or(0, |file| file.len()));
    project.paths().nth(MAX_FILES).is_none() && sizes.sum::<u64>() <= MAX_BYTES
}
