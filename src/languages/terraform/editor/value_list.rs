//! Formats the values of one expression in several scenarios, for hover and inlay hints.

use crate::quoting::code_span;
use crate::text::counted;
use indexmap::{IndexMap, IndexSet};

/// Maximum number of different values that are listed.
const MAX_VALUES: usize = 8;

/// Maximum number of characters of a value in a list.
const MAX_VALUE_LENGTH: usize = 200;

/// Maximum number of characters of an inlay hint.
const MAX_HINT_LENGTH: usize = 50;

/// Values as they are shown, each with the names of the scenarios that have it.
#[derive(Default)]
pub(crate) struct ValueList {
    scenarios_by_value: IndexMap<String, IndexSet<String>>,
}

impl ValueList {
    pub(crate) fn add(&mut self, value: String, scenario: &str) {
        self.scenarios_by_value.entry(value).or_default().insert(scenario.to_owned());
    }

    /// Returns the values on one short line, such as `"small" | "large"`.
    pub(crate) fn label(&self) -> String {
        let values: Vec<&str> = self.scenarios_by_value.keys().map(String::as_str).collect();
        truncate(&values.join(" | "), MAX_HINT_LENGTH)
    }

    /// Returns a Markdown list, or `None` if there are no values. Each value is shown with the first of its scenarios
    /// and the number of its other scenarios.
    pub(crate) fn markdown(&self) -> Option<String> {
        if self.scenarios_by_value.is_empty() {
            return None;
        }

        let mut lines = Vec::new();
        for (value, scenarios) in self.scenarios_by_value.iter().take(MAX_VALUES) {
            let value = code_span(&truncate(value, MAX_VALUE_LENGTH));
            let first_scenario = &scenarios[0];
            let other_scenarios = match scenarios.len() - 1 {
                0 => String::new(),
                count => format!(" and {}", counted(count, "other scenario")),
            };
            lines.push(format!("- {value} for {first_scenario}{other_scenarios}"));
        }

        let hidden_count = self.scenarios_by_value.len().saturating_sub(MAX_VALUES);
        if hidden_count > 0 {
            lines.push(format!("- and {}", counted(hidden_count, "other value")));
        }
        Some(lines.join("\n"))
    }
}

/// Replaces everything after the first `length` characters with `…`.
fn truncate(text: &str, length: usize) -> String {
    match text.char_indices().nth(length) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.to_owned(),
    }
}
