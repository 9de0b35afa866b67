//! Compares the `values` of a `unit` or `stack` block with the names that its source reads.
//!
//! ```hcl
//! unit "vpc" {
//!   source = "../units/vpc" # reads `values.region`
//!   path   = "vpc"
//!   values = { regoin = "eu-west-1" }
//! }
//! ```

use crate::db::{Files, parent};
use crate::diagnostic::Severity;
use crate::languages::table_checker::{TableChecker, TableItem};
use crate::languages::terragrunt::VALUES_FILE;
use crate::languages::terragrunt::model::stacks::{ReadValues, StackIndex};
use crate::messages::{missing_argument, unknown_argument};
use crate::semantic::types::Type;
use std::path::Path;

/// Reports the misspelled and the missing values of a block that copies the file `copied_config`.
pub(super) fn check<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    copied_config: &Path,
) {
    let Some(values) = comparable_values(checker, block, copied_config) else { return };
    let attribute = block.attribute("values");

    let read_values = ReadValues::of(copied_config, checker.files);
    let is_unset = |name: &&str| values.field(name).is_none();
    let mut missing_names: Vec<&str> =
        read_values.required.iter().map(String::as_str).filter(is_unset).collect();

    let mut diagnostics = Vec::new();
    let entries = attribute.and_then(|attribute| attribute.node.entries()).unwrap_or_default();
    for (key, _) in entries {
        if read_values.names.contains(&*key.text) {
            continue;
        }

        // Other files can read values too, so an unknown name is only reported if it looks like a typo.
        let unset_names = read_values.names.iter().map(String::as_str).filter(is_unset);
        let Some(suggestion) = checker.similar_name_budget.similar_name(&key.text, unset_names)
        else {
            continue;
        };

        // The typo is an error if it leaves a required value unset. That value is then not reported again.
        let severity = Severity::error_if(missing_names.contains(&suggestion));
        let diagnostic = unknown_argument::unread_stack_value(key.span, &key.text, suggestion);
        diagnostics.push(diagnostic.at_most(severity));
        missing_names.retain(|name| *name != suggestion);
    }

    if !missing_names.is_empty()
        && (attribute.is_some() || !has_values_in_file(block, checker.files))
    {
        let span = attribute.map_or(block.span(), |attribute| attribute.key().span);
        diagnostics.push(missing_argument::missing(span, "value", &missing_names));
    }
    checker.report_in(block.file, diagnostics);
}

/// Checks whether an instance of a block without `values` has values all the same, from a file at its destination.
fn has_values_in_file(block: TableItem<'_>, files: Files<'_>) -> bool {
    let stack_file = block.path();
    StackIndex::around(stack_file, files).generated_by(stack_file).iter().any(|instance| {
        instance.extent == block.node.extent() && instance.values != Type::object([])
    })
}

/// Returns the `values` of a block as an object, or `None` if they cannot be compared with its source.
fn comparable_values<'a>(
    checker: &mut TableChecker<'a>,
    block: TableItem<'a>,
    copied_config: &Path,
) -> Option<Type> {
    let values = match block.attribute("values") {
        Some(attribute) => checker.type_of(attribute),
        // The source brings its own values.
        None if checker.files.file(parent(copied_config), VALUES_FILE).is_some() => return None,
        None => Type::object([]),
    };

    let has_known_names = values.fields().is_some();
    if !has_known_names {
        return None;
    }

    // An `autoinclude` may replace the expressions that read the values.
    if !block.select("autoinclude").is_empty() {
        return None;
    }
    Some(values)
}
