//! Tests of finding, reading and writing files.

mod encodings;
mod entry_points;
#[cfg(target_os = "linux")]
mod git_ignores;
mod io_failures;
mod selection;
mod size_limits;
mod skipped;
mod spellings;
mod types;
#[cfg(unix)]
mod units;
mod wildcards;
