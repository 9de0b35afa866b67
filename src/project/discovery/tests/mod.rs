//! Tests of finding files and their configurations on the disk.

mod config_lookup;
#[cfg(unix)]
mod search;
