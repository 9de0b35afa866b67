//! Comparison of text with the files in `snapshots/`, which `.ci/generate` writes.

use std::panic::catch_unwind;

/// What to do about a generated file that is stale.
pub(crate) const UPDATE: &str = "if that is intended, run `.ci/generate` and read the changes";

/// Checks whether this run writes the expected results, as that of `.ci/generate` does.
pub(crate) fn is_updating() -> bool {
    std::env::var("INSTA_UPDATE").is_ok_and(|mode| mode == "always")
}

/// Checks that `shown` is the content of `snapshots/NAME.snap`.
pub(crate) fn assert_snapshot(name: &str, shown: &str) {
    let compare = || {
        let (folder, name) = name.rsplit_once('/').unwrap_or((".", name));
        let mut settings = insta::Settings::clone_current();
        settings.set_snapshot_path(format!("../../../snapshots/{folder}"));
        settings.set_prepend_module_to_snapshot(false);
        settings.set_omit_expression(true);
        settings.bind(|| insta::assert_snapshot!(name, shown));
    };
    assert!(
        catch_unwind(compare).is_ok(),
        "the output differs from `snapshots/{name}.snap`; {UPDATE}"
    );
}
