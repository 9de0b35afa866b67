//! Finds the values of variables in a configuration. Any of them can be for a sensitive variable, so they are hidden
//! when the file is quoted.
//!
//! ```toml
//! [[terraform.environments]]
//! variables = { password = "secret" }
//! ```

use super::TomlValue;
use super::values::entries_in_order;
use crate::span::Span;
use toml::de::{DeTable, DeValue};

/// Returns the spans of the values in the `variables` of all environments in the table `[terraform]`.
pub(super) fn environment_variable_values(terraform: &TomlValue<'_>) -> Vec<Span> {
    let Some(environments) = terraform.get_ref().get("environments") else { return Vec::new() };
    let Some(environments) = environments.get_ref().as_array() else { return Vec::new() };

    let mut spans = Vec::new();
    for environment in environments {
        if let Some(variables) = environment.get_ref().get("variables")
            && let Some(variables) = variables.get_ref().as_table()
        {
            spans.extend(
                entries_in_order(variables).iter().map(|(_, value)| Span::from(value.span())),
            );
        }
    }
    spans
}

/// Returns the spans of the values below each key that resembles `variables`, in any table: in a configuration with
/// errors, the key can be misspelled or misplaced. Returns `None` if the text is not TOML.
pub(crate) fn variable_values(text: &str) -> Option<Vec<Span>> {
    let document = DeValue::Table(DeTable::parse(text).ok()?.into_inner());

    let mut spans = Vec::new();
    let mut pending = vec![&document];
    while let Some(container) = pending.pop() {
        if let Some(elements) = container.as_array() {
            pending.extend(elements.iter().map(TomlValue::get_ref));
        }

        let Some(table) = container.as_table() else { continue };
        for (key, value) in table {
            // Here, `variable` is a block type, and its list only has names.
            if key.get_ref() == "attribute-order" {
                continue;
            }

            if !resembles_variables(key.get_ref()) {
                pending.push(value.get_ref());
            } else if let Some(variables) = value.get_ref().as_table() {
                spans.extend(variables.values().map(|value| Span::from(value.span())));
            } else {
                spans.push(value.span().into());
            }
        }
    }
    Some(spans)
}

/// Checks whether a key may be meant as `variables`, such as `vars`. `var-files` only contains paths.
fn resembles_variables(key: &str) -> bool {
    key.starts_with("var") && !key.ends_with("files")
}
