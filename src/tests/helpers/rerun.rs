//! Runs the current test again in a separate process, for tests that need another directory or user.

use std::os::unix::fs::MetadataExt;
use std::os::unix::process::CommandExt;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Environment variable with the path that the test passes to the separate process.
const RERUN: &str = "RF_TEST_RERUN";

/// ID of the user and the group without privileges.
pub(crate) const NOBODY: u32 = 65534;

/// Returns the path in [`RERUN`] if this is the separate process.
pub(crate) fn rerun_path() -> Option<PathBuf> {
    std::env::var_os(RERUN).map(PathBuf::from)
}

/// Returns `true` in a process with a clean environment and the current directory `dir`. Elsewhere,
/// runs the test in such a process.
pub(crate) fn is_alone(dir: &Path) -> bool {
    if rerun_path().is_some() {
        return true;
    }
    assert_passes(current_test(dir).current_dir(dir));
    false
}

/// Returns `true` unless the user is root, who can read and write everything. For root, runs the
/// test as another user.
pub(crate) fn is_unprivileged() -> bool {
    let user = tempfile::tempfile().unwrap().metadata().unwrap().uid();
    if user != 0 {
        return true;
    }
    rerun_as_nobody(Path::new(""));
    false
}

/// Runs the test as a user without privileges, and passes `path` to it. Needs root.
pub(crate) fn rerun_as_nobody(path: &Path) {
    assert_passes(current_test(path).uid(NOBODY).gid(NOBODY));
}

fn current_test(path: &Path) -> Command {
    // Another user may not be allowed to enter the directory of this program.
    let program = if cfg!(target_os = "linux") {
        PathBuf::from("/proc/self/exe")
    } else {
        std::env::current_exe().expect("it has a path")
    };

    let thread = std::thread::current();
    let test = thread.name().expect("a thread is named after its test");
    let mut command = Command::new(program);
    // The user's git configuration can ignore files in all repositories.
    command.env("HOME", "/nonexistent").env_remove("XDG_CONFIG_HOME").env_remove("TF_DATA_DIR");
    command.args(["--include-ignored", "--exact", test]).env(RERUN, path);
    command
}

fn assert_passes(test: &mut Command) {
    let output = test.output().expect("it can be started");
    let out = String::from_utf8_lossy(&output.stdout);
    assert!(output.status.success() && out.contains(" 1 passed"), "{out}");
}
