//! Tests of finding, reading and writing files.

mod encodings;
mod entry_points;
// Some names differ only in case, and macOS and Windows treat those as one file.
#[cfg(target_os = "linux")]
mod git_ignores;
#[cfg(target_os = "linux")]
mod io_failures;
mod loaded;
mod selection;
mod size_limits;
mod skipped;
mod spellings;
mod types;
#[cfg(unix)]
mod units;
mod wildcards;
