//! Finds the values that a configuration passes to secret variables of its modules.

use super::Readers;
use crate::db::{Files, ParsedFile};
use crate::span::Span;
use crate::syntax::document::Node;
use crate::syntax::named_values::named_values;
use crate::syntax::parse::{expression, passed_names};
use crate::terraform::analyzer::SecretNames;
use foldhash::HashSet;
use std::path::{Path, PathBuf};

/// Returns the spans of the values of secret inputs, and of the local values that are passed to them
/// unchanged.
pub(super) fn of_file(path: &Path, files: Files<'_>) -> Vec<Span> {
    let file = files.get::<ParsedFile>(path);
    let text = &*file.text;

    let units = Readers::around(path, files).units_using(path, files);
    let modules: HashSet<PathBuf> = units.iter().flat_map(|unit| unit.modules.clone()).collect();
    let names = SecretNames::new(modules.into_iter().collect(), path, files);

    // Inputs are often collected in `locals`, under the same names. A name in any other block is unrelated
    // to the variables. A file with syntax errors is searched as a whole.
    let parts: Vec<Span> = match file.valid_document() {
        Some(document) => {
            let items = document.top_level().iter();
            let wanted = items.filter(|item| item.is("inputs") || item.is("locals"));
            wanted.map(Node::extent).collect()
        }
        None => vec![Span::new(0, text.len())],
    };

    let mut spans = Vec::new();
    let mut passed_locals = HashSet::default();
    for part in &parts {
        let source = &text[part.range()];
        for value in named_values(source, |name| name != "inputs" && names.contains(name)) {
            if value.has_literal {
                spans.push(value.span.shifted(part.start));
            }

            let Some(tree) = expression(&source[value.span.range()]) else { continue };
            let passed = passed_names(&tree).into_iter().filter(|(root, _)| *root == "local");
            passed_locals.extend(passed.map(|(_, name)| name.to_owned()));
        }
    }

    let Some(document) = file.document() else { return spans };
    for local in document.top_level().blocks("locals", 0).flat_map(|block| block.items().iter()) {
        if passed_locals.contains(&*local.name()) && local.literal().is_some() {
            spans.push(local.value_span());
        }
    }
    spans
}
