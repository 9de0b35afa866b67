//! Tests that the documentation and the hooks know the file names of all languages.

use crate::source::file_types::ALL;
use regex::Regex;
use std::fs;

#[test]
fn the_documentation_lists_the_files_of_all_languages() {
    let page = include_str!("../../docs/configuration.md");
    for language in ALL {
        for name in language.files {
            assert!(page.contains(&format!("`{name}`")), "{name}");
        }
    }
}

/// `tests/it/commands/hooks.rs` tests that all of these hooks have the same pattern.
#[test]
fn hooks_that_lint_get_the_files_of_all_languages() {
    let hooks = concat!(env!("CARGO_MANIFEST_DIR"), "/.pre-commit-hooks.yaml");
    let hooks = fs::read_to_string(hooks).unwrap();
    let hook = hooks.split("- id: ").skip(1).find(|hook| hook.contains("--affected")).unwrap();
    let pattern = hook.lines().find_map(|line| line.strip_prefix("  files: ")).unwrap();
    let pattern = Regex::new(pattern).unwrap();

    for name in ALL.iter().flat_map(|language| language.files.iter().chain(language.json_files)) {
        assert!(pattern.is_match(name), "{name}");
    }
}
