//! Hover that shows the values of a variable or a local value in the scenarios of its module.
//!
//! A scenario is one set of inputs for the module, such as the values in `prod.tfvars`.

use crate::analysis::editor::Cursor;
use crate::span::Span;
use crate::terraform::evaluation::values_in_scenarios;
use crate::terraform::model::{
    FileDefinitions, FileReferences, Role, SymbolKind, module_directory,
};
use crate::text::counted;
use indexmap::IndexMap;

/// Maximum number of different values that are shown.
const MAX_VALUES: usize = 8;

/// Maximum number of characters of a value that are shown.
const MAX_LENGTH: usize = 200;

/// Returns a Markdown list of the values of the symbol at the cursor, if they depend on the scenario.
pub(super) fn hover(cursor: &Cursor<'_>) -> Option<(String, Span)> {
    let Cursor { path, files, offset, .. } = cursor;

    let definitions = files.get::<FileDefinitions>(path);
    let references = files.get::<FileReferences>(path);
    let defined =
        definitions.definitions.iter().map(|definition| (&definition.symbol, definition.name));
    let used = references.references.iter().map(|reference| (&reference.symbol, reference.name));
    let (symbol, span) = defined.chain(used).find(|(_, name)| name.contains(*offset))?;
    if !matches!(symbol.kind, SymbolKind::Variable | SymbolKind::Local)
        || !Role::of_file(path).is_configuration()
    {
        return None;
    }

    let mut scenarios_by_value: IndexMap<String, Vec<String>> = IndexMap::new();
    for (scenario, value) in values_in_scenarios(module_directory(path), &symbol.address, *files) {
        scenarios_by_value.entry(value.written()).or_default().push(scenario);
    }
    if scenarios_by_value.is_empty() {
        return None;
    }

    let mut lines = Vec::new();
    for (value, scenarios) in scenarios_by_value.iter().take(MAX_VALUES) {
        lines.push(list_item(value, scenarios));
    }
    if scenarios_by_value.len() > MAX_VALUES {
        let omitted = scenarios_by_value.len() - MAX_VALUES;
        lines.push(format!("- and {}", counted(omitted, "other value")));
    }
    Some((lines.join("\n"), span))
}

/// Returns the line for one value. It names the first of its `scenarios`, and counts the others.
fn list_item(value: &str, scenarios: &[String]) -> String {
    let truncated: String = value.chars().take(MAX_LENGTH).collect();
    let ellipsis = if truncated.len() < value.len() { "…" } else { "" };
    let others = match scenarios.len() - 1 {
        0 => String::new(),
        count => format!(" and {}", counted(count, "other scenario")),
    };
    format!("- `` {truncated}{ellipsis} `` for {}{others}", scenarios[0])
}
