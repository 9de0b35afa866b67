//! Variable files, such as `prod.pkrvars.hcl`.

use crate::db::ParsedFile;
use crate::diagnostic::{Diagnostic, Severity};
use crate::id::FileId;
use crate::languages::table_checker::{NameMention, TableChecker, TableItem, VARIABLE, mismatches};
use crate::messages::unknown_argument;
use crate::semantic::types::{NoScope, Type, convert, infer_attribute};
use crate::syntax::document::{Node, ValueRef};
use std::path::Path;

/// Checks a file of the unit if it is a variable file.
pub(super) fn check(checker: &mut TableChecker<'_>, file: FileId) {
    let path = &checker.unit.paths[file];
    let parsed = &checker.unit.parsed[file];
    let Some(document) = parsed.document() else { return };
    if !is_variable_file(path, parsed) {
        return;
    }

    // The files that Packer does not load by itself may be for templates in other directories.
    let is_always_loaded = stem_ends_with(path, ".auto.pkrvars");

    for attribute in document.top_level_of_file(file).iter() {
        let Some(value) = attribute.value() else { continue };
        let name = &*attribute.name();
        let span = attribute.name_span();

        let assignment = NameMention { kind: &VARIABLE, name: name.to_owned(), file, span };
        checker.names.assignments.push(assignment);

        match *checker.names.find(&VARIABLE, name) {
            [] => {
                let variables = checker.names.defined(&VARIABLE);
                let suggestion = checker.similar_name_budget.similar_name(name, variables);
                if is_always_loaded || suggestion.is_some() {
                    let diagnostic = unknown_argument::ignored_input(span, name, suggestion);
                    checker.report_in(file, [diagnostic]);
                }
            }
            [id] => {
                let severity = Severity::error_if(is_always_loaded);
                for diagnostic in check_value(checker, checker.defining_item(id), attribute, value)
                {
                    checker.report_in(file, [diagnostic.at_most(severity)]);
                }
            }
            _ => {}
        }
    }
}

/// Returns the diagnostics for the `value` of an attribute that does not fit the type or the validations of
/// its variable.
fn check_value<'a>(
    checker: &mut TableChecker<'a>,
    variable: TableItem<'a>,
    attribute: Node<'_>,
    value: ValueRef<'_>,
) -> Vec<Diagnostic> {
    let expected = match variable.attribute("type") {
        Some(declared) => checker.type_of(declared),
        None => Type::UNKNOWN,
    };
    let actual = match infer_attribute(&mut NoScope, attribute) {
        Some(inferred) => inferred.value,
        None => Type::UNKNOWN,
    };

    match convert(&actual, &expected) {
        Ok(converted) => checker.validate(variable, &converted, attribute.value_span()),
        Err(_) => mismatches(attribute.document(), &attribute.name(), value, &actual, &expected),
    }
}

/// Checks whether a file is a variable file. A template in the legacy JSON format counts too, since the schema
/// does not describe it.
pub(super) fn is_variable_file(path: &Path, file: &ParsedFile) -> bool {
    if stem_ends_with(path, ".pkrvars") {
        return true;
    }
    let Some(document) = file.document() else { return false };
    let items = document.top_level();

    // The files for `-var-file` are sometimes named like templates.
    let has_only_attributes = items.iter().next().is_some() && !items.iter().any(Node::is_block);
    let is_legacy_template = file.json.is_some() && items.iter().any(|item| item.is("builders"));
    has_only_attributes || is_legacy_template
}

/// Checks whether `packer build .` loads a file, which is true of templates and `*.auto.pkrvars.hcl`.
pub(super) fn is_loaded_automatically(path: &Path) -> bool {
    !stem_ends_with(path, ".pkrvars") || stem_ends_with(path, ".auto.pkrvars")
}

fn stem_ends_with(path: &Path, suffix: &str) -> bool {
    path.file_stem().is_some_and(|stem| stem.as_encoded_bytes().ends_with(suffix.as_bytes()))
}
