//! Finds the values that a configuration passes to secret variables of its modules.

use super::Readers;
use crate::db::{Files, ParsedFile};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::named_values::named_values;
use crate::syntax::parse::expression;
use crate::terraform::analyzer::SecretNames;
use crate::types::passed_references;
use foldhash::{HashMap, HashSet};
use std::path::{Path, PathBuf};

/// Returns the spans of the values of secret inputs, and of the local values that are passed to them
/// unchanged.
pub(super) fn of_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let units = Readers::around(path, files).units_using(path, files);
    let modules: HashSet<PathBuf> = units.iter().flat_map(|unit| unit.modules.clone()).collect();
    let names = SecretNames::new(modules.into_iter().collect(), path, files);

    // `named_values` does not search inside of a value that it returns. So `inputs` itself must not match,
    // even if a secret variable has that name.
    let is_secret = |name: &str| name != "inputs" && names.contains(name);

    let mut spans = Vec::new();
    let mut pending = Vec::new();
    for part in parts_with_inputs(&file) {
        let source = &file.text[part.range()];
        for value in named_values(source, is_secret) {
            if value.has_literal {
                spans.push(value.span.shifted(part.start));
            }

            pending.extend(passed_locals(&source[value.span.range()]));
        }
    }

    // For `password = local.key`, the secret is written in the definition of `key`.
    let Some(document) = file.document() else { return spans };
    let locals = document.top_level().blocks("locals", 0).flat_map(|block| block.items().iter());
    let mut unvisited: HashMap<_, _> = locals.map(|local| (local.name(), local)).collect();
    while let Some(name) = pending.pop() {
        let Some(local) = unvisited.remove(name.as_str()) else { continue };
        // The arguments of a call, such as the path of a file, are not its result.
        if local.literal().is_some() || local.entries().is_some() || local.elements().is_some() {
            spans.push(local.value_span());
        }
        pending.extend(passed_locals(local.text(local.value_span())));
    }
    spans
}

/// Returns the names of the local values that the expression in `source` passes on unchanged.
fn passed_locals(source: &str) -> Vec<String> {
    let Some(tree) = expression(source) else { return Vec::new() };
    let locals =
        passed_references(&tree, &|_| true).into_iter().filter(|found| found.root == "local");
    locals.filter_map(|found| Some(found.name?.to_owned())).collect()
}

/// Returns the parts of a file in which inputs can be set. For a file with syntax errors, that is all of it.
fn parts_with_inputs(file: &ParsedFile) -> Vec<Span> {
    let Some(document) = file.valid_document() else { return vec![Span::new(0, file.text.len())] };

    // Inputs are often collected in `locals`, under the same names. A name in any other block is unrelated
    // to the variables.
    let items = document.top_level().iter();
    items.filter(|item| item.is("inputs") || item.is("locals")).map(Node::extent).collect()
}
