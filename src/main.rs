//! The `rf` program: runs the command line and returns its exit status.

#![forbid(unsafe_code)]

use std::process::ExitCode;

/// The default allocator is slow for many small allocations in several threads.
#[cfg(feature = "mimalloc")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    // The shells of Windows leave it to the program to expand `*.tf`.
    #[cfg(windows)]
    let arguments = wild::args_os();
    #[cfg(not(windows))]
    let arguments = std::env::args_os();

    rf_lint::cli::run(arguments).into()
}
