//! The newest built-in provider releases. They change with every update, so tests must not spell them out.

use regex::{Captures, Regex};
use std::sync::LazyLock;

const EXPORTS: &str = include_str!("../../../../src/providers/releases.txt");
const BINDINGS: &str = include_str!("../../../../src/providers/bindings.txt");

/// Replaces each placeholder such as `<aws 6>` with the newest built-in release of that major version.
pub(crate) fn with_newest_releases(text: &str) -> String {
    static PLACEHOLDER: LazyLock<Regex> =
        LazyLock::new(|| Regex::new(r"<([a-z]+) (\d+)>").unwrap());

    let replace = |found: &Captures<'_>| {
        let newest = newest_release(&found[1], &found[2]);
        newest.unwrap_or_else(|| panic!("no built-in release matches `{}`", &found[0]))
    };
    PLACEHOLDER.replace_all(text, replace).into_owned()
}

fn newest_release(provider: &str, major: &str) -> Option<&'static str> {
    let numbers =
        |version: &&str| -> Vec<u32> { version.split('.').flat_map(str::parse).collect() };

    EXPORTS
        .lines()
        .chain(BINDINGS.lines())
        .filter_map(|line| line.strip_prefix(provider)?.strip_prefix(' '))
        .flat_map(str::split_whitespace)
        .filter(|word| word.split_once('.').is_some_and(|(first, _)| first == major))
        .max_by_key(numbers)
}
