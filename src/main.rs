//! The `rf` program: runs the command line and returns its exit status.

#![forbid(unsafe_code)]

use std::process::ExitCode;

/// The default allocator is slow for many small allocations in several threads.
#[cfg(feature = "mimalloc")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    rf_lint::cli::run(std::env::args_os())
}
