//! Compares the two ways in which `rf fmt --diff` finds the secrets in a formatted text.

use super::repository::Repository;

const MASK: &str = "(sensitive value)";

/// Formatting this changes more than spacing, so that the secrets of its file are found by a second analysis.
const WRAPPER: &str = "\nvaried = \"${1}\"\n";

/// Returns the lines on which the two ways differ, or `None` if the diff hides nothing.
pub(super) fn differences(repository: &Repository) -> Option<Vec<String>> {
    let indented = with_sources(repository, |text| text.replace('\n', "\n "));
    let carried = masked_lines(&indented);
    if carried.is_empty() {
        return None;
    }

    let analyzed = masked_lines(&with_sources(&indented, |text| format!("{text}{WRAPPER}")));
    let only_carried = carried.iter().filter(|line| !analyzed.contains(line));
    let only_analyzed = analyzed.iter().filter(|line| !carried.contains(line));
    let lines = only_carried.chain(only_analyzed).filter(|line| !line.starts_with("+varied"));
    Some(lines.map(|line| format!("only one way gives {line}")).collect())
}

/// Changes the files in native syntax, except custom lints: an unknown attribute in one stops the run.
fn with_sources(repository: &Repository, change: impl Fn(&str) -> String) -> Repository {
    let mut copy = repository.clone();
    for (path, text) in &mut copy.files {
        let is_native = [".tf", ".tfvars", ".hcl"].iter().any(|ending| path.ends_with(ending));
        if is_native && !path.ends_with(".lint.hcl") {
            *text = change(text);
        }
    }
    copy
}

/// Returns the new lines of the diff that hide a secret.
fn masked_lines(repository: &Repository) -> Vec<String> {
    let diff = repository.write().rf(&["fmt", "--diff"]).out;
    let lines = diff.lines().filter(|line| line.starts_with('+') && line.contains(MASK));
    lines.map(str::to_owned).collect()
}
