//! Helpers for the tests of unsafe fixes.

use crate::helpers::program::TestDir;

/// Applies all fixes of `lints`, and returns the text of the first of the files.
pub(super) fn fixed(lints: &str, files: &[(&str, &str)]) -> String {
    let dir = TestDir::new(files);
    fix(lints, &dir);
    dir.read(files[0].0)
}

/// Applies all fixes of `lints`, and checks that none had to be undone.
pub(super) fn fix(lints: &str, dir: &TestDir) {
    let run = dir.rf(&["lint", "--fix", "--unsafe-fixes", "--select", lints]);
    assert!(matches!(run.status, Some(0 | 1)) && !run.err.contains("undone"), "{run:?}");
}
