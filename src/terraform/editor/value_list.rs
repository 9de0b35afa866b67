//! Formats the values of one expression in several scenarios, for hover and inlay hints.

use crate::text::counted;
use indexmap::{IndexMap, IndexSet};

/// Maximum number of different values that are listed.
const MAX_VALUES: usize = 8;

/// Maximum number of characters of a value in a list.
const MAX_LENGTH: usize = 200;

/// Maximum number of characters of an inlay hint.
const MAX_HINT_LENGTH: usize = 50;

/// Values as they are shown, each with the names of the scenarios that have it.
#[derive(Default)]
pub(super) struct ValueList(IndexMap<String, IndexSet<String>>);

impl ValueList {
    pub(super) fn add(&mut self, value: String, scenario: &str) {
        self.0.entry(value).or_default().insert(scenario.to_owned());
    }

    /// Returns the values on one short line, such as `"small" | "large"`.
    pub(super) fn label(&self) -> String {
        let values: Vec<&str> = self.0.keys().map(String::as_str).collect();
        truncated(&values.join(" | "), MAX_HINT_LENGTH)
    }

    /// Returns a Markdown list, or `None` if there are no values. Each value is shown with the first of its scenarios
    /// and the number of its other scenarios.
    pub(super) fn markdown(&self) -> Option<String> {
        if self.0.is_empty() {
            return None;
        }

        let mut lines = Vec::new();
        for (value, scenarios) in self.0.iter().take(MAX_VALUES) {
            let value = truncated(value, MAX_LENGTH);
            let first = &scenarios[0];
            let others = match scenarios.len() - 1 {
                0 => String::new(),
                count => format!(" and {}", counted(count, "other scenario")),
            };
            lines.push(format!("- `` {value} `` for {first}{others}"));
        }

        if self.0.len() > MAX_VALUES {
            lines.push(format!("- and {}", counted(self.0.len() - MAX_VALUES, "other value")));
        }
        Some(lines.join("\n"))
    }
}

/// Replaces everything after the first `length` characters with `…`.
fn truncated(text: &str, length: usize) -> String {
    match text.char_indices().nth(length) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
