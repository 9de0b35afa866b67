//! Comparison of text with the files in `snapshots/`, which `cargo insta review` updates.

/// Checks that `shown` is the content of `snapshots/NAME.snap`.
pub(crate) fn assert_snapshot(name: &str, shown: &str) {
    let (folder, name) = name.rsplit_once('/').unwrap_or((".", name));
    let mut settings = insta::Settings::clone_current();
    settings.set_snapshot_path(format!("../../../snapshots/{folder}"));
    settings.set_prepend_module_to_snapshot(false);
    settings.set_omit_expression(true);
    settings.bind(|| insta::assert_snapshot!(name, shown));
}
