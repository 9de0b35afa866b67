//! Recognizes that standard output may end up in the log of a CI service that runs commands in it.

use std::{env, io};

/// The variables that GitHub Actions and Azure Pipelines set.
const SERVICE_VARIABLES: [&str; 2] = ["GITHUB_ACTIONS", "TF_BUILD"];

/// Checks whether standard output may be such a log. A pipe to the log looks like a pipe to any other program.
pub(super) fn may_be_stdout() -> bool {
    SERVICE_VARIABLES.iter().any(|name| env::var_os(name).is_some())
        && !is_stdout_a_regular_file().unwrap_or(false)
}

#[cfg(not(windows))]
fn is_stdout_a_regular_file() -> io::Result<bool> {
    use std::os::fd::AsFd as _;

    let file = std::fs::File::from(io::stdout().as_fd().try_clone_to_owned()?);
    Ok(file.metadata()?.is_file())
}

/// The standard library treats a pipe as a file on Windows.
#[cfg(windows)]
fn is_stdout_a_regular_file() -> io::Result<bool> {
    Ok(winapi_util::file::typ(winapi_util::HandleRef::stdout())?.is_disk())
}
