//! Files with values for variables.

use crate::db::ParsedFile;
use crate::diagnostic::Severity;
use crate::id::FileId;
use crate::messages::unknown_argument;
use crate::syntax::document::Node;
use crate::table_checker::{Checker, Mention, VARIABLE, mismatches};
use crate::types::{NoScope, Type, convert, infer_attribute};
use std::path::Path;

fn stem_ends_with(path: &Path, end: &str) -> bool {
    path.file_stem().is_some_and(|stem| stem.as_encoded_bytes().ends_with(end.as_bytes()))
}

/// Checks whether a file has values for variables. Those for `-var-file` are sometimes named like
/// templates.
pub(super) fn has_values(path: &Path, file: &ParsedFile) -> bool {
    let items = || file.document().into_iter().flat_map(|document| document.top_level().iter());
    let has_only_attributes = items().next().is_some() && !items().any(Node::is_block);
    let is_legacy_template = file.json.is_some() && items().any(|item| item.is("builders"));
    stem_ends_with(path, ".pkrvars") || has_only_attributes || is_legacy_template
}

/// Checks a file if it has values for variables.
pub(super) fn check(checker: &mut Checker<'_>, file: FileId) {
    let path = &checker.unit.paths[file];
    let parsed = &checker.unit.parsed[file];
    let Some(document) = parsed.document().filter(|_| has_values(path, parsed)) else { return };
    // Other files may be for templates in other directories.
    let is_loaded = stem_ends_with(path, ".auto.pkrvars");
    for attribute in document.top_level_of_file(file).iter() {
        let Some(value) = attribute.value() else { continue };
        let name = &*attribute.name();
        let span = attribute.name_span();
        checker.names.assignments.push(Mention {
            kind: &VARIABLE,
            name: name.to_owned(),
            file,
            span,
        });
        match *checker.names.find(&VARIABLE, name) {
            [] => {
                let suggestion =
                    checker.searches.similar_name(name, checker.names.defined(&VARIABLE));
                if is_loaded || suggestion.is_some() {
                    let unknown = unknown_argument::ignored(span, name, suggestion);
                    checker.report_in(file, [unknown]);
                }
            }
            [id] => {
                let declared = checker.defining(id).attribute("type");
                let target = declared.map_or(Type::UNKNOWN, |declared| checker.type_of(declared));
                let of = infer_attribute(&mut NoScope, attribute)
                    .map_or(Type::UNKNOWN, |inferred| inferred.of);
                let mut found = mismatches(document, name, value, &of, &target);
                if let Ok(given) = convert(&of, &target) {
                    found.extend(checker.validate(
                        checker.defining(id),
                        &given,
                        attribute.value_span(),
                    ));
                }
                let found = found.into_iter();
                checker.report_in(
                    file,
                    found.map(|found| found.at_most(Severity::error_if(is_loaded))),
                );
            }
            _ => {}
        }
    }
}
